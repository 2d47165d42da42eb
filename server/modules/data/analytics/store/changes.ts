/** Notes which facts the events have changed. Only datasets that are in use are followed. */
import { type ChangedNode, type Context, type Event, type Projection, Scope, sql } from '#platform'
import { factEventTypes, isOfType, subjects } from '../registry.ts'
import { type Dataset, places, toDataset } from './datasets.ts'
import { changesProjectionName } from './partitions.ts'

async function markNodes(ctx: Context, dataset: Dataset, changed: readonly ChangedNode[], at: string): Promise<void> {
  if (changed.length === 0) return
  await ctx.query(sql`
    insert into analytics.stale (dataset, county, node_id, since, changed_at)
    select d.key, n.county, n.id, min(c.since), ${at}::timestamptz
    from unnest(${changed.map(({ nodeId }) => nodeId)}::uuid[], ${changed.map(({ since = '1900-01-01' }) => since)}::date[]) c(id, since)
    join (${dataset.nodes}) n on n.id = c.id join analytics.dataset d on d.key = ${dataset.key} group by 1, 2, 3`)
}

async function markCounties(ctx: Context, keys: readonly string[], counties: readonly string[], at: string): Promise<void> {
  if (counties.length === 0) return
  await ctx.query(sql`
    insert into analytics.stale (dataset, county, changed_at)
    select distinct d.key, c.county, ${at}::timestamptz from analytics.dataset d, unnest(${counties}::text[]) c(county) where d.key = any(${keys}::text[])`)
}

/** Marks every file that was built before this moment for a full rebuild. It is not counted as lag. */
export async function markForRebuild(ctx: Context, builtBefore: Date | 'infinity' = 'infinity'): Promise<void> {
  await ctx.query(
    sql`insert into analytics.stale (dataset, county) select dataset, county from analytics.partition where built_at < ${builtBefore}::timestamptz`,
  )
}

/** Lists the counties whose part of the tree the events have changed. */
async function listRestructuredCounties(ctx: Context, events: readonly Event[]): Promise<string[]> {
  const counties = events.flatMap(({ county, data: { oldCounty } }) => (typeof oldCounty === 'string' ? [county, oldCounty] : [county]))
  for (const { path } of events.filter(({ type }) => type.endsWith('.moved'))) {
    const below = await ctx.query(
      sql<{ county: string }>`select distinct county from organisations.organisation where ${new Scope(path).covers(sql`path`)}`,
    )
    counties.push(...below.map(({ county }) => county))
  }
  return counties
}

async function applyEvents(ctx: Context, events: Event[]): Promise<void> {
  const active = (await ctx.query(sql<{ key: string }>`select key from analytics.dataset`)).map(({ key }) => key)
  const at = events[0]?.at
  if (active.length === 0 || at === undefined) return
  const treeEvents = events.filter((event) => isOfType(event, ['organisations.organisation.', 'agencies.agency.']))
  await markCounties(ctx, [places.key], await listRestructuredCounties(ctx, treeEvents), at)
  // An organisation that was deleted or has changed county can no longer be found in the county that holds its facts.
  const departures = treeEvents.filter(({ type, data }) => type.endsWith('.removed') || typeof data['oldCounty'] === 'string')
  const partyKeys = subjects.flatMap(({ key, ofAgencies }) => (ofAgencies ? [] : [key]))
  await markCounties(ctx, partyKeys, await listRestructuredCounties(ctx, departures), at)
  for (const subject of subjects.filter(({ key }) => active.includes(key))) {
    const own = events.filter((event) => isOfType(event, subject.listens))
    if (own.length === 0) continue
    const changed = (await subject.changedNodes?.(ctx, own)) ?? own.map(({ nodeId }) => ({ nodeId }))
    // A merger is an event of the organisation that ends, but records such as its dues move to the successor.
    const successors = own.flatMap(({ type, data }) =>
      type === 'organisations.organisation.merged' ? { nodeId: String(data['into']) } : [],
    )
    await markNodes(ctx, toDataset(subject), [...changed, ...successors], at)
    // Stations are created without events, so each gets its place when it has facts.
    if (subject.ofAgencies) await markNodes(ctx, places, changed, at)
  }
}

export const changesProjection: Projection = {
  name: changesProjectionName,
  listens: factEventTypes,
  apply: applyEvents,
  reset: (ctx) => markForRebuild(ctx),
  refills: true,
}
