import { relativePeriods } from '#contract/data/periods'
import { segmentKinds } from '#contract/party-life/meetings'
import { measures as defined } from '#contract/portal/measures'
import { getOverview } from '#contract/portal/overview'
import type { Share } from '#contract/portal/rates'
import { useT } from '../../../shared/i18n.ts'
import { formatCount, formatPercent, type Overview, countRemainder } from '../../../shared/portal/overview/figures.ts'
import { useOperation } from '../../../shared/query.ts'
import { NeedsHelpSection } from '../../today/NeedsHelpSection.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { BreakdownPanel } from './BreakdownPanel.tsx'
import { KindsPanel } from './panels.tsx'
import { PartyFigures, PartyTrends } from './PartyFigures.tsx'
import { ScopeBar, useScope } from './Scope.tsx'

/** The first page of party building (基层党建). */
export function PartyOverviewPage() {
  const t = useT()
  const { organisationId, period } = useScope()
  const request = useOperation(getOverview, { params: { organisationId }, query: { period } })
  return (
    <div className="page overview" key={organisationId}>
      <QueryBoundary request={request}>
        {(overview) => (
          <>
            <ScopeBar shown={overview} board="party" />
            <PartyFigures overview={overview} period={period} />
            <PartyTrends overview={overview} />
            <div className="overview-columns">
              <NeedsHelpSection organisationId={organisationId} maxItems={3} />
              <KindsPanel
                title={t('overview.party.kinds', { period: t(relativePeriods.words[period]) })}
                note={t('overview.party.combined')}
                unit={t('overview.unit.gatherings')}
                kinds={segmentKinds.map((kind) => ({ name: t(segmentKinds.words[kind]), value: overview.measures[`held.${kind}`] }))}
              />
            </div>
            <PartyBreakdown overview={overview} />
          </>
        )}
      </QueryBoundary>
    </div>
  )
}

const rateCell = (share: Share) => (share === null ? '—' : formatPercent(share.value))
const progressCell = (share: Share) => (share === null ? '—' : `${formatCount(share.part)} / ${formatCount(share.whole)}`)

type Row = Overview['children'][number]

function PartyBreakdown({ overview: { children: rows, measures: totals, rates: totalRates } }: { overview: Overview }) {
  const t = useT()
  const count = (name: 'branches' | 'members' | 'gatherings' | 'dutiesMissed') => ({
    cell: ({ measures }: Row) => formatCount(measures[name]),
    remainder: countRemainder(
      totals[name],
      rows.map(({ measures }) => measures[name]),
    ),
  })
  const unit = t('overview.unit.duties')
  const endedColumns = [
    { title: t('overview.party.duties'), unit: '%', cell: ({ rates }: Row) => rateCell(rates.completion) },
    { title: t(defined.dutiesMissed.words), unit, ...count('dutiesMissed') },
  ]
  const progressColumn = { title: t('overview.party.progress'), unit, cell: ({ rates }: Row) => progressCell(rates.progress) }
  return (
    <BreakdownPanel
      rows={rows}
      columns={[
        { title: t(defined.branches.words), unit: t('overview.unit.branches'), ...count('branches') },
        { title: t(defined.members.words), unit: t('overview.unit.members'), ...count('members') },
        {
          title: t(defined.gatherings.words),
          unit: t('overview.unit.gatherings'),
          ...count('gatherings'),
          isEmpty: totals.gatherings === 0,
        },
        { title: t('overview.party.attendance'), unit: '%', cell: ({ rates }) => rateCell(rates.attendance) },
        ...(totalRates.completion === null ? [] : endedColumns),
        ...(totalRates.progress === null ? [] : [progressColumn]),
      ]}
    />
  )
}
