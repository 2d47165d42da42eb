import { type DashboardPeriod, trendPeriodOf } from '#contract/data/periods'
import { getGovernanceTrend } from '#contract/portal/overview'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { TrendPanel } from './panels.tsx'
import type { Subject } from './subjects.ts'

/** Twelve months of reports received, or of cases opened and closed. Shows nothing if no report count may be shown. */
export function CaseTrend({ organisationId, subject, period }: { organisationId: string; subject: Subject; period?: DashboardPeriod }) {
  const t = useT()
  const request = useOperation(getGovernanceTrend, { params: { organisationId }, query: { period: trendPeriodOf(period) } })
  if (subject === 'reports' && request.data?.series.every(({ reports }) => reports === null)) return null
  return (
    <QueryBoundary request={request}>
      {({ series }) => (
        <TrendPanel
          title={t('overview.trend', { subject: t(`overview.subject.${subject}`) })}
          emptyText={subject === 'reports' && series.some(({ reports }) => reports === null) ? t('overview.hidden') : undefined}
          kind="count"
          months={series.map(({ month }) => month)}
          series={
            subject === 'reports'
              ? [{ name: t('overview.cases.received'), colour: 'service', values: series.map(({ reports }) => reports) }]
              : [
                  {
                    name: t('overview.cases.opened'),
                    colour: 'service',
                    values: series.map(({ systems }) => systems[subject]?.opened ?? 0),
                  },
                  { name: t('overview.cases.closed'), colour: 'ok', values: series.map(({ systems }) => systems[subject]?.closed ?? 0) },
                ]
          }
        />
      )}
    </QueryBoundary>
  )
}
