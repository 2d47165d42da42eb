/** Fact rows for duties that are not stored, or not up to date. The rules are TypeScript, so SQL cannot calculate them. */
import { loadOrganisationFacts } from '#modules/directory/organisations'
import { dutiesOfYear, dutyBatchSize } from '#modules/party-life/duties'
import type { Context, LocalizedText } from '#platform'
import { kindsWithDuties } from '#rules'
import { countedDutyStates, type FactDefinition } from './factSources.ts'

export interface CalculatedDutyRow {
  organisationName: string
  path: string
  ruleId: string
  day: string
  what: LocalizedText
  lacks: boolean
  gatheringIds: string[]
}

/** Yields the duty rows of these organisations in batches, so that memory does not grow with the unit. */
export async function* calculateDutyRows(ctx: Context, ids: readonly string[], year: number): AsyncGenerator<CalculatedDutyRow[]> {
  for (let from = 0; from < ids.length; from += dutyBatchSize) {
    const organisations = await loadOrganisationFacts(ctx, ids.slice(from, from + dutyBatchSize), kindsWithDuties)
    const duties = (await dutiesOfYear(ctx, organisations, year)).filter(({ state }) => countedDutyStates.includes(state))
    const byOrganisation = Map.groupBy(duties, ({ organisationId }) => organisationId)
    yield organisations.flatMap(({ id, name, path }) =>
      (byOrganisation.get(id) ?? []).map(({ ruleId, state, metOn, periodEnd, sentence, gatheringIds }) => ({
        organisationName: name,
        path,
        ruleId,
        day: metOn ?? periodEnd,
        what: sentence,
        lacks: state === 'MISSED',
        gatheringIds,
      })),
    )
  }
}

/** Returns the rows that a fact counts. */
export const filterDutyRows = (rows: readonly CalculatedDutyRow[], { kind, isSatisfactory }: FactDefinition): CalculatedDutyRow[] =>
  rows.filter(({ ruleId, lacks }) => ruleId === kind && !(isSatisfactory === true && lacks))
