/** The rows of a preview or result: filter, search and pages. */
import { Alert, Button, Pagination, Radio, Table, type TableColumnsType } from 'antd'
import { type ReactNode, useState } from 'react'
import {
  type ImportDetail,
  type ImportRow,
  listImportRows,
  type RowFilter,
  type RowOutcome,
  rowOutcomes,
} from '#contract/administration/imports'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Failed } from '../../../shared/states.tsx'
import { SearchField } from '../../ui/field/SearchField.tsx'
import { StatusBadge, type Tone } from '../../ui/list/StatusBadge.tsx'

const pageSize = 10
const tones: Record<RowOutcome, Tone> = {
  added: 'ok',
  changed: 'accent',
  unchanged: 'calm',
  failed: 'bad',
  skipped: 'calm',
  pending: 'wait',
  undone: 'calm',
  kept: 'late',
}

interface RowsTableProps {
  detail: ImportDetail
  renderActions?: (row: ImportRow) => ReactNode
}

export function RowsTable({ detail, renderActions }: RowsTableProps) {
  const t = useT()
  const { counts } = detail
  const [chosen, setChosen] = useState<{ filter?: RowFilter | undefined; q: string; page: number }>({ q: '', page: 1 })
  const filters = [...rowOutcomes, 'warned' as const].filter((each) => counts[each] > 0)
  // Corrections empty a filter or its last page.
  const filter = filters.find((each) => each === chosen.filter)
  const page = Math.min(chosen.page, Math.max(1, Math.ceil((filter === undefined ? detail.progress.total : counts[filter]) / pageSize)))
  const query = { q: chosen.q, offset: (page - 1) * pageSize, limit: pageSize, ...(filter === undefined ? {} : { filter }) }
  const request = useOperation(listImportRows, { params: { importId: detail.id }, query }, { keep: true })
  const rows = request.data?.items ?? []
  const columns = useColumns(detail, rows, renderActions)
  const options = [
    { value: '', label: `${t('imports.rows.all')} ${detail.progress.total}` },
    ...filters.map((value) => ({
      value,
      label: `${t(value === 'warned' ? 'imports.rows.warned' : rowOutcomes.words[value])} ${counts[value]}`,
    })),
  ]
  return (
    <>
      {detail.state === 'READY' && counts.warned > 0 && (
        <Alert
          type="warning"
          showIcon
          title={t('imports.preview.warned', { rows: counts.warned })}
          action={
            <Button size="small" onClick={() => setChosen({ filter: 'warned', q: '', page: 1 })}>
              {t('imports.preview.showWarned')}
            </Button>
          }
        />
      )}
      <div className="buttons">
        <Radio.Group
          aria-label={t('imports.rows.outcome')}
          optionType="button"
          value={filter ?? ''}
          options={options}
          onChange={({ target }) => setChosen({ ...chosen, filter: filters.find((each) => each === target.value), page: 1 })}
        />
        <SearchField label={t('imports.rows.search')} value={chosen.q} onSearch={(q) => setChosen({ ...chosen, q, page: 1 })} />
      </div>
      {request.error ? (
        <Failed problem={request.error} retry={() => void request.refetch()} />
      ) : (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll a wide table
        <div className="import-rows" role="group" tabIndex={0} aria-label={t('imports.rows.title')}>
          <Table<ImportRow>
            size="small"
            rowKey="id"
            loading={request.isPending}
            pagination={false}
            locale={{ emptyText: t('imports.rows.empty') }}
            dataSource={rows}
            columns={columns}
          />
        </div>
      )}
      <Pagination
        align="end"
        hideOnSinglePage
        showSizeChanger={false}
        current={page}
        pageSize={pageSize}
        total={request.data?.total ?? 0}
        onChange={(next) => setChosen({ ...chosen, page: next })}
      />
    </>
  )
}

function useColumns(
  { fields }: ImportDetail,
  rows: readonly ImportRow[],
  renderActions: RowsTableProps['renderActions'],
): TableColumnsType<ImportRow> {
  const t = useT()
  const problemsOf = ({ problems, corrected }: ImportRow) => (
    <ul className="import-problems">
      {problems.map(({ severity, field, message }) => {
        const heading = fields.find(({ key }) => key === field)?.heading
        return (
          <li key={`${field} ${message.zh}`} data-severity={severity}>
            {severity === 'warning' && <b>{t('imports.rows.warning')} </b>}
            {heading === undefined ? t(message) : t('imports.rows.problem', { field: t(heading), message: t(message) })}
          </li>
        )
      })}
      {corrected && <li className="quiet">{t('imports.rows.corrected')}</li>}
    </ul>
  )
  const filledFields = fields.filter(({ key, required }) => required || rows.some(({ display }) => (display[key] ?? '') !== ''))
  const hasProblems = rows.some(({ problems, corrected }) => problems.length > 0 || corrected)
  return [
    { title: t('imports.rows.sheet'), dataIndex: 'sheet' },
    { title: t('imports.rows.line'), dataIndex: 'line' },
    {
      title: t('imports.rows.outcome'),
      render: (_, { outcome }) => <StatusBadge tone={tones[outcome]}>{t(rowOutcomes.words[outcome])}</StatusBadge>,
    },
    { title: t('imports.actions'), hidden: renderActions === undefined, render: (_, row) => renderActions?.(row) },
    { title: t('imports.rows.problems'), hidden: !hasProblems, render: (_, row) => problemsOf(row) },
    ...filledFields.map(({ key, heading }) => ({
      key,
      title: t(heading),
      render: (_: unknown, { display }: ImportRow) => <div className="import-value">{display[key]}</div>,
    })),
  ]
}
