/** Video for gatherings, in both apps: the room, and roll-call suggestions based on who joined it. */
import { type ReactNode, useEffect, useState } from 'react'
import { getVideo, openVideo } from '#contract/party-life/hybrid'
import { call, type Problem } from '../../client.ts'
import type { Gathering } from '../../party-life/meetings/gathering.ts'
import { useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { Room } from './Room.tsx'
import { RoomRecord } from './RoomRecord.tsx'
import { RoomIcon } from './RoomIcon.tsx'
import { formatSpans } from './spans.ts'
import { useT } from './translations.ts'

type GatheringKey = Pick<Gathering, 'organisationId' | 'id'>

const useVideo = ({ organisationId, id }: GatheringKey) =>
  useOperation(getVideo, { params: { organisationId, gatheringId: id } }, { refetchInterval: 15_000 }).data

/** Opens the room of the gathering and enters it. */
export function GatheringRoom({ gathering: { organisationId, id }, after }: { gathering: GatheringKey; after: ReactNode }) {
  const [result, setResult] = useState<{ roomId?: string; problem?: Problem }>({})
  const [params, setParams] = useState({ organisationId, gatheringId: id })
  useEffect(() => void call(openVideo, { params, body: {} }).then(setResult, (problem: Problem) => setResult({ problem })), [params])
  if (result.roomId !== undefined) return <Room roomId={result.roomId} after={after} />
  return result.problem ? <Failed problem={result.problem} retry={() => setParams({ ...params })} /> : <Loading />
}

/** Shows the join button while joining is allowed, and the room's recordings. */
export function HybridGatheringRoom({ gathering, join }: { gathering: GatheringKey; join: () => void }) {
  const t = useT()
  const video = useVideo(gathering)
  return (
    <>
      {video?.mayJoin && (
        <button type="button" className="button room-join" onClick={join}>
          <RoomIcon name="camera" />
          {t('rooms.meeting.join')}
        </button>
      )}
      {video?.roomId && <RoomRecord roomId={video.roomId} />}
    </>
  )
}

type Row = Gathering['roster'][number]

interface SuggestedAttendanceProps {
  gathering: GatheringKey
  /** The roll call as currently shown on the page. */
  rows: readonly Row[]
  markOnline: (rows: Row[]) => void
}

/** Lists members who joined the room but are not marked present, with their times. The recorder decides whether to mark them. */
export function SuggestedAttendance({ gathering, rows, markOnline }: SuggestedAttendanceProps) {
  const t = useT()
  const spansOf = new Map(useVideo(gathering)?.wereThere.map(({ memberId, spans }) => [memberId, spans]))
  const proposed = rows.filter(({ memberId, state }) => spansOf.has(memberId) && !state.startsWith('PRESENT'))
  if (proposed.length === 0) return null
  return (
    <div className="card wait-edge">
      <p>{t('rooms.meeting.proposed')}</p>
      <ul className="room-people">
        {proposed.map((row) => (
          <li key={row.memberId}>
            <span>
              {row.name}
              <small>{formatSpans(spansOf.get(row.memberId) ?? [])}</small>
            </span>
            <button type="button" className="text" onClick={() => markOnline([row])}>
              {t('rooms.meeting.mark')}
              <span className="unseen"> {row.name}</span>
            </button>
          </li>
        ))}
      </ul>
      {proposed.length > 1 && (
        <button type="button" className="button outline room-join" onClick={() => markOnline(proposed)}>
          {t('rooms.meeting.markAll', { count: proposed.length })}
        </button>
      )}
    </div>
  )
}
