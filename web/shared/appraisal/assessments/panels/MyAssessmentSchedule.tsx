/**
 * The user's assessment schedule (我的考核安排): an expert's invitations and sessions, and a unit's appointment. It is the same in both
 * apps and for every post.
 */
import { useState } from 'react'
import type { z } from 'zod'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import {
  answerAppointment,
  answerAsExpert,
  conflictGrounds,
  declareMyConflict,
  type Invitation,
  type listMyAssessing,
  type UnitAppointment,
} from '#contract/appraisal/panels'
import { sessionStates } from '#contract/appraisal/assessments'
import { dayOf, formatMonthDay, timeOf } from '../../../dates.ts'
import { useLanguage } from '../../../i18n.ts'
import { useAction } from '../../../query.ts'
import { Empty } from '../../../states.tsx'
import { UnavailableTimes, DrawHistory, PanelErrorMessage } from './parts.tsx'
import { useT } from './translations.ts'

type ExpertInvitation = z.output<typeof Invitation>

export function MyAssessmentSchedule({ invitations, appointments }: ReturnsOf<typeof listMyAssessing>) {
  const t = useT()
  if (invitations.length + appointments.length === 0) return <Empty text={t('panels.diary.none')} />
  return (
    <div className="stack diary">
      {appointments.map((each) => (
        <UnitAppointmentCard key={each.appointment.sessionId} {...each} />
      ))}
      {invitations.map((each) => (
        <ExpertInvitationCard key={each.assessmentId} {...each} />
      ))}
      <p className="quiet">
        {t('panels.diary.reminded')} <a href="/me/calendar">{t('panels.diary.calendar')}</a>
      </p>
    </div>
  )
}

function DrawDetails({ draws }: Pick<ExpertInvitation, 'draws'>) {
  const t = useT()
  return (
    draws.length > 0 && (
      <details>
        <summary>{t('panels.diary.drawn')}</summary>
        <DrawHistory draws={draws} />
      </details>
    )
  )
}

function UnitAppointmentCard({ title, organisationName, appointment, confirmed, cannot, draws }: z.output<typeof UnitAppointment>) {
  const t = useT()
  const language = useLanguage()
  const { run, busy, problem } = useAction(answerAppointment)
  const { sessionId, unitName, state, start, talkStart, end, experts } = appointment
  const respond = (comes: boolean) => void run({ params: { sessionId }, body: { start, comes } }).catch(() => {})
  const canRespond = state === 'WAITING'
  return (
    <section className={confirmed || !canRespond ? 'card ok-edge' : 'card wait-edge'}>
      <h2>{t(schemeText(title))}</h2>
      <p className="diary-time">
        {formatMonthDay(dayOf(new Date(talkStart)), language)} {timeOf(talkStart)}–{timeOf(end)}
      </p>
      <p>{t('panels.diary.about', { by: organisationName, unit: unitName })}</p>
      <p className="quiet">{t('panels.diary.panel', { names: experts.map(({ name }) => name).join(t('panels.and')) })}</p>
      <p role="status">
        {!canRespond ? t(sessionStates.words[state]) : cannot ? t('panels.diary.waits') : confirmed && t('panels.diary.confirmed')}
      </p>
      <PanelErrorMessage problem={problem} />
      {canRespond && (
        <div className="buttons">
          {(!confirmed || cannot) && (
            <button type="button" className={cannot ? 'button outline' : 'button'} disabled={busy} onClick={() => respond(true)}>
              {t('panels.diary.comes')}
            </button>
          )}
          {!cannot && (
            <button type="button" className="text" disabled={busy} onClick={() => respond(false)}>
              {t('panels.diary.cannot')}
            </button>
          )}
        </div>
      )}
      <DrawDetails draws={draws} />
    </section>
  )
}

