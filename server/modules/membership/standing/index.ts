/** Membership status (党籍变动): applies the `standing` and `disposition` procedures to member records. The module has no tables. */
import { caseStepsHook } from '#modules/core/cases'
import { transferGuardHook } from '#modules/directory/members'
import type { Module } from '#platform'
import { refuseUndecided } from './about.ts'
import { ofChanges } from './changes.ts'
import { ofDispositions } from './dispositions.ts'
import { timesThatAreUp } from './tasks.ts'

export const standing: Module = {
  name: 'standing',
  tables: [],
  tasks: timesThatAreUp,
  hooks: [
    transferGuardHook.implement(refuseUndecided),
    caseStepsHook.implement('standing', ofChanges),
    caseStepsHook.implement('disposition', ofDispositions),
  ],
}
