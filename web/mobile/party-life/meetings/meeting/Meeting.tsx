/** Detail page of a gathering in any state, from notice to archive, with the next action. */
import { lazy, Suspense, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { attendanceStates, capacities, gatheringModes, getGatheringFile, leaveReasons, segmentKinds } from '#contract/party-life/meetings'
import { isGatheringUpcoming, isGatheringConfirmed } from '#rules'
import { AttendanceReplies } from '../../../../shared/party-life/meetings/AttendanceReplies.tsx'
import { formatDate, formatDateTime, formatTime } from '../../../../shared/dates.ts'
import { canCollectDuesAt } from '../../../../shared/membership/dues/canCollectDuesAt.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useLargeText } from '../../../../shared/appearance.ts'
import { NameList } from '../../../../shared/party-life/meetings/rollFilter.tsx'
import { GatheringVideo } from '../../../../shared/core/rooms/lazy.ts'
import { useSession } from '../../../../shared/session.tsx'
import { usePostponementNote } from '../../../../shared/party-life/meetings/postponement.ts'
import { useVerdictStyle, verdictsToShow } from '../../../../shared/party-life/meetings/verdicts.ts'
import { Facts } from '../../../ui/Facts.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { Page } from '../../../ui/Page.tsx'
import { ReadAloud } from '../../../ui/ReadAloud.tsx'
import { RuleSheet } from '../../../ui/RuleSheet.tsx'
import { GatheringDocuments } from '../../../portal/papers/GatheringDocuments.tsx'
import { GatheringActions } from './GatheringActions.tsx'
import { Contributions } from './Contributions.tsx'
import { DecisionLinks } from '../../../../shared/party-life/decisions/DecisionLinks.tsx'
import { PlaceLink } from '../../../ui/PlaceLink.tsx'
import { FulfilledDuties } from './FulfilledDuties.tsx'
import { type Gathering, type GatheringPath, isPresent, postHasPermission, gatheringHref } from './gathering.ts'
import { MyAttendanceStatus } from './MyAttendanceStatus.tsx'
import { Photos } from './Photos.tsx'
import { isPhoto } from '../../../../shared/party-life/meetings/PhotoGrid.tsx'
import { Signatures } from './Signing.tsx'
import { VoidRecord } from './Steps.tsx'
import { GatheringStateLabel } from './GatheringStateLabel.tsx'
import { WithGathering } from './WithGathering.tsx'
import { callForFile } from '../../../../shared/client.ts'
import { Attachment } from '../../../../shared/core/cases/Attachments.tsx'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

const StudyOfGathering = lazy(async () => ({ default: (await import('../../study/StudyOfGathering.tsx')).StudyOfGathering }))

export function Meeting(path: GatheringPath) {
  const t = useT()
  return (
    <WithGathering {...path} title={t('mobile.meeting.title')} back="/meetings">
      {(gathering) => <MeetingDetail gathering={gathering} />}
    </WithGathering>
  )
}

function MeetingDetail({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const { me, post } = useSession()
  const [, navigate] = useLocation()
  const { organisationId, id: gatheringId } = gathering
  const myAttendance = gathering.roster.find(({ memberId }) => memberId === me.member?.memberId)
  return (
    <Page title={gathering.title} back="/meetings" foot={<GatheringActions gathering={gathering} my={myAttendance} />}>
      <p className="meeting-state" data-meeting={gatheringId}>
        <GatheringStateLabel id={gathering.id} state={gathering.state} late={gathering.lateEntry} />
        {gathering.imported === true && <span className="tag">{t('shared.imported')}</span>}
        {gathering.segments.map(({ id, kind }) => (
          <span key={id} className="tag">
            {t(segmentKinds.words[kind])}
          </span>
        ))}
      </p>
      {gathering.altered && (
        <section className="card late-edge" role="alert">
          {t('shared.altered')}
        </section>
      )}
      <Suspense>
        {gathering.mode !== 'ONSITE' && <GatheringVideo gathering={gathering} join={() => navigate(`${gatheringHref(gathering)}/video`)} />}
      </Suspense>
      <Verdicts gathering={gathering} />
      {myAttendance !== undefined && gathering.state !== 'CANCELLED' && (
        <p className="card apart my-line">
          <span>{t('mobile.meeting.me')}</span>
          <b>
            <MyAttendanceStatus my={myAttendance} />
          </b>
        </p>
      )}
      {isGatheringConfirmed(gathering.state) && postHasPermission(post, 'read:duty') && <FulfilledDuties gathering={gathering} />}
      <DecisionLinks record={gathering} PlaceLink={PlaceLink} />
      <Notice gathering={gathering} />
      {gathering.may.includes('callRoll') && (
        <Link href={`${gatheringHref(gathering)}/door`} className="year-link">
          {t('mobile.door.title')}
          <Icon name="forward" />
        </Link>
      )}
      {canCollectDuesAt(post, gathering) && (
        <Link href={`/dues/book?part=collect&gathering=${gatheringId}`} className="year-link">
          {t('shared.collectDues')}
          <Icon name="forward" />
        </Link>
      )}
      <Agenda gathering={gathering} />
      {gathering.state !== 'CANCELLED' && (
        <Suspense>
          <StudyOfGathering organisationId={organisationId} gatheringId={gatheringId} />
        </Suspense>
      )}
      {isGatheringUpcoming(gathering.state) && <AttendanceReplies className="card" heading="h2" roster={gathering.roster} />}
      {postHasPermission(post, 'write:gathering', organisationId) || gathering.may.includes('confirm') ? (
        <Roster gathering={gathering} />
      ) : (
        <AttendanceCounts gathering={gathering} />
      )}
      <Resolutions gathering={gathering} />
      <Minutes gathering={gathering} />
      <Photos gathering={gathering} />
      {gathering.files
        .filter((file) => !isPhoto(file))
        .map((file) => (
          <div key={file.fileId} className="attached">
            <Attachment
              file={file}
              fetch={(fileId) => callForFile(getGatheringFile, { params: { organisationId, gatheringId, fileId } })}
            />
          </div>
        ))}
      <Contributions gathering={gathering} />
      <Signatures gathering={gathering} />
      <Amendments gathering={gathering} />
      <GatheringDocuments gathering={gathering} />
      <VoidRecord gathering={gathering} />
    </Page>
  )
}

function Notice({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  const isLargeText = useLargeText()
  const from = gathering.actualStart ?? gathering.plannedStart
  const until = gathering.actualEnd ?? gathering.plannedEnd
  const when = `${(gathering.imported === true ? formatDate : formatDateTime)(from, language)}${until === null ? '' : ` – ${formatTime(until, language)}`}`
  const hosting = gathering.roster.find(({ memberId }) => memberId === gathering.hostId)
  const rows = [
    [t('mobile.meeting.when'), when],
    [t('shared.plan.forYear'), typeof gathering.forYear === 'number' ? t('shared.plan.year', { year: gathering.forYear }) : ''],
    [t('shared.plan.place'), gathering.mode === 'ONLINE' ? '' : gathering.place],
    [t('shared.plan.mode'), t(gatheringModes.words[gathering.mode])],
    [t('mobile.meeting.branch'), gathering.organisationName],
    [t('shared.record.host'), gathering.hostName === '' ? (hosting?.name ?? '') : gathering.hostName],
    [t('shared.record.recorder'), gathering.recorderName],
    [t(gathering.imported === true ? 'shared.imported' : 'shared.record.confirmer'), gathering.confirmedByName],
    [t('shared.record.lateReason'), gathering.lateReason],
    [t('mobile.meeting.cancelReason'), gathering.cancelReason],
    [t('shared.putOff'), usePostponementNote(gathering)],
  ] as const
  return (
    <section className="card">
      <Facts rows={rows} />
      {isLargeText && (
        <ReadAloud text={[gathering.title, ...rows.filter(([, value]) => value !== '').map((row) => row.join(' '))].join('，')} />
      )}
    </section>
  )
}

/** Shows the server's verdict for each segment: whether it is valid, the counts and the rule. */
function Verdicts({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const formatVerdict = useVerdictStyle(gathering.state)
  const [explained, setExplained] = useState<Gathering['verdicts'][number]>()
  const verdicts = verdictsToShow(gathering)
  if (verdicts.length === 0) return null
  return (
    <>
      <ul className="verdicts">
        {verdicts.map((verdict) => (
          <li key={verdict.segmentId} className={`card ${formatVerdict(verdict).tone}-edge`}>
            <div className="apart">
              <b>
                <i aria-hidden="true">{formatVerdict(verdict).sign} </i>
                {t('mobile.meeting.verdict', { kind: t(segmentKinds.words[verdict.kind]), valid: formatVerdict(verdict).word })}
              </b>
              {verdict.ruleId !== null && (
                <button type="button" className="text" onClick={() => setExplained(verdict)}>
                  {t('mobile.duty.why')}
                </button>
              )}
            </div>
            <p>{formatVerdict(verdict).summary}</p>
          </li>
        ))}
      </ul>
      {explained !== undefined && explained.ruleId !== null && (
        <RuleSheet ruleId={explained.ruleId} sentence={explained.sentence} onClose={() => setExplained(undefined)} />
      )}
    </>
  )
}

function Agenda({ gathering }: { gathering: Gathering }) {
  const t = useT()
  return (
    <section aria-labelledby="agenda">
      <h2 id="agenda">{t('mobile.meeting.agenda')}</h2>
      {gathering.agenda.length === 0 ? (
        <p className="nothing">{t('mobile.meeting.noAgenda')}</p>
      ) : (
        <ol className="agenda points card">
          {gathering.agenda.map((item) => (
            <li key={item.id}>
              <b>{item.title}</b>
              {item.note !== '' && <p className="prose">{item.note}</p>}
            </li>
          ))}
        </ol>
      )}
    </section>
  )
}

/** Ordinary members see only attendance counts, not other members' reasons for leave. */
function AttendanceCounts({ gathering }: { gathering: Gathering }) {
  const t = useT()
  if (gathering.verdicts.length === 0) return null
  return <p className="quiet">{t('mobile.meetings.counted', { present: gathering.present, expected: gathering.expected })}</p>
}

function Roster({ gathering }: { gathering: Gathering }) {
  const t = useT()
  if (gathering.roster.length === 0) return null
  const states = ['PRESENT_ONSITE', 'PRESENT_ONLINE', 'LEAVE', 'ABSENT', 'EXCUSED_LONG_TERM', 'EXPECTED'] as const
  const rollCallStarted = gathering.roster.some(({ state }) => isPresent(state))
  return (
    <section aria-labelledby="roster">
      <h2 id="roster">{t('mobile.meeting.roster')}</h2>
      <dl className="facts card">
        {states.map((state) => {
          const people = gathering.roster.filter((row) => row.state === state)
          if (people.length === 0) return null
          return (
            <div key={state}>
              <dt>
                {t(state === 'EXPECTED' && rollCallStarted ? 'shared.roll.notCalled' : attendanceStates.words[state])} {people.length}
              </dt>
              <dd>
                <NameList names={people.map((row) => rosterName(row, t))} />
              </dd>
            </div>
          )
        })}
      </dl>
    </section>
  )
}

/** Formats a name with the leave reason or guest role, if any. */
function rosterName({ name, leaveReason, capacity }: Gathering['roster'][number], t: ReturnType<typeof useT>): string {
  if (leaveReason !== null) return `${name}（${t(leaveReasons.words[leaveReason])}）`
  return capacity === 'OBSERVER' || capacity === 'LEADER' ? `${name}（${t(capacities.words[capacity])}）` : name
}

function Resolutions({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const localize = useLocalize()
  if (gathering.resolutions.length === 0) return null
  return (
    <section aria-labelledby="resolutions">
      <h2 id="resolutions">{t('mobile.meeting.resolutions')}</h2>
      {gathering.resolutions.map((resolution) => (
        <div key={`${resolution.itemId} ${resolution.title}`} className="card">
          <b>{resolution.title}</b>
          <p>
            {t('shared.vote.votes', { agree: resolution.agree, against: resolution.against, abstain: resolution.abstain })}{' '}
            <span className={resolution.passed ? 'ok' : 'late'}>
              {t(resolution.passed ? 'shared.vote.passed' : 'shared.vote.notPassed')}
            </span>
          </p>
          <details className="quiet">
            <summary>{t('mobile.duty.why')}</summary>
            {localize(resolution.sentence)}
          </details>
        </div>
      ))}
    </section>
  )
}

function Minutes({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const nameOf = new Map(gathering.roster.map(({ memberId, name }) => [memberId, name]))
  if (gathering.minutes === '' && gathering.speeches.length === 0) return null
  return (
    <section aria-labelledby="minutes">
      <h2 id="minutes">{t('mobile.meeting.minutes')}</h2>
      <div className="card">
        {gathering.minutes !== '' && <p className="prose">{gathering.minutes}</p>}
        {gathering.speeches.length > 0 && (
          <dl className="facts">
            {gathering.speeches.map((speech) => (
              <div key={`${speech.memberId} ${speech.gist}`}>
                <dt>{nameOf.get(speech.memberId)}</dt>
                <dd>
                  {speech.proposal && <>{t('mobile.record.proposed')} </>}
                  {speech.gist}
                </dd>
              </div>
            ))}
          </dl>
        )}
      </div>
    </section>
  )
}

function Amendments({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  const localize = useLocalize()
  if (gathering.amendments.length === 0) return null
  return (
    <section aria-labelledby="amendments">
      <h2 id="amendments">{t('mobile.meeting.amendments')}</h2>
      {gathering.amendments.map((amendment) => (
        <div key={amendment.id} className="card">
          <p className="quiet">
            {formatDateTime(amendment.at, language)} {amendment.byName}（{localize(amendment.words.what)}）
          </p>
          <p>
            <del>{localize(amendment.words.old)}</del> <ins>{localize(amendment.words.new)}</ins>
          </p>
          <p className="quiet">{t('mobile.meeting.because', { reason: amendment.reason })}</p>
        </div>
      ))}
    </section>
  )
}
