import type { QueryOf, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/directory/provisions'
import { DomainError, handle, type RouteHandler, type Services } from '#platform'
import { dayOf, nationalDefault, findRule, rule, findRuleVersion } from '#rules'
import { confirmDefaults } from './defaults.ts'
import { reloadProvisionsAfterCommit } from './cache.ts'
import { listProvisions, listRules, putProvision, serializeRule } from './overrides.ts'
import { getRegion } from './region.ts'

/**
 * Returns a rule as in effect on a day in an area, or the version that a record used.
 * @throws DomainError NOT_FOUND
 */
function getEffectiveRule(
  ruleId: string,
  { at, on, version }: QueryOf<typeof contract.getRule>,
  today: string,
): ReturnsOf<typeof contract.getRule> {
  if (findRule(ruleId) === undefined) throw new DomainError('NOT_FOUND')
  const when = { on: on ?? today, at: at ?? nationalDefault.at }
  const effectiveRule = version === undefined ? rule(ruleId, when) : findRuleVersion(ruleId, version)
  if (effectiveRule === undefined) throw new DomainError('NOT_FOUND')
  return serializeRule(effectiveRule)
}

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.getRule, async (ctx, { params, query }) => getEffectiveRule(params.ruleId, query, dayOf(ctx.now))),
  handle(contract.listRules, (ctx, { node }) => listRules(ctx, node)),
  handle(contract.listProvisions, (ctx, { query }) => listProvisions(ctx, query.at)),
  handle(contract.getRegion, (ctx) => getRegion(ctx)),
  handle(contract.confirmDefaults, async (ctx, { node, body }) => {
    await confirmDefaults(ctx, node, body.ruleIds)
    return { done: true as const }
  }),
  handle(contract.putProvision, (ctx, { node, params, body }) => {
    reloadProvisionsAfterCommit(ctx, services)
    return putProvision(ctx, services, node, params.provisionId, body)
  }),
]
