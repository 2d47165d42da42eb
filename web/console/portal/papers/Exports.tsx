/**
 * Ledgers and archives (台账和档案) of a year. Excel ledgers download directly. A background job builds the yearbook and reports its
 * progress.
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
  putYearbook,
  type Yearbook,
} from '#contract/portal/papers'
import { callForFile } from '../../../shared/client.ts'
import { showMoment } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useFile } from '../../../shared/download.ts'
import { Choice } from '../../ui/field/Choice.tsx'
import { FormError } from '../../ui/field/Field.tsx'
import { useToday } from '../../ui/field/today.ts'
import { usePermission } from '../../ui/permissions.ts'

type Bound = z.output<typeof Yearbook>

/** Polling interval while a yearbook is being built. */
const followMilliseconds = 1500
/** Number of selectable years. Older years are available through the API. */
const yearsShown = 6

/** @param below for a committee: exports one table with a row for each subordinate organisation */
export function Exports({ organisationId, below }: { organisationId: string; below: boolean }) {
  const t = useT()
  const may = usePermission()
  const thisYear = Number(useToday().slice(0, 4))
  const [year, setYear] = useState(thisYear)
  const { take, taking, problem } = useFile((fetch: () => Promise<File>) => fetch())
  const busy = taking !== undefined
  const params = { organisationId }

  return (
    <section className="exports" aria-labelledby="exports">
      <h2 id="exports">{t('console.papers.title')}</h2>
      <div className="buttons">
        <Choice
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
          onClick={() => take(() => callForFile(getDutyLedger, { params, query: { year, reach: below ? 'below' : 'own' } }))}
        >
          {t(below ? 'console.papers.yearBelow' : 'console.papers.dutyLedger')}
        </Button>
      </div>
      {!below && may('write:gathering', organisationId) && <Yearbooks organisationId={organisationId} year={year} onTake={take} />}
      <FormError problem={problem} />
    </section>
  )
}

interface YearbooksProps {
  organisationId: string
  year: number
  onTake: (fetch: () => Promise<File>) => void
}

const isGoing = ({ state }: Bound) => state === 'WAITING' || state === 'WORKING'

function Yearbooks({ organisationId, year, onTake }: YearbooksProps) {
  const t = useT()
  const params = { organisationId }
  const [following, setFollowing] = useState(false)
  const request = useOperation(listYearbooks, { params }, following ? { refetchInterval: followMilliseconds } : {})
  const asking = useAction(putYearbook)
  const dropping = useAction(dropYearbook)
  const items = request.data?.items ?? []
  const going = items.some(isGoing)
  if (going !== following) setFollowing(going)
  const [form, setForm] = useState<Bound['form']>()
  function bind(chosen: Bound['form']) {
    setForm(chosen)
    void asking.run({ params: { ...params, yearbookId: newId() }, body: { year, form: chosen } }).catch(() => {})
  }
  return (
    <>
      <div className="buttons">
        <Button loading={asking.busy && form === 'PDF'} onClick={() => bind('PDF')}>
          {t('console.papers.bindPdf')}
        </Button>
        <Button loading={asking.busy && form === 'ZIP'} onClick={() => bind('ZIP')}>
          {t('console.papers.bindZip')}
        </Button>
      </div>
      <p className="quiet">{t('console.papers.bindNote')}</p>
      <FormError problem={asking.problem ?? dropping.problem} />
      {items.length > 0 && (
        <ul className="yearbooks lined">
          {items.map((bound) => (
            <li key={bound.id}>
              <One
                bound={bound}
                onTake={() => onTake(() => callForFile(getYearbookFile, { params: { ...params, yearbookId: bound.id } }))}
                onDrop={() => void dropping.run({ params: { ...params, yearbookId: bound.id } }).catch(() => {})}
              />
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

const megabytes = (bytes: number) =>
  bytes < 1_048_576 ? `${Math.max(1, Math.round(bytes / 1024))} KB` : `${(bytes / 1_048_576).toFixed(1)} MB`

function One({ bound, onTake, onDrop }: { bound: Bound; onTake: () => void; onDrop: () => void }) {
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
          aria-label={t(isGoing(bound) ? 'console.papers.stopNamed' : 'console.removeNamed', { name })}
          onClick={onDrop}
        >
          {t(isGoing(bound) ? 'console.papers.stop' : 'console.papers.remove')}
        </button>
      </p>
      {isGoing(bound) && (
        <p role="status">
          <progress value={bound.done} max={Math.max(1, bound.total)} aria-label={name} />{' '}
          {t(bound.state === 'WAITING' ? 'console.papers.waiting' : 'console.papers.progress', { done: bound.done, total: bound.total })}
        </p>
      )}
      {bound.state === 'READY' && bound.bytes !== null && bound.finishedAt !== null && (
        <p className="quiet">
          {t('console.papers.ready', { count: bound.total, size: megabytes(bound.bytes), time: showMoment(bound.finishedAt, language) })}
          <br />
          SHA-256 <code>{bound.sha256}</code>
        </p>
      )}
      {bound.failure !== null && <p className="bad">{t('console.papers.failed', { why: localize(bound.failure) })}</p>}
    </>
  )
}
