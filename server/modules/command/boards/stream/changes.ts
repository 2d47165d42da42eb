/** Finds where records have changed since the last look, from the events of all processes. */
import { rollupsName } from '#modules/portal/overview'
import { type Context, sql } from '#platform'

/** How far the events have been looked at: a database snapshot, and the rollup projection's position. */
export interface ChangeCursor {
  snapshot: string
  transaction: string
  position: number
}

/** Both lists hold what the county codes of the changed areas start with. */
export interface Changes {
  cursor: ChangeCursor
  /** Incidents, warnings or emergency mode. They are found by snapshot, so an open transaction elsewhere does not hold them back. */
  alarms: string[]
  /** Events that the rollups have now counted. */
  rollups: string[]
}

const countyPrefixSql = sql`regexp_replace(left(coalesce(e.data ->> 'areaCode', e.county), 6), '(0000|00)$', '')`

/** @param before undefined on the first call, which finds no changes */
export async function readChanges(ctx: Context, before: ChangeCursor | undefined): Promise<Changes> {
  const since = sql`${before?.snapshot ?? null}::pg_snapshot`
  const { alarms, rollups, ...cursor } = await ctx.get(sql<Omit<Changes, 'cursor'> & ChangeCursor>`
    select pg_current_snapshot()::text as snapshot, coalesce(p.transaction, '0')::text as transaction, coalesce(p.position, 0) as position,
      array(select distinct ${countyPrefixSql} from platform.event e
        where e.transaction >= pg_snapshot_xmin(${since}) and not pg_visible_in_snapshot(e.transaction, ${since})
          and split_part(e.type, '.', 1) in ('incidents', 'warnings', 'jurisdictions')) as alarms,
      array(select distinct ${countyPrefixSql} from platform.event e
        where e.transaction between ${before?.transaction ?? null}::xid8 and p.transaction
          and (e.transaction, e.position) > (${before?.transaction ?? null}::xid8, ${before?.position ?? 0}::bigint)
          and (e.transaction, e.position) <= (p.transaction, p.position)) as rollups
    from (select) one left join platform.projection p on p.name = ${rollupsName}`)
  return { cursor, alarms, rollups }
}
