/**
 * The register of stations has an entry for each agency, so that phone numbers and opening hours are edited like any other register data.
 */
import { type Context, advisoryLock, sql } from '#platform'
import { findRegister } from '#procedures/definitions'
import { writeEntryVersions } from './write.ts'

const code = 'stations'

/** Adds entries for agencies that have none: at the first start, and after departments are added. */
export async function addMissingStationEntries(ctx: Context): Promise<void> {
  // With `not exists`, a table that was analysed while empty is scanned again for each inserted row.
  await ctx.query(sql`
    insert into registers.entry (county, id, version, register, organisation_id, path, name, found_by, answers, until_on, by_name)
    select g.county, g.id, 0, ${code}, g.id, g.path, g.name, lower(concat_ws(' ', g.name, a.pinyin, a.initials, g.address, g.phone)),
      jsonb_strip_nulls(jsonb_build_object('name', g.name, 'address', nullif(g.address, ''), 'phone', nullif(g.phone, ''), 'hours', nullif(g.hours, ''))),
      g.closed_on - 1, '行政区划'
    from (select county, id from agencies.agency except select county, id from registers.entry) missing
    join agencies.agency g on g.id = missing.id join areas.area a on a.code = g.area_code
    on conflict do nothing`)
}

type Before = NonNullable<Parameters<typeof writeEntryVersions>[3][number]['before']>

/** Adds missing entries, and writes a new version of those whose agency has been given another name or other contact data. */
export async function syncStations(ctx: Context, agencyIds: readonly string[]): Promise<void> {
  await addMissingStationEntries(ctx)
  await advisoryLock(ctx, `register ${code}`)
  const stale = await ctx.query(sql<Before & { path: string; current: Before['answers'] }>`
    select e.county, e.id, e.version, e.organisation_id, e.name, e.answers, e.until_on as until, e.gone, e.batch_id, e.path, n.current
    from registers.entry e join agencies.agency g on g.id = e.id
    cross join lateral (select (e.answers - 'address' - 'phone' - 'hours') || jsonb_strip_nulls(jsonb_build_object(
      'name', g.name, 'address', nullif(g.address, ''), 'phone', nullif(g.phone, ''), 'hours', nullif(g.hours, ''))) as current) n
    where e.latest and e.id = any(${agencyIds}::uuid[]) and n.current <> e.answers`)
  const register = findRegister(code)
  if (register === undefined || stale.length === 0) return
  const entries = stale.map((before) => ({ id: before.id, place: before, answers: before.current, until: before.until, before }))
  // The caller invalidates the cached names.
  await writeEntryVersions(ctx, { forget() {} }, register, entries)
}
