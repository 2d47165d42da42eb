/** Applies each change of the tree to the records of all modules: at once, and again for the writes that raced with it. */
import { findPlaces } from '#modules/directory/agencies'
import {
  applyChange,
  applyMove,
  type Context,
  type Event,
  forEachItem,
  insert,
  type Job,
  type NodeChange,
  notRecentlyFailed,
  type Projection,
  sql,
  type TableRow,
  lockProjection,
  type Node,
} from '#platform'
import { dayOf } from '#rules'
import { applyVoiding } from './voiding.ts'

/** Longer than a request can use a cached node. */
const repeatAfterMilliseconds = 60_000
const batchSize = 50

/** Reads how a node ended. @returns undefined if it is open, as an agency can be again */
async function findEnding(ctx: Context, id: string): Promise<Omit<NodeChange, 'details'> | undefined> {
  const ending = await ctx.find(sql<Pick<NodeChange, 'kind' | 'on'> & Record<'id' | 'intoId', string | null>>`
    select c.id, case when c.other_id is null then 'dissolved' else 'merged' end as kind, o.dissolved_on as on, coalesce(c.other_id, o.parent_id) as into_id
    from organisations.organisation o left join organisations.change c on c.organisation_id = o.id and c.kind in ('MERGE', 'DISSOLVE')
    where o.id = ${id} and o.dissolved_on is not null
    union all select null, 'closed', closed_on, successor_id from agencies.agency where id = ${id} and closed_on is not null`)
  if (ending === undefined || ending.intoId === null) return undefined
  const [[from], [into]] = [await findPlaces(ctx, [id]), await findPlaces(ctx, [ending.intoId])]
  return from && into && { id: ending.id ?? undefined, kind: ending.kind, on: ending.on, from, into }
}

async function applyMoveRules(ctx: Context, from: Node, oldPath: string): Promise<void> {
  const [into] = await findPlaces(ctx, from.parentId === null ? [] : [from.parentId])
  if (into !== undefined) await applyChange(ctx, { kind: 'moved', from, into, on: dayOf(ctx.now), details: { oldPath } })
}

async function applyEvent(ctx: Context, { type, nodeId, data }: Event): Promise<void> {
  if (type.endsWith('.changeVoided')) return applyVoiding(ctx, String(data['changeId']))
  if (type.endsWith('.split')) {
    const document = await ctx.find(sql<{ id: string; isVoided: boolean }>`
      select id, kind = 'VOIDED' as is_voided from organisations.change where other_id = ${data['newId']} and content ->> 'kind' = 'SPLIT'`)
    if (document?.isVoided === true) return
    const [[from], [into]] = [await findPlaces(ctx, [nodeId]), await findPlaces(ctx, [String(data['newId'])])]
    if (from && into)
      await applyChange(ctx, { id: document?.id, kind: 'split', from, into, on: String(data['effectiveOn']), details: data })
    return
  }
  const oldPath = type.endsWith('.moved') ? String(data['oldPath']) : null
  if (oldPath !== null) {
    await applyMove(ctx, oldPath, String(data['newPath']))
    for (const node of await findPlaces(ctx, [nodeId])) await applyMoveRules(ctx, node, oldPath)
  } else {
    const ending = await findEnding(ctx, nodeId)
    if (ending !== undefined) await applyChange(ctx, { ...ending, details: data })
  }
  await ctx.query(insert('cascades.pending', { nodeId, oldPath, dueAt: new Date(ctx.now.getTime() + repeatAfterMilliseconds) }))
}

const pathFollowers =
  'admission appointments assessments cadres cases forms library meetings news reviews statistics sync terminals training'.split(' ')

/** One transaction holds a change's whole effect, so a crash applies all of it or none. */
export const changesProjection: Projection = {
  name: 'cascades.followChanges',
  formerNames: [
    ...pathFollowers.map((module) => `${module}.followOrganisations`),
    ...['cases', 'reports', 'stations'].map((module) => `${module}.followClosings`),
    'dues.followBooks',
    'elections.followEnds',
    'meetings.cancelAfterEnd',
    'members.followBranches',
    'news.followMergers',
    'plans.followGroups',
  ],
  listens: [
    ...['moved', 'merged', 'split', 'dissolved', 'changeVoided'].map((kind) => `organisations.organisation.${kind}`),
    'agencies.agency.closed',
  ],
  batchSize,
  async apply(ctx, events) {
    for (const event of events) await applyEvent(ctx, event)
  },
  // Nothing to clear: rows are updated in place, and a replay changes nothing.
  async reset() {},
}

async function applyAgain(ctx: Context, { id, nodeId, oldPath }: TableRow<'cascades.pending'>): Promise<void> {
  // The projection must not apply a later change between the reading and the writing here.
  await lockProjection(ctx, changesProjection.name)
  await ctx.query(sql`delete from cascades.pending where id = ${id}`)
  if (oldPath !== null) {
    for (const node of await findPlaces(ctx, [nodeId])) {
      await applyMove(ctx, oldPath, node.path)
      await applyMoveRules(ctx, node, oldPath)
    }
    return
  }
  // The successor may have ended too.
  for (let ending = await findEnding(ctx, nodeId); ending !== undefined; ending = await findEnding(ctx, ending.into.id))
    await applyChange(ctx, { ...ending, details: {} })
}

/** Applies recent changes again, and after an upgrade all earlier ones. Each has its own transaction. */
export const applyAgainJob: Job = {
  name: 'cascades.applyAgain',
  cron: '*/5 * * * *',
  slow: true,
  async steps(within) {
    const due = await within((ctx) =>
      ctx.query(sql<TableRow<'cascades.pending'>>`
        select * from cascades.pending where due_at <= ${ctx.now} and ${notRecentlyFailed('id')} order by id limit ${batchSize}`),
    )
    const items = due.map((row) => ({ id: String(row.id), row }))
    await forEachItem(within, items, ({ row }) => within((ctx) => applyAgain(ctx, row)))
    return due.length === batchSize ? 'again' : undefined
  },
}
