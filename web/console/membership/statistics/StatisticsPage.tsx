/** Party statistics (党内统计) for one year. Clicking a figure lists the names that it counts. */
import { Button } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import {
  countStatistics,
  getStatistics,
  getStatisticsPaper,
  listCounted,
  lockStatistics,
  type Statistics,
} from '#contract/membership/statistics'
import { dayOf, nationalDefault, statisticsLockDeadline } from '#rules'
import { callForFile } from '../../../shared/client.ts'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useUrlState } from '../../ui/urls.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { Tables, findCellLabel } from './Tables.tsx'
import './statistics.css'

type YearStatistics = z.output<typeof Statistics>
interface Params {
  organisationId: string
  year: number
}

const yearsShown = 6
const pollMilliseconds = 2000
const tones = { RUNNING: 'calm', OPEN: 'wait', LOCKING: 'wait', LOCKED: 'ok' } as const

const isInProgress = ({ state, counting }: YearStatistics) => state === 'LOCKING' || (counting !== null && counting.done < counting.total)

export function StatisticsPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const address = useUrlState()
  const today = useToday()
  const thisYear = Number(today.slice(0, 4))
  const defaultYear = today <= statisticsLockDeadline(thisYear - 1, nationalDefault.at) ? thisYear - 1 : thisYear
  const year = Number(address.get('year')) || defaultYear
  const params = { organisationId: organisation.id, year }
  const [isPolling, setPolling] = useState(false)
  const request = useOperation(getStatistics, { params }, isPolling ? { refetchInterval: pollMilliseconds } : {})
  const inProgress = request.data !== undefined && isInProgress(request.data)
  if (inProgress !== isPolling) setPolling(inProgress)
  const cell = address.get('cell')
  const figures = request.data?.figures
  const cellLabel = cell === undefined || !figures ? undefined : findCellLabel(figures, cell)
  const years = new Set([...Array.from({ length: yearsShown }, (_, n) => thisYear - n), year])
  return (
    <SplitView
      list={
        <>
          <div className="toolbar">
            <NativeSelect
              aria-label={t('statistics.year')}
              value={String(year)}
              options={[...years].map(String)}
              nameOf={(each) => t('statistics.yearOf', { year: each })}
              onChoose={(chosen) => address.set({ year: chosen, cell: undefined })}
            />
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

function YearStatus({ year: { state, locked, lockBy: due } }: { year: YearStatistics }) {
  const t = useT()
  const day = formatDate(locked === null ? due : dayOf(new Date(locked.at)), useLanguage())
  return <StatusBadge tone={tones[state]}>{t(`statistics.state.${state}`, { day, name: locked?.byName })}</StatusBadge>
}

/** Starts and tracks the background count for an organisation that is too large to count in one request. */
function CountProgress({ params, year: { counting, figures, state } }: { params: Params; year: YearStatistics }) {
  const t = useT()
  const language = useLanguage()
  const action = useAction(countStatistics)
  if (counting === null || (figures !== null && state === 'LOCKED')) return null
  const { done, total, at } = counting
  if (done < total)
    return (
      <p role="status">
        <progress value={done} max={total} aria-label={t('statistics.count')} /> {t('statistics.progress', { done, total })}
      </p>
    )
  return (
    <div className="buttons">
      <Button loading={action.busy} onClick={() => void action.run({ params, body: {} }).catch(() => {})}>
        {t(at === null ? 'statistics.count' : 'statistics.countAgain')}
      </Button>
      <span className="quiet">
        {at === null ? t('statistics.large') : t('statistics.countedAt', { time: formatDateTime(at, language) })}
      </span>
      <FormError problem={action.problem} />
    </div>
  )
}

/** Renders the lock and export buttons. Locking cannot be undone, so it explains the effect and asks for confirmation. */
function YearActions({ params, year: { state, figures, name, year } }: { params: Params; year: YearStatistics }) {
  const t = useT()
  const mayLock = usePermission()('change:organisation')
  const locking = useAction(lockStatistics)
  const [isConfirming, setConfirming] = useState(false)
  const { take, taking, problem } = useFileDownload((form: 'PDF' | 'EXCEL') => callForFile(getStatisticsPaper, { params, query: { form } }))
  if (figures === null) return null
  return (
    <>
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

function CountedNames({ params, cell }: { params: Params; cell: string }) {
  const t = useT()
  const language = useLanguage()
  const request = usePagedOperation(listCounted, { params, query: { cell, limit: 100 } })
  const rows = request.data?.items ?? []
  return (
    <QueryTable
      label={t('statistics.name')}
      request={request}
      empty={t('statistics.nobody')}
      idOf={(row) => String(rows.indexOf(row))}
      columns={[
        {
          key: 'name',
          title: t('statistics.name'),
          cell: (row) => (cell === 'within' ? `${row.name} ${row.gain > 0 ? '+1' : '−1'}` : row.name),
        },
        ...(rows.some(({ memberId }) => memberId !== null)
          ? [{ key: 'branch', title: t('statistics.branch'), cell: (row: (typeof rows)[number]) => placeName(row.organisationName) }]
          : []),
        ...(rows.some(({ on }) => on !== null)
          ? [{ key: 'on', title: t('statistics.on'), cell: ({ on }: (typeof rows)[number]) => on && formatDate(on, language) }]
          : []),
      ]}
    />
  )
}
