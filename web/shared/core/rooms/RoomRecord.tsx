/**
 * Lists a room's recordings and snapshots for authorised users. One is open at a time, and each view is logged. Renders nothing if there
 * are none.
 */
import { useState } from 'react'
import { getRoomFile, getRoomRecord } from '#contract/core/rooms'
import { formatDateTime } from '../../dates.ts'
import { useLanguage } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { useFileUrl } from './useFileUrl.ts'
import { useT } from './translations.ts'

interface RoomRecordProps {
  roomId: string
  /** Lists only recordings that include this time, and plays them from that point. */
  at?: string | undefined
}

/** Poll, because a recording becomes available shortly after it ends. */
const pollMilliseconds = 5000

export function RoomRecord({ roomId, at }: RoomRecordProps) {
  const t = useT()
  const language = useLanguage()
  const [open, setOpen] = useState<string>()
  const record = useOperation(getRoomRecord, { params: { roomId } }, { refetchInterval: pollMilliseconds }).data
  if (record === undefined) return null
  const recordings = record.recordings
    .map((part) => ({ ...part, from: at === undefined ? 0 : (Date.parse(at) - Date.parse(part.startedAt)) / 1000 }))
    .filter(({ from, seconds }) => from >= 0 && from <= seconds)
  const rows = [
    ...recordings.map(({ id, name, startedAt, seconds, from }) => ({
      id,
      from,
      words: t('rooms.kept.recording', {
        name,
        length: `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`,
      }),
      when: startedAt,
    })),
    ...(at === undefined ? record.pictures : []).map(({ id, at: when, byName, ofName }) => ({
      id,
      from: undefined,
      words: t('rooms.kept.picture', { name: ofName, by: byName }),
      when,
    })),
  ]
  if (rows.length === 0) return at === undefined ? null : <p className="quiet">{t('rooms.kept.notThen')}</p>
  return (
    <section className="card room-record" aria-label={t('rooms.kept.title')}>
      <b>{t('rooms.kept.title')}</b>
      <ul className="room-people">
        {rows.map(({ id, from, words, when }) => (
          <li key={id}>
            <span>
              {words}
              <small>{formatDateTime(when, language)}</small>
            </span>
            <button type="button" className="text" aria-expanded={open === id} onClick={() => setOpen(open === id ? undefined : id)}>
              {t(open === id ? 'rooms.putAway' : 'rooms.kept.look')}
              <span className="unseen"> {words}</span>
            </button>
            {open === id && <MediaViewer key={from} roomId={roomId} fileId={id} from={from} words={words} />}
          </li>
        ))}
      </ul>
      <p className="quiet">{t('rooms.kept.note', { months: record.keptMonths })}</p>
    </section>
  )
}

/** @param from seconds into a recording; undefined for a picture */
function MediaViewer({ roomId, fileId, from, words }: { roomId: string; fileId: string; from: number | undefined; words: string }) {
  const { url, problem, again } = useFileUrl(getRoomFile, { params: { roomId, fileId } })
  if (url === undefined) return problem ? <Failed problem={problem} retry={again} /> : <Loading />
  if (from === undefined) return <img src={url} alt={words} />
  // oxlint-disable-next-line jsx-a11y/media-has-caption -- nobody has written down what was said
  return <video src={`${url}#t=${from}`} aria-label={words} controls controlsList="nodownload" autoPlay playsInline />
}
