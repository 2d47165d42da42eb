/** Calculates a full year's duties from the records, so it also works for years that are no longer stored. */
import type { OrganisationFacts } from '#modules/directory/organisations'
import type { Context } from '#platform'
import { addMonths, ruleInteger, dayOf, calculateDuties, nationalDefault, type CalculatedDuty } from '#rules'
import { loadDutyInputs } from './circumstances.ts'
import { dutyBatchSize } from './recompute.ts'

/** Calculates these organisations' duties for a year. Omits duties that have no period. */
export async function dutiesOfYear(ctx: Context, organisations: readonly OrganisationFacts[], year: number) {
  // Calculate as of the last month whose look-back window still includes January.
  const [latest, today] = [addMonths(`${year}-01-01`, ruleInteger('DUTY-PERIODS', 'monthsBack', nationalDefault)), dayOf(ctx.now)]
  const day = today < latest ? today : latest
  const found: (CalculatedDuty & { organisationId: string })[] = []
  for (let from = 0; from < organisations.length; from += dutyBatchSize)
    for (const { organisation, circumstances, record } of await loadDutyInputs(ctx, organisations.slice(from, from + dutyBatchSize), day))
      for (const duty of calculateDuties(circumstances, record, day))
        if (duty.period.startsWith(String(year))) found.push({ ...duty, organisationId: organisation.id })
  return found
}
