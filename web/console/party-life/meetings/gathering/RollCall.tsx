import { Button } from 'antd'
import { type KeyboardEvent, Suspense, useEffect, useRef, useState } from 'react'
import { useT } from '../../../../shared/i18n.ts'
import { isRemoteContributor, remainingToMark } from '../../../../shared/party-life/meetings/rollCall.ts'
import { useRollFilter } from '../../../../shared/party-life/meetings/rollFilter.tsx'
import { SuggestedAttendance } from '../../../../shared/core/rooms/lazy.ts'
import { Empty } from '../../../../shared/states.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { type RollRow, useRoll, useRollCall } from './roll.tsx'
import { RollLine } from './RollLine.tsx'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'

/** Attendance state for each digit key. 0 clears the mark. */
const stateByKey: Record<string, RollRow['state']> = { 1: 'PRESENT_ONSITE', 2: 'PRESENT_ONLINE', 3: 'LEAVE', 4: 'ABSENT', 0: 'EXPECTED' }

/** Takes the roll call (点名). A digit marks the row and moves to the next. Arrow keys only move. */
export function RollCall({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const toast = useToast()
  const body = useRef<HTMLTableSectionElement>(null)
  const { rows, waiting } = useRoll(gathering)
  const { shown, finder } = useRollFilter(rows)
  const { mark, problem, again } = useRollCall(gathering)
  const [activeId, setActiveId] = useState(rows[0]?.memberId)
  // If the active row is filtered out, the first row becomes the tab stop.
  const active = shown.find((row) => row.memberId === activeId)
  const unmarked = remainingToMark(gathering, rows)

  // If nothing has the focus, as just after starting the gathering, focus the first row.
  useEffect(() => {
    if (document.activeElement === document.body) body.current?.querySelector('tr')?.focus({ preventScroll: true })
  }, [])

  function focus(index: number) {
    const row = shown[Math.min(Math.max(index, 0), shown.length - 1)]
    if (row === undefined) return
    setActiveId(row.memberId)
    body.current?.querySelector<HTMLElement>(`tr[data-id="${row.memberId}"]`)?.focus()
  }

  function onKey(event: KeyboardEvent<HTMLTableElement>) {
    const rowElement = (event.target as HTMLElement).closest<HTMLElement>('tr')
    const index = shown.findIndex((row) => row.memberId === rowElement?.dataset['id'])
    const row = shown[index]
    if (row === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    const inReason = event.target instanceof HTMLSelectElement
    const state = inReason ? undefined : stateByKey[event.key]
    if (state !== undefined) {
      mark([row], state)
      // Leave needs a reason, so focus that field, unless the user has already moved on. Enter then goes to the next row.
      if (state === 'LEAVE')
        requestAnimationFrame(() => document.activeElement === rowElement && rowElement?.querySelector('select')?.focus())
      else focus(index + 1)
    } else if (event.key === 'Enter') focus(index + 1)
    else if (inReason) return
    else if (event.key === 'ArrowDown') focus(index + 1)
    else if (event.key === 'ArrowUp') focus(index - 1)
    else if (event.key === 'Home') focus(0)
    else if (event.key === 'End') focus(shown.length - 1)
    else return
    event.preventDefault()
  }

  function markRest() {
    mark(unmarked, 'PRESENT_ONSITE')
    toast(t('console.roll.restMarked', { count: unmarked.length }), () => mark(unmarked, 'EXPECTED'))
  }

  return (
    <section aria-labelledby="roll">
      <header>
        <h3 id="roll">{t('console.roll.title')}</h3>
        <span className="quiet">{t('console.roll.keys')}</span>
        <span className="toolbar-end">
          <span className="quiet" role="status">
            {problem ? '' : t(waiting > 0 ? 'console.roll.sending' : 'console.roll.saved')}
          </span>
          {unmarked.length > 0 && <Button onClick={markRest}>{t('console.roll.rest', { count: unmarked.length })}</Button>}
        </span>
      </header>
      {problem && (
        <p className="refusal" role="alert">
          {t('console.roll.notSent', { count: waiting })} {problem.fields[0]?.message ?? problem.message}{' '}
          <button type="button" className="link" onClick={again}>
            {t('shared.retry')}
          </button>
        </p>
      )}
      <Suspense>
        {gathering.mode !== 'ONSITE' && (
          <SuggestedAttendance gathering={gathering} rows={rows} markOnline={(those) => mark(those, 'PRESENT_ONLINE')} />
        )}
      </Suspense>
      {finder}
      {rows.length === 0 ? (
        <Empty text={t('console.roll.empty')} />
      ) : (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- rows take the focus and keys: a grid
        <table role="grid" aria-label={t('console.roll.title')} className="plain roll-table" onKeyDown={onKey}>
          <thead>
            <tr>
              <th scope="col">{t('console.member.name')}</th>
              <th scope="col">{t('console.roll.vote')}</th>
              <th scope="col">{t('console.roll.state')}</th>
              <th scope="col">{t('console.roll.how')}</th>
            </tr>
          </thead>
          <tbody ref={body}>
            {shown.map((row) => (
              <RollLine
                key={row.memberId}
                row={row}
                onTheWay={isRemoteContributor(gathering, row)}
                active={row.memberId === (active ?? shown[0])?.memberId}
                onActive={() => setActiveId(row.memberId)}
                onMark={(state, reason) => mark([row], state, reason)}
              />
            ))}
          </tbody>
        </table>
      )}
    </section>
  )
}
