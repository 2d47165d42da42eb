/** Cases 办件: whatever somebody asks for, from the form to the answer, by procedures that are data (procedures/). */
import { followingMoves, provideOpenWork } from '#organisations'
import type { Module } from '#platform'
import type { Found } from '#procedures'
import { reckon, watchCalendar } from './calendar.ts'
import { follow, tellFollowers } from './chosen.ts'
import { ofClasses } from './classes.ts'
import { keepMinutes, keepTime, openAt } from './clock.ts'
import { ownFinders } from './community.ts'
import { consequences } from './consequences.ts'
import { finders } from './finder.ts'
import { followClosings } from './handOver.ts'
import { measures } from './measures.ts'
import { packClosed } from './pack.ts'
import { openPast } from './past.ts'
import { ofObjections, ofRequests } from './requests.ts'
import { routes } from './routes.ts'
import { remind } from './remind.ts'
import { seed } from './seed.ts'
import { moveStranded, staffingTasks } from './standIns.ts'
import { tables } from './tables.ts'
import { tasksOf } from './tasks.ts'
import { tellOffices } from './tell.ts'

export { decidedAbove, openFrom, openWithPast, type Past } from './open.ts'
export { endsInCases, listedIn, openCasesOf, saidOfMembers } from './list.ts'
export { alreadyIn, bringIn, type Closed, takeAway } from './broughtIn.ts'
export { sealPacked } from './packed.ts'
export { countedAt, countHandled, figuresOf, isCountedFor, isDepartment, itsKind, monthOf, isNamedBy } from './measures.ts'
export { shownTo } from './shown.ts'
export { asApplicant, asMember, namesAnybody } from './sides.ts'
export { type Consequences, consequences } from './consequences.ts'
export { type Finder, finders } from './finder.ts'
export { leadsPlace } from './community.ts'
export { listHeld, refuseTooMany } from './held.ts'
export { guide } from './guide.ts'
export { eraseCase } from './erase.ts'
export { holdsPhone, numberMeant } from './counter.ts'
export { move, moveByItself } from './move.ts'
export { casesOfPerson } from './others.ts'
export { refuse, refuseAmiss, refuseOwn } from './refuse.ts'
export { drawNumber } from './numbers.ts'
export { newKey, openAnswers, sealAnswers } from './answers.ts'
export { committeeOf, transfersMembers } from './receivers.ts'
export { agenciesWithStranded } from './standIns.ts'
export { present } from './present.ts'
export { asReadBy, isAccused, letLook, readAt, stopLooking, take } from './take.ts'
export { type EntryRow, readShown, readWhole, type Whole } from './whole.ts'

export const cases: Module = {
  name: 'cases',
  tables,
  handlers: routes,
  projections: [followClosings, tellOffices, tellFollowers, followingMoves('cases', ['cases.turn', ['cases.case', 'shown_below']])],
  tasks: async (ctx, keys) => [...(await tasksOf(ctx, keys)), ...(await staffingTasks(ctx))],
  provides() {
    provideOpenWork(openAt)
    for (const [name, finder] of Object.entries(ownFinders)) finders.set(name as Found, finder)
    consequences.set('training-class', ofClasses)
    consequences.set('info-request', ofRequests)
    consequences.set('info-objection', ofObjections)
  },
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
