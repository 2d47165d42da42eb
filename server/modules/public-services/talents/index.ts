/** Talents (人才): cards, benefits and payments after an award. The procedures are defined in procedures/people. */
import { caseStepsHook } from '#modules/core/cases'
import { getMyTalentCard } from '#contract/public-services/talents'
import { streamsHook } from '#modules/core/exchange'
import { handle, type Module } from '#platform'
import { getMyCard, ofServices } from './card.ts'
import { inOwnProvince } from './province.ts'
import { cross, forget, leaving, results } from './streams.ts'
import { ofApplications } from './tranches.ts'

export { type Application, applications, results } from './streams.ts'

export const talents: Module = {
  name: 'talents',
  tables: [],
  handlers: (services) => [handle(getMyTalentCard, (ctx) => getMyCard(ctx, services))],
  hooks: [
    // The intranet replaces the application stream with its own, which can receive.
    streamsHook.implementDefault(leaving.name, leaving),
    streamsHook.implement(results.name, results),
    caseStepsHook.implement('talent', { ...ofApplications, ...inOwnProvince, moved: cross, erased: forget }),
    caseStepsHook.implement('talent-service', ofServices),
  ],
}
