/**
 * The activity feed ("happenings"). It is written in the same transaction as the rollups, so a client that gets an entry also sees the new
 * numbers.
 */
import type { z } from 'zod'
import type { Happening as Shape } from '#contract/portal/overview'
import { getGatheringSummaries } from '#modules/party-life/meetings'
import { namesOf, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { type Context, type Event, type RawBuilder, sql } from '#platform'
import { isFeedEvent, formatFeedMessage } from './messages.ts'

export type Happening = z.output<typeof Shape>

/** Returns the ids of the other organisations that an event refers to. */
const relatedOrganisationIds = ({ data }: Pick<Event, 'data'>) =>
  [data.into, data.newId, data.newParentId].filter((id): id is string => typeof id === 'string')

/** The event fields that the feed uses. */
export type FeedEvent = Pick<Event, 'id' | 'type' | 'county' | 'nodeId' | 'path' | 'subjectId' | 'data' | 'at'>

/** Adds feed entries for the relevant events, in order. Idempotent per event. */
export async function recordHappenings(ctx: Context, events: readonly FeedEvent[]): Promise<void> {
  const feedEvents = events.filter((event) => isFeedEvent(event.type))
  if (feedEvents.length === 0) return
  const meetings = feedEvents.filter((event) => event.type.startsWith('meetings.gathering.'))
  const gatherings = await getGatheringSummaries(
    ctx,
    meetings.map(({ county, subjectId }) => ({ county, gatheringId: subjectId })),
  )
  const names = await namesOf(ctx, [...new Set(feedEvents.flatMap((event) => [event.nodeId, ...relatedOrganisationIds(event)]))])
  const superiors = await superiorsOf(ctx, [...new Set(feedEvents.map((event) => event.path))])
  const rows = feedEvents.map((event, n) => {
    const name = names.get(event.nodeId) ?? ''
    const gathering = gatherings.get(event.subjectId)
    const message = formatFeedMessage({ event, name, gathering, names })
    return {
      n,
      id: event.id,
      at: event.at,
      type: event.type,
      organisation_id: event.nodeId,
      organisation_name: name,
      trail: ancestorsOf(event.path, superiors)
        .map((superior) => superior.name)
        .join(' › '),
      gathering_id: gathering?.id ?? null,
      text_zh: message.zh,
      text_en: message.en,
    }
  })
  const written = await ctx.query(sql<{ number: number }>`
    insert into overview.happening (id, at, type, organisation_id, organisation_name, trail, gathering_id, text_zh, text_en)
    select id, at, type, organisation_id, organisation_name, trail, gathering_id, text_zh, text_en
    from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as x(n int, id uuid, at timestamptz, type text, organisation_id uuid,
      organisation_name text, trail text, gathering_id uuid, text_zh text, text_en text)
    order by n
    on conflict (id) do nothing returning number`)
  await indexByAncestors(ctx, sql`h.number = any(${written.map((row) => row.number)}::bigint[])`)
}

const indexByAncestors = (ctx: Context, condition: RawBuilder<unknown>) =>
  ctx.query(sql`
    insert into overview.happening_at (organisation_id, number)
    select unnest(p.adds_to), h.number from overview.happening h join overview.place p on p.organisation_id = h.organisation_id and p.until is null
    where ${condition}
    on conflict do nothing`)

/** Moves the feed entries of moved organisations from their old ancestors to their new ones. */
export async function reindexHappenings(ctx: Context, organisationIds: readonly string[]): Promise<void> {
  if (organisationIds.length === 0) return
  const condition = sql`h.organisation_id = any(${organisationIds}::uuid[])`
  await ctx.query(sql`delete from overview.happening_at a using overview.happening h where a.number = h.number and ${condition}`)
  await indexByAncestors(ctx, condition)
}

const columns = sql`h.id, h.at, h.type, h.organisation_id, h.organisation_name, h.trail,
  h.gathering_id, jsonb_build_object('zh', h.text_zh, 'en', h.text_en) as text`

/** Lists the latest entries at or below an organisation, newest first. */
export const listHappenings = (ctx: Context, organisationId: string, limit: number): Promise<Happening[]> =>
  ctx.query(sql<Happening>`
    select ${columns} from (select number from overview.happening_at where organisation_id = ${organisationId} order by number desc limit ${limit}) a
    join overview.happening h on h.number = a.number order by h.number desc`)

export type NumberedHappening = Happening & { number: number }

/** Lists entries at or below an organisation with `after` < number <= `until`, oldest first. */
export const listHappeningsBetween = (
  ctx: Context,
  organisationId: string,
  after: number,
  until: number,
  limit: number,
): Promise<NumberedHappening[]> =>
  ctx.query(sql<NumberedHappening>`
    select a.number, ${columns} from overview.happening_at a join overview.happening h on h.number = a.number
    where a.organisation_id = ${organisationId} and a.number > ${after} and a.number <= ${until} order by a.number limit ${limit}`)

/** Lists all entries after a number, oldest first. `happenedFor` has the organisations whose feeds include the entry. */
export const listAllHappeningsAfter = (
  ctx: Context,
  after: number,
  limit: number,
): Promise<(NumberedHappening & { happenedFor: string[] })[]> =>
  ctx.query(sql<NumberedHappening & { happenedFor: string[] }>`
    select h.number, ${columns}, array(select organisation_id from overview.happening_at a where a.number = h.number) as "happenedFor"
    from overview.happening h where h.number > ${after} order by h.number limit ${limit}`)

/** Returns the latest entry's number, or 0 if the feed is empty. */
export async function latestHappeningNumber(ctx: Context): Promise<number> {
  const { number } = await ctx.get(sql<{ number: number }>`select coalesce(max(number), 0) as number from overview.happening`)
  return number
}
