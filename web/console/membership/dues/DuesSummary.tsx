/** 收缴汇总: dues receivable, received and unpaid, by subordinate or by month. */
import { AccountBookOutlined, CheckCircleOutlined, FlagOutlined, HourglassOutlined, WarningOutlined } from '@ant-design/icons'
import type { ReactElement, ReactNode } from 'react'
import { useLocation, useSearch } from 'wouter'
import { getDuesSummary } from '#contract/membership/duesSummary'
import type { ReturnsOf } from '#contract/operation'
import { formatFenAsYuan, formatMonthRange, monthAfter } from '#rules'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { useToday } from '../../ui/field/today.ts'
import { KeyFigures } from '../../ui/KeyFigures.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListToolbar } from '../../ui/list/ListPage.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import type { PlainValue } from '../../ui/list/tableProps.ts'
import { pathTo } from '../../ui/urls.ts'
import { splitUnpaid } from './splitUnpaid.ts'
import '../../portal/overview/translations.ts'
import './summary.css'

type Summary = ReturnsOf<typeof getDuesSummary>
/** `total` and `months` cover only the row's period. */
type Row = Summary['items'][number]
type AmountName = 'due' | 'received' | 'unpaid' | 'overdue' | 'pending' | 'credit'

const findAmount = ({ total, months }: Row, name: AmountName, thisMonth: string): number | undefined =>
  name === 'overdue' || name === 'pending' ? splitUnpaid(months, thisMonth)?.[name] : total?.amounts?.[name]

/** The row has no figures: nothing was paid, and nothing was due or the books are on paper. */
function hasNoDues({ total, ledgers }: Row): boolean {
  if (total === null) return true
  return total.amounts?.received === 0 && (ledgers === 0 || (total.amounts.due === 0 && total.owing === 0))
}

/** A period that includes the running month shows it apart from the ended months. */
function listUnpaidParts({ months }: Row, thisMonth: string): ('unpaid' | 'overdue' | 'pending')[] {
  if (!months.some(({ month }) => month === thisMonth)) return ['unpaid']
  return months.some(({ month }) => month < thisMonth) ? ['overdue', 'pending'] : ['pending']
}

const totalId = 'total'
/** Counted back from next year, which holds prepaid months. */
const yearsOffered = 6

function useSummaryFilters() {
  const t = useT()
  const today = useToday()
  const year = {
    type: 'one of',
    label: t('duesSummary.year'),
    none: t('duesSummary.recent'),
    options: Array.from({ length: yearsOffered }, (_, n) => String(Number(today.slice(0, 4)) + 1 - n)),
    nameOf: (each: string) => t('duesSummary.inYear', { year: each }),
    clears: ['month'],
  } as const
  const chosenYear = useFilters({ year }).chosen.year
  const until = chosenYear === undefined ? today.slice(0, 7) : `${chosenYear}-12`
  const filters = useFilters({
    by: {
      type: 'one of',
      label: t('duesSummary.by'),
      options: ['unit', 'month'],
      nameOf: (each) => t(each === 'unit' ? 'duesSummary.byUnit' : 'duesSummary.byMonth'),
      usual: 'unit',
      spread: true,
      clears: ['month', 'q'],
    },
    year,
    month: {
      type: 'one of',
      label: t('duesSummary.month'),
      none: t('duesSummary.allMonths'),
      options: Array.from({ length: 12 }, (_, n) => monthAfter(until, -n)),
      nameOf: (each) => t(formatMonthRange(each)),
      clears: ['by'],
    },
    q: { type: 'text', label: t('lists.search') },
  })
  return { filters, until }
}

/** A unit's row opens its subordinates, and a month's row opens that month's units. A branch has only months. */
export function DuesSummary({ organisation, actions }: { organisation: Organisation; actions: ReactNode }): ReactElement {
  const t = useT()
  const [, navigate] = useLocation()
  const search = useSearch()
  const { filters, until } = useSummaryFilters()
  const { by, month, q } = filters.chosen
  const query = useOperation(getDuesSummary, { params: { organisationId: organisation.id }, query: { until } }, { staleTime: 60_000 })
  const { items = [], months = [], total = null } = query.data ?? {}
  const hasUnits = items.some(({ id }) => id !== organisation.id)
  const byUnit = hasUnits && (by === 'unit' || total === null)
  const inPeriod = (figures: Pick<Summary, 'total' | 'months'>) => {
    const chosen = figures.months.find((each) => each.month === month)
    return chosen ? { total: chosen, months: [chosen] } : figures
  }
  const sum: Row = {
    id: totalId,
    name: t('duesSummary.total'),
    branches: items.reduce((all, { branches }) => all + branches, 0),
    ledgers: items.reduce((all, { ledgers }) => all + ledgers, 0),
    ...inPeriod({ total, months }),
  }
  const rows: Row[] = byUnit
    ? items.map((unit) => ({ ...unit, ...inPeriod(unit) }))
    : sum.months.map((each) => ({ ...sum, id: each.month, name: t(formatMonthRange(each.month)), total: each, months: [each] }))
  const period = t(formatMonthRange(month ?? monthAfter(until, -11), month ?? until))
  const list = {
    label: `${organisation.shortName} ${t('duesSummary.file')} ${period}`,
    request: { ...query, data: query.data && { items: items.length === 0 ? [] : [...rows, sum] } },
    columns: useColumns(byUnit, sum),
    idOf: ({ id }: Row) => id,
    search: q,
  }
  function open({ id }: Row): void {
    if (id === totalId) return
    const next = new URLSearchParams(search)
    for (const name of ['q', 'by', 'part']) next.delete(name)
    if (!byUnit) next.set('month', id)
    navigate(`${pathTo(byUnit ? id : organisation.id, 'dues')}?${next}`)
  }
  const { by: _by, ...branchFilters } = filters.all
  return (
    <div className="page dues-summary">
      {total !== null && <Totals row={sum} period={period} />}
      <ListToolbar
        request={list.request}
        filters={query.data && !hasUnits ? { ...filters, all: branchFilters } : filters}
        acts={
          <>
            {actions}
            <ExportListButton {...list} />
          </>
        }
      />
      {sum.ledgers < sum.branches && <p className="note">{t('duesSummary.howToStart')}</p>}
      {query.data?.total === null && <p className="note">{t('duesSummary.counting')}</p>}
      {[...rows, sum].some((row) => row.total?.amounts === null) && <p className="note">{t('duesSummary.whyWithheld')}</p>}
      <QueryTable {...list} empty={t('duesSummary.empty')} onOpen={hasUnits ? open : undefined} />
      <p className="quiet">{t('duesSummary.laterMonths', { month: t(formatMonthRange(month ?? until)) })}</p>
      <details className="quiet">
        <summary>{t('duesSummary.definition')}</summary>
        {t('duesSummary.means')}
      </details>
    </div>
  )
}

