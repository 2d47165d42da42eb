/** The duties of a whole year, also of one that is no longer kept: computed from the records, by the same function. */
import type { OrganisationFacts } from '#modules/directory/organisations'
import type { Context } from '#platform'
import { addMonths, count, dayOf, dutiesOf, nationalDefault, type OwedDuty } from '#rules'
import { lookAt } from './circumstances.ts'
import { atOnce } from './recompute.ts'

/** What these organisations owed in periods of this year; standing duties have no period and are left out. */
export async function dutiesOfYear(ctx: Context, organisations: readonly OrganisationFacts[], year: number) {
  // The last month from which January can still be seen.
  const [latest, today] = [addMonths(`${year}-01-01`, count('DUTY-PERIODS', 'monthsBack', nationalDefault)), dayOf(ctx.now)]
  const day = today < latest ? today : latest
  const found: (OwedDuty & { organisationId: string })[] = []
  for (let from = 0; from < organisations.length; from += atOnce)
    for (const { organisation, circumstances, record } of await lookAt(ctx, organisations.slice(from, from + atOnce), day))
      for (const duty of dutiesOf(circumstances, record, day))
        if (duty.period.startsWith(String(year))) found.push({ ...duty, organisationId: organisation.id })
  return found
}
