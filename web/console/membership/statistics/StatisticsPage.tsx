/** Party statistics (党内统计) for one year: the summary, or the tables by unit. Clicking a figure lists the names that it counts. */
import { Button } from 'antd'
import { type ReactNode, useState } from 'react'
import { useLocation } from 'wouter'
import { getStatistics, getStatisticsPaper, lockStatistics } from '#contract/membership/statistics'
import { nationalDefault, statisticsLockDeadline } from '#rules'
import { callForFile } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useUrlState } from '../../ui/urls.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { TabLinks } from '../../ui/TabLinks.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { CountedNames } from './CountedNames.tsx'
import { Tables, findCellLabel } from './Tables.tsx'
import { UnitTablesView } from './UnitTablesView.tsx'
import { CountProgress, isInProgress, type Params, polling, type YearStatistics, YearStatus } from './YearStatus.tsx'
import './statistics.css'

const yearsShown = 6

export function StatisticsPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const [path] = useLocation()
  const address = useUrlState()
  const today = useToday()
  const thisYear = Number(today.slice(0, 4))
  const defaultYear = today <= statisticsLockDeadline(thisYear - 1, nationalDefault.at) ? thisYear - 1 : thisYear
  const year = Number(address.get('year')) || defaultYear
  const years = new Set([...Array.from({ length: yearsShown }, (_, n) => thisYear - n), year])
  const showsUnits = address.get('view') === 'units'
  const View = showsUnits ? UnitTablesView : SummaryView
  const links = [
    { key: 'summary', href: `${path}?year=${year}`, name: t('statistics.summary'), current: !showsUnits },
    { key: 'units', href: `${path}?year=${year}&view=units`, name: t('statistics.units.title'), current: showsUnits },
  ]
  return (
    <View
      params={{ organisationId: organisation.id, year }}
      toolbar={
        <>
          <TabLinks label={t('statistics.views')} links={links} />
          <NativeSelect
            aria-label={t('statistics.year')}
            value={String(year)}
            options={[...years].map(String)}
            nameOf={(each) => t('statistics.yearOf', { year: each })}
            onChoose={(chosen) => address.set({ year: chosen, cell: undefined, unit: undefined })}
          />
        </>
      }
    />
  )
}

function SummaryView({ params, toolbar }: { params: Params; toolbar: ReactNode }) {
  const t = useT()
  const address = useUrlState()
  const { year } = params
  const [isPolling, setPolling] = useState(false)
  const request = useOperation(getStatistics, { params }, isPolling ? polling : {})
  const inProgress = request.data !== undefined && isInProgress(request.data)
  if (inProgress !== isPolling) setPolling(inProgress)
  const cell = address.get('cell')
  const figures = request.data?.figures
  const cellLabel = cell === undefined || !figures ? undefined : findCellLabel(figures, cell)
  return (
    <SplitView
      list={
        <>
          <div className="toolbar list-toolbar">
            {toolbar}
            {request.data && <YearStatus year={request.data} />}
          </div>
          <QueryBoundary request={request}>
            {(statistics) => (
              <section className="stack">
                {statistics.figures && <p className="year-in-words">{t(statistics.figures.sentence)}</p>}
                <CountProgress params={params} year={statistics} />
                <YearActions key={year} params={params} year={statistics} />
                {statistics.figures && (
                  <Tables figures={statistics.figures} open={cell} onOpen={(opened) => address.set({ cell: opened })} />
                )}
              </section>
            )}
          </QueryBoundary>
        </>
      }
      record={
        cell === undefined || cellLabel === undefined
          ? null
          : {
              key: cell,
              title: t('statistics.ofYear', { year: cell.startsWith('before.') ? year - 1 : year, what: t(cellLabel) }),
              body: <CountedNames params={params} cell={cell} />,
            }
      }
      onClose={() => address.set({ cell: undefined })}
    />
  )
}

/** Renders the lock and export buttons. Locking cannot be undone, so it explains the effect and asks for confirmation. */
function YearActions({
  params,
  year: { state, figures, name, year, freezesYearBefore, isFrozen },
}: {
  params: Params
  year: YearStatistics
}) {
  const t = useT()
  const mayLock = usePermission()('change:organisation')
  const locking = useAction(lockStatistics)
  const [isConfirming, setConfirming] = useState(false)
  const { take, taking, problem } = useFileDownload((form: 'PDF' | 'EXCEL') => callForFile(getStatisticsPaper, { params, query: { form } }))
  if (figures === null) return null
  return (
    <>
      {isFrozen && <p className="quiet">{t('statistics.frozen', { year, next: year + 1 })}</p>}
      <div className="buttons">
        {state === 'OPEN' && mayLock && (
          <Button type={isConfirming ? 'default' : 'primary'} aria-expanded={isConfirming} onClick={() => setConfirming(true)}>
            {t('statistics.lock', { year })}
          </Button>
        )}
        <Button loading={taking === 'PDF'} onClick={() => take('PDF')}>
          {t('statistics.pdf')}
        </Button>
        <Button loading={taking === 'EXCEL'} onClick={() => take('EXCEL')}>
          {t('statistics.excel')}
        </Button>
        {state === 'OPEN' && !mayLock && <span className="quiet">{t('statistics.byCommittee')}</span>}
      </div>
      {state === 'OPEN' && isConfirming && (
        <div className="card wait-edge">
          <p role="alert">{t('statistics.lockMeans', { name, year })}</p>
          {freezesYearBefore && <p role="alert">{t('statistics.freezesYearBefore', { year: year - 1 })}</p>}
          <div className="buttons">
            <Button type="primary" loading={locking.busy} onClick={() => void locking.run({ params, body: {} }).catch(() => {})}>
              {t('statistics.lockNow')}
            </Button>
            <Button onClick={() => setConfirming(false)}>{t('statistics.notYet')}</Button>
          </div>
        </div>
      )}
      <FormError problem={locking.problem ?? problem} />
    </>
  )
}
