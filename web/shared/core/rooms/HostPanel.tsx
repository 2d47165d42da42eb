/** The host's panel (会控): mute everyone, take a roll-call, and for each side its state, ringing again, muting and the spotlight. */
import {
  putAllMuted,
  putMute,
  putRollCallMark,
  putRoomRollCall,
  putSpotlight,
  ringAgain,
  type RoomSide,
  sideStates,
} from '#contract/core/rooms'
import type { RoomParticipant } from '../../video/connection.ts'
import { EndRoomButton } from './ParticipantList.tsx'
import type { RoomContext } from './seat.ts'
import { useT } from './translations.ts'

export function HostPanel({ here }: { here: RoomContext }) {
  const t = useT()
  const { room, me, act } = here
  const { sides, rollCall, isAllMuted, spotlightSeatId } = room
  const isCalling = rollCall?.isOpen === true
  const count = (isCounted: (side: RoomSide) => boolean) => sides.filter(isCounted).length
  return (
    <section aria-label={t('rooms.host.title')}>
      <div className="acts">
        <button type="button" className="chip" onClick={() => void act(putRoomRollCall, { body: { isOpen: !isCalling } })}>
          {t(isCalling ? 'rooms.rollCall.end' : 'rooms.rollCall.start')}
        </button>
        <button type="button" className="chip" onClick={() => void act(putAllMuted, { body: { isMuted: !isAllMuted } })}>
          {t(isAllMuted ? 'rooms.host.releaseAll' : 'rooms.host.muteAll')}
        </button>
        <button
          type="button"
          className="chip"
          onClick={() => void act(putSpotlight, { body: { seatId: spotlightSeatId === null ? me.seatId : null } })}
        >
          {t(spotlightSeatId === null ? 'rooms.host.spotlightMe' : 'rooms.host.endSpotlight')}
        </button>
      </div>
      <p role="status">
        {t('rooms.host.count', { all: sides.length, connected: count(({ state }) => state === 'CONNECTED') })}
        {rollCall && t('rooms.rollCall.count', { present: count(({ mark }) => mark === 'PRESENT') })}
      </p>
      <ul className="room-sides">
        {sides.map((side) => (
          <Side key={side.id} here={here} side={side} />
        ))}
      </ul>
      {room.isCall && <EndRoomButton here={here} />}
    </section>
  )
}

/** A text button whose accessible name says whom it is for. */
function SideButton({ label, name, onPress }: { label: string; name: string; onPress: () => unknown }) {
  return (
    <button type="button" className="text" onClick={() => void onPress()}>
      {label}
      <span className="unseen"> {name}</span>
    </button>
  )
}

function Side({ here, side: { id, name, isUnit, phone, seatIds, state, mark } }: { here: RoomContext; side: RoomSide }) {
  const t = useT()
  const { room, live, act } = here
  const isCalling = room.rollCall?.isOpen === true
  const isPresent = mark === 'PRESENT'
  const shownMark = mark ?? (isCalling ? 'WAITING' : 'ABSENT')
  const isAway = state !== 'CONNECTED' && state !== 'RINGING'
  const hasNoMedia = isAway && live.withoutMedia.some(({ key }) => seatIds.includes(key))
  return (
    <li>
      <b>{name}</b>
      <p className="acts">
        <span className={isAway ? 'flag late' : state === 'RINGING' ? 'flag wait' : 'flag ok'}>
          {hasNoMedia ? t('rooms.noMedia.title') : t(sideStates.words[state])}
        </span>
        {room.rollCall && (
          <span className={isPresent ? 'flag ok' : shownMark === 'WAITING' ? 'flag wait' : 'flag late'}>
            {t(`rooms.rollCall.${shownMark}`)}
          </span>
        )}
        {isUnit && isAway && (
          <SideButton label={t('rooms.host.ringAgain')} name={name} onPress={() => act(ringAgain, { params: { unitId: id } })} />
        )}
        {isCalling && (
          <SideButton
            label={t(isPresent ? 'rooms.rollCall.markAbsent' : 'rooms.rollCall.markPresent')}
            name={name}
            onPress={() => act(putRollCallMark, { params: { sideId: id }, body: { mark: isPresent ? 'ABSENT' : 'PRESENT' } })}
          />
        )}
      </p>
      {isAway && phone !== '' && <small>{t('rooms.host.phone', { phone })}</small>}
      {live.people
        .filter(({ key }) => seatIds.includes(key))
        .map((person) => (
          <PersonControls key={person.key} here={here} person={person} showsName={isUnit} />
        ))}
    </li>
  )
}

function PersonControls({ here: { room, act }, person, showsName }: { here: RoomContext; person: RoomParticipant; showsName: boolean }) {
  const t = useT()
  const { key, name, isMuted, signs } = person
  const isHost = room.people.some(({ seatId, part }) => seatId === key && part === 'HOST')
  const setMuted = (muted: boolean) => () => act(putMute, { params: { otherId: key }, body: { isMuted: muted } })
  return (
    <p className="acts">
      {showsName && name}
      {signs['hand'] === true && <b className="wait">{t('rooms.hand')}</b>}
      {!isHost && !room.mutedSeatIds.includes(key) && <SideButton label={t('rooms.mute')} name={name} onPress={setMuted(true)} />}
      {!isHost && isMuted && <SideButton label={t('rooms.host.askToUnmute')} name={name} onPress={setMuted(false)} />}
      {room.spotlightSeatId !== key && (
        <SideButton label={t('rooms.host.spotlight')} name={name} onPress={() => act(putSpotlight, { body: { seatId: key } })} />
      )}
    </p>
  )
}
