/**
 * The monitoring desk (专家席): room tiles, late participants with call buttons, and the day's schedule. Sizes are in em, so it scales for
 * both the console and the big screen.
 */
import { Suspense, useState } from 'react'
import type { z } from 'zod'
import { sessionStates } from '#contract/appraisal/assessments'
import { callToSession, type Desk as Shown, deskParts } from '#contract/appraisal/panels'
import { dayOf, formatMonthDay, timeOf } from '../../../dates.ts'
import { placeName } from '../../../directory/areas/placeName.ts'
import { useLanguage } from '../../../i18n.ts'
import { useAction } from '../../../query.ts'
import { Room } from '../../../core/rooms/lazy.ts'
import { useWall, VideoWall, WallControls } from '../../../core/rooms/VideoWall.tsx'
import { Empty } from '../../../states.tsx'
import { ExpertHoursChart, PanelErrorMessage } from './parts.tsx'
import { useT } from './translations.ts'

type Session = z.output<typeof Shown>['sessions'][number]
type Params = { organisationId: string; assessmentId: string }

export const deskPollMilliseconds = 2000

const isLive = ({ state }: Session) => state === 'HOLDING' || state === 'INTERRUPTED'
const isLate = ({ people }: Session) => people.some(({ late }) => late !== null)
const toneOf = (session: Session) =>
  session.state === 'INTERRUPTED' || isLate(session) ? 'late' : isLive(session) ? 'accent' : session.state === 'WAITING' ? undefined : 'ok'
const toneIcons = { late: '▲', accent: '●', ok: '✓' }

