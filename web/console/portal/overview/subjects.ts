/** Reads case and report counts in one way, so that the governance and services pages can share their parts. */
import { CheckCircleOutlined, ClockCircleOutlined, InboxOutlined, RetweetOutlined, WarningOutlined } from '@ant-design/icons'
import { type DashboardPeriod, relativePeriods } from '#contract/data/periods'
import type { ReturnsOf } from '#contract/operation'
import { caseMeasures, reportMeasures, type residentSystem } from '#contract/portal/measures'
import type { getGovernance } from '#contract/portal/overview'
import type { Words } from '#contract/vocabulary'
import type { useT } from '../../../shared/i18n.ts'
import type { KeyFigure } from '../../ui/KeyFigures.tsx'

export type Governance = ReturnsOf<typeof getGovernance>

/** Residents' reports, or a system of cases. */
export type Subject = 'reports' | 'community' | typeof residentSystem

const icons = {
  opened: InboxOutlined,
  received: InboxOutlined,
  closed: CheckCircleOutlined,
  open: ClockCircleOutlined,
  late: WarningOutlined,
  repeated: RetweetOutlined,
}

export type View = keyof typeof icons
type Counts = Partial<Record<View, number | null>>

export const viewsOf = (subject: string): View[] =>
  subject === 'reports' ? ['received', 'repeated', 'open', 'late'] : ['opened', 'closed', 'open', 'late']

/** Returns the name and definition of a count. They name no month if the period is another. */
export function measureOf(subject: string, view: View, period: DashboardPeriod = 'THIS_MONTH'): { words: Words; means: Words } {
  const { name, words, means } = (subject === 'reports' ? { ...caseMeasures, ...reportMeasures } : { ...reportMeasures, ...caseMeasures })[
    view
  ]
  return { words: period === 'THIS_MONTH' ? words : name, means }
}

/** The other views count a period's events. */
export const isCurrentView = (view: View): boolean => view === 'open' || view === 'late'

type Place = Pick<Governance['below'][number], 'systems' | 'reports'>

/** Returns a count, or null if it is suppressed or the place has no reports. */
export function countOf({ systems, reports }: Place, subject: string, view: View): number | null {
  const counts: Counts = (subject === 'reports' ? reports : systems[subject]) ?? {}
  return counts[view] ?? (subject === 'reports' ? null : 0)
}

export const listPath = (subject: string, view: View): string =>
  subject === 'reports' ? `/reports?view=${view}` : `/cases?system=${subject}&view=${view}`

/** Describes the card of one count, without a link. */
export function toKeyFigure(t: ReturnType<typeof useT>, place: Place, subject: string, view: View, period?: DashboardPeriod): KeyFigure {
  const value = countOf(place, subject, view)
  const { words, means } = measureOf(subject, view, period)
  const periodNote =
    period === undefined || period === 'THIS_MONTH' || isCurrentView(view) ? 'overview.cases.now' : relativePeriods.words[period]
  return {
    title: t(words),
    means: t(means),
    icon: icons[view],
    value,
    isEmpty: !isCurrentView(view) && viewsOf(subject).every((each) => isCurrentView(each) || countOf(place, subject, each) === 0),
    unit: t('overview.unit.cases'),
    note: t(value === null ? 'overview.hidden' : periodNote),
    href: undefined,
    colour: view === 'late' && value ? 'late' : 'service',
  }
}
