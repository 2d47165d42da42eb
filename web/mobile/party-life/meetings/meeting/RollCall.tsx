/**
 * Roll-call page with a large button for each name. A tap cycles through 到 → 线上 → 请假 → 缺席 → 未点. The header shows the counts, and
 * changes save automatically.
 */
import { type ReactNode, Suspense, useState } from 'react'
import { Link } from 'wouter'
import { putAttendance } from '#contract/party-life/attendance'
import { attendanceStates, capacities, leaveReasons, segmentKinds } from '#contract/party-life/meetings'
import { formatTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { dismissCommandNotice } from '../../../../shared/offline/accountStore.ts'
import { isRemoteContributor, nextMark, remainingToMark } from '../../../../shared/party-life/meetings/rollCall.ts'
import { useRollFilter } from '../../../../shared/party-life/meetings/rollFilter.tsx'
import { SuggestedAttendance } from '../../../../shared/core/rooms/lazy.ts'
import { useVerdictStyle } from '../../../../shared/party-life/meetings/verdicts.ts'
import { Page } from '../../../ui/Page.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { useRejectedCommand } from '../../../portal/sync/useRejectedCommand.ts'
import { type Attendance, type Gathering, type GatheringPath, isPresent, gatheringHref } from './gathering.ts'
import { type RollCallState, useRoll } from './useRoll.ts'
import { WithGathering } from './WithGathering.tsx'

type State = Attendance['state']
const stateSymbols: Record<State, string> = {
  EXPECTED: '·',
  PRESENT_ONSITE: '●',
  PRESENT_ONLINE: '◉',
  LEAVE: '○',
  ABSENT: '×',
  EXCUSED_LONG_TERM: '–',
}

export function RollCall(path: GatheringPath) {
  const t = useT()
  return (
    <WithGathering {...path} title={t('mobile.roll.title')}>
      {(gathering) => <RollCallList gathering={gathering} />}
    </WithGathering>
  )
}

function RollCallList({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const localize = useLocalize()
  const roll = useRoll(gathering)
  const [undo, setUndo] = useState<readonly Attendance[]>()
  const rows = gathering.roster.map((row) => ({ ...row, ...roll.waiting.get(row.memberId) }))
  const { shown, finder } = useRollFilter(rows)
  const rejected = useRejectedCommand(putAttendance, { gatheringId: gathering.id })
  const uncalled = remainingToMark(gathering, rows)
  const canEdit = gathering.may.includes('callRoll')
  const mark = (row: Attendance, state: State, leaveReason: Attendance['leaveReason'] = null) => {
    setUndo(undefined)
    roll.mark([{ memberId: row.memberId, state, leaveReason: state === 'LEAVE' ? (leaveReason ?? row.leaveReason ?? 'OTHER') : null }])
  }
  return (
    <Page
      title={t('mobile.roll.title')}
      back={gatheringHref(gathering)}
      foot={
        <div className="acts">
          {undo === undefined ? (
            uncalled.length > 0 &&
            canEdit && (
              <button
                type="button"
                className="button outline"
                onClick={() => {
                  setUndo(uncalled)
                  roll.mark(uncalled.map(({ memberId }) => ({ memberId, state: 'PRESENT_ONSITE', leaveReason: null })))
                }}
              >
                {t('mobile.roll.rest', { count: uncalled.length })}
              </button>
            )
          ) : (
            <button
              type="button"
              className="button outline"
              onClick={() => {
                roll.mark(undo.map(({ memberId }) => ({ memberId, state: 'EXPECTED', leaveReason: null })))
                setUndo(undefined)
              }}
            >
              {t('mobile.roll.undo', { count: undo.length })}
            </button>
          )}
          <Link href={`${gatheringHref(gathering)}/record`} className="button">
            {t('mobile.roll.next')}
          </Link>
        </div>
      }
    >
      <QuorumSummary gathering={gathering} present={rows.filter((row) => row.expected && isPresent(row.state)).length}>
        <SaveStatus roll={roll} />
      </QuorumSummary>
      {rejected === undefined ? (
        roll.problem?.code !== 'OFFLINE' && <ErrorMessage problem={roll.problem} />
      ) : (
        <section className="card late-edge" role="alert">
          <p>{rejected.problem.message}</p>
          <p>
            {t('mobile.roll.refused', {
              names: rejected.body.rows
                .map(
                  ({ memberId, state }) =>
                    `${rows.find((row) => row.memberId === memberId)?.name ?? ''} ${t(attendanceStates.words[state])}`,
                )
                .join(t('shared.confirmers.and')),
            })}
          </p>
          <div className="card-acts">
            <button
              type="button"
              className="button small"
              disabled={!canEdit}
              onClick={() =>
                roll.mark(rejected.body.rows.map(({ memberId, state, leaveReason = null }) => ({ memberId, state, leaveReason })))
              }
            >
              {t('mobile.roll.again')}
            </button>
            <button type="button" className="text quiet" onClick={() => void dismissCommandNotice(rejected.id)}>
              {t('mobile.sync.giveUp')}
            </button>
          </div>
        </section>
      )}
      {!canEdit && <p className="note">{t('mobile.roll.closed')}</p>}
      <Suspense>
        {canEdit && gathering.mode !== 'ONSITE' && (
          <SuggestedAttendance
            gathering={gathering}
            rows={rows}
            markOnline={(those) => roll.mark(those.map(({ memberId }) => ({ memberId, state: 'PRESENT_ONLINE', leaveReason: null })))}
          />
        )}
      </Suspense>
      {finder}
      <ul className="names">
        {shown.map((row) => (
          <li key={row.memberId} className={`name name-${row.state.toLowerCase()}`}>
            <button type="button" disabled={!canEdit} onClick={() => mark(row, nextMark[row.state])}>
              <b>
                {row.name}
                {row.apart && <small> {localize(row.apart)}</small>}
              </b>
              <span>
                <i aria-hidden="true">{stateSymbols[row.state]} </i>
                {t(row.state === 'EXPECTED' ? 'shared.roll.notCalled' : attendanceStates.words[row.state])}
                {row.state !== 'EXPECTED' && !roll.waiting.has(row.memberId) && row.confirmedBy === 'SELF' && (
                  <>（{t(row.state === 'LEAVE' ? 'mobile.roll.selfLeave' : 'mobile.roll.self')}）</>
                )}
                {isRemoteContributor(gathering, row) && <>（{t('shared.roll.onTheWay')}）</>}
              </span>
              {!row.hasVote && <small>{t(row.capacity === 'MEMBER' ? 'mobile.roll.noVote' : capacities.words[row.capacity])}</small>}
            </button>
            {row.state === 'LEAVE' && (
              <select
                aria-label={t('mobile.roll.reasonOf', { name: row.name })}
                disabled={!canEdit}
                value={row.leaveReason ?? 'OTHER'}
                onChange={(event) => mark(row, 'LEAVE', event.target.value as Attendance['leaveReason'])}
              >
                {leaveReasons.map((reason) => (
                  <option key={reason} value={reason}>
                    {t(leaveReasons.words[reason])}
                  </option>
                ))}
              </select>
            )}
          </li>
        ))}
      </ul>
      <p className="note">{t('mobile.roll.hint')}</p>
    </Page>
  )
}

/** Shows the counts (应到 9，实到 8) and the server's quorum verdicts with their rules. */
function QuorumSummary({ gathering, present, children }: { gathering: Gathering; present: number; children: ReactNode }) {
  const t = useT()
  const formatVerdict = useVerdictStyle(gathering.state)
  const stale = present !== gathering.present
  return (
    <section className="arithmetic" aria-live="polite">
      <p className="arithmetic-heads">
        {t('mobile.roll.expected')} <b>{gathering.expected}</b> <span aria-hidden="true">·</span> {t('mobile.roll.present')}{' '}
        <b>{present}</b> {children}
      </p>
      <ul className={stale ? 'stale' : undefined}>
        {gathering.verdicts.map((verdict) => (
          <li key={verdict.segmentId} className={formatVerdict(verdict).tone}>
            <i aria-hidden="true">{formatVerdict(verdict).sign} </i>
            {t('mobile.meeting.verdict', { kind: t(segmentKinds.words[verdict.kind]), valid: formatVerdict(verdict).word })}
            <small>{formatVerdict(verdict).summary}</small>
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Shows "Saved" only after the server confirms. Until then it shows the number of pending changes and whether the device is offline. */
function SaveStatus({ roll }: { roll: RollCallState }) {
  const t = useT()
  const language = useLanguage()
  const count = roll.waiting.size
  const offline = roll.problem?.code === 'OFFLINE'
  return (
    <span className={`saved${offline ? ' wait' : ''}`} role="status">
      {count > 0
        ? t(offline ? 'mobile.roll.offline' : 'mobile.roll.saving', { count })
        : roll.savedAt !== undefined && (
            <span className="ok">
              <i aria-hidden="true">✓ </i>
              {t('mobile.roll.saved', { time: formatTime(roll.savedAt, language) })}
            </span>
          )}
    </span>
  )
}
