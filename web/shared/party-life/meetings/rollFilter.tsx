/**
 * Filters a long roll call by status, starting with unmarked members. Search covers all statuses. A marked row stays visible until the
 * filter changes, so that a second tap hits the same person.
 */
import { type ReactNode, useState } from 'react'
import { containsWords } from '#search'
import { participationStates } from '#contract/party-life/participations'
import { useNameSummary } from '../../useNameSummary.ts'
import { useT } from '../../i18n.ts'

interface Row {
  memberId: string
  name: string
  state: string
}

/** A roll of up to this many rows is shown without filters. */
const maxUnfilteredRows = 40
const statusFilters = ['EXPECTED', 'PRESENT', 'LEAVE', 'ABSENT'] as const
type StatusFilter = (typeof statusFilters)[number]

const matchesFilter = (part: StatusFilter, { state }: Row) => state.startsWith(part) || (part === 'LEAVE' && state === 'EXCUSED_LONG_TERM')

/** @returns the visible rows (`shown`) and the filter controls (`finder`), which are null for a short roll */
export function useRollFilter<R extends Row>(rows: readonly R[]): { shown: readonly R[]; finder: ReactNode } {
  const t = useT()
  const idsIn = (part: StatusFilter) => new Set(rows.filter((row) => matchesFilter(part, row)).map(({ memberId }) => memberId))
  const [chosen, setChosen] = useState(() => {
    const part = statusFilters.find((each) => rows.some((row) => matchesFilter(each, row))) ?? 'EXPECTED'
    return { part, ids: idsIn(part) }
  })
  const [q, setQ] = useState('')
  if (rows.length <= maxUnfilteredRows) return { shown: rows, finder: null }
  const typed = q.trim()
  const shown = rows.filter(({ memberId, name }) => (typed === '' ? chosen.ids.has(memberId) : containsWords([name], typed)))
  return {
    shown,
    finder: (
      <div className="roll-parts" role="group" aria-label={t('shared.roll.parts')}>
        <input
          type="search"
          aria-label={t('shared.roll.find')}
          placeholder={t('shared.roll.find')}
          value={q}
          onChange={(event) => setQ(event.target.value)}
        />
        {statusFilters.map((part) => (
          <button
            key={part}
            type="button"
            className="chip"
            aria-pressed={typed === '' && part === chosen.part}
            onClick={() => {
              setQ('')
              setChosen({ part, ids: idsIn(part) })
            }}
          >
            {t(part === 'EXPECTED' ? 'shared.roll.notCalled' : participationStates.words[part])} <b>{idsIn(part).size}</b>
          </button>
        ))}
        {shown.length === 0 && <p role="status">{t('shared.roll.none')}</p>}
      </div>
    ),
  }
}

/** The number of names that fit on a page without pushing other content away. */
const maxInlineNames = 30

/** An inline list of names. A long list collapses to the first few and a count. All names appear in print. */
export function NameList({ names }: { names: readonly string[] }) {
  const t = useT()
  const summarize = useNameSummary(3)
  const all = names.join(t('shared.confirmers.and'))
  if (names.length <= maxInlineNames) return all
  return (
    <details className="all-names">
      <summary data-names={all}>
        <span>{summarize(names)}</span>
      </summary>
      {all}
    </details>
  )
}
