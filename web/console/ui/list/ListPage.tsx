/** The standard list page: filters, actions, rows and a detail pane. The filters, the columns and the open pane are stored in the URL. */
import { PlusOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import type { ReactNode } from 'react'
import { formatTimestamp } from '../../../shared/dates.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { useUrlState } from '../urls.ts'
import { ColumnChooser, useColumnChoice } from './ColumnChooser.tsx'
import { ExportListButton } from './ExportListButton.tsx'
import type { ExportableQuery } from './exportRows.ts'
import { SplitView } from './SplitView.tsx'
import { FilterFields, type Filters, describeFilters, useFilters } from './filters.tsx'
import { type RowsQuery, QueryTable, type QueryTableProps } from './QueryTable.tsx'
import { PrintListButton } from './PrintListButton.tsx'
import type { ListColumn } from './tableProps.ts'
import './translations.ts'

interface Pane {
  title: string
  body: ReactNode
  wide?: boolean
}

/** Opens a pane and closes the current one. Without a name, it only closes. */
type OpenPane<Name extends string> = (name?: Name, id?: string) => void

interface ListToolbarProps {
  request: RowsQuery<unknown>
  filters?: Filters
  /** A short description of the list. */
  note?: ReactNode
  /** Totals for the whole list. */
  totals?: ReactNode
  /** Secondary actions. */
  acts?: ReactNode
  /** The primary button. Omit it if the user lacks the permission. */
  main?: { words: string; onConfirm: () => void; disabled?: boolean } | false
}

/** Renders the toolbar above a list: filters first, then actions. */
export function ListToolbar({ request, filters, note, totals, acts, main }: ListToolbarProps) {
  return (
    <div className="toolbar list-toolbar">
      {filters && <FilterFields {...filters} />}
      {note !== undefined && <span className="quiet">{note}</span>}
      <span className="toolbar-end">
        {totals !== undefined && (
          <span className="quiet" role="status">
            {totals}
          </span>
        )}
        {acts}
        <PrintListButton asked={request} />
        {main && (
          <Button type="primary" icon={<PlusOutlined aria-hidden />} disabled={main.disabled} onClick={main.onConfirm}>
            {main.words}
          </Button>
        )}
      </span>
    </div>
  )
}

interface ListPageProps<Row, Name extends string>
  extends
    Omit<QueryTableProps<Row>, 'openId' | 'onOpen' | 'search' | 'embedded' | 'columns'>,
    Omit<ListToolbarProps, 'request' | 'acts' | 'main'> {
  request: ExportableQuery<Row>
  columns: readonly ListColumn<Row>[]
  renderActions?: (open: OpenPane<Name>) => ReactNode
  /** The add button: its label, and the id to pass to `beside.new`. */
  adds?: { words: string; newId?: () => string; disabled?: boolean } | false
  /** The page has its own export of exactly these rows, which replaces the CSV. */
  hasOwnExport?: boolean
  /** Why the list is too long to export. */
  exportRefusal?: string | undefined
  /** Rendered above the toolbar. */
  above?: ReactNode
  /** Rendered between the toolbar and the rows. */
  children?: ReactNode
  /** Detail panes by URL parameter name. Clicking a row opens the first one. Return false or undefined to show no pane. */
  panes: Record<Name, (id: string, open: OpenPane<Name>) => Pane | false | undefined>
}

export function ListPage<Row, Name extends string>(props: ListPageProps<Row, Name>) {
  const { filters, note, totals, renderActions, adds, above, children, panes, hasOwnExport, exportRefusal, columns, ...rest } = props
  const t = useT()
  const columnChoice = useColumnChoice(columns)
  const list = { ...rest, columns: columnChoice.shown }
  // A list that the server cannot search gets a search of its loaded rows, unless that could hide selected rows.
  const hasSearch = list.selection !== undefined || Object.values(filters?.all ?? {}).some(({ type }) => type === 'text')
  const keyword = useFilters({ keyword: { type: 'text', label: t('lists.search') } })
  const search = hasSearch ? undefined : keyword.chosen.keyword
  const shownFilters = hasSearch
    ? filters
    : { ...keyword, all: { ...keyword.all, ...filters?.all }, values: { ...keyword.values, ...filters?.values } }
  const address = useUrlState()
  const names = Object.keys(panes) as [Name, ...Name[]]
  const open: OpenPane<Name> = (name, id) => address.set(Object.fromEntries(names.map((each) => [each, each === name ? id : undefined])))
  const name = names.find((each) => address.get(each) !== undefined)
  const id = name === undefined ? undefined : address.get(name)
  // A form closes its pane when saving ends. By then the user may have opened another pane, which must stay.
  const openFromPane: OpenPane<Name> = (next, nextId) => {
    if (next !== undefined || new URLSearchParams(location.search).get(name ?? '') === id) open(next, nextId)
  }
  const pane = name !== undefined && id !== undefined && panes[name](id, openFromPane)
  const main = adds && { ...adds, onConfirm: () => open('new' as Name, adds.newId?.() ?? 'yes') }
  return (
    <SplitView
      list={
        <>
          {above}
          <ListToolbar
            request={list.request}
            filters={shownFilters}
            note={note}
            totals={totals}
            acts={
              <>
                {renderActions?.(open)}
                {!hasOwnExport && <ExportListButton {...list} search={search} refusal={exportRefusal} />}
                {!list.coverOf && <ColumnChooser {...columnChoice} />}
              </>
            }
            main={main}
          />
          {children}
          {shownFilters && list.request.data && (
            <PrintHeader
              filters={shownFilters}
              asOf={list.request.dataUpdatedAt}
              count={list.request.data.items.length}
              isPartial={list.request.hasNextPage === true}
            />
          )}
          <div className="list-body">
            <QueryTable
              {...list}
              search={search}
              openId={pane && name === names[0] ? id : undefined}
              onOpen={(row) => open(names[0], list.idOf(row))}
            />
          </div>
        </>
      }
      record={pane ? { ...pane, key: `${name}~${id}` } : null}
      onClose={() => open()}
    />
  )
}

/** Renders a print-only header: the filters, the user's name and the time of the data. */
function PrintHeader({ filters, asOf, count, isPartial }: { filters: Filters; asOf: number; count: number; isPartial: boolean }) {
  const t = useT()
  const { name } = useSession().me
  const { from, until } = filters.values
  return (
    <div className="on-paper">
      {'from' in filters.all && (
        <p>
          {t('console.printed.period', {
            from: from ?? t('console.printed.always'),
            until: until ?? t('console.printed.now'),
          })}
        </p>
      )}
      <p>{t('console.printed.filters', { filters: describeFilters(filters).join(' · ') || t('console.printed.noFilters') })}</p>
      <p>{t(isPartial ? 'console.printed.partBy' : 'console.printed.by', { name, time: formatTimestamp(asOf), count })}</p>
    </div>
  )
}
