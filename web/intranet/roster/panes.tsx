/** Side panes of the roster: comparison, export and order. */
import { ArrowDownOutlined, ArrowUpOutlined, DownloadOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { listUnits } from '#contract/intranet/cadres'
import { formFormats } from '#contract/intranet/dossier'
import {
  compareCadres,
  getApprovalForms,
  getRosterFile,
  putRosterOrder,
  rosterColumns,
  rosterFormats,
  rosterLimits,
  type rosterPurposes,
  searchCadres,
} from '#contract/intranet/roster'
import { CheckboxChips } from '../../console/ui/field/CheckboxChips.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { DataTable } from '../../console/ui/list/DataTable.tsx'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { callForFile } from '../../shared/client.ts'
import { useFileDownload } from '../../shared/download.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { Watermark } from '../rights/Watermark.tsx'
import { useSearch } from './criteria.ts'

export interface RosterPaneProps {
  params: { organisationId: string }
  purpose: (typeof rosterPurposes)[number]
}

export function Comparison({ params, purpose, ids }: RosterPaneProps & { ids: string }) {
  const t = useT()
  const request = useOperation(compareCadres, { params, query: { purpose, ids } })
  return (
    <QueryBoundary request={request}>
      {({ items, watermark }) => (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll the table
        <div className="roster-comparison" role="group" tabIndex={0} aria-label={t('cadreRoster.compare')}>
          <Watermark text={watermark} />
          <DataTable
            embedded
            label={t('cadreRoster.compare')}
            rows={rosterColumns.filter((column) => items.some(({ cells }) => cells[column]))}
            idOf={String}
            columns={[
              { key: 'column', title: t('dossier.name'), namesRow: true, cell: (column) => t(rosterColumns.words[column]) },
              ...items.map(({ id, name, cells }) => ({ key: id, title: name, cell: (column: string) => cells[column] || '—' })),
            ]}
          />
        </div>
      )}
    </QueryBoundary>
  )
}

/** @param selected the ticked people; without any, the forms of all results are exported */
export function RosterExport({ params, purpose, selected, total }: RosterPaneProps & { selected: readonly string[]; total: number }) {
  const t = useT()
  const { criteria, columns, setSearch } = useSearch()
  const roster = useFileDownload((format: (typeof rosterFormats)[number]) =>
    callForFile(getRosterFile, { params, query: { ...criteria, purpose, format, columns: columns.join(',') } }),
  )
  const forms = useFileDownload((format: (typeof formFormats)[number]) =>
    callForFile(getApprovalForms, {
      params,
      query: { ...(selected.length > 0 ? { ids: selected.join(',') } : criteria), purpose, format },
    }),
  )
  return (
    <div className="stack">
      <CheckboxChips
        label={t('cadreRoster.columns')}
        chosen={columns}
        options={rosterColumns.map((value) => ({ value, name: t(rosterColumns.words[value]) }))}
        onChange={(chosen) => chosen.length > 0 && setSearch({ criteria, columns: chosen })}
      />
      <div className="buttons" role="group" aria-label={t('cadreRoster.title')}>
        <b>{t('cadreRoster.title')}</b>
        {rosterFormats.map((format) => (
          <Button
            key={format}
            icon={<DownloadOutlined aria-hidden />}
            loading={roster.taking === format}
            onClick={() => roster.take(format)}
          >
            {t(rosterFormats.words[format])}
          </Button>
        ))}
      </div>
      <div className="buttons" role="group" aria-label={t('dossier.form')}>
        <b>{t('cadreRoster.forms', { count: selected.length || total })}</b>
        {formFormats.map((format) => (
          <Button key={format} icon={<DownloadOutlined aria-hidden />} loading={forms.taking === format} onClick={() => forms.take(format)}>
            {t(formFormats.words[format])}
          </Button>
        ))}
      </div>
      <p className="quiet">{t('cadreRoster.exportHint', rosterLimits)}</p>
      <FormError problem={roster.problem ?? forms.problem} />
    </div>
  )
}

interface OrderListProps extends Pick<RosterPaneProps, 'params'> {
  title: string
  of: 'units' | 'positions' | 'people'
  rows: readonly { id: string; name: string }[]
  version: number | undefined
}

function OrderList({ params, title, of, rows, version }: OrderListProps) {
  const t = useT()
  const saving = useAction(putRosterOrder)
  function move(id: string, to: number) {
    const ids = rows.flatMap((row) => (row.id === id ? [] : [row.id])).toSpliced(to, 0, id)
    if (!saving.busy && to >= 0 && to < rows.length) saving.run({ params, body: { of, ids, version } }).catch(() => {})
  }
  if (rows.length < 2) return null
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ol className="roster-order">
        {rows.map(({ id, name }, n) => (
          <li key={id}>
            <span>{name}</span>
            <Button
              size="small"
              icon={<ArrowUpOutlined aria-hidden />}
              aria-label={t('cadreRoster.moveUp', { name })}
              onClick={() => move(id, n - 1)}
            />
            <Button
              size="small"
              icon={<ArrowDownOutlined aria-hidden />}
              aria-label={t('cadreRoster.moveDown', { name })}
              onClick={() => move(id, n + 1)}
            />
          </li>
        ))}
      </ol>
      <FormError problem={saving.problem} />
    </section>
  )
}

/** Orders the units or, once a unit is selected, its positions and the holders of each. */
export function RosterOrder({ params, purpose }: RosterPaneProps) {
  const t = useT()
  const { unitId } = useSearch().criteria
  const { units = [], positions = [], orderVersions } = useOperation(listUnits, { params }).data ?? {}
  const query = { purpose, unitId, columns: 'post', limit: 200 }
  const people = useOperation(searchCadres, { params, query }, { enabled: unitId !== undefined }).data
  const own = positions.filter((position) => position.unitId === unitId && position.abolishedOn === null)
  return (
    <div className="stack">
      <p className="quiet">{t('cadreRoster.orderHint')}</p>
      {unitId === undefined ? (
        <OrderList params={params} title={t('dossier.unit')} of="units" rows={units} version={orderVersions?.units} />
      ) : (
        <>
          <OrderList
            params={params}
            title={t('appointments.position')}
            of="positions"
            rows={own}
            version={orderVersions?.positions[unitId]}
          />
          {[...own, { id: null, name: t('cadreRoster.others') }].map(({ id, name }) => (
            <OrderList
              key={id}
              params={params}
              title={name}
              of="people"
              rows={people?.items.filter(({ positionId }) => positionId === id) ?? []}
              version={people?.orderVersions[id ?? '']}
            />
          ))}
        </>
      )}
    </div>
  )
}
