/** A room by itself on the console: a call that was made or answered here. */
import { getRoomRecord } from '#contract/rooms'
import { useOperation } from '../../shared/query.ts'
import { Room } from '../../shared/room/Room.tsx'
import { RoomRecord } from '../../shared/room/RoomRecord.tsx'
import { useT } from '../../shared/room/words.ts'

export function RoomPage({ roomId }: { roomId: string }) {
  const t = useT()
  const title = useOperation(getRoomRecord, { params: { roomId } }).data?.title
  return (
    <div className="selected">
      <header className="selected-head">
        <h1>{title ?? t('rooms.title')}</h1>
      </header>
      <div className="page">
        <Room roomId={roomId} after={<RoomRecord roomId={roomId} />} />
      </div>
    </div>
  )
}
