/** What moves with a station whose area is retired, for the preview. */
import type { OpenWork } from '#modules/directory/organisations'
import { type Context, sql } from '#platform'

/** Counts the station's open cases, grids and bookings. */
export async function describeStationWork(ctx: Context, { officeId }: { officeId: string }): Promise<OpenWork> {
  const { cases, bookings, grids } = await ctx.get(sql<Record<'cases' | 'bookings' | 'grids', number>>`
    select count(*) filter (where procedure <> 'appointment')::int as cases, count(*) filter (where procedure = 'appointment')::int as bookings,
      (select count(*)::int from registers.entry where organisation_id = ${officeId} and register = 'grids' and latest and not gone) as grids
    from cases.case where closed_on is null and (county, id) in (select county, case_id from cases.turn where node_id = ${officeId} and first)`)
  const effects = [
    {
      zh: `${cases}件未办结事项、${grids}个网格和其他台账一并转入，办理时限不变；同名网格加上原村名。`,
      en: `Open cases (${cases}) move with their deadlines, as do grids (${grids}) and other registers. A grid whose name is taken gets its village’s name.`,
    },
  ]
  if (bookings > 0)
    effects.push({
      zh: `${bookings}个预约将取消，并通知本人重新预约。`,
      en: `Bookings (${bookings}) are cancelled, and the residents are told.`,
    })
  return { effects, blockers: [] }
}
