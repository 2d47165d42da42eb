/** Talents 人才: what follows from an award. The application and the services are definitions (procedures/people). */
import { stepHooks } from '#modules/core/cases'
import { getMyTalentCard } from '#contract/public-services/talents'
import { streams } from '#modules/core/exchange'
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
  provides() {
    // The intranet puts its own in the place of the first.
    if (!streams.has(leaving.name)) streams.set(leaving.name, leaving)
    streams.set(results.name, results)
    stepHooks.set('talent', { ...ofApplications, ...inOwnProvince, moved: cross, erased: forget })
    stepHooks.set('talent-service', ofServices)
  },
}
