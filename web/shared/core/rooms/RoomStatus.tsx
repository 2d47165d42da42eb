/** Status messages above the video: recording consent, connection quality, device errors and outgoing calls. */
import { putConsent } from '#contract/core/rooms'
import { dynamicKey } from '../../i18n.ts'
import type { Devices } from './devices.ts'
import type { RoomContext } from './seat.ts'
import { useT } from './translations.ts'

export function RecordingConsent({ here: { room, me, act } }: { here: RoomContext }) {
  const t = useT()
  if (room.recording === null) return null
  const answer = (consents: boolean) => () => void act(putConsent, { body: { consents } })
  if (me.part !== 'WATCHER' && me.consents === null)
    return (
      <div className="card wait-edge" role="alert">
        <b>{t('rooms.consent.asked', { name: room.recording.byName })}</b>
        <p>{t('rooms.consent.means', { months: room.keptMonths })}</p>
        <div className="room-pair">
          <button type="button" className="button outline" onClick={answer(false)}>
            {t('rooms.consent.no')}
          </button>
          <button type="button" className="button outline" onClick={answer(true)}>
            {t('rooms.consent.yes')}
          </button>
        </div>
      </div>
    )
  const notRecorded = room.people.filter(
    ({ here, part, consents, seatId }) => here && part !== 'WATCHER' && consents !== true && seatId !== me.seatId,
  )
  return (
    <div className="room-said" data-tone="late" role="status">
      <p>
        <b>● {t('rooms.consent.running')}</b> {me.part !== 'WATCHER' && t(me.consents ? 'rooms.consent.mine' : 'rooms.consent.notMine')}
        {notRecorded.length > 0 && t('rooms.consent.without', { names: notRecorded.map(({ name }) => name).join(t('rooms.and')) })}
      </p>
      {me.part !== 'WATCHER' && (
        <button type="button" className="text" onClick={answer(!me.consents)}>
          {t(me.consents ? 'rooms.consent.withdraw' : 'rooms.consent.yes')}
        </button>
      )}
    </div>
  )
}

/** Tells the user that their own audio and video do not get through, and what to do. */
export function NoMediaAlert({ here: { live, me } }: { here: RoomContext }) {
  const t = useT()
  if (!live.hasNoMedia) return null
  return (
    <div className="card wait-edge" role="alert">
      <b>{t('rooms.noMedia.title')}</b>
      <p>{t(me.part === 'WATCHER' ? 'rooms.noMedia.watcher' : 'rooms.noMedia.participant')}</p>
      <p>{t('rooms.noMedia.remedy')}</p>
    </div>
  )
}

export function RoomStatus({ here: { room, live, me }, trouble = {} }: { here: RoomContext; trouble?: Devices['trouble'] }) {
  const t = useT()
  const isAlone = live.state === 'connected' && me.part !== 'WATCHER' && !live.people.some(({ isMe, mayPublish }) => !isMe && mayPublish)
  const hadCompany = room.people.some(({ seatId, part, spans }) => seatId !== me.seatId && part !== 'WATCHER' && spans.length > 0)
  const watchers = live.people.filter(({ mayPublish, isMe }) => !mayPublish && !isMe).map(({ name }) => name)
  // A guest sees only the participants who are connected.
  const withoutMedia = me.part === 'GUEST' ? [] : live.withoutMedia.map(({ name }) => name)
  const lines = [
    live.state === 'connecting' && !live.hasNoMedia && ['accent', t('rooms.noMedia.checking')],
    withoutMedia.length > 0 && ['late', t('rooms.noMedia.others', { names: withoutMedia.join(t('rooms.and')) })],
    live.state === 'reconnecting' && !live.hasNoMedia && ['late', t('rooms.reconnecting')],
    live.state === 'connected' && live.line !== 'good' && ['wait', t(`rooms.line.${live.line}`)],
    ...Object.entries(trouble).map(([device, what]) => what !== undefined && ['wait', t(dynamicKey(`rooms.trouble.${device}.${what}`))]),
    ...room.rung.map(({ whom, state }) => [state === 'RINGING' ? 'accent' : 'late', t(dynamicKey(`rooms.rung.${state}`), { whom })]),
    isAlone && room.rung.length + withoutMedia.length === 0 && ['accent', t(hadCompany ? 'rooms.othersGone' : 'rooms.alone')],
    watchers.length > 0 && ['accent', t('rooms.watching', { names: watchers.join(t('rooms.and')) })],
  ].filter((line) => line !== false)
  return (
    <div className="room-lines" role="status">
      {lines.map(([tone, text]) => (
        <p key={text} className="room-said" data-tone={tone}>
          {text}
        </p>
      ))}
    </div>
  )
}
