/** The figures that have a detail panel, and each child organisation's contribution to them. */
import type { Share } from '#contract/portal/rates'
import type { TranslationKey } from '../../shared/i18n.ts'
import { type Counted, type Figure, formatCount, formatPercent, shareOf } from '../../shared/portal/overview/figures.ts'

/** A figure with a detail panel. */
export type Metric = 'duties' | 'gatherings' | 'attendance' | 'branches' | 'members' | 'floating' | 'todayGatherings' | 'todaySignIns'

/** One row's formatted value and, for a percentage, its calculation. Null if suppressed or without data. */
export interface Contribution {
  value: string | null
  arithmetic: string | null
}

/** Returns the contribution of an organisation and its descendants to a figure. Today's figures have no breakdown by child. */
export function contributionOf(metric: Metric, { measures, rates }: Counted): Contribution {
  switch (metric) {
    case 'duties':
    case 'attendance':
      return describeShare(shareOf(metric, rates))
    case 'floating':
      return { value: measures.floating === null ? null : formatCount(measures.floating), arithmetic: null }
    case 'gatherings':
      return { value: measures.gatherings === 0 ? null : formatCount(measures.gatherings), arithmetic: null }
    case 'branches':
    case 'members':
      return { value: formatCount(measures[metric]), arithmetic: null }
    case 'todayGatherings':
    case 'todaySignIns':
      return { value: null, arithmetic: null }
  }
}

/** True for figures about today. */
export const isToday = (metric: Metric): metric is 'todayGatherings' | 'todaySignIns' =>
  metric === 'todayGatherings' || metric === 'todaySignIns'

/** True for the three monthly figures. */
export const isMonthly = (metric: Metric): metric is 'duties' | 'gatherings' | 'attendance' =>
  metric === 'duties' || metric === 'gatherings' || metric === 'attendance'

/** While a month runs, its open duties are not late, so their share is named progress. */
export const labelOf = (figure: Figure, isRunning: boolean): TranslationKey =>
  figure === 'duties' && isRunning ? 'screen.figure.progress' : `screen.figure.${figure}`

function describeShare(share: Share): Contribution {
  return share === null
    ? { value: null, arithmetic: null }
    : { value: `${formatPercent(share.value)} %`, arithmetic: `${formatCount(share.part)} ÷ ${formatCount(share.whole)}` }
}
