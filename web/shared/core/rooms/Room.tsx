/** A video room, used by all apps. It joins on mount and fills the width of its container. */
import { type ReactNode, useEffect, useState } from 'react'
import { enterRoom } from '#contract/core/rooms'
import { call, type Problem } from '../../client.ts'
import { dynamicKey, useLanguage } from '../../i18n.ts'
import { Failed, Loading } from '../../states.tsx'
import { useWakeLock } from '../../useWakeLock.ts'
import { Chat } from './Chat.tsx'
import { Control, Controls, LeaveButton } from './Controls.tsx'
import { type Devices, useDevices } from './devices.ts'
import { HostPanel } from './HostPanel.tsx'
import { HostRequests } from './HostRequests.tsx'
import { ParticipantList } from './ParticipantList.tsx'
import { NoMediaAlert, RecordingConsent, RoomStatus } from './RoomStatus.tsx'
import { isMutedByHost, type RoomContext, type Seat, useSeat } from './seat.ts'
import { RoomAudio, VideoGrid } from './VideoGrid.tsx'
import { useT } from './translations.ts'

interface RoomProps {
  roomId: string
  /** Joins without camera and microphone. Other participants see that the user is watching. */
  watch?: boolean
  /** A small, silent, watch-only view without controls, for a monitoring wall. */
  small?: boolean
  /** Rendered below the message that explains why the user is no longer in the room. */
  after?: ReactNode
}

export function Room({ roomId, ...rest }: RoomProps) {
  const [attempt, setAttempt] = useState(0)
  return <RoomLoader key={`${roomId} ${rest.watch} ${attempt}`} roomId={roomId} {...rest} again={() => setAttempt(attempt + 1)} />
}

type RetryProps = { again: () => void }

function RoomLoader({ roomId, watch = false, small = false, after, again }: RoomProps & RetryProps) {
  const t = useT()
  const [result, setResult] = useState<{ seat?: Seat; problem?: Problem }>({})
  useEffect(() => {
    call(enterRoom, { params: { roomId }, body: { watches: watch || small } }).then(
      (seat) => setResult({ seat }),
      (problem: Problem) => setResult({ problem }),
    )
  }, [roomId, watch, small])
  const { seat, problem } = result
  if (seat !== undefined) return <JoinedRoom seat={seat} small={small} after={after} again={again} />
  if (problem === undefined) return <Loading />
  if (problem.code === 'NOT_FOUND') return <RoomEnded words={t('rooms.over.notYours')} small={small} />
  return problem.status === 409 ? (
    <RoomEnded words={problem.message} small={small} after={after} />
  ) : (
    <Failed problem={problem} retry={again} />
  )
}

/** The room for a signed-in user or a guest who already has a seat. */
export function JoinedRoom({ seat, small = false, after, again }: Pick<RoomProps, 'small' | 'after'> & RetryProps & { seat: Seat }) {
  const t = useT()
  const { room, error, line, act, problem } = useSeat(seat)
  if (error?.code === 'INVITATION_OVER') return <RoomEnded words={error.message} small={small} after={after} />
  if (room === undefined || line === undefined) return error ? <Failed problem={error} retry={again} /> : <Loading />
  if (room.isInvitationOver) return <RoomEnded words={t('rooms.over.invitation')} small={small} after={after} />
  const me = room.people.find(({ seatId }) => seatId === seat.seatId)
  if (me === undefined)
    return (
      <RoomEnded
        words={t(dynamicKey(`rooms.over.${room.state}`))}
        small={small}
        after={after}
        {...(room.state === 'REMOVED' && { again })}
      />
    )
  if (line.live.state === 'ended')
    return <RoomEnded words={t(`rooms.over.${line.live.ending ?? 'left'}`)} small={small} after={after} again={again} />
  const here: RoomContext = { seat, room, me, act, ...line }
  if (small) return <RoomThumbnail here={here} />
  return me.part === 'WATCHER' ? <RoomLayout here={here} problem={problem} /> : <ParticipantRoom here={here} problem={problem} />
}

