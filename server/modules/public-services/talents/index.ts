/** Talents (人才): cards, benefits and payments after an award. The procedures are defined in procedures/people. */
import { caseStepsHook } from '#modules/core/cases'
import { getMyTalentCard } from '#contract/public-services/talents'
import { streamsHook } from '#modules/core/exchange'
import { handle, type Module } from '#platform'
import { getMyCard, talentServiceHooks } from './card.ts'
import { provinceHooks } from './province.ts'
import { syncToIntranet, eraseOnIntranet, outboundApplications, results } from './streams.ts'
import { trancheHooks } from './tranches.ts'

export { type Application, applications, results } from './streams.ts'

export const talents: Module = {
  name: 'talents',
  tables: [],
  handlers: (services) => [handle(getMyTalentCard, (ctx) => getMyCard(ctx, services))],
  hooks: [
    // The intranet replaces the application stream with its own, which can receive.
    streamsHook.implementDefault(outboundApplications.name, outboundApplications),
    streamsHook.implement(results.name, results),
    caseStepsHook.implement('talent', { ...trancheHooks, ...provinceHooks, moved: syncToIntranet, erased: eraseOnIntranet }),
    caseStepsHook.implement('talent-service', talentServiceHooks),
  ],
}
