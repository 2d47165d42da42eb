/** Lists a room's participants with their join and leave times. The host can invite, remove and end the room. */
import { useState } from 'react'
import { endRoom, putInvitation, putRemoval, revokeInvitation, roomParts } from '#contract/core/rooms'
import { QrCodeImage } from '../../QrCodeImage.tsx'
import { formatDateTime } from '../../dates.ts'
import { useLanguage } from '../../i18n.ts'
import type { RoomContext } from './seat.ts'
import { formatSpans } from './spans.ts'
import { useT } from './translations.ts'
import { requestId } from '../../requestId.ts'

export function ParticipantList({ here }: { here: RoomContext }) {
  const t = useT()
  const { room, me, live, act } = here
  const isHost = me.part === 'HOST'
  const hasNoMedia = (seatId: string) => (seatId === me.seatId ? live.hasNoMedia : live.withoutMedia.some(({ key }) => key === seatId))
  const people = room.people.filter(({ seatId, spans, here: isHere }) => isHere || spans.length > 0 || hasNoMedia(seatId))
  return (
    <section aria-label={t('rooms.roster')}>
      <ul className="room-people">
        {people.map(({ seatId, name, part, removed, spans }) => {
          const connected = live.people.find(({ key }) => key === seatId)
          const absence = hasNoMedia(seatId) ? t('rooms.noMedia.title') : connected === undefined && t('rooms.gone')
          return (
            <li key={seatId}>
              <span>
                {name} {part !== 'MEMBER' && <span className="tag">{t(roomParts.words[part])}</span>}{' '}
                {connected?.signs['hand'] === true && <b className="wait">{t('rooms.hand')}</b>}
                <small>{[absence, formatSpans(spans)].filter(Boolean).join(' · ')}</small>
              </span>
              {isHost && part !== 'HOST' && (
                <button
                  type="button"
                  className="text"
                  onClick={() => void act(putRemoval, { params: { otherId: seatId }, body: { removed: !removed } })}
                >
                  {t(removed ? 'rooms.restore' : 'rooms.remove')}
                  <span className="unseen"> {name}</span>
                </button>
              )}
            </li>
          )
        })}
      </ul>
      {isHost && <Invitations here={here} />}
      {isHost && <EndRoomButton here={here} />}
    </section>
  )
}

function Invitations({ here: { room, act } }: { here: RoomContext }) {
  const t = useT()
  const language = useLanguage()
  const [copied, setCopied] = useState<string>()
  if (room.invitations.length === 0)
    return (
      <button
        type="button"
        className="button outline"
        onClick={() => void act(putInvitation, { params: { invitationId: requestId(putInvitation.id, location.href) }, body: {} })}
      >
        {t('rooms.invite.make')}
      </button>
    )
  return room.invitations.map(({ id, url, until }) => (
    <div key={id} className="inset room-invitation">
      <p>{t('rooms.invite.until', { until: formatDateTime(until, language) })}</p>
      <QrCodeImage text={url} label={t('rooms.invite.link')} level="L" />
      <input readOnly aria-label={t('rooms.invite.link')} value={url} onFocus={({ target }) => target.select()} />
      <div className="card-acts">
        <button
          type="button"
          className="button small"
          onClick={() =>
            void navigator.clipboard.writeText(url).then(
              () => setCopied(id),
              () => {},
            )
          }
        >
          {t(copied === id ? 'rooms.invite.copied' : 'rooms.invite.copy')}
        </button>
        <button type="button" className="text" onClick={() => void act(revokeInvitation, { params: { invitationId: id } })}>
          {t('rooms.invite.revoke')}
        </button>
      </div>
    </div>
  ))
}

export function EndRoomButton({ here: { act } }: { here: RoomContext }) {
  const t = useT()
  const [isConfirming, setConfirming] = useState(false)
  return (
    <button
      type="button"
      className={isConfirming ? 'button' : 'button outline'}
      onClick={({ detail }) => (isConfirming && detail < 2 ? void act(endRoom) : setConfirming(true))}
      onBlur={() => setConfirming(false)}
    >
      {t(isConfirming ? 'rooms.endSure' : 'rooms.end')}
    </button>
  )
}
