/**
 * Replicates the organisation tree and rosters to the intranet, as one item per organisation with its members. All are sent once, in
 * batches. After that an organisation is sent again when it changes.
 */
import { z } from 'zod'
import type { Zone } from '#contract/core/exchange'
import { copyRosters, storeRosterCopy, MemberCopy } from '#modules/directory/members'
import {
  listOrganisationCopies,
  storeOrganisationCopy,
  OrganisationCopy,
  pathUnder,
  superiorPaths,
  affectedOrganisationIds,
} from '#modules/directory/organisations'
import {
  domainError,
  type Context,
  type Job,
  type Node,
  type Projection,
  Scope,
  type Secrets,
  type Services,
  sql,
  forAllInSavepoint,
  notRecentlyFailed,
} from '#platform'
import { keyCardOf } from './envelope.ts'
import { findLink, saveLink } from './pairing.ts'
import { isAtTop } from './status.ts'
import { isPaired, sendToOtherZone, type Stream } from './streams.ts'

const Roster = OrganisationCopy.extend({ members: z.array(MemberCopy) })

/**
 * Rejects tree changes that would alter the scope of intranet posts. An organisation cannot take another's path, and the top cannot change.
 * An organisation with a post cannot be dissolved, or move to another superior or county.
 */
async function assertSafeTreeChange(ctx: Context, id: string, copy: z.output<typeof OrganisationCopy>): Promise<void> {
  const existing = await ctx.find(sql<Pick<Node, 'parentId' | 'path' | 'kind' | 'county'>>`
    select parent_id, path, kind, county from organisations.organisation where id = ${id}`)
  const hasOwnPath = copy.path === pathUnder(superiorPaths(copy.path).at(-1) ?? '', id)
  const keepsTop =
    existing === undefined || (isAtTop(existing) ? isAtTop(copy) && copy.dissolvedOn === null : !isAtTop({ ...copy, parentId: null }))
  if (!hasOwnPath || !keepsTop)
    throw domainError(
      'REFUSED',
      '组织变动异常，未入库。请报告安全管理员。',
      'Invalid organisation change; not imported. Report it to the security administrator.',
    )
  const activePosts = sql`select from platform.post where node_id = ${id} and coalesce(until_day >= platform.today(), true) limit 1`
  const changes = existing !== undefined && (existing.path !== copy.path || existing.county !== copy.county || copy.dissolvedOn !== null)
  if (changes && (await ctx.find(activePosts)) !== undefined)
    throw domainError(
      'REFUSED',
      '该组织已撤销或变更了上级、所在县，但内网仍有在任岗位。请安全管理员核实并终止相关岗位后重试，再重新授岗。',
      'The organisation was dissolved or moved but still has intranet roles. Ask a security administrator to verify and end them, then retry and grant them again.',
    )
}

export const rosterStream: Stream<z.output<typeof Roster>> = {
  name: 'roster',
  words: { zh: '党组织和党员名册', en: 'Organisations and their rosters' },
  from: 'extranet',
  schema: Roster,
  line: ({ name, members, dissolvedOn }) =>
    dissolvedOn !== null ? `${name}（已撤销）` : members.length === 0 ? name : `${name}：${members.length} 名党员`,
  async receive(ctx, { secrets, forget }, id, value) {
    // Organisations are dissolved, never deleted.
    if (value === null) return
    const { members, ...copy } = value
    await assertSafeTreeChange(ctx, id, copy)
    await storeOrganisationCopy(ctx, id, copy)
    await storeRosterCopy(ctx, secrets, { id, ...copy }, members)
    ctx.after(() => forget())
  },
}

/**
 * Queues organisations for sending.
 * @param condition a condition on `o`
 */
async function queueOrganisations(ctx: Context, condition: ReturnType<typeof sql>): Promise<void> {
  await ctx.query(sql`
    insert into exchange.roster_due select o.id from organisations.organisation o where ${condition}
    on conflict (organisation_id) do update set organisation_id = excluded.organisation_id`)
}

/** Queues all organisations. Runs after pairing, and on `npm run rebuild -- exchange.followRosters`. */
const sendWholeTree = (ctx: Context): Promise<void> => queueOrganisations(ctx, sql`true`)

/** Pairs the zones of the demo, which has both sets of keys. In production, pairing needs two people in each zone. */
export async function pairDemo(ctx: Context, other: Zone, itsSecrets: Secrets): Promise<void> {
  if (await isPaired(ctx)) return
  await saveLink(ctx, { peer: keyCardOf(other, itsSecrets) })
  if (other === 'intranet') await sendWholeTree(ctx)
}

const pairedEvent = 'exchange.zones.paired'

const hasIntranet = async (ctx: Context) => (await findLink(ctx))?.peer?.zone === 'intranet'

export const rosterChangesProjection: Projection = {
  name: 'exchange.followRosters',
  listens: ['organisations.organisation.', 'members.member.', pairedEvent],
  async apply(ctx, events) {
    if (!(await hasIntranet(ctx))) return
    if (events.some(({ type }) => type === pairedEvent)) return sendWholeTree(ctx)
    await queueOrganisations(ctx, sql`o.id = any(${[...affectedOrganisationIds(events)]}::uuid[])`)
    const registered = events.filter(({ type }) => type === 'organisations.organisation.registered')
    if (registered.length > 0)
      await queueOrganisations(ctx, sql`o.path = any(${[...new Set(registered.flatMap(({ path }) => superiorPaths(path)))]}::text[])`)
    for (const { type, path, data } of events) {
      if (!/\.(created|moved|merged|split|dissolved|restored)$/.test(type)) continue
      // Also send the ancestors, whose counts change, and the descendants, which move with their superior.
      const paths = [path, data.oldPath, data.newPath, data.intoPath].filter((one) => typeof one === 'string')
      await queueOrganisations(ctx, sql`o.path = any(${paths.flatMap(superiorPaths)}::text[])`)
      for (const one of paths) await queueOrganisations(ctx, new Scope(one).covers(sql`o.path`))
    }
  },
  reset: async (ctx) => void ((await hasIntranet(ctx)) && (await sendWholeTree(ctx))),
  refills: true,
}

/** Organisations per transaction. */
const batchSize = 100

export const sendRostersJob = (services: Services): Job => ({
  name: 'exchange.sendRosters',
  cron: '* * * * *',
  slow: true,
  async work(ctx) {
    const due = await ctx.query(sql<{ id: string }>`
      select organisation_id as id from exchange.roster_due where ${notRecentlyFailed('organisation_id')} limit ${batchSize} for update`)
    if (due.length === 0) return undefined
    await forAllInSavepoint(ctx, due, async (part, some) => {
      const ids = some.map(({ id }) => id)
      await part.query(sql`delete from exchange.roster_due where organisation_id = any(${ids}::uuid[])`)
      const copies = await listOrganisationCopies(part, ids)
      const members = await copyRosters(part, services.secrets, copies)
      for (const { id, ...copy } of copies)
        await sendToOtherZone(part, services, rosterStream, id, { ...copy, members: members.get(id) ?? [] })
    })
    return 'again'
  },
})
