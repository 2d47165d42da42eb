/** Host places that floating members can visit, and gatherings that are open to guests. */
import type { z } from 'zod'
import type * as contract from '#contract/party-life/hosts'
import { areaNames } from '#modules/directory/areas'
import { getMeetingScope, getGatheringStatus } from '#modules/party-life/meetings'
import { findNode, namesOf } from '#modules/directory/organisations'
import { type Context, createMatcher, DomainError, type Node, save, sql } from '#platform'

type HostPlace = z.output<typeof contract.HostPlace>

interface Row extends Omit<HostPlace, 'organisationName' | 'areaName' | 'activities' | 'kind'> {
  county: string
}

const columns = sql`h.organisation_id, h.county, h.county as "areaCode", h.address, h.hours, h.languages, h.route, h.phone,
  h.takes_in, h.version`

async function serializeHostPlaces(ctx: Context, rows: readonly Row[]): Promise<HostPlace[]> {
  const ids = rows.map(({ organisationId }) => organisationId)
  const [names, areas, open, nodes] = await Promise.all([
    namesOf(ctx, ids),
    areaNames(ctx, [...new Set(rows.map(({ areaCode }) => areaCode))]),
    listOpenGatherings(ctx, [...new Set(rows.map(({ county }) => county))]),
    Promise.all(ids.map((id) => findNode(ctx, id))),
  ])
  return rows.map(({ county, ...row }, n) => {
    const node = nodes[n]
    return {
      ...row,
      organisationName: names.get(row.organisationId) ?? '',
      kind: node?.kind ?? '',
      areaName: areas.get(row.areaCode) ?? '',
      activities: open
        .filter((each) => each.county === county && node !== undefined && each.path.startsWith(node.path))
        .map(({ county: _county, path: _path, ...activity }) => activity),
    }
  })
}

/** Lists these counties' gatherings that are open to guests and start within a month. */
function listOpenGatherings(ctx: Context, counties: readonly string[]) {
  return ctx.query(sql<HostPlace['activities'][number] & { county: string; path: string }>`
    select o.county, g.path, o.organisation_id, g.id as "gatheringId", g.title, g.planned_start, g.place
    from floating.open_gathering o join meetings.gathering g on g.county = o.county and g.id = o.gathering_id
    where o.county = any(${counties}::text[]) and g.planned_start between ${ctx.now}::timestamptz and ${ctx.now}::timestamptz + interval '1 month'
      and g.state in ('PLANNED', 'NOTIFIED', 'POSTPONED') order by g.planned_start limit 200`)
}

/** Lists the host places in an area. Places where a member can report in come first. */
export async function listHosts(
  ctx: Context,
  { areaCode = '', q }: { areaCode?: string | undefined; q: string },
): Promise<{ items: HostPlace[] }> {
  const prefix = areaCode.slice(0, 6).replace(/(00)+$/, '')
  const rows = await ctx.query(sql<Row>`
    select ${columns} from floating.host_place h where starts_with(h.county, ${prefix})
      and exists (select from organisations.organisation o where o.id = h.organisation_id and o.dissolved_on is null)
    order by not h.takes_in, h.county, h.address limit 200`)
  const items = await serializeHostPlaces(ctx, rows)
  const matches = createMatcher(q)
  return { items: items.filter((host) => matches({ names: [host.organisationName, host.areaName], texts: [host.address, host.route] })) }
}

const contentOf = ({ address, hours, languages, route, phone, takesIn }: z.output<typeof contract.HostPlaceInput>) =>
  JSON.stringify([address, hours, languages, route, phone, takesIn])

/**
 * Creates or updates a host place. Idempotent.
 * @throws DomainError STALE_VERSION
 */
export async function putHostPlace(ctx: Context, node: Node, input: z.output<typeof contract.HostPlaceInput>): Promise<HostPlace> {
  const { county, id } = node
  const { version, ...content } = input
  const load = () =>
    ctx.find(sql<Row>`select ${columns} from floating.host_place h where h.county = ${county} and h.organisation_id = ${id} for update`)
  const before = await load()
  if (before === undefined || contentOf(before) !== contentOf(input)) {
    if (version !== (before?.version ?? 0)) throw new DomainError('STALE_VERSION')
    await ctx.query(save('floating.host_place', before, { county, organisationId: id }, content))
    ctx.happened('floating.hostPlace.put', node, id, { person: null })
  }
  const updated = await load()
  const [place] = await serializeHostPlaces(ctx, updated === undefined ? [] : [updated])
  if (place === undefined) throw new DomainError('NOT_FOUND')
  return place
}

/**
 * Returns whether a gathering is open to unassigned guests.
 * @throws DomainError NOT_FOUND if it is not this organisation's gathering
 */
export async function getOpenToGuests(ctx: Context, node: Node, gatheringId: string): Promise<{ open: boolean }> {
  const { county } = await getOwningBranch(ctx, node, gatheringId)
  return ctx.get(sql<{ open: boolean }>`
    select exists (select from floating.open_gathering where county = ${county} and gathering_id = ${gatheringId}) as open`)
}

async function getOwningBranch(ctx: Context, node: Node, gatheringId: string): Promise<Node> {
  const branch = await getMeetingScope(ctx, node)
  await getGatheringStatus(ctx, branch, gatheringId)
  return branch
}

/**
 * Opens or closes a gathering to unassigned guests.
 * @throws DomainError NOT_FOUND if it is not this organisation's gathering
 */
export async function setOpenToGuests(ctx: Context, node: Node, gatheringId: string, open: boolean): Promise<{ open: boolean }> {
  const { county } = await getOwningBranch(ctx, node, gatheringId)
  await ctx.query(
    open
      ? sql`insert into floating.open_gathering (county, gathering_id, organisation_id) values (${county}, ${gatheringId}, ${node.id}) on conflict do nothing`
      : sql`delete from floating.open_gathering where county = ${county} and gathering_id = ${gatheringId}`,
  )
  ctx.happened('floating.gathering.opened', node, gatheringId, { data: { open } })
  return { open }
}
