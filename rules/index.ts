/** The rules' door: pure functions over `rules.json`, the same on the phone, in the server and in the tests. */
export { isSized, lacksSecretary, organisationFindings } from './findings.ts'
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
} from './admission.ts'
export { dated, probationEnds, probationExtendedUntil, talkBy, targetFrom, remindOn } from './deadlines.ts'
export { addDays, addMonths, addYears, dayInWords, dayOf, daysFrom, endOfMonth, isDay } from './dates.ts'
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
} from './duties.ts'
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
} from './dues.ts'
export { type Given, standingOut, whatChanged } from './calibration.ts'
export { tooPersonal } from './desensitised.ts'
export { Dice } from './dice.ts'
export { drawPanels, drawReplacement } from './panels.ts'
export { solveSchedule } from './schedule.ts'
export { clashes, clockOf, expertHours, momentOn, type Placed, scheduleAround, startsOf } from './sittings.ts'
export { committeesOf } from './terms.ts'
export { leastCandidates } from './candidates.ts'
export { committeeAdvice, electionTiming, extensionOf } from './electionDays.ts'
export { type Counted, judgeCount, judgeFewer, judgeSitting, type Round, type Tally, tellersAmiss, toWin } from './electionCount.ts'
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
} from './electionCourse.ts'
export { byStrokes } from './strokes.ts'
export { type GatheringKind, gatheringKinds, isForSome, kindOf } from './gatheringKinds.ts'
export { helpFor } from './dutiesHelp.ts'
export { type GatheringState, isAhead, isGoing, isOver, isSettled } from './phases.ts'
export { canCarry, cheapestWay, type Way, wayInWords } from './dutiesWay.ts'
export { checkCharacter, checkIdentityNumber, isCreditCode, maskIdentity, maskPhone } from './identity.ts'
export { type Advice, earlierRecords, proposedEnd, recordAdvice, textOf } from './check.ts'
export { committeeQuorum, electionQuorum, isFew, meetingQuorum, readVerdict, withoutQuorum } from './quorum.ts'
export { departureAmiss, endAmiss, heldAmiss, isLateEntry, type Misfit, planAmiss, rollAmiss, timesAmiss, visitAmiss } from './amiss.ts'
export { decidersAt, isOfCommittee, liveVerdicts, verdictOn, whenHeld } from './verdicts.ts'
export { type Deciders, type Heads, headsOf, judgeVote, papersSentence, votesAmiss } from './quorumVote.ts'
export {
  ballotsToCount,
  excellentQuota,
  gradeIsNoDecision,
  politicalBirthday,
  preparationSteps,
  talksAsked,
  votesToShow,
} from './reviews.ts'
export { type Parameter, parametersOf, paramsInWords, valueInWords, withParameter } from './parameters.ts'
export { provisionAmiss } from './provision.ts'
export { ageBandOf, ageBands, explainYear, lockBy, yearEnd } from './statistics.ts'
export { rightsOf } from './rights.ts'
export {
  allRules,
  count,
  everywhere,
  findRule,
  fingerprintOf,
  holdsArea,
  holdWordings,
  type LocalWording,
  type Rule,
  rule,
  type Sentence,
  spansOf,
  versionOf,
  type When,
  within,
  withinEach,
  wordingOf,
} from './rule.ts'
export { inHours, type Learned, learningOf, minutesInYear, minutesThatCount, tenthsOf } from './study.ts'
export { citationIn, cite, citationOf, inChinese, setCitingProvince } from './cite.ts'
export { arrange, type Arrangement, betterDay, type ProposedAddition, type ProposedGathering } from './arrange.ts'
export { type Clash, clashesOf, sittingOf, type Surroundings } from './arrangeClash.ts'
export { type KnownGathering, peopleOf } from './arrangeNeeds.ts'
export { agendaFor, lectureBy, lecturerIn } from './arrangeWords.ts'
export { addWorkingDays, type CalendarDay, calendarEdition, calendarOf, springFestival, workDay, worksOn } from './calendar.ts'
export { calendarChanges, changesBetween, isPublished } from './workdays.ts'
export { type HolidaySchedule, setEnteredSchedules } from './enteredSchedules.ts'
export { findHolidaySchedule, holidayScheduleProblems, parseHolidayNotice } from './holidaySchedule.ts'
export { defaultReason, rulesOfProvince } from './defaults.ts'
export { marketInWords } from './calendarMarket.ts'
export { daysOfSeries, habitsOf, proposeYear, seriesDayInWords } from './year.ts'
export { departureAdvice, groupDeparture, homeSeason, lookingFor, passValidUntil, stillToTry, waysToLook } from './floating.ts'
export { type Credit, creditOf, overlapSentence, type TookPart } from './floatCredits.ts'
export { type FloatClock, floatClockRules, floatClocks, type FloatFacts } from './floatClocks.ts'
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
} from './floatSteps.ts'
export { abroadSuspensionFrom, appealBy, droppedOutFrom, mendedBy } from './standing.ts'
export { type Deadline, removalFrom, suspensionFrom } from './deadlines.ts'
export { reckonAge } from './threeAges.ts'
export { letterValidity, receiptBy, yearsOld } from './transfer.ts'
export {
  type Band,
  bandOf,
  fullMarks,
  inPoints,
  isExtreme,
  leastScores,
  type Marks,
  type Measured,
  panelMean,
  reckon,
  standsOut,
} from './scoring.ts'
export { differences, explain, type Finding, isMet, proposedWords, type ToldLine, valueFor } from './feedback.ts'
export { blinded, conflictOf, nameLeftIn } from './judging.ts'
