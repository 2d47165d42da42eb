/** Entry point `#rules`: pure functions over `rules.json`, shared by the web apps, the server and the tests. */
export { isSized, lacksSecretary, organisationFindings } from './directory/findings.ts'
export {
  adultFrom,
  approvalBy,
  considerFrom,
  examinationOn,
  examinationsBy,
  extendedTo,
  isAgainst,
  isTrained,
  meetingAfterNotice,
  monthsIn,
  type Motion,
  motionIn,
  motionInWords,
  namedIn,
  settlementBy,
} from './membership/admission.ts'
export { dated, probationEnds, probationExtendedUntil, talkBy, targetFrom, remindOn } from './deadlines.ts'
export { addDays, addMonths, addYears, formatDay, dayOf, daysFrom, endOfMonth, isDay } from './dates.ts'
export {
  activityOf,
  type Circumstances,
  dutiesOf,
  kindFor,
  kindsWithDuties,
  lookAgainOn,
  type OnRecord,
  type OwedDuty,
  recordsLookedAt,
} from './party-life/duties.ts'
export {
  declaredAmiss,
  duesCategories,
  type DuesCategory,
  type DuesMonth,
  duesMonths,
  fenOf,
  fixedDues,
  inCapitals,
  inYuan,
  lastMonthAhead,
  monthAfter,
  monthlyDues,
  type MonthPart,
  monthsInWords,
  paidThrough,
  toPay,
  voluntaryDues,
} from './membership/dues.ts'
export { type Given, standingOut, whatChanged } from './appraisal/calibration.ts'
export { tooPersonal } from './desensitised.ts'
export { SeededRandom } from './seededRandom.ts'
export { drawPanels, drawReplacement } from './appraisal/panels.ts'
export { solveSchedule } from './appraisal/schedule.ts'
export { clashes, clockOf, expertHours, momentOn, type Placed, scheduleAround, startsOf } from './appraisal/sittings.ts'
export { committeesOf } from './directory/terms.ts'
export { leastCandidates } from './membership/candidates.ts'
export { committeeAdvice, electionTiming, extensionOf } from './membership/electionDays.ts'
export {
  type Counted,
  judgeCount,
  judgeFewer,
  judgeSitting,
  type Round,
  type Tally,
  tellersAmiss,
  toWin,
} from './membership/electionCount.ts'
export {
  type Course,
  courseOf,
  type Happening,
  type Plan,
  roundsAhead,
  type Sitting,
  type Slate,
  slateAmiss,
  tellersAmong,
} from './membership/electionCourse.ts'
export { byStrokes } from './membership/strokes.ts'
export { type GatheringKind, gatheringKinds, isForSome, kindOf } from './party-life/gatheringKinds.ts'
export { helpFor } from './party-life/dutiesHelp.ts'
export { type GatheringState, isAhead, isGoing, isOver, isSettled } from './party-life/phases.ts'
export { canCarry, cheapestWay, type Way, wayInWords } from './party-life/dutiesSuggestion.ts'
export { checkCharacter, checkIdentityNumber, isCreditCode, maskIdentity, maskPhone } from './identity.ts'
export { type Advice, earlierRecords, proposedEnd, recordAdvice, textOf } from './party-life/check.ts'
export { committeeQuorum, electionQuorum, isFew, meetingQuorum, readVerdict, withoutQuorum } from './party-life/quorum.ts'
export {
  departureAmiss,
  endAmiss,
  heldAmiss,
  isLateEntry,
  type Violation,
  planAmiss,
  rollAmiss,
  timesAmiss,
  visitAmiss,
} from './party-life/violations.ts'
export { decidersAt, isOfCommittee, liveVerdicts, verdictOn, whenHeld } from './party-life/verdicts.ts'
export { type Deciders, type Heads, headsOf, judgeVote, papersSentence, votesAmiss } from './party-life/quorumVote.ts'
export {
  ballotsToCount,
  excellentQuota,
  gradeIsNoDecision,
  politicalBirthday,
  preparationSteps,
  talksAsked,
  votesToShow,
} from './party-life/reviews.ts'
export { type Parameter, parametersOf, paramsInWords, valueInWords, withParameter } from './parameters.ts'
export { provisionAmiss } from './provision.ts'
export { ageBandOf, ageBands, explainYear, lockBy, yearEnd } from './membership/statistics.ts'
export { rightsOf } from './directory/rights.ts'
export {
  allRules,
  count,
  nationalDefault,
  findRule,
  fingerprintOf,
  holdsArea,
  holdWordings,
  type LocalWording,
  type Rule,
  rule,
  type LocalizedText,
  spansOf,
  versionOf,
  type RuleContext,
  within,
  withinEach,
  wordingOf,
} from './rule.ts'
export { inHours, type Learned, learningOf, minutesInYear, minutesThatCount, tenthsOf } from './party-life/study.ts'
export { citationIn, cite, citationOf, inChinese, setCitingProvince } from './cite.ts'
export { arrange, type Arrangement, betterDay, type ProposedAddition, type ProposedGathering } from './party-life/arrange.ts'
export { type Clash, clashesOf, sittingOf, type Surroundings } from './party-life/arrangeClash.ts'
export { type KnownGathering, peopleOf } from './party-life/arrangeNeeds.ts'
export { agendaFor, lectureBy, lecturerIn } from './party-life/arrangeWords.ts'
export { addWorkingDays, type CalendarDay, calendarEdition, calendarOf, springFestival, workDay, worksOn } from './calendar.ts'
export { calendarChanges, changesBetween, isPublished } from './workdays.ts'
export { type HolidaySchedule, setEnteredSchedules } from './enteredSchedules.ts'
export { findHolidaySchedule, holidayScheduleProblems, parseHolidayNotice } from './holidaySchedule.ts'
export { defaultReason, rulesOfProvince } from './defaults.ts'
export { marketInWords } from './calendarMarket.ts'
export { daysOfSeries, habitsOf, proposeYear, seriesDayInWords } from './party-life/year.ts'
export { departureAdvice, groupDeparture, homeSeason, lookingFor, passValidUntil, stillToTry, waysToLook } from './party-life/floating.ts'
export { type Credit, creditOf, overlapSentence, type TookPart } from './party-life/floatCredits.ts'
export { type FloatClock, floatClockRules, floatClocks, type FloatFacts } from './party-life/floatClocks.ts'
export {
  type FloatAction,
  floatActions,
  type FloatField,
  type FloatMove,
  type FloatSide,
  type FloatState,
  floatStates,
  floatStateWords,
  floatStep,
  floatSteps,
  floatStepsOf,
  isAnothers,
  isAway,
  type PassState,
} from './party-life/floatSteps.ts'
export { abroadSuspensionFrom, appealBy, droppedOutFrom, mendedBy } from './membership/standing.ts'
export { type Deadline, removalFrom, suspensionFrom } from './deadlines.ts'
export { reckonAge } from './directory/threeAges.ts'
export { letterValidity, receiptBy, yearsOld } from './membership/transfer.ts'
export {
  type Band,
  bandOf,
  fullMarks,
  formatPoints,
  isExtreme,
  leastScores,
  type Marks,
  type Measured,
  panelMean,
  reckon,
  standsOut,
} from './appraisal/scoring.ts'
export { differences, explain, type Finding, isMet, proposedWords, type ToldLine, valueFor } from './appraisal/feedback.ts'
export { blinded, conflictOf, nameLeftIn } from './appraisal/judging.ts'
export * from './deprecated.ts'
