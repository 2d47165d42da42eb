/** Response, resolution and satisfaction rates of reports, with their counts. Each count links to its list. Nothing is ranked. */
import { Input } from 'antd'
import { Link } from 'wouter'
import { formatValue } from '#contract/data/figures'
import { countReports, reportCounts } from '#contract/public-services/dispatch'
import type { ReturnsOf } from '#contract/operation'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { reportCategoryName } from '../../../shared/public-services/reports/marks.ts'
import { useToday } from '../../ui/field/today.ts'
import { FigureCard, KeyFigures } from '../../ui/KeyFigures.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { OpenData } from '../partners/OpenData.tsx'

type Counts = ReturnsOf<typeof countReports>['all']
type Count = (typeof reportCounts)[number]

const rates = [
  ['responded', 'owed'],
  ['solved', 'judged'],
  ['satisfied', 'rated'],
] as const
/** A percentage of fewer reports is not meaningful. */
const minSampleSize = 5
const formatPercent = (part: number, of: number) => (of < minSampleSize ? '—' : formatValue(part / of, 'percent'))

export function ReportStatistics({ organisationId }: { organisationId: string }) {
  const t = useT()
  const address = useUrlState()
  const today = useToday()
  const month = address.get('month') ?? today.slice(0, 7)
  const request = useOperation(countReports, { params: { organisationId }, query: { month } })
  const { number, hours, columns } = useCells(month, request.data?.opens === true)
  const repeatColumns = useRepeatColumns(month)
  return (
    <div className="stack">
      <div className="toolbar list-toolbar">
        <label className="buttons">
          {t('reports.numbers.month')}
          <span>
            <Input type="month" value={month} onChange={({ target }) => address.set({ month: target.value })} />
          </span>
        </label>
      </div>
      <QueryBoundary request={request}>
        {({ all, areas, categories, repeats }) => (
          <>
            <KeyFigures>
              {rates.map(([part, of]) => (
                <FigureCard key={part} title={t(`reports.numbers.${part}`)} value={formatPercent(all.counts[part], all.counts[of])}>
                  <p>
                    {t(reportCounts.words[part])} {number(all, part)} / {t(reportCounts.words[of])} {number(all, of)}
                  </p>
                  <small>{t(`reports.numbers.${part}Means`)}</small>
                </FigureCard>
              ))}
              <FigureCard title={t('reports.numbers.first')} value={hours(all)}>
                <small>{t('reports.numbers.firstMeans')}</small>
              </FigureCard>
            </KeyFigures>
            <p>
              {(['received', 'running', 'silent', 'excluded'] as const).map((count) => (
                <span key={count}>
                  {t(reportCounts.words[count])} {number(all, count)} ·{' '}
                </span>
              ))}
              {t('reports.numbers.order')}
            </p>
            <DataTable label={t('reports.numbers.area')} columns={columns('area')} rows={areas} idOf={({ key }) => key} />
            <DataTable label={t('reports.numbers.category')} columns={columns('category')} rows={categories} idOf={({ key }) => key} />
            {repeats.length > 0 && (
              <DataTable
                label={t('reports.numbers.repeats')}
                columns={repeatColumns}
                rows={repeats}
                idOf={({ areaCode, category }) => areaCode + category}
              />
            )}
            <OpenData month={month} />
          </>
        )}
      </QueryBoundary>
    </div>
  )
}

type Repeat = ReturnsOf<typeof countReports>['repeats'][number]

function useRepeatColumns(month: string): Column<Repeat>[] {
  const t = useT()
  return [
    { key: 'place', title: t('reports.numbers.repeats'), cell: ({ areaName }) => <b>{placeName(areaName)}</b> },
    { key: 'category', title: t('reports.category'), cell: ({ category }) => reportCategoryName(category) },
    { key: 'most', title: t('reports.besides'), cell: ({ most }) => t('reports.repeats', { n: most }) },
    {
      key: 'count',
      title: t(reportCounts.words.repeated),
      number: true,
      cell: ({ areaCode, category, count }) => (
        <Link className="counted" href={`/reports?view=repeated&month=${month}&area=${areaCode}&category=${category}`}>
          {count}
        </Link>
      ),
    },
  ]
}

/** @param canList whether the user may list the counted reports */
function useCells(month: string, canList: boolean) {
  const t = useT()
  const number = ({ counts, key }: Counts, count: Count, by = '') =>
    canList && counts[count] > 0 ? (
      <Link className="counted" href={`/reports?view=${count}&month=${month}${by && `&${by}=${key}`}`}>
        {counts[count]}
      </Link>
    ) : (
      counts[count]
    )
  const hours = ({ minutes }: Counts) => (minutes === null ? '—' : t('reports.numbers.hours', { n: (minutes / 60).toFixed(1) }))
  const columns = (by: 'area' | 'category'): Column<Counts>[] => [
    { key: 'name', title: t(`reports.numbers.${by}`), cell: ({ name }) => <b>{t(name)}</b> },
    ...(['received', 'reopened', 'handedOver', 'repeated'] as const).map((count) => ({
      key: count,
      title: t(reportCounts.words[count]),
      number: true,
      cell: (row: Counts) => number(row, count, by),
    })),
    ...rates.map(([part, of]) => ({
      key: part,
      title: t(reportCounts.words[part]),
      number: true,
      cell: (row: Counts) => (
        <>
          {number(row, part, by)} / {number(row, of, by)}
        </>
      ),
    })),
    { key: 'hours', title: t('reports.numbers.first'), number: true, cell: hours },
  ]
  return { number, hours, columns }
}
