/** Calculates a full year's duties from the records, so it also works for years that are no longer stored. */
import type { OrganisationFacts } from '#modules/directory/organisations'
import { type Context, type Scope, sql } from '#platform'
import { addMonths, ruleInteger, dayOf, calculateDuties, kindsWithDuties, nationalDefault, type CalculatedDuty } from '#rules'
import { loadDutyInputs } from './circumstances.ts'
import { listPendingOrganisationIds } from './projections.ts'
import { dutyBatchSize } from './recompute.ts'

/** The day as of which a year is calculated: today, or the last month whose look-back window still includes January. */
function calculationDay(ctx: Context, year: number): string {
  const [latest, today] = [addMonths(`${year}-01-01`, ruleInteger('DUTY-PERIODS', 'monthsBack', nationalDefault)), dayOf(ctx.now)]
  return today < latest ? today : latest
}

/**
 * Lists the organisations in a scope, in tree order, whose rows in `duties.duty` may differ from `dutiesOfYear`: those with a recomputation
 * pending, or all of them if the year is no longer stored in full.
 */
export async function listOrganisationsWithStaleDuties(ctx: Context, scope: Scope, year: number): Promise<string[]> {
  const today = dayOf(ctx.now)
  const pending = calculationDay(ctx, year) === today ? await listPendingOrganisationIds(ctx) : 'all'
  const isStale =
    pending === 'all'
      ? sql`true`
      : sql`(o.id = any(${pending}::uuid[])
        or o.id in (select parent_id from organisations.organisation where id = any(${pending}::uuid[]) and kind = 'GROUP')
        or not exists (select from duties.outlook l where l.county = o.county and l.organisation_id = o.id and l.look_again_on > ${today}))`
  const rows = await ctx.query(sql<{ id: string }>`
    select id from organisations.organisation o
    where ${scope.covers(sql`o.path`)} and o.kind = any(${kindsWithDuties}::text[]) and ${isStale} order by o.path`)
  return rows.map(({ id }) => id)
}

/** Calculates these organisations' duties for a year. Omits duties that have no period. */
export async function dutiesOfYear(ctx: Context, organisations: readonly OrganisationFacts[], year: number) {
  const day = calculationDay(ctx, year)
  const found: (CalculatedDuty & { organisationId: string })[] = []
  for (let from = 0; from < organisations.length; from += dutyBatchSize)
    for (const { organisation, circumstances, record } of await loadDutyInputs(ctx, organisations.slice(from, from + dutyBatchSize), day))
      for (const duty of calculateDuties(circumstances, record, day))
        if (duty.period.startsWith(String(year))) found.push({ ...duty, organisationId: organisation.id })
  return found
}