function RoomEnded({ words, small, after, again }: Pick<RoomProps, 'small' | 'after'> & Partial<RetryProps> & { words: string }) {
  const t = useT()
  return (
    <div className="room" data-state="over">
      <div className="room-ended" role="status">
        <p>{words}</p>
        {again && (
          <button type="button" className={small ? 'text' : 'button outline'} onClick={again}>
            {t('rooms.again')}
          </button>
        )}
      </div>
      {after}
    </div>
  )
}

function RoomThumbnail({ here }: { here: RoomContext }) {
  const t = useT()
  const { hasNoMedia, state } = here.live
  const trouble = hasNoMedia ? t('rooms.noMedia.title') : state === 'reconnecting' && t('rooms.connecting')
  const statusText = trouble || (here.room.recording && `● ${t('rooms.consent.running')}`)
  return (
    <div className="room room-small" data-state={here.live.state}>
      <VideoGrid here={here} small />
      {statusText && <p className="room-over">{statusText}</p>}
    </div>
  )
}

/** A new participant starts muted if more than this many are present. */
const autoMuteThreshold = 4

function ParticipantRoom({ here, problem }: { here: RoomContext; problem: Problem | undefined }) {
  const isCrowded = here.room.people.filter((person) => person.here).length > autoMuteThreshold
  const devices = useDevices(here.connection, here.seat.seatId, isCrowded, isMutedByHost(here))
  return <RoomLayout here={here} problem={problem} devices={devices} />
}

/** On a phone, chat and roster open below the controls. */
const bringIntoView = (sidePanel: HTMLElement | null) => sidePanel?.scrollIntoView({ block: 'nearest' })

function RoomLayout({ here, problem, devices }: { here: RoomContext; problem: Problem | undefined; devices?: Devices }) {
  const t = useT()
  const language = useLanguage()
  const { room, live } = here
  const isHost = here.me.part === 'HOST'
  const hasSeveralUnits = room.sides.filter(({ isUnit }) => isUnit).length > 1
  const [sidePanel, setSidePanel] = useState<'chat' | 'people' | 'host' | undefined>(isHost && hasSeveralUnits ? 'host' : undefined)
  const last = room.messages.at(-1)
  const [read, setRead] = useState(last?.id)
  if (sidePanel === 'chat' && read !== last?.id) setRead(last?.id)
  useWakeLock()
  const unread = room.messages.slice(room.messages.findIndex(({ id }) => id === read) + 1)
  const toggle = (which: typeof sidePanel) => () => setSidePanel(sidePanel === which ? undefined : which)
  const commonControls = (
    <>
      <Control
        sign="chat"
        words={t('rooms.chat')}
        on={sidePanel === 'chat'}
        fresh={unread.filter(({ seatId }) => seatId !== null).length}
        onPress={toggle('chat')}
      />
      <Control
        sign="people"
        words={t('rooms.people', { count: live.people.length })}
        on={sidePanel === 'people'}
        onPress={toggle('people')}
      />
      {isHost && <Control sign="host" words={t('rooms.host.title')} on={sidePanel === 'host'} onPress={toggle('host')} />}
      <LeaveButton here={here} />
    </>
  )
  return (
    <section className="room" aria-label={room.title} data-state={live.state}>
      <div className="room-main">
        <NoMediaAlert here={here} />
        <RecordingConsent here={here} />
        {devices && <HostRequests here={here} devices={devices} />}
        <RoomStatus here={here} {...(devices && { trouble: devices.trouble })} />
        <RoomAudio people={live.people} />
        <VideoGrid here={here} isMirrored={devices?.isMirrored ?? false} />
        <p className="room-last" role={problem ? 'alert' : 'status'} data-tone={problem && 'bad'}>
          {problem?.message ?? (last && unread.length > 0 && [last.name, last.text[language]].filter(Boolean).join(t('rooms.says')))}
        </p>
        <div className="room-controls">
          {devices === undefined ? (
            commonControls
          ) : (
            <Controls here={here} devices={devices}>
              {commonControls}
            </Controls>
          )}
        </div>
      </div>
      {sidePanel !== undefined && (
        <div key={sidePanel} ref={bringIntoView} className="room-side card">
          {sidePanel === 'chat' ? (
            <Chat here={here} />
          ) : sidePanel === 'host' && isHost ? (
            <HostPanel here={here} />
          ) : (
            <ParticipantList here={here} />
          )}
        </div>
      )}
    </section>
  )
}
