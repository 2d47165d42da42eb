/** The directory beside the wall. Selected units start a group call, or are added to the running one. */
import { Button, Input } from 'antd'
import { useCallback, useState } from 'react'
import { addConferenceUnits, type DirectoryUnit, listConferences, putConference } from '#contract/command/conferences'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/command/conferences/translations.ts'
import { Room } from '../../../shared/core/rooms/Room.tsx'
import { RoomRecord } from '../../../shared/core/rooms/RoomRecord.tsx'
import { useWall, VideoWall, WallControls } from '../../../shared/core/rooms/VideoWall.tsx'
import { timeOf } from '../../../shared/dates.ts'
import { useAsyncAction, useOperation } from '../../../shared/query.ts'
import { UnitDirectory } from './UnitDirectory.tsx'
import { requestId } from '../../../shared/requestId.ts'

const pollMilliseconds = 10_000

export function GroupCallDesk({ hidden }: { hidden: boolean }) {
  const t = useT()
  const [selected, setSelected] = useState<DirectoryUnit[]>([])
  const [title, setTitle] = useState('')
  const [roomId, setRoomId] = useState<string>()
  // The room renders `afterCall` once the user has left it. Units that are selected then start a new call.
  const [hasLeft, setHasLeft] = useState(false)
  const trackLeaving = useCallback((element: HTMLElement | null) => setHasLeft(element !== null), [])
  const runningId = hasLeft ? undefined : roomId
  const [hasDirectory, setHasDirectory] = useState(true)
  const { run, busy, problem } = useAsyncAction(async (unitIds: string[]) => {
    if (runningId === undefined) {
      const body = { unitIds, ...(title.trim() !== '' && { title }) }
      setRoomId((await call(putConference, { params: { conferenceId: requestId(putConference.id, body) }, body })).roomId)
    } else await call(addConferenceUnits, { params: { roomId: runningId }, body: { unitIds } })
    setSelected([])
    setTitle('')
  })
  const afterCall = roomId !== undefined && (
    <>
      <RoomRecord roomId={roomId} />
      <p ref={trackLeaving}>
        <Button onClick={() => setRoomId(undefined)}>{t('conferences.back')}</Button>
      </p>
    </>
  )
  return (
    <div className="page video-desk" hidden={hidden}>
      <section className="card video-desk-directory" aria-label={t('conferences.directory.title')} hidden={!hasDirectory}>
        <UnitDirectory selected={selected} onSelect={setSelected} />
      </section>
      <div className="stack">
        <div className="acts">
          <Button onClick={() => setHasDirectory(!hasDirectory)}>
            {t(hasDirectory ? 'conferences.directory.hide' : 'conferences.directory.show')}
          </Button>
          {runningId === undefined && (
            <Input
              className="video-desk-subject"
              aria-label={t('conferences.subject')}
              placeholder={t('conferences.subject')}
              maxLength={60}
              value={title}
              onChange={({ target }) => setTitle(target.value)}
            />
          )}
          <Button
            type="primary"
            disabled={selected.length === 0}
            loading={busy}
            onClick={() => void run(selected.map(({ id }) => id)).catch(() => {})}
          >
            {t(runningId === undefined ? 'conferences.start' : 'conferences.add')}
          </Button>
          <span role="status">{t('conferences.selected', { count: selected.length })}</span>
          {selected.length > 0 && (
            <Button type="link" onClick={() => setSelected([])}>
              {t('conferences.clear')}
            </Button>
          )}
        </div>
        {problem && (
          <p className="bad" role="alert">
            {problem.fields[0]?.message ?? problem.message}
          </p>
        )}
        {roomId === undefined ? (
          <>
            <OngoingCalls onJoin={setRoomId} />
            <SelectionWall units={selected} />
          </>
        ) : (
          <Room roomId={roomId} after={afterCall} />
        )}
      </div>
    </div>
  )
}

/** The office's calls that have not ended, to rejoin after a reload or to take over from a colleague. */
function OngoingCalls({ onJoin }: { onJoin: (roomId: string) => void }) {
  const t = useT()
  const calls = useOperation(listConferences, {}, { staleTime: 0, refetchInterval: pollMilliseconds }).data?.items ?? []
  if (calls.length === 0) return null
  return (
    <ul className="card" aria-label={t('conferences.ongoing')}>
      {calls.map(({ roomId, title, startedAt }) => (
        <li key={roomId} className="apart">
          <span>
            {title} <small>{t('conferences.startedAt', { time: timeOf(startedAt) })}</small>
          </span>
          <Button onClick={() => onJoin(roomId)}>{t('conferences.join')}</Button>
        </li>
      ))}
    </ul>
  )
}

/** The wall before a call, with a tile for each selected unit. */
function SelectionWall({ units }: { units: readonly DirectoryUnit[] }) {
  const t = useT()
  const wall = useWall(units)
  return (
    <>
      <WallControls wall={wall} />
      <VideoWall wall={wall} className="room-stage" data-layout="all">
        {wall.tiles.map(({ id, name, onDuty }) => (
          <li key={id} className="room-tile room-absent">
            <span>{name}</span>
            <span>{onDuty ? t('conferences.directory.onDuty', { name: onDuty.officerName }) : t('conferences.waiting')}</span>
          </li>
        ))}
        {units.length === 0 && <li className="room-tile room-absent">{t('conferences.hint')}</li>}
      </VideoWall>
    </>
  )
}
