/**
 * A branch's study ledger (学习台账): each member's hours and remaining requirement for the year. Members are in roster order and never
 * ranked.
 */
import { PrinterOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { listLedgers } from '#contract/party-life/study'
import type { ReturnsOf } from '#contract/operation'
import { useToday } from '../../ui/field/today.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { type ListColumn, DataTable } from '../../ui/list/DataTable.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { RuleExplanation } from '../../ui/list/RuleExplanation.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'

type Row = ReturnsOf<typeof listLedgers>['items'][number]

const formatHours = (tenths: number) => (tenths / 10).toFixed(1)

export function BranchLedger({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const address = useUrlState()
  const thisYear = useToday().slice(0, 4)
  const years = [thisYear, String(Number(thisYear) - 1)]
  const year = years.find((each) => each === address.get('year')) ?? thisYear
  const request = useOperation(listLedgers, { params: { organisationId: organisation.id }, query: { year } })
  const columns = useColumns(request.data?.items.some(({ importedTenths }) => importedTenths > 0) === true)
  const list = (
    <div className="study-ledger">
      <div className="toolbar list-toolbar">
        <NativeSelect
          aria-label={t('console.study.year')}
          value={year}
          options={years}
          nameOf={(each) => each}
          onChoose={(each) => address.set({ year: each })}
        />
        <span className="quiet">{t('console.study.ledgerNote')}</span>
        <span className="toolbar-end">
          <ExportListButton
            label={`${t('console.study.ledger')}-${year}`}
            request={request}
            columns={columns}
            idOf={(row) => row.memberId}
          />
          <Button icon={<PrinterOutlined aria-hidden />} onClick={printView}>
            {t('console.print')}
          </Button>
        </span>
      </div>
      <h2 className="on-paper">{`${t('console.papers.yearOf', { year })} ${t('console.study.ledger')}`}</h2>
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('console.study.ledgerEmpty')} />
          ) : (
            <>
              <p className="inset">
                {t('console.study.ledgerTotal', {
                  hours: formatHours(items.reduce((sum, row) => sum + row.learning.tenths, 0)),
                  online: formatHours(items.reduce((sum, row) => sum + row.onlineTenths, 0)),
                })}
              </p>
              <DataTable label={t('console.study.ledger')} columns={columns} rows={items} idOf={(row) => row.memberId} />
              <div className="stack inset">
                {[...new Set(items.map(({ learning }) => learning.ruleId))].map((ruleId) => (
                  <RuleExplanation key={ruleId} ruleId={ruleId} />
                ))}
              </div>
            </>
          )
        }
      </QueryBoundary>
    </div>
  )
  return <SplitView list={list} record={null} onClose={() => {}} />
}

function useColumns(hasImported: boolean): ListColumn<Row>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    { key: 'name', title: t('console.study.person'), isBold: true, cell: (row) => row.name },
    { key: 'gatherings', title: t('console.study.gatherings'), number: true, cell: (row) => row.gatherings },
    {
      key: 'hours',
      title: t('console.study.hours'),
      number: true,
      cell: ({ learning }) => `${formatHours(learning.tenths)} / ${formatHours(learning.requiredTenths)}`,
      exportAs: { [t('console.study.hoursEarned')]: ({ learning }) => formatHours(learning.tenths) },
    },
    ...(hasImported
      ? [{ key: 'imported', title: t('shared.imported'), number: true, cell: (row: Row) => formatHours(row.importedTenths) }]
      : []),
    { key: 'online', title: t('console.study.online'), number: true, cell: (row) => formatHours(row.onlineTenths) },
    { key: 'missing', title: t('console.study.missing'), cell: ({ learning }) => localize(learning.sentence) },
  ]
}
