/** Dues (党费): the amount each member pays, and each organisation's ledger, exact to the 分. */
import { caseStepsHook } from '#modules/core/cases'
import { openWorkHook } from '#modules/directory/organisations'
import type { Module } from '#platform'
import { followBooks, moneyLeft } from './projections.ts'
import { ofReliefs } from './relief.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { tasksOf } from './tasks.ts'

export { paidUntil } from './accounts.ts'

export const dues: Module = {
  name: 'dues',
  tables,
  handlers: routes,
  projections: [followBooks],
  tasks: tasksOf,
  hooks: [caseStepsHook.implement('dues-relief', ofReliefs), openWorkHook.implement('dues', moneyLeft)],
}
