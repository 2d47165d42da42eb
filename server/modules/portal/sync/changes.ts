/** Records the revision at which each gathering last changed, so that a phone downloads only what changed while it was offline. */
import { type Context, type Event, type Projection, put, sql } from '#platform'

/** Returns the event's gathering id, from its data or its subject. */
function gatheringOf({ type, subjectId, data }: Event): string | undefined {
  const { gatheringId } = data
  if (typeof gatheringId === 'string') return gatheringId
  return type.startsWith('meetings.gathering.') ? subjectId : undefined
}

export const changesProjection: Projection = {
  name: 'sync.changes',
  listens: ['meetings.', 'sync.conflict.settled'],
  async apply(ctx, events) {
    const changed = new Map(
      events.flatMap((event): [string, { county: string; gatheringId: string }][] => {
        const gatheringId = gatheringOf(event)
        return gatheringId === undefined ? [] : [[`${event.county}${gatheringId}`, { county: event.county, gatheringId }]]
      }),
    )
    if (changed.size === 0) return
    const { number } = await ctx.get(sql<{ number: number }>`update sync.revision set number = number + 1 returning number`)
    const revisions = [...changed.values()].map((gathering) => ({ ...gathering, revision: number }))
    await ctx.query(put('sync.change', ['county', 'gatheringId'], revisions))
  },
  // The revision counter is not reset, so after a rebuild every phone downloads the gatherings again.
  async reset(ctx) {
    await ctx.query(sql`delete from sync.change`)
  },
}

/** Returns the latest revision number. */
export async function currentRevision(ctx: Context): Promise<number> {
  return (await ctx.get(sql<{ number: number }>`select number from sync.revision`)).number
}

/** Returns the ids of those given gatherings that changed after a revision. */
export async function changedSince(ctx: Context, county: string, gatheringIds: readonly string[], revision: number): Promise<Set<string>> {
  const rows = await ctx.query(sql<{ id: string }>`
    select gathering_id as id from sync.change
    where county = ${county} and gathering_id = any(${gatheringIds}::uuid[]) and revision > ${revision}`)
  return new Set(rows.map(({ id }) => id))
}
