/** Checks which organisations may inspect a station (procedures/stations/inspection.ts). */
import { type StepHooks, leadsLocalArea } from '#modules/core/cases'
import { type Context, type RawBuilder, sql, validationError } from '#platform'
import type { Chosen } from '#procedures'

/** Checks whether any station `g` that matches `which` is below the area of this office or party committee. */
async function hasStationBelow(ctx: Context, inspectorId: string | null, which: RawBuilder<unknown>): Promise<boolean> {
  const below = await ctx.find(sql`
    select from (
      select area_code from agencies.agency where id = ${inspectorId}
      union all select o.area_code from organisations.organisation o where o.id = ${inspectorId} and (o.kind = 'LOCAL_COMMITTEE' or ${leadsLocalArea})) own
    join agencies.agency g on g.area_code > own.area_code and g.area_code <= rpad(rtrim(own.area_code, '0'), 12, '9')
    join areas.area a on a.code = g.area_code and own.area_code = any(a.above)
    where g.kind in ('STATION', 'SERVICE_CENTRE') and ${which} limit 1`)
  return below !== undefined
}

export const inspectionHooks: Partial<StepHooks> = {
  isOffered: (ctx, { id }) => hasStationBelow(ctx, id, sql`true`),
  /** @throws DomainError INVALID */
  async opens(ctx, _services, { organisation }, answers) {
    if (await hasStationBelow(ctx, organisation?.id ?? null, sql`g.id = ${(answers['station'] as Chosen).entryId}`)) return {}
    const en = 'Only stations and centres below your own area can be inspected.'
    throw validationError('INVALID', 'body.answers.station', '仅可检查本辖区下级服务站和服务中心。', en)
  },
}