function ExpertInvitationCard(invitation: ExpertInvitation) {
  const { assessmentId, title, organisationName, expert, awayVersion, appointments, days, draws } = invitation
  const t = useT()
  const language = useLanguage()
  const { run, busy, problem } = useAction(answerAsExpert)
  const [leaving, setLeaving] = useState(false)
  const respond = (body: BodyOf<typeof answerAsExpert>) =>
    void run({ params: { assessmentId }, body: { ...body, version: awayVersion } }).catch(() => {})
  const hasAccepted = expert.state === 'ACCEPTED'
  return (
    <section className={hasAccepted ? 'card ok-edge' : 'card wait-edge'}>
      <h2>{t(schemeText(title))}</h2>
      <p role="status">{t(hasAccepted ? 'panels.diary.accepted' : 'panels.diary.invited', { by: organisationName })}</p>
      {appointments.length > 0 && (
        <ol className="diary-sessions">
          {appointments.map(({ sessionId, unitName, start, talkStart, end, room, state }) => (
            <li key={sessionId} className="inset">
              <b>
                {formatMonthDay(dayOf(new Date(start)), language)} {timeOf(start)}–{timeOf(end)}
              </b>
              <span>{unitName}</span>
              <small>
                {state === 'WAITING' ? t('panels.diary.where', { room, talk: timeOf(talkStart) }) : t(sessionStates.words[state])}
              </small>
            </li>
          ))}
        </ol>
      )}
      {hasAccepted && appointments.length === 0 && <p className="quiet">{t('panels.diary.notYet')}</p>}
      <Conflicts {...invitation} />
      <details>
        <summary>{t('panels.away.mine', { count: expert.away.length })}</summary>
        <UnavailableTimes away={expert.away} days={days} busy={busy} onAway={(away) => respond({ away })} />
      </details>
      <DrawDetails draws={draws} />
      <PanelErrorMessage problem={problem} />
      {leaving && <p role="alert">{t('panels.diary.leaveMeans')}</p>}
      <div className="buttons">
        {!hasAccepted && !leaving && (
          <button type="button" className="button" disabled={busy} onClick={() => respond({ takesPart: true })}>
            {t('panels.diary.accept')}
          </button>
        )}
        {leaving && (
          <button type="button" className="button outline" disabled={busy} onClick={() => respond({ takesPart: false })}>
            {t('panels.diary.leaveNow')}
          </button>
        )}
        <button type="button" className="text" onClick={() => setLeaving(!leaving)}>
          {t(leaving ? 'panels.back' : 'panels.diary.leave')}
        </button>
      </div>
    </section>
  )
}

/** Lists the expert's conflicts of interest and lets them declare more. Conflicts found in the records are already listed. */
function Conflicts({ assessmentId, expert: { conflicts }, units }: ExpertInvitation) {
  const t = useT()
  const { run, busy, problem } = useAction(declareMyConflict)
  const [unitId, setUnitId] = useState('')
  const nameOf = (id: string) => units.find((unit) => unit.unitId === id)?.name
  return (
    <div className="stack">
      <h3>{t('panels.conflicts.title')}</h3>
      {conflicts.map(({ unitId: id, ground, byName }) => (
        <p key={id}>
          {nameOf(id)}{' '}
          <small>
            {t(byName === null ? 'panels.conflicts.found' : 'panels.conflicts.declared', {
              ground: t(conflictGrounds.words[ground]),
              name: byName,
            })}
          </small>
        </p>
      ))}
      <select aria-label={t('panels.conflicts.mine')} value={unitId} onChange={({ target }) => setUnitId(target.value)}>
        <option value="">{t('panels.conflicts.mine')}</option>
        {units
          .filter((unit) => !conflicts.some((each) => each.unitId === unit.unitId))
          .map((unit) => (
            <option key={unit.unitId} value={unit.unitId}>
              {unit.name}
            </option>
          ))}
      </select>
      {unitId !== '' && (
        <>
          <p>{t('panels.conflicts.why')}</p>
          <div className="chips">
            {(['KIN', 'FORMER_POST', 'OTHER'] as const).map((ground) => (
              <button
                key={ground}
                type="button"
                className="chip"
                disabled={busy}
                onClick={() =>
                  void run({ params: { assessmentId, unitId }, body: { ground } }).then(
                    () => setUnitId(''),
                    () => {},
                  )
                }
              >
                {t(conflictGrounds.words[ground])}
              </button>
            ))}
          </div>
        </>
      )}
      <PanelErrorMessage problem={problem} />
    </div>
  )
}
