/** Cases (办件): runs applications and other workflows from the form to the decision. The procedures are defined as data in procedures/. */
import { followingMoves, openWorkHook } from '#modules/directory/organisations'
import type { Module } from '#platform'
import type { Found } from '#procedures'
import { reckon, watchCalendar } from './workflow/recomputeDeadlines.ts'
import { follow, tellFollowers } from './relatedCases.ts'
import { ofClasses } from './classes.ts'
import { keepMinutes, keepTime, openAt } from './workflow/timeouts.ts'
import { ownFinders } from './community.ts'
import { caseStepsHook } from './workflow/stepHooks.ts'
import { choicesHook } from './choiceProviders.ts'
import { followClosings } from './workflow/reassign.ts'
import { measures } from './measures.ts'
import { packClosed } from './storage/pack.ts'
import { openPast } from './storage/migrateLegacy.ts'
import { ofObjections, ofRequests } from './reporting/requests.ts'
import { routes } from './routes.ts'
import { remind } from './workflow/reminders.ts'
import { seed } from './demo/seed.ts'
import { moveStranded, staffingTasks } from './workflow/standIns.ts'
import { tables } from './tables.ts'
import { tasksOf } from './tasks.ts'
import { tellOffices } from './notifications.ts'

export { decidedAbove, openFrom, openWithPast, type Past } from './open.ts'
export { endsInCases, listedIn, openCasesOf, saidOfMembers } from './list.ts'
export { alreadyIn, bringIn, type Closed, takeAway } from './storage/bulkImport.ts'
export { sealPacked } from './storage/packed.ts'
export { countedAt, countHandled, figuresOf, isCountedFor, isDepartment, itsKind, monthOf, isNamedBy } from './measures.ts'
export { shownTo } from './publicCases.ts'
export { asApplicant, asMember, namesAnybody } from './workflow/parties.ts'
export { type StepHooks, caseStepsHook } from './workflow/stepHooks.ts'
export { type Finder, choicesHook } from './choiceProviders.ts'
export { leadsPlace } from './community.ts'
export { listHeld, refuseTooMany } from './accountLimits.ts'
export { guide } from './guide.ts'
export { eraseCase } from './storage/erase.ts'
export { holdsPhone, numberMeant } from './counter.ts'
export { move, moveByItself } from './workflow/applyStep.ts'
export { casesOfPerson } from './otherCases.ts'
export { refuse, refuseAmiss, refuseOwn } from './workflow/validateStep.ts'
export { drawNumber } from './numbers.ts'
export { newKey, openAnswers, sealAnswers } from './storage/answers.ts'
export { committeeOf, transfersMembers } from './receivers.ts'
export { agenciesWithStranded } from './workflow/standIns.ts'
export { present } from './serialize.ts'
export { asReadBy, isAccused, letLook, readAt, stopLooking, take } from './workflow/takeStep.ts'
export { type EntryRow, readShown, readCaseDetail, type CaseDetail } from './caseDetail.ts'

export const cases: Module = {
  name: 'cases',
  tables,
  handlers: routes,
  projections: [followClosings, tellOffices, tellFollowers, followingMoves('cases', ['cases.turn', ['cases.case', 'shown_below']])],
  tasks: async (ctx, keys) => [...(await tasksOf(ctx, keys)), ...(await staffingTasks(ctx))],
  hooks: [
    openWorkHook.implement('cases', openAt),
    ...Object.entries(ownFinders).map(([name, finder]) => choicesHook.implement(name as Found, finder)),
    caseStepsHook.implement('training-class', ofClasses),
    caseStepsHook.implement('info-request', ofRequests),
    caseStepsHook.implement('info-objection', ofObjections),
  ],
  measures,
  seed,
  jobs: (services) => [
    keepTime(services),
    keepMinutes(services),
    moveStranded,
    watchCalendar,
    reckon(services),
    remind(services),
    follow(services),
    openPast(services),
    packClosed(services),
  ],
}
export * from './deprecated.ts'
