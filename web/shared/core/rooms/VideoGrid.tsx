/**
 * A room's video tiles. One is enlarged if it is a shared document, the tile the user selected, a shared screen or the only other
 * participant.
 */
import { useEffect, useRef, useState } from 'react'
import { getShown, putPicture, putShownAway, roomParts } from '#contract/core/rooms'
import { newId } from '../../device.ts'
import type { RoomParticipant } from '../../video/connection.ts'
import { withSeat, type RoomContext } from './seat.ts'
import { RoomIcon } from './RoomIcon.tsx'
import { useFileUrl } from './useFileUrl.ts'
import { useT } from './translations.ts'

interface VideoGridProps {
  here: RoomContext
  isMirrored?: boolean
  /** For a monitoring wall: tiles are not clickable, and all video is received at low resolution. */
  small?: boolean
}

export function VideoGrid({ here, isMirrored = false, small = false }: VideoGridProps) {
  const t = useT()
  const { room, live, connection } = here
  const [selectedKey, setSelectedKey] = useState<string>()
  const people = live.people.filter(({ mayPublish }) => mayPublish)
  const others = people.filter(({ isMe }) => !isMe)
  const shown = small ? null : room.shown
  const large =
    shown === null && !small
      ? (people.find(({ key }) => key === selectedKey) ??
        others.find(({ shows }) => shows === 'screen') ??
        (others.length === 1 ? others[0] : undefined))
      : undefined
  const largeKey = large?.key
  const hasDocument = shown !== null
  useEffect(
    () => connection.enlarge(small || hasDocument ? [] : largeKey === undefined ? null : [largeKey]),
    [connection, small, hasDocument, largeKey],
  )
  const layout = large !== undefined && people.length === 2 ? 'pair' : large !== undefined || hasDocument ? 'one' : 'all'
  return (
    <ul className="room-stage" data-layout={layout} data-few={people.length <= 1 ? 'one' : people.length <= 4 ? 'four' : undefined}>
      {shown !== null && <SharedDocument key={shown.pictureId} here={here} shown={shown} />}
      {people.map((person) => (
        <Tile
          key={person.key}
          here={here}
          person={person}
          isLarge={person === large}
          isMirrored={isMirrored && person.isMe && person.shows === 'camera'}
          onPress={small || hasDocument ? undefined : () => setSelectedKey(person.key === selectedKey ? undefined : person.key)}
        />
      ))}
      {people.length === 0 && !hasDocument && (
        <li className="room-tile">{t(live.state === 'connected' ? 'rooms.empty' : 'rooms.connecting')}</li>
      )}
    </ul>
  )
}

interface TileProps {
  here: RoomContext
  person: RoomParticipant
  isLarge: boolean
  isMirrored: boolean
  onPress: (() => void) | undefined
}

function Tile({ here: { room, me, act }, person, isLarge, isMirrored, onPress }: TileProps) {
  const t = useT()
  const video = useRef<HTMLVideoElement>(null)
  const { key, name, picture, isMe, isMuted, isRecorded, signs } = person
  useEffect(() => {
    if (video.current !== null) video.current.srcObject = picture ?? null
  }, [picture])
  const isGuest = room.people.find(({ seatId }) => seatId === key)?.part === 'GUEST'
  function takePicture() {
    if (video.current === null) return
    const canvas = Object.assign(document.createElement('canvas'), { width: video.current.videoWidth, height: video.current.videoHeight })
    canvas.getContext('2d')?.drawImage(video.current, 0, 0)
    canvas.toBlob((body) => void (body && act(putPicture, { params: { pictureId: newId() }, query: { of: key }, body })), 'image/jpeg', 0.9)
  }
  return (
    <li className="room-tile" data-large={isLarge || undefined} data-me={isMe || undefined}>
      <video ref={video} autoPlay muted playsInline hidden={picture === undefined} data-mirrored={isMirrored || undefined} />
      {picture === undefined && <b aria-hidden="true">{Array.from(name)[0]}</b>}
      {onPress && (
        <button type="button" className="room-press" aria-label={t('rooms.enlarge', { name })} aria-pressed={isLarge} onClick={onPress} />
      )}
      <p className="room-name">
        {isMuted && <RoomIcon name="microphone" off />}
        {isMuted && <span className="unseen">{t('rooms.muted')}</span>}
        {isGuest && <i>{t(roomParts.words.GUEST)}</i>}
        <span>{isMe ? t('rooms.me') : name}</span>
        {isRecorded && <i>{t('rooms.recorded')}</i>}
      </p>
      {signs['hand'] === true && (
        <p className="room-hand">
          <RoomIcon name="hand" /> {t('rooms.hand')}
        </p>
      )}
      {isLarge && !isMe && picture !== undefined && (me.part === 'HOST' || (me.part === 'MEMBER' && !room.isCall)) && (
        <button type="button" className="room-over" onClick={takePicture}>
          {t('rooms.takePicture')}
        </button>
      )}
    </li>
  )
}

/** Shows a shared document. It is downloaded as a file, so it works on a connection too slow for video. */
function SharedDocument({ here: { seat, me, act }, shown }: { here: RoomContext; shown: NonNullable<RoomContext['room']['shown']> }) {
  const t = useT()
  const params = { pictureId: shown.pictureId }
  const { url, problem, again } = useFileUrl(getShown, withSeat<typeof getShown>(seat, { params }))
  const caption = t('rooms.shownBy', { name: shown.byName })
  return (
    <li className="room-tile" data-large>
      {url !== undefined && <img src={url} alt={caption} />}
      {problem !== undefined && (
        <button type="button" onClick={again}>
          {t('shared.retry')}
        </button>
      )}
      <p className="room-name">{caption}</p>
      {(me.part === 'HOST' || me.seatId === shown.seatId) && (
        <button type="button" className="room-over" onClick={() => void act(putShownAway, { params })}>
          {t('rooms.putAway')}
        </button>
      )}
    </li>
  )
}

/** Plays all participants' audio. Shows a button if the browser blocks autoplay. */
export function RoomAudio({ people }: { people: readonly RoomParticipant[] }) {
  const t = useT()
  const all = useRef<HTMLDivElement>(null)
  const [isBlocked, setHeld] = useState(false)
  function play() {
    setHeld(false)
    for (const audio of all.current?.querySelectorAll('audio') ?? []) void audio.play().catch(() => {})
  }
  return (
    <>
      <div ref={all} hidden>
        {people.map(({ key, sound }) => sound && <ParticipantAudio key={key} sound={sound} setHeld={setHeld} />)}
      </div>
      {isBlocked && (
        <button type="button" className="button" onClick={play}>
          {t('rooms.hear')}
        </button>
      )}
    </>
  )
}

function ParticipantAudio({ sound, setHeld }: { sound: MediaStream; setHeld: (isBlocked: boolean) => void }) {
  const audio = useRef<HTMLAudioElement>(null)
  useEffect(() => {
    const element = audio.current
    if (element === null) return undefined
    const play = () => element.play().catch(({ name }: Error) => name === 'NotAllowedError' && setHeld(true))
    // A phone call or a headset button pauses the audio, and nothing else would resume it.
    const resume = () => void (element.ended || play())
    element.srcObject = sound
    void play()
    element.addEventListener('pause', resume)
    return () => element.removeEventListener('pause', resume)
  }, [sound, setHeld])
  // oxlint-disable-next-line jsx-a11y/media-has-caption -- people speaking now: there are no captions, the chat stands beside it
  return <audio ref={audio} autoPlay />
}
