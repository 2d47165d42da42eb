/** What a host asks of this participant: to answer the roll-call, to stay muted, or to unmute. */
import { useState } from 'react'
import { putRollCallMark } from '#contract/core/rooms'
import type { Devices } from './devices.ts'
import { isHostConnected, isMutedByHost, type RoomContext } from './seat.ts'
import { useT } from './translations.ts'

export function HostRequests({ here, devices }: { here: RoomContext; devices: Devices }) {
  const t = useT()
  const { room, me, live, act } = here
  const { rollCall, unmuteRequestedAt } = room
  const [handledRequest, setHandledRequest] = useState(unmuteRequestedAt)
  const isAsked = unmuteRequestedAt !== null && unmuteRequestedAt !== handledRequest
  if (isAsked && live.people.some(({ isMe, isMuted }) => isMe && !isMuted)) setHandledRequest(unmuteRequestedAt)
  const side = room.sides.find(({ seatIds }) => seatIds.includes(me.seatId))
  return (
    <>
      {rollCall?.isOpen === true && side !== undefined && side.mark !== 'PRESENT' && live.state === 'connected' && !live.hasNoMedia && (
        <div className="card wait-edge" role="alert">
          <b>{t('rooms.rollCall.asked', { name: side.name })}</b>
          <button
            type="button"
            className="button room-join"
            onClick={() => void act(putRollCallMark, { params: { sideId: side.id }, body: { mark: 'PRESENT' } })}
          >
            {t('rooms.rollCall.answer')}
          </button>
        </div>
      )}
      {isAsked && (
        <div className="card wait-edge" role="alert">
          <b>{t('rooms.host.asks')}</b>
          <div className="room-pair">
            <button type="button" className="button outline" onClick={() => setHandledRequest(unmuteRequestedAt)}>
              {t('rooms.host.stayMuted')}
            </button>
            <button type="button" className="button" onClick={() => devices.setMuted(false)}>
              {t('rooms.host.speak')}
            </button>
          </div>
        </div>
      )}
      {isMutedByHost(here) && (
        <p className="room-said" data-tone="wait" role="status">
          {t(isHostConnected(here) ? 'rooms.host.mutedYou' : 'rooms.host.away')}
        </p>
      )}
    </>
  )
}
