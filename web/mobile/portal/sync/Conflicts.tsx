/** Lists fields that two users changed concurrently. The recorder sees both values and chooses one. */
import type { z } from 'zod'
import { attendanceStates } from '#contract/party-life/meetings'
import { type Conflict as ConflictShape, listConflicts, settleConflict } from '#contract/portal/sync'
import { formatDateTime } from '../../../shared/dates.ts'
import { type Language, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Empty, Failed, Loading } from '../../../shared/states.tsx'
import { Page } from '../../ui/Page.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { formatVote, type Vote } from '../../../shared/party-life/meetings/votes.ts'

type Conflict = z.output<typeof ConflictShape>

export function Conflicts({ organisationId }: { organisationId: string }) {
  const t = useT()
  const request = useOperation(listConflicts, { params: { organisationId } })
  return (
    <Page title={t('mobile.sync.conflicts')} back="/sync">
      {request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {request.data?.items.length === 0 && <Empty text={t('mobile.sync.noConflicts')} />}
      {request.data?.items.map((conflict) => (
        <ConflictCard key={conflict.id} conflict={conflict} />
      ))}
    </Page>
  )
}

function ConflictCard({ conflict }: { conflict: Conflict }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { run, busy, problem } = useAction(settleConflict)
  const { organisationId, id: conflictId, mine, theirs, byName, deviceAt, version } = conflict
  const settle = (keep: 'MINE' | 'THEIRS') => void run({ params: { organisationId, conflictId }, body: { keep, version } }).catch(() => {})
  return (
    <article className="card">
      <h2>{conflict.recordTitle}</h2>
      <p className="quiet">{localize(conflict.fieldName)}</p>
      <h3>{t('mobile.sync.theirs')}</h3>
      <ConflictValue value={theirs} language={language} />
      <h3>{t('mobile.sync.mine', { name: byName, time: formatDateTime(deviceAt, language) })}</h3>
      <ConflictValue value={mine} language={language} />
      <ErrorMessage problem={problem} />
      <div className="card-acts">
        <button type="button" className="button outline small" disabled={busy} onClick={() => settle('THEIRS')}>
          {t('mobile.sync.keepTheirs')}
        </button>
        <button type="button" className="button small" disabled={busy} onClick={() => settle('MINE')}>
          {t('mobile.sync.keepMine')}
        </button>
      </div>
    </article>
  )
}

const timestampPattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d/
const isAttendanceState = (value: unknown): value is (typeof attendanceStates)[number] =>
  (attendanceStates as readonly unknown[]).includes(value)

/** Displays a conflicting value: text, timestamp, attendance state or a list of these. */
function ConflictValue({ value, language }: { value: unknown; language: Language }) {
  const t = useT()
  const lines = (Array.isArray(value) ? value : [value]).map((each: unknown): string => {
    if (each === null || each === undefined || each === '') return t('mobile.sync.empty')
    if (typeof each === 'string') return timestampPattern.test(each) ? formatDateTime(each, language) : each
    if (typeof each !== 'object') return JSON.stringify(each)
    if ('agree' in each) return formatVote(each as Vote)
    const { name, state, title, note, gist } = each as Record<string, unknown>
    const stateLabel = isAttendanceState(state) ? t(attendanceStates.words[state]) : undefined
    return [name, title, note, gist, stateLabel].filter((part) => typeof part === 'string' && part !== '').join(' · ')
  })
  return (
    <>
      {lines.map((line, n) => (
        <p key={`${n} ${line}`} className="prose">
          {line}
        </p>
      ))}
    </>
  )
}
