/** Membership status (党籍变动): applies the `standing` and `disposition` procedures to member records. The module has no tables. */
import { caseStepsHook } from '#modules/core/cases'
import { transferGuardHook } from '#modules/directory/members'
import { lazySeed, type Module } from '#platform'
import { assertNoPendingDecision } from './checks.ts'
import { statusChangeHooks } from './changes.ts'
import { dispositionHooks } from './dispositions.ts'
import { listDecisionTasks } from './tasks.ts'

export const standing: Module = {
  name: 'standing',
  tables: [],
  tasks: listDecisionTasks,
  hooks: [
    transferGuardHook.implement(assertNoPendingDecision),
    caseStepsHook.implement('standing', statusChangeHooks),
    caseStepsHook.implement('disposition', dispositionHooks),
  ],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