function Totals({ row, period }: { row: Row; period: string }): ReactElement {
  const t = useT()
  const thisMonth = useToday().slice(0, 7)
  const { total, months, branches, ledgers } = row
  const running = months.find(({ month }) => month === thisMonth)
  const amount = (name: AmountName, note = period) => {
    const fen = findAmount(row, name, thisMonth)
    const value = fen === undefined ? t('duesSummary.withheld') : formatFenAsYuan(fen)
    const isEmpty = hasNoDues(row)
    return {
      title: t(`duesSummary.${name}`),
      value,
      isEmpty,
      unit: fen === undefined ? '' : t('duesSummary.yuan'),
      note: isEmpty ? period : note,
      href: undefined,
    }
  }
  const unpaidNotes = {
    unpaid: t('duesSummary.owingNote', { value: total?.owing ?? 0 }),
    overdue: t('duesSummary.overdueNote'),
    pending: t('duesSummary.pendingNote', { value: running?.owing }),
  }
  return (
    <KeyFigures
      figures={[
        { ...amount('due'), icon: AccountBookOutlined },
        { ...amount('received'), icon: CheckCircleOutlined },
        ...listUnpaidParts(row, thisMonth).map((name) => ({
          ...amount(name, unpaidNotes[name]),
          icon: name === 'pending' ? HourglassOutlined : WarningOutlined,
        })),
        {
          title: t('duesSummary.ledgers'),
          icon: FlagOutlined,
          value: ledgers,
          unit: t('overview.unit.branches'),
          note: t('duesSummary.onPaper', { value: branches - ledgers }),
          href: undefined,
        },
      ]}
    />
  )
}

const owingCell = (row: Row): PlainValue => (row.ledgers === 0 || hasNoDues(row) ? '—' : row.total?.owing)

/** An exported file has the same columns in every period, with all unpaid dues in one. */
function useColumns(byUnit: boolean, sum: Row): ListColumn<Row>[] {
  const t = useT()
  const thisMonth = useToday().slice(0, 7)
  const counts = (['branches', 'ledgers'] as const).map((key): ListColumn<Row> => ({
    key,
    title: t(`duesSummary.${key}`),
    number: true,
    cell: (row) => row[key],
  }))
  const titleOf = (key: AmountName) => t('overview.column', { name: t(`duesSummary.${key}`), unit: t('duesSummary.yuan') })
  const amountValue =
    (key: AmountName) =>
    (row: Row): PlainValue => {
      if (hasNoDues(row)) return null
      const fen = findAmount(row, key, thisMonth)
      return fen === undefined ? t('duesSummary.withheldInFile') : formatFenAsYuan(fen)
    }
  const amountCell = (key: AmountName) => (row: Row) => {
    if (hasNoDues(row)) return '—'
    const fen = findAmount(row, key, thisMonth)
    if (fen === undefined) return t('duesSummary.withheld')
    const isLate = (key === 'unpaid' || key === 'overdue') && fen > 0
    return <span className={isLate ? 'late' : undefined}>{formatFenAsYuan(fen)}</span>
  }
  const amount = (key: AmountName): ListColumn<Row> => ({
    key,
    title: titleOf(key),
    number: true,
    cell: amountCell(key),
    value: amountValue(key),
  })
  return [
    {
      key: 'name',
      title: t(byUnit ? 'overview.list.name' : 'duesSummary.month'),
      cell: ({ id, name }) => (id === thisMonth ? t('duesSummary.running', { month: name }) : placeName(name)),
      value: ({ name }) => name,
    },
    amount('due'),
    amount('received'),
    ...listUnpaidParts(sum, thisMonth).map((key, n) => ({
      ...amount(key),
      exportAs: n === 0 ? { [titleOf('unpaid')]: amountValue('unpaid') } : {},
    })),
    amount('credit'),
    { key: 'owing', title: t('duesSummary.notPaid'), number: true, cell: owingCell, exportAs: { [t('duesSummary.owing')]: owingCell } },
    ...(byUnit ? counts : []),
  ]
}
