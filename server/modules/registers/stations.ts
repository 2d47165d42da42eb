/** The register of stations holds each agency of the tree, so that their telephones and hours are kept like everything else that exists. */
import { type Context, sql } from '#platform'

const code = 'stations'

/** Agencies that have no entry yet: at the first start, and after departments were added. */
export async function fillOnce(ctx: Context): Promise<void> {
  await ctx.query(sql`
    insert into registers.entry (county, id, version, register, organisation_id, path, name, found_by, answers, until_on, by_name)
    select g.county, g.id, 0, ${code}, g.id, g.path, g.name, lower(concat_ws(' ', g.name, a.pinyin, a.initials, g.address, g.phone)),
      jsonb_strip_nulls(jsonb_build_object('name', g.name, 'address', nullif(g.address, ''), 'phone', nullif(g.phone, ''), 'hours', nullif(g.hours, ''))),
      g.closed_on - 1, '行政区划'
    from agencies.agency g join areas.area a on a.code = g.area_code
    where not exists (select from registers.entry e where e.county = g.county and e.id = g.id)`)
}
