/** The figures that have a detail panel, and each child organisation's contribution to them. */
import { attendanceShare, formatCount, dutyShare, formatPercent } from '../../shared/portal/overview/figures.ts'
import type { Measures } from '../../shared/portal/overview/figures.ts'

/** A figure with a detail panel. */
export type Metric = 'duties' | 'gatherings' | 'attendance' | 'branches' | 'members' | 'floating' | 'todayGatherings' | 'todaySignIns'

/** One row's formatted value and, for a percentage, its calculation. Null if suppressed or without data. */
export interface Contribution {
  value: string | null
  arithmetic: string | null
}

/** Returns the contribution of an organisation and its descendants to a figure. Today's figures have no breakdown by child. */
export function contributionOf(metric: Metric, measures: Measures): Contribution {
  switch (metric) {
    case 'duties':
      return shareOf(dutyShare(measures), measures.dutiesMet, measures.dutiesMet + measures.dutiesDue + measures.dutiesMissed)
    case 'attendance':
      return shareOf(attendanceShare(measures), measures.present, measures.expected)
    case 'floating':
      return { value: measures.floating === null ? null : formatCount(measures.floating), arithmetic: null }
    case 'gatherings':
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

function shareOf(share: number | null, part: number, all: number): Contribution {
  return share === null
    ? { value: null, arithmetic: null }
    : { value: `${formatPercent(share)} %`, arithmetic: `${formatCount(part)} ÷ ${formatCount(all)}` }
}
