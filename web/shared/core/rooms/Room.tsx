/** A video room, used by all apps. It joins on mount and fills the width of its container. */
import { type ReactNode, useEffect, useState } from 'react'
import { enterRoom } from '#contract/core/rooms'
import { call, type Problem } from '../../client.ts'
import { dynamicKey, useLanguage } from '../../i18n.ts'
import { Failed, Loading } from '../../states.tsx'
import { useAwake } from '../../useAwake.ts'
import { Chat } from './Chat.tsx'
import { Control, Controls, Leave } from './Controls.tsx'
import { type Devices, useDevices } from './devices.ts'
import { People } from './People.tsx'
import { Recording, Said } from './Said.tsx'
import { type Here, type Seat, useSeat } from './seat.ts'
import { Sounds, Stage } from './Stage.tsx'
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
  const [times, setTimes] = useState(0)
  return <Entering key={`${roomId} ${rest.watch} ${times}`} roomId={roomId} {...rest} again={() => setTimes(times + 1)} />
}

type Again = { again: () => void }

function Entering({ roomId, watch = false, small = false, after, again }: RoomProps & Again) {
  const t = useT()
  const [got, setGot] = useState<{ seat?: Seat; problem?: Problem }>({})
  useEffect(() => {
    call(enterRoom, { params: { roomId }, body: { watches: watch || small } }).then(
      (seat) => setGot({ seat }),
      (problem: Problem) => setGot({ problem }),
    )
  }, [roomId, watch, small])
  const { seat, problem } = got
  if (seat !== undefined) return <Seated seat={seat} small={small} after={after} again={again} />
  if (problem === undefined) return <Loading />
  if (problem.code === 'NOT_FOUND') return <Over words={t('rooms.over.notYours')} small={small} />
  return problem.status === 409 ? <Over words={problem.message} small={small} after={after} /> : <Failed problem={problem} retry={again} />
}

/** The room for a signed-in user or a guest who already has a seat. */
export function Seated({ seat, small = false, after, again }: Pick<RoomProps, 'small' | 'after'> & Again & { seat: Seat }) {
  const t = useT()
  const { room, error, line, act, problem } = useSeat(seat)
  if (room === undefined || line === undefined) return error ? <Failed problem={error} retry={again} /> : <Loading />
  const me = room.people.find(({ seatId }) => seatId === seat.seatId)
  if (me === undefined)
    return (
      <Over words={t(dynamicKey(`rooms.over.${room.state}`))} small={small} after={after} {...(room.state === 'REMOVED' && { again })} />
    )
  if (line.live.state === 'ended')
    return <Over words={t(`rooms.over.${line.live.ending ?? 'left'}`)} small={small} after={after} again={again} />
  const here: Here = { seat, room, me, act, ...line }
  if (small) return <Small here={here} />
  return me.part === 'WATCHER' ? <Inside here={here} problem={problem} /> : <TakingPart here={here} problem={problem} />
}

function Over({ words, small, after, again }: Pick<RoomProps, 'small' | 'after'> & Partial<Again> & { words: string }) {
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

function Small({ here }: { here: Here }) {
  const t = useT()
  const said = here.live.state === 'reconnecting' ? t('rooms.connecting') : here.room.recording && `● ${t('rooms.consent.running')}`
  return (
    <div className="room room-small" data-state={here.live.state}>
      <Stage here={here} small />
      {said && <p className="room-over">{said}</p>}
    </div>
  )
}

/** A new participant starts muted if more than this many are present. */
const few = 4

function TakingPart({ here, problem }: { here: Here; problem: Problem | undefined }) {
  const devices = useDevices(here.connection, here.seat.seatId, here.room.people.filter((person) => person.here).length > few)
  return <Inside here={here} problem={problem} devices={devices} />
}

/** On a phone, chat and roster open below the controls. */
const bringIntoView = (side: HTMLElement | null) => side?.scrollIntoView({ block: 'nearest' })

function Inside({ here, problem, devices }: { here: Here; problem: Problem | undefined; devices?: Devices }) {
  const t = useT()
  const language = useLanguage()
  const { room, live } = here
  const [side, setSide] = useState<'chat' | 'people'>()
  const last = room.messages.at(-1)
  const [read, setRead] = useState(last?.id)
  if (side === 'chat' && read !== last?.id) setRead(last?.id)
  useAwake()
  const fresh = room.messages.slice(room.messages.findIndex(({ id }) => id === read) + 1)
  const toggle = (which: typeof side) => () => setSide(side === which ? undefined : which)
  const always = (
    <>
      <Control
        sign="chat"
        words={t('rooms.chat')}
        on={side === 'chat'}
        fresh={fresh.filter(({ seatId }) => seatId !== null).length}
        onPress={toggle('chat')}
      />
      <Control sign="people" words={t('rooms.people', { count: live.people.length })} on={side === 'people'} onPress={toggle('people')} />
      <Leave here={here} />
    </>
  )
  return (
    <section className="room" aria-label={room.title} data-state={live.state}>
      <div className="room-main">
        <Recording here={here} />
        <Said here={here} {...(devices && { trouble: devices.trouble })} />
        <Sounds people={live.people} />
        <Stage here={here} isMirrored={devices?.isMirrored ?? false} />
        <p className="room-last" role={problem ? 'alert' : 'status'} data-tone={problem && 'bad'}>
          {problem?.message ?? (last && fresh.length > 0 && [last.name, last.text[language]].filter(Boolean).join(t('rooms.says')))}
        </p>
        <div className="room-controls">
          {devices === undefined ? (
            always
          ) : (
            <Controls here={here} devices={devices}>
              {always}
            </Controls>
          )}
        </div>
      </div>
      {side !== undefined && (
        <div key={side} ref={bringIntoView} className="room-side card">
          {side === 'chat' ? <Chat here={here} /> : <People here={here} />}
        </div>
      )}
    </section>
  )
}
