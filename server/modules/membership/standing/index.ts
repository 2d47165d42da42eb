/** States and ends 党籍变动: what the definitions `standing` and `disposition` do to the record of a member. It keeps nothing itself. */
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
