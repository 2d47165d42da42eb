/** 共建共驻: lists of needs, resources, projects and agreements, and residents' wishes (微心愿). */
import * as contract from '#contract/public-services/partnerships'
import { caseStepsHook } from '#modules/core/cases'
import { handle, lazySeed, type Module } from '#platform'
import { listPartnerships, listWishes } from './lists.ts'
import { listResources } from './resources.ts'
import { claimWish, wishHooks } from './wishes.ts'

export const partnerships: Module = {
  name: 'partnerships',
  tables: [],
  handlers: (services) => [
    handle(contract.listWishes, (ctx, { query }) => listWishes(ctx, services, query)),
    handle(contract.listPartnerships, (ctx, { node, query }) => listPartnerships(ctx, services, node, query)),
    handle(contract.listResources, (ctx, { node, query }) => listResources(ctx, node, query)),
    handle(contract.claimWish, (ctx, { node, params }) => claimWish(ctx, services, node, params)),
  ],
  hooks: [caseStepsHook.implement('wish', wishHooks)],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
