/**
 * Ledgers and archives (台账和档案) of a year. Small Excel ledgers download directly. A background job builds the yearbook and reports
 * its progress.
 */
import { Button } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import {
  dropYearbook,
  getDutyLedger,
  getGatheringLedger,
  getYearbookFile,
  listYearbooks,
  putDutySummaryExport,
  putYearbook,
  putYearbooksExport,
  type Yearbook,
} from '#contract/portal/papers'
import { call, callForFile } from '../../../shared/client.ts'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { ExportStatus } from '../exports/ExportStatus.tsx'
import { useExport } from '../exports/useExport.ts'
import { useToday } from '../../ui/field/today.ts'
import { usePermission } from '../../ui/permissions.ts'
import { requestId } from '../../../shared/requestId.ts'

type YearbookJob = z.output<typeof Yearbook>

/** Polling interval while a yearbook is being built. */
const pollMilliseconds = 1500
/** Number of selectable years. Older years are available through the API. */
const yearsShown = 6

/** @param below for a committee: exports one table with a row for each subordinate organisation */
export function Exports({ organisationId, below }: { organisationId: string; below: boolean }) {
  const t = useT()
  const may = usePermission()
  const thisYear = Number(useToday().slice(0, 4))
  const [year, setYear] = useState(thisYear)
  const { take, taking, problem } = useFileDownload((fetch: () => Promise<File>) => fetch())
  const params = { organisationId }
  const summary = useExport(
    (exportId, body, of: number) => call(putDutySummaryExport, { params: { ...params, exportId }, query: { year: of }, body }),
    (of) => callForFile(getDutyLedger, { params, query: { year: of, reach: 'below' } }),
  )
  const yearbooks = useAction(putYearbooksExport)
  const exportYearbooks = () =>
    void yearbooks
      .run({ params: { ...params, exportId: requestId(putYearbooksExport.id, params, year) }, query: { year }, body: {} })
      .catch(() => {})
  const busy = taking !== undefined || summary.taking !== undefined

  return (
    <section className="exports" aria-labelledby="exports">
      <h2 id="exports">{t('console.papers.title')}</h2>
      <div className="buttons">
        <NativeSelect
          aria-label={t('console.papers.year')}
          value={String(year)}
          options={Array.from({ length: yearsShown }, (_, n) => String(thisYear - n))}
          nameOf={(value) => t('console.papers.yearOf', { year: value })}
          onChoose={(value) => setYear(Number(value ?? thisYear))}
        />
        {!below && (
          <Button disabled={busy} onClick={() => take(() => callForFile(getGatheringLedger, { params, query: { year } }))}>
            {t('console.papers.gatheringLedger')}
          </Button>
        )}
        <Button
          disabled={busy}
          onClick={() => (below ? summary.take(year) : take(() => callForFile(getDutyLedger, { params, query: { year, reach: 'own' } })))}
        >
          {t(below ? 'console.papers.yearBelow' : 'console.papers.dutyLedger')}
        </Button>
        {below && may('read:overview', organisationId) && (
          <Button loading={yearbooks.busy} onClick={exportYearbooks}>
            {t('console.papers.yearbooksBelow')}
          </Button>
        )}
      </div>
      {!below && may('write:gathering', organisationId) && <Yearbooks organisationId={organisationId} year={year} onTake={take} />}
      <FormError problem={problem} />
      {below && (
        <ExportStatus
          operations={[getDutyLedger, putYearbooksExport]}
          organisationId={organisationId}
          problem={summary.problem ?? yearbooks.problem}
        />
      )}
    </section>
  )
}

interface YearbooksProps {
  organisationId: string
  year: number
  onTake: (fetch: () => Promise<File>) => void
}

const isInProgress = ({ state }: YearbookJob) => state === 'WAITING' || state === 'WORKING'

function Yearbooks({ organisationId, year, onTake }: YearbooksProps) {
  const t = useT()
  const params = { organisationId }
  const [isPolling, setPolling] = useState(false)
  const request = useOperation(listYearbooks, { params }, isPolling ? { refetchInterval: pollMilliseconds } : {})
  const creating = useAction(putYearbook)
  const dropping = useAction(dropYearbook)
  const items = request.data?.items ?? []
  const inProgress = items.some(isInProgress)
  if (inProgress !== isPolling) setPolling(inProgress)
  const [form, setForm] = useState<YearbookJob['form']>()
  function buildYearbook(chosen: YearbookJob['form']) {
    setForm(chosen)
    void creating
      .run({ params: { ...params, yearbookId: requestId('yearbook', params, year, chosen) }, body: { year, form: chosen } })
      .catch(() => {})
  }
  return (
    <>
      <div className="buttons">
        <Button loading={creating.busy && form === 'PDF'} onClick={() => buildYearbook('PDF')}>
          {t('console.papers.bindPdf')}
        </Button>
        <Button loading={creating.busy && form === 'ZIP'} onClick={() => buildYearbook('ZIP')}>
          {t('console.papers.bindZip')}
        </Button>
      </div>
      <p className="quiet">{t('console.papers.bindNote')}</p>
      <FormError problem={creating.problem ?? dropping.problem} />
      {items.length > 0 && (
        <ul className="yearbooks lined">
          {items.map((yearbook) => (
            <li key={yearbook.id}>
              <YearbookItem
                bound={yearbook}
                onTake={() => onTake(() => callForFile(getYearbookFile, { params: { ...params, yearbookId: yearbook.id } }))}
                onDrop={() => void dropping.run({ params: { ...params, yearbookId: yearbook.id } }).catch(() => {})}
              />
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

const formatSize = (bytes: number) =>
  bytes < 1_048_576 ? `${Math.max(1, Math.round(bytes / 1024))} KB` : `${(bytes / 1_048_576).toFixed(1)} MB`

function YearbookItem({ bound, onTake, onDrop }: { bound: YearbookJob; onTake: () => void; onDrop: () => void }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const name = t(bound.form === 'PDF' ? 'console.papers.yearPdf' : 'console.papers.yearZip', { year: bound.year })
  return (
    <>
      <p>
        {bound.state === 'READY' ? (
          <button type="button" className="link" onClick={onTake}>
            {name}
          </button>
        ) : (
          name
        )}
        <button
          type="button"
          className="link quiet"
          aria-label={t(isInProgress(bound) ? 'console.papers.stopNamed' : 'console.removeNamed', { name })}
          onClick={onDrop}
        >
          {t(isInProgress(bound) ? 'console.papers.stop' : 'console.remove')}
        </button>
      </p>
      {isInProgress(bound) && (
        <p role="status">
          <progress value={bound.done} max={Math.max(1, bound.total)} aria-label={name} />{' '}
          {t(bound.state === 'WAITING' ? 'console.papers.waiting' : 'console.papers.progress', { done: bound.done, total: bound.total })}
        </p>
      )}
      {bound.state === 'READY' && bound.bytes !== null && bound.finishedAt !== null && (
        <p className="quiet">
          {t('console.papers.ready', {
            count: bound.total,
            size: formatSize(bound.bytes),
            time: formatDateTime(bound.finishedAt, language),
          })}
          <br />
          SHA-256 <code>{bound.sha256}</code>
        </p>
      )}
      {bound.failure !== null && <p className="bad">{t('console.papers.failed', { why: localize(bound.failure) })}</p>}
    </>
  )
}
