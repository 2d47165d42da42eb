/** Analysis of a leading body (班子分析), with a simulation beside it. Once moves are checked, each chart shows before and after. */
import { Button } from 'antd'
import { useState } from 'react'
import { analyzeLeadership } from '#contract/intranet/appointments'
import type { ReturnsOf } from '#contract/operation'
import { DataTable } from '../../console/ui/list/DataTable.tsx'
import { FilterFields, useFilters } from '../../console/ui/list/filters.tsx'
import { SplitView } from '../../console/ui/list/SplitView.tsx'
import { StatusBadge } from '../../console/ui/list/StatusBadge.tsx'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { Chart } from '../../shared/data/analytics/Chart.tsx'
import { useT } from '../../shared/i18n.ts'
import { printView } from '../../shared/print.ts'
import { useOperation } from '../../shared/query.ts'
import { Empty } from '../../shared/states.tsx'
import { Watermark } from '../rights/Watermark.tsx'
import { useOffice } from '../servants/office.ts'
import { type MovePlan, MoveSimulation } from './MoveSimulation.tsx'
import './appointments.css'

type Analysis = ReturnsOf<typeof analyzeLeadership>

export function LeadershipPage() {
  const t = useT()
  const { organisationId, units } = useOffice()
  const filters = useFilters({ unit: { type: 'one of', label: t('appointments.unit'), none: t('appointments.allUnits'), ...units } })
  /** Undefined while the simulation is closed. */
  const [plan, setPlan] = useState<MovePlan>()
  const body = { unitId: filters.chosen.unit, moves: [], ...plan }
  const request = useOperation(analyzeLeadership, { params: { organisationId }, body }, { keep: true })
  const simulation = {
    key: 'moves',
    title: t('appointments.simulate'),
    body: <MoveSimulation organisationId={organisationId} onChecked={setPlan} />,
  }
  return (
    <SplitView
      record={plan === undefined ? null : simulation}
      onClose={() => setPlan(undefined)}
      list={
        <>
          <div className="toolbar">
            <FilterFields {...filters} />
            <span className="toolbar-end">
              <Button onClick={printView}>{t('batches.analysis.print')}</Button>
              <Button type="primary" onClick={() => setPlan(plan ?? { moves: [] })}>
                {t('appointments.simulate')}
              </Button>
            </span>
          </div>
          <QueryBoundary request={request}>
            {(analysis) =>
              analysis.places === 0 ? (
                <Empty text={t('batches.analysis.empty')} />
              ) : (
                <AnalysisView analysis={analysis} isSimulated={body.moves.length > 0} />
              )
            }
          </QueryBoundary>
        </>
      }
    />
  )
}

function AnalysisView({ analysis, isSimulated }: { analysis: Analysis; isSimulated: boolean }) {
  const t = useT()
  const { places, before, after, charts, watermark } = analysis
  const states = isSimulated ? (['before', 'after'] as const) : (['before'] as const)
  const nameOf = (state: 'before' | 'after') => t(`batches.analysis.${isSimulated ? state : 'now'}`)
  const keyOf = ({ id, title }: Analysis['before']['members'][number]) => `${id} ${title}`
  const [beforeKeys, afterKeys] = [new Set(before.members.map(keyOf)), new Set(after.members.map(keyOf))]
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll the charts
    <div className="leadership stack" role="group" tabIndex={0} aria-label={t('batches.analysis.title')}>
      <Watermark text={watermark} />
      {states.map((state) => (
        <p key={state} role="status">
          <b>{nameOf(state)}</b>{' '}
          {t('batches.analysis.totals', { places, filled: analysis[state].filled, age: analysis[state].averageAge ?? '—' })}{' '}
          {analysis[state].vacancies.slice(0, 12).map(({ title, count }) => (
            <StatusBadge key={title} tone={count > 0 ? 'wait' : 'bad'}>
              {title} {t(count > 0 ? 'appointments.vacant' : 'appointments.over', { count: Math.abs(count) })}
            </StatusBadge>
          ))}
          {analysis[state].vacancies.length > 12 && '…'}
        </p>
      ))}
      <div className="leadership-charts">
        {charts.map((chart) => (
          <section key={chart.key} className="card" aria-label={t(chart.title)}>
            <h2>{t(chart.title)}</h2>
            <Chart
              data={{
                kind: 'BAR',
                categories: chart.categories.map((category) => ({ name: t(category) })),
                series: states.map((state) => ({
                  name: nameOf(state),
                  format: 'count',
                  values: chart[state],
                  texts: chart[state].map(String),
                })),
                omitted: 0,
                summed: [],
              }}
            />
          </section>
        ))}
      </div>
      <div className="card">
        <DataTable
          embedded
          label={t('batches.analysis.members')}
          rows={[...after.members, ...before.members.filter((member) => !afterKeys.has(keyOf(member)))]}
          idOf={keyOf}
          columns={[
            {
              key: 'name',
              title: t('batches.analysis.members'),
              namesRow: true,
              cell: (member) => (
                <>
                  {member.name} {!beforeKeys.has(keyOf(member)) && <StatusBadge tone="ok">{t('batches.analysis.joins')}</StatusBadge>}
                  {!afterKeys.has(keyOf(member)) && <StatusBadge tone="calm">{t('batches.analysis.leaves')}</StatusBadge>}
                </>
              ),
            },
            { key: 'title', title: t('appointments.position'), cell: ({ title }) => title },
            { key: 'age', title: t('batches.analysis.age'), number: true, cell: ({ age }) => age ?? '—' },
            { key: 'years', title: t('batches.analysis.years'), number: true, cell: ({ years }) => years ?? '—' },
            { key: 'retiresIn', title: t('servants.retires'), cell: ({ retiresIn }) => retiresIn ?? '—' },
          ]}
        />
      </div>
    </div>
  )
}
