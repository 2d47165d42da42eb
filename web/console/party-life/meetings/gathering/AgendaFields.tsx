import { Button, Input } from 'antd'
import { type KeyboardEvent, useRef } from 'react'
import { useT } from '../../../../shared/i18n.ts'
import type { Planning } from '../../../../shared/party-life/meetings/plan.ts'
import { newItem } from '../../../../shared/party-life/meetings/record.ts'
import { useUndo } from '../../../ui/undo.tsx'

/** Edits the agenda, one line per item. Enter adds an item, and Alt with an arrow key moves one. */
export function AgendaFields({ planning: { plan, agenda, wrong } }: { planning: Planning }) {
  const t = useT()
  const toast = useUndo()
  const list = useRef<HTMLOListElement>(null)
  const focus = (at: number) => requestAnimationFrame(() => list.current?.querySelectorAll('input')[at]?.focus())

  function add(at: number) {
    agenda.add(newItem(), at)
    focus(at)
  }

  function remove(at: number) {
    const item = plan.agenda[at]
    if (item === undefined) return
    agenda.remove(item)
    if (item.title !== '') toast(t('console.agenda.removed'), () => agenda.put(plan.agenda))
    focus(Math.max(at - 1, 0))
  }

  function onKey(event: KeyboardEvent, at: number) {
    const item = plan.agenda[at]
    const to = event.altKey ? { ArrowUp: at - 1, ArrowDown: at + 1 }[event.key] : undefined
    if (event.ctrlKey || event.metaKey || item === undefined) return
    if (event.key === 'Enter') add(at + 1)
    else if (event.key === 'Backspace' && item.title === '') remove(at)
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
        {plan.agenda.map((item, at) => (
          <li key={item.id}>
            <Input
              aria-label={t('console.agenda.item', { number: at + 1 })}
              aria-invalid={wrong(`agenda.${at}`) !== undefined}
              value={item.title}
              maxLength={120}
              onChange={(event) => agenda.set(item, { title: event.target.value })}
              onKeyDown={(event) => onKey(event, at)}
            />
            <Button aria-label={t('console.removeNamed', { name: item.title })} onClick={() => remove(at)}>
              {t('console.remove')}
            </Button>
            {wrong(`agenda.${at}`) !== undefined && <p className="wrong">{wrong(`agenda.${at}`)}</p>}
          </li>
        ))}
      </ol>
      <Button type="dashed" onClick={() => add(plan.agenda.length)}>
        {t('console.agenda.add')}
      </Button>
    </section>
  )
}
