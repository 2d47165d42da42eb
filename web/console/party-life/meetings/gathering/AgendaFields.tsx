import { Button, Input } from 'antd'
import { type KeyboardEvent, useRef } from 'react'
import { useT } from '../../../../shared/i18n.ts'
import type { PlanFormState } from '../../../../shared/party-life/meetings/plan.ts'
import { newItem } from '../../../../shared/party-life/meetings/record.ts'
import { useToast } from '../../../ui/toast.tsx'

/** Edits the agenda, one line per item. Enter adds an item, and Alt with an arrow key moves one. */
export function AgendaFields({ planning: { plan, agenda, error } }: { planning: PlanFormState }) {
  const t = useT()
  const toast = useToast()
  const list = useRef<HTMLOListElement>(null)
  const focus = (index: number) => requestAnimationFrame(() => list.current?.querySelectorAll('input')[index]?.focus())

  function add(index: number) {
    agenda.add(newItem(), index)
    focus(index)
  }

  function remove(index: number) {
    const item = plan.agenda[index]
    if (item === undefined) return
    agenda.remove(item)
    if (item.title !== '') toast(t('console.agenda.removed'), () => agenda.put(plan.agenda))
    focus(Math.max(index - 1, 0))
  }

  function onKey(event: KeyboardEvent, index: number) {
    const item = plan.agenda[index]
    const to = event.altKey ? { ArrowUp: index - 1, ArrowDown: index + 1 }[event.key] : undefined
    if (event.ctrlKey || event.metaKey || item === undefined) return
    if (event.key === 'Enter') add(index + 1)
    else if (event.key === 'Backspace' && item.title === '') remove(index)
    else if (to !== undefined && plan.agenda[to] !== undefined) {
      agenda.move(item, to)
      focus(to)
    } else return
    event.preventDefault()
  }

  return (
    <section className="agenda" aria-labelledby="agenda">
      <header>
        <h3 id="agenda">{t('console.agenda.title')}</h3>
        <span className="quiet">{t('console.agenda.keys')}</span>
      </header>
      <ol ref={list}>
        {plan.agenda.map((item, index) => (
          <li key={item.id}>
            <Input
              aria-label={t('console.agenda.item', { number: index + 1 })}
              aria-invalid={error(`agenda.${index}`) !== undefined}
              value={item.title}
              maxLength={120}
              onChange={(event) => agenda.set(item, { title: event.target.value })}
              onKeyDown={(event) => onKey(event, index)}
            />
            <Button aria-label={t('console.removeNamed', { name: item.title })} onClick={() => remove(index)}>
              {t('console.remove')}
            </Button>
            {error(`agenda.${index}`) !== undefined && <p className="wrong">{error(`agenda.${index}`)}</p>}
          </li>
        ))}
      </ol>
      <Button type="dashed" onClick={() => add(plan.agenda.length)}>
        {t('console.agenda.add')}
      </Button>
    </section>
  )
}
