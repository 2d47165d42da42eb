import type { QueryOf, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/directory/provisions'
import { DomainError, handle, type RouteHandler, type Services } from '#platform'
import { dayOf, nationalDefault, findRule, rule, wordingOf } from '#rules'
import { confirmDefaults } from './defaults.ts'
import { holdAgain } from './cache.ts'
import { listProvisions, listRules, putProvision, shown } from './overrides.ts'
import { getRegion } from './region.ts'

/**
 * Returns a rule as in effect on a day in an area, or the version that a record used.
 * @throws DomainError NOT_FOUND
 */
function view(ruleId: string, { at, on, version }: QueryOf<typeof contract.getRule>, today: string): ReturnsOf<typeof contract.getRule> {
  if (findRule(ruleId) === undefined) throw new DomainError('NOT_FOUND')
  const when = { on: on ?? today, at: at ?? nationalDefault.at }
  const read = version === undefined ? rule(ruleId, when) : wordingOf(ruleId, version)
  if (read === undefined) throw new DomainError('NOT_FOUND')
  return shown(read)
}

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.getRule, async (ctx, { params, query }) => view(params.ruleId, query, dayOf(ctx.now))),
  handle(contract.listRules, (ctx, { node }) => listRules(ctx, node)),
  handle(contract.listProvisions, (ctx, { query }) => listProvisions(ctx, query.at)),
  handle(contract.getRegion, (ctx) => getRegion(ctx)),
  handle(contract.confirmDefaults, async (ctx, { node, body }) => {
    await confirmDefaults(ctx, node, body.ruleIds)
    return { done: true as const }
  }),
  handle(contract.putProvision, (ctx, { node, params, body }) => {
    holdAgain(ctx, services)
    return putProvision(ctx, services, node, params.provisionId, body)
  }),
]
