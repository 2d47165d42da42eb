/** Queries for procedures: resolutions in confirmed records, and gatherings that can still take an agenda item. */
import type { z } from 'zod'
import type { Resolution } from '#contract/party-life/meetings'
import { type Context, sql } from '#platform'
import type { ConfirmedSegment } from './confirmed.ts'

export interface ConfirmedResolution {
  gatheringId: string
  heldOn: string
  kinds: ConfirmedSegment['kind'][]
  resolution: z.output<typeof Resolution>
}

const kinds = sql`array(select s.kind from meetings.segment s where s.county = g.county and s.gathering_id = g.id order by s.place) as kinds`

/** Lists these organisations' confirmed resolutions from a day onwards, with amendments applied, in voting order. */
export const listResolutionsSince = (
  ctx: Context,
  county: string,
  organisationIds: readonly string[],
  day: string,
): Promise<ConfirmedResolution[]> =>
  ctx.query(sql<ConfirmedResolution>`
    select g.id as "gatheringId", g.held_on, ${kinds}, r.resolution
    from meetings.gathering g cross join lateral jsonb_array_elements(g.resolutions) with ordinality r(resolution, place)
    where g.county = ${county} and g.organisation_id = any(${organisationIds}::uuid[]) and g.state in ('CONFIRMED', 'ARCHIVED') and g.held_on >= ${day}
    order by g.actual_start, g.id, r.place`)

interface UnconfirmedGathering {
  id: string
  title: string
  day: string
  /** True if the gathering has started, so its plan can no longer change. */
  begun: boolean
  kinds: ConfirmedSegment['kind'][]
  itemIds: string[]
}

/** Lists an organisation's unconfirmed gatherings from a day onwards, soonest first. */
export const listUnconfirmedGatherings = (
  ctx: Context,
  county: string,
  organisationId: string,
  day: string,
): Promise<UnconfirmedGathering[]> =>
  ctx.query(sql<UnconfirmedGathering>`
    select g.id, g.title, (g.planned_start at time zone 'Asia/Shanghai')::date as day, g.actual_start is not null as begun, ${kinds},
      array(select item ->> 'id' from jsonb_array_elements(g.agenda) item) as "itemIds"
    from meetings.gathering g
    where g.county = ${county} and g.organisation_id = ${organisationId} and g.state not in ('CONFIRMED', 'ARCHIVED', 'CANCELLED')
      and (g.planned_start at time zone 'Asia/Shanghai')::date >= ${day} order by g.planned_start, g.id limit 50`)
