/** The tables by subordinate unit (分单位报表). The screen shows one table at a time, and a printout has all of them. */
import { Button } from 'antd'
import type { Ref } from 'react'
import { type ReactNode, useState } from 'react'
import { getUnitTables, getUnitTablesWorkbook } from '#contract/membership/statistics'
import { callForFile } from '../../../shared/client.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { useOperation } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { CountedNames } from './CountedNames.tsx'
import { type Table, TableChecks, type UnitReport, UnitTable } from './UnitTable.tsx'
import { CountProgress, isInProgress, type Params, polling, type YearStatistics, YearStatus } from './YearStatus.tsx'

/** The year with the progress of the tables, which an older count of the summary may lack. */
const progressOf = ({ statistics, counting, tables }: UnitReport): YearStatistics => ({
  ...statistics,
  counting,
  figures: tables && statistics.figures,
})

export function UnitTablesView({ params, toolbar }: { params: Params; toolbar: ReactNode }) {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const address = useUrlState()
  const [isPolling, setPolling] = useState(false)
  const request = useOperation(getUnitTables, { params }, isPolling ? polling : {})
  const inProgress = request.data !== undefined && isInProgress(progressOf(request.data))
  if (inProgress !== isPolling) setPolling(inProgress)
  const tables = request.data?.tables ?? []
  const table = tables.find(({ key }) => key === address.get('table')) ?? tables[0]
  const [cell, unitId] = [address.get('cell'), address.get('unit')]
  const heading = table?.columns.find((column) => column.cell === cell)?.words
  const unitName = table?.rows.find((row) => row.unitId === unitId)?.name ?? request.data?.statistics.name ?? ''
  const close = { cell: undefined, unit: undefined }
  return (
    <SplitView
      list={
        <>
          <div className="toolbar list-toolbar">
            {toolbar}
            {table && (
              <NativeSelect
                aria-label={t('statistics.units.table')}
                value={table.key}
                options={tables.map(({ key }) => key)}
                nameOf={(wanted) => t((tables.find(({ key }) => key === wanted) ?? table).words)}
                onChoose={(chosen) => address.set({ table: chosen, ...close })}
              />
            )}
            {request.data && <YearStatus year={request.data.statistics} />}
          </div>
          <QueryBoundary request={request}>
            {(report) => (
              <>
                <section className="stack">
                  <CountProgress params={params} year={progressOf(report)} />
                  {table?.rows.length === 0 && <p>{t('statistics.units.empty')}</p>}
                  {table && table.rows.length > 0 && (
                    <ShownTable params={params} table={table} checks={report.checks} onPrint={printArea} />
                  )}
                </section>
                <PrintedTables ref={areaRef} report={report} />
              </>
            )}
          </QueryBoundary>
        </>
      }
      record={
        cell === undefined || table === undefined
          ? null
          : {
              key: `${cell} ${unitId}`,
              title: `${placeName(unitName)} · ${heading ? t(heading) : t('statistics.units.differing')}`,
              body: <CountedNames params={params} cell={cell} unitId={unitId} />,
            }
      }
      onClose={() => address.set(close)}
    />
  )
}

function ShownTable({
  params,
  table,
  checks,
  onPrint,
}: {
  params: Params
  table: Table
  checks: UnitReport['checks']
  onPrint: () => void
}) {
  const t = useT()
  const address = useUrlState()
  const canOpenNames = usePermission()('read:member')
  const onOpen = canOpenNames ? (cell: string, unit: string | undefined) => address.set({ cell, unit }) : undefined
  const { take, taking, problem } = useFileDownload((_form: 'EXCEL') => callForFile(getUnitTablesWorkbook, { params }))
  const failed = checks.filter(({ state }) => state === 'FAILED').length
  return (
    <>
      <div className="buttons">
        <Button type="primary" loading={taking === 'EXCEL'} onClick={() => take('EXCEL')}>
          {t('statistics.excel')}
        </Button>
        <Button onClick={onPrint}>{t('statistics.units.print')}</Button>
      </div>
      <FormError problem={problem} />
      {failed > 0 && <p className="card wait-edge">{t('statistics.units.failed', { count: failed })}</p>}
      <section className="card">
        <h2>{t(table.words)}</h2>
        <UnitTable table={table} open={{ cell: address.get('cell'), unit: address.get('unit') }} onOpen={onOpen} />
      </section>
      <TableChecks checks={checks} onOpen={onOpen} />
    </>
  )
}

function PrintedTables({ ref, report: { statistics, tables, checks } }: { ref: Ref<HTMLDivElement>; report: UnitReport }) {
  const t = useT()
  if (tables === null) return null
  return (
    <div ref={ref} className="on-paper printed-tables">
      {tables.map((table) => (
        <section key={table.key}>
          <h2>{t(table.words)}</h2>
          <p>
            {statistics.name}　{t('statistics.yearOf', { year: statistics.year })}　{t('statistics.units.inPeople')}　
            <YearStatus year={statistics} />
          </p>
          <UnitTable table={table} />
        </section>
      ))}
      <TableChecks checks={checks} />
      <p className="signatures-line">{t('statistics.units.signatures')}</p>
    </div>
  )
}
