import type { ReactElement } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { dutyGroups, dutyStates } from '#contract/party-life/duties'
import type { countDuties } from '#contract/party-life/supervision'
import { useT } from '../../../shared/i18n.ts'
import { KeyFigures } from '../../ui/KeyFigures.tsx'

type Counts = ReturnsOf<typeof countDuties>['items']

/** Sums the duties in a state or a group of states. */
export function sumCounts(counts: Counts, filter: string): number {
  const toRecord = counts.reduce((sum, each) => sum + each.toRecord, 0)
  if (filter === 'TO_RECORD') return toRecord
  if (filter === 'ENDING_SOON') return sumCounts(counts, 'DUE_SOON') - toRecord
  const states = (dutyGroups as Partial<Record<string, readonly string[]>>)[filter] ?? [filter]
  return counts.reduce((sum, { state, count }) => sum + (states.includes(state) ? count : 0), 0)
}

interface DutySummaryProps {
  /** Undefined while loading. */
  counts: Counts | undefined
  periodLabel: string
  chosen: string | undefined
  onChoose: (state: string | undefined) => void
}

/** The totals under all filters but the state. Each one filters the list to its rows. */
export function DutySummary({ counts, periodLabel, chosen, onChoose }: DutySummaryProps): ReactElement {
  const t = useT()
  const labels = {
    ASKED: t('console.duties.askedIn', { period: periodLabel }),
    DONE: t('console.duties.groups.DONE'),
    UNMET: t('console.duties.groups.UNMET'),
    ...(sumCounts(counts ?? [], 'TO_RECORD') > 0 && { TO_RECORD: t('console.duties.ofWhichToRecord') }),
    MISSED: t('console.duties.ofWhichMissed'),
    ...(sumCounts(counts ?? [], 'EXEMPT') > 0 && { EXEMPT: t(dutyStates.words.EXEMPT) }),
  }
  const figures = Object.entries(labels).map(([state, title]) => ({
    title,
    value: counts ? sumCounts(counts, state) : null,
    unit: t('console.duties.unitOfCount'),
    isPressed: chosen === state,
    onClick: () => onChoose(chosen === state ? undefined : state),
  }))
  return <KeyFigures label={t('console.duties.summary')} figures={figures} />
}
