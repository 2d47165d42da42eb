/** The video engine's shared state in the database, for processes that share no folder. */
import type { PendingNote, SharedVideoState, StoredRoomState } from '#video'
import { type Pool, type RawBuilder, sql } from './database.ts'
import { transact } from './transact.ts'

/** Longer than a database failover, during which no process can confirm its stays. */
const lostAfter = sql`interval '2 minutes'`

/** @param pool must bypass row-level security */
export function createSharedVideoState(pool: Pool): SharedVideoState {
  const query = <Row>(statement: RawBuilder<Row>): Promise<Row[]> => transact(pool, (ctx) => ctx.query(statement))
  const run = async (statement: RawBuilder<unknown>): Promise<void> => void (await query(statement))
  return {
    open: (room) => run(sql`insert into platform.video_room (id) values (${room}) on conflict do nothing`),
    close: (room) => run(sql`delete from platform.video_room where id = ${room}`),
    record: (room, persons) => run(sql`update platform.video_room set recorded = ${persons}::text[] where id = ${room}`),
    mute: (room, persons) => run(sql`update platform.video_room set muted = ${persons}::text[] where id = ${room}`),
    throwOut: (room, person) =>
      run(
        sql`update platform.video_room set out_since = out_since || ${JSON.stringify({ [person]: Date.now() })}::jsonb where id = ${room}`,
      ),
    async read(room) {
      const [row] = await query(sql<Omit<StoredRoomState, 'outSince'> & { outSince: Record<string, number> }>`
        select recorded, muted, out_since from platform.video_room where id = ${room}`)
      return row && { ...row, outSince: new Map(Object.entries(row.outSince)) }
    },
    rooms: async () => (await query(sql<{ id: string }>`select id from platform.video_room order by id`)).map(({ id }) => id),
    confirmStays: (notes) =>
      run(sql`
        insert into platform.video_stay (id, note, seen_at)
        select note ->> 'id', note, platform.now() from jsonb_array_elements(${JSON.stringify(notes)}::jsonb) note order by 1
        on conflict (id) do update set seen_at = excluded.seen_at`),
    removeStay: (id) => run(sql`delete from platform.video_stay where id = ${id}`),
    listStays: async () => (await query(sql<{ note: PendingNote }>`select note from platform.video_stay`)).map(({ note }) => note),
    takeLostStays: () =>
      query(sql<{ note: PendingNote; seenAt: number }>`
        delete from platform.video_stay where seen_at < platform.now() - ${lostAfter}
        returning note, (extract(epoch from seen_at) * 1000)::bigint as seen_at`),
  }
}