export function MonitoringDesk({ params, desk: { day, sessions, hours } }: { params: Params; desk: z.output<typeof Shown> }) {
  const t = useT()
  const language = useLanguage()
  if (day === null) return <Empty text={t('panels.desk.none')} />
  const rooms = [...new Set(sessions.map(({ room }) => room))].toSorted((a, b) => a - b)
  const times = [...new Set(sessions.map(({ start }) => start))]
  const late = sessions.flatMap((session) => session.people.flatMap((person) => (person.late === null ? [] : { session, person })))
  const over = sessions.filter((each) => !isLive(each) && each.state !== 'WAITING').length
  return (
    <div className="desk">
      <SessionWall params={params} rooms={rooms} sessions={sessions} />
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll a long day */}
      <section className="desk-day" tabIndex={0}>
        <h2>{t('panels.desk.day', { day: formatMonthDay(day, language), all: sessions.length, over })}</h2>
        <table>
          <thead className="unseen">
            <tr>
              <th>{t('panels.schedule.time')}</th>
              {rooms.map((room) => (
                <th key={room}>{t('panels.room', { room })}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {times.map((start) => (
              <tr key={start}>
                <th>{timeOf(start)}</th>
                {rooms.map((room) => {
                  const session = sessions.find((each) => each.start === start && each.room === room)
                  const tone = session && toneOf(session)
                  return (
                    <td key={room} data-tone={tone}>
                      {tone && <i aria-hidden="true">{toneIcons[tone]} </i>}
                      {placeName(session?.unitName)}
                      <span className="unseen"> {session && t(sessionStates.words[session.state])}</span>
                    </td>
                  )
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <section className="desk-late">
        <h2>{t('panels.desk.late')}</h2>
        {late.length === 0 && <p>{t('panels.desk.nobodyLate')}</p>}
        <ul>
          {late.map(({ session, person }) => (
            <li key={session.sessionId + person.id}>
              <span>
                {person.name}{' '}
                <small>
                  {t('panels.desk.lateBy', { room: session.room, part: t(deskParts.words[person.part]), minutes: person.late })}
                </small>
              </span>
              <CallParticipantButton params={params} session={session} person={person} />
            </li>
          ))}
        </ul>
      </section>
      {hours && <ExpertHoursChart hours={hours} />}
    </div>
  )
}

/** A tile for each room. The operator can join a running session above the wall, with the host's controls. */
function SessionWall({ params, rooms, sessions }: { params: Params; rooms: number[]; sessions: Session[] }) {
  const t = useT()
  const wall = useWall(rooms)
  const [joinedId, setJoinedId] = useState<string>()
  const joined = sessions.find(({ sessionId, hasVideo }) => sessionId === joinedId && hasVideo)
  // A session that resumes later must not open the camera again.
  if (joinedId !== undefined && joined === undefined) setJoinedId(undefined)
  return (
    <section className="desk-rooms">
      {joined && (
        <Suspense>
          <div className="apart">
            <h2>{placeName(joined.unitName)}</h2>
            <button type="button" className="desk-call" onClick={() => setJoinedId(undefined)}>
              {t('panels.desk.leave')}
            </button>
          </div>
          <Room roomId={joined.sessionId} />
        </Suspense>
      )}
      <WallControls wall={wall} />
      <VideoWall wall={wall} className="desk-wall" aria-label={t('panels.desk.rooms')}>
        {wall.tiles.map((room) => {
          const roomSessions = sessions.filter((each) => each.room === room)
          const session = roomSessions.findLast(isLive) ?? roomSessions.find(({ state }) => state === 'WAITING')
          return <RoomTile key={room} params={params} room={room} session={session} onJoin={setJoinedId} />
        })}
      </VideoWall>
    </section>
  )
}

interface RoomTileProps {
  params: Params
  room: number
  session: Session | undefined
  onJoin: (sessionId: string) => void
}

function RoomTile({ params, room, session, onJoin }: RoomTileProps) {
  const t = useT()
  const language = useLanguage()
  const [unit, ...experts] = session?.people ?? []
  const tone = session && toneOf(session)
  return (
    <li data-tone={tone}>
      <p className="apart">
        <small>{t('panels.room', { room })}</small>
        {session && (
          <small className="desk-state">
            {tone && <i aria-hidden="true">{toneIcons[tone]} </i>}
            {t(sessionStates.words[session.state])}
          </small>
        )}
      </p>
      <div className="desk-picture">
        {session?.hasVideo ? (
          <Suspense>
            <Room roomId={session.sessionId} small />
          </Suspense>
        ) : (
          <p>{session ? `${formatMonthDay(dayOf(new Date(session.start)), language)} ${timeOf(session.start)}` : t('panels.desk.done')}</p>
        )}
      </div>
      {session && unit && (
        <>
          <div className="apart">
            <h2>{placeName(session.unitName)}</h2>
            {session.hasVideo && (
              <button type="button" className="desk-call" onClick={() => onJoin(session.sessionId)}>
                {t('panels.desk.enter')}
                <span className="unseen"> {placeName(session.unitName)}</span>
              </button>
            )}
          </div>
          <p className="apart">
            <small>
              {t('panels.desk.present', { panel: session.panel, here: experts.filter(({ here }) => here).length, all: experts.length })}
            </small>
            {unit.here ? (
              <small className="ok">{t('panels.desk.here')}</small>
            ) : (
              <CallParticipantButton params={params} session={session} person={unit} />
            )}
          </p>
        </>
      )}
    </li>
  )
}

function CallParticipantButton({
  params,
  session,
  person: { id, name, ring },
}: {
  params: Params
  session: Session
  person: Session['people'][number]
}) {
  const t = useT()
  const { run, busy, problem } = useAction(callToSession)
  if (!session.canCall) return null
  const labelKey = ring === null || ring === 'ANSWERED' ? 'call' : ring
  return (
    <>
      <button
        type="button"
        className="desk-call"
        disabled={busy || ring === 'RINGING'}
        onClick={() => void run({ params, body: { sessionId: session.sessionId, whom: id } }).catch(() => {})}
      >
        {t(`panels.desk.ring.${labelKey}`)}
        <span className="unseen"> {name}</span>
      </button>
      <PanelErrorMessage problem={problem} />
    </>
  )
}
