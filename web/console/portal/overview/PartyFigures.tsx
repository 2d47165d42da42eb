/** Key figures and trends of party building, for its overview page and the workbench. */
import {
  CalendarOutlined,
  CarryOutOutlined,
  CheckCircleOutlined,
  FlagOutlined,
  HourglassOutlined,
  SwapOutlined,
  TeamOutlined,
} from '@ant-design/icons'
import { formatPeriod } from '#contract/data/figures'
import { type DashboardPeriod, relativePeriods } from '#contract/data/periods'
import { measures as defined } from '#contract/portal/measures'
import type { Share } from '#contract/portal/rates'
import { endOfMonth } from '#rules'
import { formatMonthDay } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { formatCount, formatPercent, type Overview, seriesOf } from '../../../shared/portal/overview/figures.ts'
import { type KeyFigure, KeyFigures } from '../../ui/KeyFigures.tsx'
import { pathTo } from '../../ui/urls.ts'
import { TrendPanel } from './panels.tsx'

const percent = (share: Share) => (share === null ? null : formatPercent(share.value))

/** The completion of the months that have ended, and the progress of the running one. */
function useDutyFigures({ organisationId, month, completionPeriod, measures, rates: { completion, progress } }: Overview): KeyFigure[] {
  const t = useT()
  const language = useLanguage()
  const list = `${pathTo(organisationId, 'duties')}?view=all`
  const cards: (KeyFigure | null)[] = [
    completionPeriod && {
      title: t('overview.party.completion'),
      means: t('overview.party.completionMeans', { period: formatPeriod(completionPeriod, language) }),
      icon: CarryOutOutlined,
      value: percent(completion),
      isEmpty: completion === null,
      unit: '%',
      note: t('overview.party.ended', { missed: formatCount(measures.dutiesMissed) }),
      href: `${list}&endsIn=${completionPeriod.from}&endsUntil=${completionPeriod.until}`,
    },
    progress && {
      title: t('overview.party.progress'),
      means: t('overview.party.progressMeans'),
      icon: HourglassOutlined,
      value: progress.part,
      unit: `/ ${formatCount(progress.whole)} ${t('overview.unit.duties')}`,
      note: t('overview.party.dueOn', { day: formatMonthDay(endOfMonth(`${month}-01`), language) }),
      href: `${list}&endsIn=${month}`,
    },
  ]
  return cards.filter((card) => card !== null)
}

export function PartyFigures({ overview, period }: { overview: Overview; period: DashboardPeriod }) {
  const t = useT()
  const duties = useDutyFigures(overview)
  const { organisationId, period: months, measures, rates, sameDay } = overview
  /** The list's filter comes from the measure's definition. */
  const filterOf = (name: keyof typeof defined) =>
    new URLSearchParams(defined[name].lists({ organisationId, month: months.from, day: '' }).query as Record<string, string>).toString()
  const untilFilter = months.from === months.until ? '' : `&heldUntil=${months.until}`
  const gatherings = `${pathTo(organisationId, 'gatherings')}?view=list&${filterOf('gatherings')}${untilFilter}`
  const members = pathTo(organisationId, 'members')
  const count = (name: keyof typeof defined, unit: 'branches' | 'members' | 'gatherings') => ({
    title: t(defined[name].words),
    means: t(defined[name].means),
    value: measures[name],
    unit: t(`overview.unit.${unit}`),
  })
  const periodNote = t(period === 'THIS_MONTH' ? 'overview.party.toDate' : relativePeriods.words[period])
  // In January this year is one month long, so the API returns `sameDay` for it too.
  const before = (value: string) => (period !== 'THIS_MONTH' || sameDay === null ? periodNote : t('overview.party.before', { value }))
  return (
    <KeyFigures
      figures={[
        {
          ...count('branches', 'branches'),
          icon: FlagOutlined,
          note: t('overview.party.today', { value: formatCount(measures.begun) }),
          href: `${pathTo(organisationId)}/organisations?kind=ANY_BRANCH`,
        },
        {
          ...count('members', 'members'),
          icon: TeamOutlined,
          note: t('overview.party.full', { value: formatCount(measures.fullMembers) }),
          href: `${members}?${filterOf('members')}`,
        },
        {
          ...count('floating', 'members'),
          icon: SwapOutlined,
          note: t(measures.floating === null ? 'overview.hidden' : 'overview.party.away'),
          href: `${members}?${filterOf('floating')}`,
        },
        {
          ...count('gatherings', 'gatherings'),
          ...(period === 'THIS_MONTH' && { title: t('overview.party.gatherings') }),
          icon: CalendarOutlined,
          isEmpty: measures.gatherings === 0,
          note: before(sameDay?.gatherings ? `${formatCount(sameDay.gatherings)} ${t('overview.unit.gatherings')}` : '—'),
          href: gatherings,
        },
        {
          title: t('overview.party.attendance'),
          icon: CheckCircleOutlined,
          value: percent(rates.attendance),
          isEmpty: rates.attendance === null,
          unit: '%',
          note: before(sameDay?.rates.attendance ? `${percent(sameDay.rates.attendance)}%` : '—'),
          href: gatherings,
        },
        ...duties,
      ]}
    />
  )
}

export function PartyTrends({ overview }: { overview: Overview }) {
  const t = useT()
  const months = overview.series.map(({ month }) => month)
  const name = t('overview.column', { name: t(defined.gatherings.words), unit: t('overview.unit.gatherings') })
  return (
    <div className="overview-columns">
      <TrendPanel
        title={t('overview.party.trend')}
        kind="count"
        months={months}
        series={[{ name, colour: 'accent', values: seriesOf('gatherings', overview) }]}
      />
      <TrendPanel
        title={t('overview.party.rates')}
        kind="rate"
        months={months}
        series={[
          { name: t('overview.party.attendance'), colour: 'service', values: seriesOf('attendance', overview) },
          { name: t('overview.party.duties'), colour: 'accent', values: seriesOf('duties', overview) },
        ]}
      />
    </div>
  )
}
