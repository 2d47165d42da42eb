/**
 * Heartbeats and failover for ballot stores. When a store disappears, its boxes are replaced and their voters are notified once. Uses real
 * time instead of the application clock, because liveness does not follow a simulated clock.
 */
import { type Context, type Services, sql, transact, forEachInSavepoint } from '#platform'
import { findNodes } from '#modules/directory/organisations'
import { BallotStore } from './ballotStore.ts'
import { ofReview } from './read.ts'
import { notifyReviewedMembers } from './notifications.ts'

const heartbeatMs = 30_000
/** Number of boxes per batch. */
const batchSize = 100

/**
 * Sends this store's heartbeat and deletes its obsolete boxes while the process serves requests.
 * @returns a function that stops the heartbeat
 */
export function startBallotStoreHeartbeat(services: Services): () => void {
  const { pool } = services
  const store = new BallotStore(services)
  const sendHeartbeat = () =>
    transact(pool, async (ctx) => {
      await ctx.query(sql`update reviews.keeper set seen_at = pg_catalog.now(), doubted_at = null where id = ${store.id}`)
      await removeObsoleteBoxes(ctx, store)
    }).catch(() => {})
  void sendHeartbeat()
  const timer = setInterval(() => void sendHeartbeat(), heartbeatMs)
  return () => clearInterval(timer)
}

/** Deletes boxes that were counted, discarded or taken over by another machine. */
export async function removeObsoleteBoxes(ctx: Context, store: BallotStore): Promise<void> {
  store.keepOnly(
    await ctx.query(sql<{ organisationId: string; year: string }>`
      select organisation_id, year from reviews.box where keeper_id is null or keeper_id = ${store.id}`),
  )
}

/**
 * Removes stores without a heartbeat, releases their boxes and notifies the voters. A store is first marked as suspect and gets three more
 * minutes, because all stores look silent after a database outage.
 * @returns `'again'` if more may remain
 */
export async function replaceLostBoxes(ctx: Context): Promise<void | 'again'> {
  await ctx.query(
    sql`update reviews.keeper set doubted_at = pg_catalog.now() where doubted_at is null and seen_at < pg_catalog.now() - interval '1 minute'`,
  )
  await ctx.query(sql`delete from reviews.keeper where doubted_at < pg_catalog.now() - interval '3 minutes'`)
  const stores = await ctx.query(sql<{ id: string }>`select id from reviews.keeper`)
  await ctx.query(sql`
    update reviews.box set keeper_id = null, lost = true where keeper_id <> all (${stores.map(({ id }) => id)}::uuid[])`)
  const lost = await ctx.query(sql<{ id: string; county: string; organisationId: string; year: string }>`
    update reviews.box set lost = false where (county, id) in (select county, id from reviews.box where lost limit ${batchSize})
    returning id, county, organisation_id, year`)
  const branches = await findNodes(
    ctx,
    lost.map(({ organisationId }) => organisationId),
  )
  await forEachInSavepoint(ctx, lost, async (part, { id, year, ...box }) => {
    const voters = await part.query(sql<{ memberId: string }>`select member_id from reviews.voter where ${ofReview({ ...box, year })}`)
    const branch = branches.find((node) => node.id === box.organisationId)
    if (branch !== undefined) await notifyReviewedMembers(part, branch, year, voters, 'lost', `:${id}`)
  })
  if (lost.length === batchSize) return 'again'
}
