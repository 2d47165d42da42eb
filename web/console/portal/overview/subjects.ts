/** Reads case and report counts in one way, so that the governance and services pages can share their parts. */
import { CheckCircleOutlined, ClockCircleOutlined, InboxOutlined, RetweetOutlined, WarningOutlined } from '@ant-design/icons'
import type { ReturnsOf } from '#contract/operation'
import { caseMeasures, reportMeasures, type residentSystem } from '#contract/portal/measures'
import type { getGovernance } from '#contract/portal/overview'
import type { useT } from '../../../shared/i18n.ts'
import type { KeyFigure } from './KeyFigures.tsx'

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

export const measureOf = (subject: string, view: View) =>
  (subject === 'reports' ? { ...caseMeasures, ...reportMeasures } : { ...reportMeasures, ...caseMeasures })[view]

/** Returns a count, or null if it is suppressed or the place has no reports. */
export function countOf(
  { systems, reports }: Pick<Governance['below'][number], 'systems' | 'reports'>,
  subject: string,
  view: View,
): number | null {
  const counts: Counts = (subject === 'reports' ? reports : systems[subject]) ?? {}
  return counts[view] ?? (subject === 'reports' ? null : 0)
}

export const listPath = (subject: string, view: View): string =>
  subject === 'reports' ? `/reports?view=${view}` : `/cases?system=${subject}&view=${view}`

/** Describes the card of one count, without a link. */
export const toKeyFigure = (t: ReturnType<typeof useT>, subject: string, view: View, value: number | null): KeyFigure => ({
  title: t(measureOf(subject, view).words),
  means: t(measureOf(subject, view).means),
  icon: icons[view],
  value,
  unit: t('overview.unit.cases'),
  note: t(value === null ? 'overview.hidden' : 'overview.cases.now'),
  href: undefined,
  colour: view === 'late' && value ? 'late' : 'service',
})
