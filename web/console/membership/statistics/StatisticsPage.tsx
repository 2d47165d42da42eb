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
import { dayOf, nationalDefault, lockBy } from '#rules'
import { callForFile } from '../../../shared/client.ts'
import { showDay, showMoment } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useFile } from '../../../shared/download.ts'
import { Choice } from '../../ui/field/Choice.tsx'
import { FormError } from '../../ui/field/Field.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useAddress } from '../../ui/address.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { Listing } from '../../ui/list/Listing.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { Tables, wordsOf } from './Tables.tsx'
import './statistics.css'

type Year = z.output<typeof Statistics>
interface Params {
  organisationId: string
  year: number
}

const yearsShown = 6
const followMilliseconds = 2000
const tones = { RUNNING: 'calm', OPEN: 'wait', LOCKING: 'wait', LOCKED: 'ok' } as const

const isGoing = ({ state, counting }: Year) => state === 'LOCKING' || (counting !== null && counting.done < counting.total)

export function StatisticsPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const address = useAddress()
  const today = useToday()
  const thisYear = Number(today.slice(0, 4))
  const usual = today <= lockBy(thisYear - 1, nationalDefault.at) ? thisYear - 1 : thisYear
  const year = Number(address.get('year')) || usual
  const params = { organisationId: organisation.id, year }
  const [following, setFollowing] = useState(false)
  const request = useOperation(getStatistics, { params }, following ? { refetchInterval: followMilliseconds } : {})
  const going = request.data !== undefined && isGoing(request.data)
  if (going !== following) setFollowing(going)
  const cell = address.get('cell')
  const figures = request.data?.figures
  const what = cell === undefined || !figures ? undefined : wordsOf(figures, cell)
  const years = new Set([...Array.from({ length: yearsShown }, (_, n) => thisYear - n), year])
  return (
    <SplitView
      list={
        <>
          <div className="toolbar">
            <Choice
              aria-label={t('statistics.year')}
              value={String(year)}
              options={[...years].map(String)}
              nameOf={(each) => t('statistics.yearOf', { year: each })}
              onChoose={(chosen) => address.set({ year: chosen, cell: undefined })}
            />
            {request.data && <Standing year={request.data} />}
          </div>
          <QueryBoundary asked={request}>
            {(said) => (
              <section className="stack">
                {said.figures && <p className="year-in-words">{t(said.figures.sentence)}</p>}
                <Counting params={params} year={said} />
                <Acts key={year} params={params} year={said} />
                {said.figures && <Tables figures={said.figures} open={cell} onOpen={(opened) => address.set({ cell: opened })} />}
              </section>
            )}
          </QueryBoundary>
        </>
      }
      record={
        cell === undefined || what === undefined
          ? null
          : {
              key: cell,
              title: t('statistics.ofYear', { year: cell.startsWith('before.') ? year - 1 : year, what: t(what) }),
              body: <Names params={params} cell={cell} />,
            }
      }
      onClose={() => address.set({ cell: undefined })}
    />
  )
}

function Standing({ year: { state, locked, lockBy: due } }: { year: Year }) {
  const t = useT()
  const day = showDay(locked === null ? due : dayOf(new Date(locked.at)), useLanguage())
  return <StatusBadge tone={tones[state]}>{t(`statistics.state.${state}`, { day, name: locked?.byName })}</StatusBadge>
}

/** Starts and tracks the background count for an organisation that is too large to count in one request. */
function Counting({ params, year: { counting, figures, state } }: { params: Params; year: Year }) {
  const t = useT()
  const language = useLanguage()
  const asking = useAction(countStatistics)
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
      <Button loading={asking.busy} onClick={() => void asking.run({ params, body: {} }).catch(() => {})}>
        {t(at === null ? 'statistics.count' : 'statistics.countAgain')}
      </Button>
      <span className="quiet">{at === null ? t('statistics.large') : t('statistics.countedAt', { time: showMoment(at, language) })}</span>
      <FormError problem={asking.problem} />
    </div>
  )
}

/** Renders the lock and export buttons. Locking cannot be undone, so it explains the effect and asks for confirmation. */
function Acts({ params, year: { state, figures, name, year } }: { params: Params; year: Year }) {
  const t = useT()
  const mayLock = usePermission()('change:organisation')
  const locking = useAction(lockStatistics)
  const [isAsking, setAsking] = useState(false)
  const { take, taking, problem } = useFile((form: 'PDF' | 'EXCEL') => callForFile(getStatisticsPaper, { params, query: { form } }))
  if (figures === null) return null
  return (
    <>
      <div className="buttons">
        {state === 'OPEN' && mayLock && (
          <Button type={isAsking ? 'default' : 'primary'} aria-expanded={isAsking} onClick={() => setAsking(true)}>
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
      {state === 'OPEN' && isAsking && (
        <div className="card wait-edge">
          <p role="alert">{t('statistics.lockMeans', { name, year })}</p>
          <div className="buttons">
            <Button type="primary" loading={locking.busy} onClick={() => void locking.run({ params, body: {} }).catch(() => {})}>
              {t('statistics.lockNow')}
            </Button>
            <Button onClick={() => setAsking(false)}>{t('statistics.notYet')}</Button>
          </div>
        </div>
      )}
      <FormError problem={locking.problem ?? problem} />
    </>
  )
}

function Names({ params, cell }: { params: Params; cell: string }) {
  const t = useT()
  const language = useLanguage()
  const request = usePagedOperation(listCounted, { params, query: { cell, limit: 100 } })
  const rows = request.data?.items ?? []
  return (
    <Listing
      label={t('statistics.name')}
      asked={request}
      empty={t('statistics.nobody')}
      idOf={(row) => String(rows.indexOf(row))}
      columns={[
        {
          key: 'name',
          title: t('statistics.name'),
          cell: (row) => (cell === 'within' ? `${row.name} ${row.gain > 0 ? '+1' : '−1'}` : row.name),
        },
        ...(rows.some(({ memberId }) => memberId !== null)
          ? [{ key: 'branch', title: t('statistics.branch'), cell: (row: (typeof rows)[number]) => row.organisationName }]
          : []),
        ...(rows.some(({ on }) => on !== null)
          ? [{ key: 'on', title: t('statistics.on'), cell: ({ on }: (typeof rows)[number]) => on && showDay(on, language) }]
          : []),
      ]}
    />
  )
}
