/** The names that these exports had in earlier releases, for code outside this repository. */
import { nationalDefault, rule } from './rule.ts'

/** @deprecated Use `formatDay`. */
export { formatDay as dayInWords } from './dates.ts'
/** @deprecated Use `SeededRandom`. */
export { SeededRandom as Dice } from './seededRandom.ts'
/** @deprecated Use `nationalDefault`. */
export { nationalDefault as everywhere } from './rule.ts'
/** @deprecated Use `formatPoints`. */
export { formatPoints as inPoints } from './appraisal/scoring.ts'
/** @deprecated Use `Violation`. */
export type { Violation as Misfit } from './party-life/violations.ts'
/** @deprecated Use `LocalizedText`. */
export type { LocalizedText as Sentence } from './rule.ts'
/** @deprecated Use `RuleContext`. */
export type { RuleContext as When } from './rule.ts'
/** @deprecated Use `ruleInteger`. */
export { ruleInteger as count } from './rule.ts'
/** @deprecated Use `tracingMethods`. */
export { tracingMethods as lookingFor } from './party-life/floating.ts'
/** @deprecated Use `findGatheringKind`. */
export { findGatheringKind as kindOf } from './party-life/gatheringKinds.ts'
/** @deprecated Use `countDaysInclusive`. */
export { countDaysInclusive as daysFrom } from './dates.ts'
/** @deprecated Use `formatDayWithYear`. */
export { formatDayWithYear as dated } from './deadlines.ts'
/** @deprecated Use `isOutlierMark`. */
export { isOutlierMark as standsOut } from './appraisal/scoring.ts'
/** @deprecated Use `ScoreSubmission`. */
export type { ScoreSubmission as Given } from './appraisal/calibration.ts'
/** @deprecated Use `findOutlierMarks`. */
export { findOutlierMarks as standingOut } from './appraisal/calibration.ts'
/** @deprecated Use `listMarkChanges`. */
export { listMarkChanges as whatChanged } from './appraisal/calibration.ts'
/** @deprecated Use `MeasuredValues`. */
export type { MeasuredValues as Measured } from './appraisal/scoring.ts'
/** @deprecated Use `calculateScore`. */
export { calculateScore as reckon } from './appraisal/scoring.ts'
/** @deprecated Use `IndicatorOverride`. */
export type { IndicatorOverride as Finding } from './appraisal/feedback.ts'
/** @deprecated Use `IndicatorFeedback`. */
export type { IndicatorFeedback as ToldLine } from './appraisal/feedback.ts'
/** @deprecated Use `isIndicatorMet`. */
export { isIndicatorMet as isMet } from './appraisal/feedback.ts'
/** @deprecated Use `valueForPoints`. */
export { valueForPoints as valueFor } from './appraisal/feedback.ts'
/** @deprecated Use `buildFeedback`. */
export { buildFeedback as explain } from './appraisal/feedback.ts'
/** @deprecated Use `draftFeedbackText`. */
export { draftFeedbackText as proposedWords } from './appraisal/feedback.ts'
/** @deprecated Use `describeResultChanges`. */
export { describeResultChanges as differences } from './appraisal/feedback.ts'
/** @deprecated Use `redactApplicant`. */
export { redactApplicant as blinded } from './appraisal/judging.ts'
/** @deprecated Use `findReviewerConflict`. */
export { findReviewerConflict as conflictOf } from './appraisal/judging.ts'
/** @deprecated Use `findUnredactedName`. */
export { findUnredactedName as nameLeftIn } from './appraisal/judging.ts'
/** @deprecated Use `findScheduleClashes`. */
export { findScheduleClashes as clashes } from './appraisal/sessionTimes.ts'
/** @deprecated Use `ScheduledSession`. */
export type { ScheduledSession as Placed } from './appraisal/sessionTimes.ts'
/** @deprecated Use `isWorkingDay`. */
export { isWorkingDay as worksOn } from './calendar.ts'
/** @deprecated Use `formatShanghaiTime`. */
export { formatShanghaiTime as clockOf } from './appraisal/sessionTimes.ts'
/** @deprecated Use `listSessionStarts`. */
export { listSessionStarts as startsOf } from './appraisal/sessionTimes.ts'
/** @deprecated Use `minPanelScores`. */
export { minPanelScores as leastScores } from './appraisal/scoring.ts'
/** @deprecated Use `isExtremeMark`. */
export { isExtremeMark as isExtreme } from './appraisal/scoring.ts'
/** @deprecated Use `buildScheduleContext`. */
export { buildScheduleContext as scheduleAround } from './appraisal/sessionTimes.ts'
/** @deprecated Use `toChineseNumeral`. */
export { toChineseNumeral as inChinese } from './cite.ts'
/** @deprecated Use `formatMarket`. */
export { formatMarket as marketInWords } from './calendarMarket.ts'
/** @deprecated Use `citeRuleVersion`. */
export { citeRuleVersion as citationIn } from './cite.ts'
/** @deprecated Use `electionReminderDay`. */
export { electionReminderDay as remindOn } from './deadlines.ts'
/** @deprecated Use `earliestRemovalDay`. */
export { earliestRemovalDay as removalFrom } from './deadlines.ts'
/** @deprecated Use `earliestSuspensionDay`. */
export { earliestSuspensionDay as suspensionFrom } from './deadlines.ts'
/** @deprecated Use `applicantTalkDeadline`. */
export { applicantTalkDeadline as talkBy } from './deadlines.ts'
/** @deprecated Use `earliestTargetDay`. */
export { earliestTargetDay as targetFrom } from './deadlines.ts'
/** @deprecated Use `checkForPersonalData`. */
export { checkForPersonalData as tooPersonal } from './personalData.ts'
/** @deprecated Use `hasSizeThreshold`. */
export { hasSizeThreshold as isSized } from './directory/findings.ts'
/** @deprecated Use `committeePeriods`. */
export { committeePeriods as committeesOf } from './directory/terms.ts'
/** @deprecated Use `verifyAge`. */
export { verifyAge as reckonAge } from './directory/threeAges.ts'
/** @deprecated Use `earliestApplicationDay`. */
export { earliestApplicationDay as adultFrom } from './membership/admission.ts'
/** @deprecated Use `admissionApprovalDeadline`. */
export { admissionApprovalDeadline as approvalBy } from './membership/admission.ts'
/** @deprecated Use `applicantReminderDay`. */
export { applicantReminderDay as considerFrom } from './membership/admission.ts'
/** @deprecated Use `countExaminationsDue`. */
export { countExaminationsDue as examinationsBy } from './membership/admission.ts'
/** @deprecated Use `extendedProbationEnd`. */
export { extendedProbationEnd as extendedTo } from './membership/admission.ts'
/** @deprecated Use `isNegativeMotion`. */
export { isNegativeMotion as isAgainst } from './membership/admission.ts'
/** @deprecated Use `checkTrainingLength`. */
export { checkTrainingLength as isTrained } from './membership/admission.ts'
/** @deprecated Use `parseExtensionMonths`. */
export { parseExtensionMonths as monthsIn } from './membership/admission.ts'
/** @deprecated Use `parseMotion`. */
export { parseMotion as motionIn } from './membership/admission.ts'
/** @deprecated Use `formatMotion`. */
export { formatMotion as motionInWords } from './membership/admission.ts'
/** @deprecated Use `findNamesInTitle`. */
export { findNamesInTitle as namedIn } from './membership/admission.ts'
/** @deprecated Use `probationApprovalDeadline`. */
export { probationApprovalDeadline as settlementBy } from './membership/admission.ts'
/** @deprecated Use `DutyContext`. */
export type { DutyContext as Circumstances } from './party-life/duties.ts'
/** @deprecated Use `calculateDuties`. */
export { calculateDuties as dutiesOf } from './party-life/duties.ts'
/** @deprecated Use `gatheringKindForRule`. */
export { gatheringKindForRule as kindFor } from './party-life/duties.ts'
/** @deprecated Use `nextRecalculationDay`. */
export { nextRecalculationDay as lookAgainOn } from './party-life/duties.ts'
/** @deprecated Use `RecordedSegment`. */
export type { RecordedSegment as OnRecord } from './party-life/duties.ts'
/** @deprecated Use `CalculatedDuty`. */
export type { CalculatedDuty as OwedDuty } from './party-life/duties.ts'
/** @deprecated Use `dutyRecordRange`. */
export { dutyRecordRange as recordsLookedAt } from './party-life/duties.ts'
/** @deprecated Use `validateDuesDeclaration`. */
export { validateDuesDeclaration as declaredAmiss } from './membership/dues.ts'
/** @deprecated Use `parseYuanToFen`. */
export { parseYuanToFen as fenOf } from './membership/dues.ts'
/** @deprecated Use `formatFinancialNumerals`. */
export { formatFinancialNumerals as inCapitals } from './membership/dues.ts'
/** @deprecated Use `formatFenAsYuan`. */
export { formatFenAsYuan as inYuan } from './membership/dues.ts'
/** @deprecated Use `lastPayableMonth`. */
export { lastPayableMonth as lastMonthAhead } from './membership/dues.ts'
/** @deprecated Use `formatMonthRange`. */
export { formatMonthRange as monthsInWords } from './membership/dues.ts'
/** @deprecated Use `calculatePaymentDue`. */
export { calculatePaymentDue as toPay } from './membership/dues.ts'
/** @deprecated Use `minCandidates`. */
export { minCandidates as leastCandidates } from './membership/candidates.ts'
/** @deprecated Use `recommendCommitteeSize`. */
export { recommendCommitteeSize as committeeAdvice } from './membership/electionDays.ts'
/** @deprecated Use `checkTermExtension`. */
export { checkTermExtension as extensionOf } from './membership/electionDays.ts'
/** @deprecated Use `CountResult`. */
export type { CountResult as Counted } from './membership/electionCount.ts'
/** @deprecated Use `evaluateCount`. */
export { evaluateCount as judgeCount } from './membership/electionCount.ts'
/** @deprecated Use `evaluateSeatReduction`. */
export { evaluateSeatReduction as judgeFewer } from './membership/electionCount.ts'
/** @deprecated Use `evaluateSitting`. */
export { evaluateSitting as judgeSitting } from './membership/electionCount.ts'
/** @deprecated Use `validateTellers`. */
export { validateTellers as tellersAmiss } from './membership/electionCount.ts'
/** @deprecated Use `describeVotesToWin`. */
export { describeVotesToWin as toWin } from './membership/electionCount.ts'
/** @deprecated Use `ElectionProgress`. */
export type { ElectionProgress as Course } from './membership/electionProgress.ts'
/** @deprecated Use `getElectionProgress`. */
export { getElectionProgress as courseOf } from './membership/electionProgress.ts'
/** @deprecated Use `ElectionEvent`. */
export type { ElectionEvent as Happening } from './membership/electionProgress.ts'
/** @deprecated Use `remainingRounds`. */
export { remainingRounds as roundsAhead } from './membership/electionProgress.ts'
/** @deprecated Use `validateSlate`. */
export { validateSlate as slateAmiss } from './membership/electionProgress.ts'
/** @deprecated Use `listEligibleTellers`. */
export { listEligibleTellers as tellersAmong } from './membership/electionProgress.ts'
/** @deprecated Use `compareByStrokes`. */
export { compareByStrokes as byStrokes } from './membership/strokes.ts'
/** @deprecated Use `hasLimitedAudience`. */
export { hasLimitedAudience as isForSome } from './party-life/gatheringKinds.ts'
/** @deprecated Use `suggestHelp`. */
export { suggestHelp as helpFor } from './party-life/dutiesHelp.ts'
/** @deprecated Use `isGatheringUpcoming`. */
export { isGatheringUpcoming as isAhead } from './party-life/phases.ts'
/** @deprecated Use `isGatheringUnderway`. */
export { isGatheringUnderway as isGoing } from './party-life/phases.ts'
/** @deprecated Use `isGatheringFinished`. */
export { isGatheringFinished as isOver } from './party-life/phases.ts'
/** @deprecated Use `isGatheringConfirmed`. */
export { isGatheringConfirmed as isSettled } from './party-life/phases.ts'
/** @deprecated Use `canAddKinds`. */
export { canAddKinds as canCarry } from './party-life/dutiesSuggestion.ts'
/** @deprecated Use `suggestForDuty`. */
export { suggestForDuty as cheapestWay } from './party-life/dutiesSuggestion.ts'
/** @deprecated Use `DutySuggestion`. */
export type { DutySuggestion as Way } from './party-life/dutiesSuggestion.ts'
/** @deprecated Use `formatDutySuggestion`. */
export { formatDutySuggestion as wayInWords } from './party-life/dutiesSuggestion.ts'
/** @deprecated Use `comparedRecordCount`. */
export { comparedRecordCount as earlierRecords } from './party-life/recordCheck.ts'
/** @deprecated Use `joinRecordText`. */
export { joinRecordText as textOf } from './party-life/recordCheck.ts'
/** @deprecated Use `isLowAttendance`. */
export { isLowAttendance as isFew } from './party-life/quorum.ts'
/** @deprecated Use `classifyVerdict`. */
export { classifyVerdict as readVerdict } from './party-life/quorum.ts'
/** @deprecated Use `describeAttendance`. */
export { describeAttendance as withoutQuorum } from './party-life/quorum.ts'
/** @deprecated Use `validateDepartureDates`. */
export { validateDepartureDates as departureAmiss } from './party-life/violations.ts'
/** @deprecated Use `validatePlannedEnd`. */
export { validatePlannedEnd as endAmiss } from './party-life/violations.ts'
/** @deprecated Use `validateRecordBasics`. */
export { validateRecordBasics as heldAmiss } from './party-life/violations.ts'
/** @deprecated Use `validateGatheringPlan`. */
export { validateGatheringPlan as planAmiss } from './party-life/violations.ts'
/** @deprecated Use `validateAgainstRoster`. */
export { validateAgainstRoster as rollAmiss } from './party-life/violations.ts'
/** @deprecated Use `validateActualTimes`. */
export { validateActualTimes as timesAmiss } from './party-life/violations.ts'
/** @deprecated Use `validateVisitDate`. */
export { validateVisitDate as visitAmiss } from './party-life/violations.ts'
/** @deprecated Use `votingBodyOf`. */
export { votingBodyOf as decidersAt } from './party-life/verdicts.ts'
/** @deprecated Use `isCommitteeMeeting`. */
export { isCommitteeMeeting as isOfCommittee } from './party-life/verdicts.ts'
/** @deprecated Use `evaluateSegment`. */
export { evaluateSegment as verdictOn } from './party-life/verdicts.ts'
/** @deprecated Use `gatheringRuleContext`. */
export { gatheringRuleContext as whenHeld } from './party-life/verdicts.ts'
/** @deprecated Use `VotingBody`. */
export type { VotingBody as Deciders } from './party-life/quorumVote.ts'
/** @deprecated Use `RosterCounts`. */
export type { RosterCounts as Heads } from './party-life/quorumVote.ts'
/** @deprecated Use `countRoster`. */
export { countRoster as headsOf } from './party-life/quorumVote.ts'
/** @deprecated Use `evaluateVote`. */
export { evaluateVote as judgeVote } from './party-life/quorumVote.ts'
/** @deprecated Use `describeBallotCounts`. */
export { describeBallotCounts as papersSentence } from './party-life/quorumVote.ts'
/** @deprecated Use `validateVoteCounts`. */
export { validateVoteCounts as votesAmiss } from './party-life/quorumVote.ts'
/** @deprecated Use `minBallotsToCount`. */
export { minBallotsToCount as ballotsToCount } from './party-life/reviews.ts'
/** @deprecated Use `gradeDisclaimer`. */
export { gradeDisclaimer as gradeIsNoDecision } from './party-life/reviews.ts'
/** @deprecated Use `checkTalkRequirements`. */
export { checkTalkRequirements as talksAsked } from './party-life/reviews.ts'
/** @deprecated Use `minVotesToShow`. */
export { minVotesToShow as votesToShow } from './party-life/reviews.ts'
/** @deprecated Use `formatRuleParameters`. */
export { formatRuleParameters as paramsInWords } from './parameters.ts'
/** @deprecated Use `formatParameterValue`. */
export { formatParameterValue as valueInWords } from './parameters.ts'
/** @deprecated Use `validateRuleOverride`. */
export { validateRuleOverride as provisionAmiss } from './provision.ts'
/** @deprecated Use `explainMembershipChange`. */
export { explainMembershipChange as explainYear } from './membership/statistics.ts'
/** @deprecated Use `statisticsLockDeadline`. */
export { statisticsLockDeadline as lockBy } from './membership/statistics.ts'
/** @deprecated Use `areaContains`. */
export { areaContains as holdsArea } from './rule.ts'
/** @deprecated Use `setRuleOverrides`. */
export { setRuleOverrides as holdWordings } from './rule.ts'
/** @deprecated Use `RuleOverride`. */
export type { RuleOverride as LocalWording } from './rule.ts'
/** @deprecated Use `ruleVersionTable`. */
export { ruleVersionTable as spansOf } from './rule.ts'
/** @deprecated Use `lowerFirstLetter`. */
export { lowerFirstLetter as within } from './rule.ts'
/** @deprecated Use `lowerFirstLetters`. */
export { lowerFirstLetters as withinEach } from './rule.ts'
/** @deprecated Use `findRuleVersion`. */
export { findRuleVersion as wordingOf } from './rule.ts'
/** @deprecated Use `formatStudyHours`. */
export { formatStudyHours as inHours } from './party-life/study.ts'
/** @deprecated Use `StudyCredit`. */
export type { StudyCredit as Learned } from './party-life/study.ts'
/** @deprecated Use `calculateStudyProgress`. */
export { calculateStudyProgress as learningOf } from './party-life/study.ts'
/** @deprecated Use `classMinutesInYear`. */
export { classMinutesInYear as minutesInYear } from './party-life/study.ts'
/** @deprecated Use `creditedStudyMinutes`. */
export { creditedStudyMinutes as minutesThatCount } from './party-life/study.ts'
/** @deprecated Use `toStudyHourTenths`. */
export { toStudyHourTenths as tenthsOf } from './party-life/study.ts'
/** @deprecated Use `arrangeGatherings`. */
export { arrangeGatherings as arrange } from './party-life/arrange.ts'
/** @deprecated Use `findBetterDay`. */
export { findBetterDay as betterDay } from './party-life/arrange.ts'
/** @deprecated Use `findDayClashes`. */
export { findDayClashes as clashesOf } from './party-life/arrangeClash.ts'
/** @deprecated Use `meetingSlotOf`. */
export { meetingSlotOf as sittingOf } from './party-life/arrangeClash.ts'
/** @deprecated Use `PlanningContext`. */
export type { PlanningContext as Surroundings } from './party-life/arrangeClash.ts'
/** @deprecated Use `gatheringAudience`. */
export { gatheringAudience as peopleOf } from './party-life/arrangeNeeds.ts'
/** @deprecated Use `formatLectureItem`. */
export { formatLectureItem as lectureBy } from './party-life/arrangeMessages.ts'
/** @deprecated Use `parseLecturer`. */
export { parseLecturer as lecturerIn } from './party-life/arrangeMessages.ts'
/** @deprecated Use `formatSeriesDay`. */
export { formatSeriesDay as seriesDayInWords } from './party-life/year.ts'
/** @deprecated Use `groupDepartureAdvice`. */
export { groupDepartureAdvice as groupDeparture } from './party-life/floating.ts'
/** @deprecated Use `untriedTracingMethods`. */
export { untriedTracingMethods as stillToTry } from './party-life/floating.ts'
/** @deprecated Use `minTracingMethods`. */
export { minTracingMethods as waysToLook } from './party-life/floating.ts'
/** @deprecated Use `adviseOnOverlap`. */
export { adviseOnOverlap as overlapSentence } from './party-life/floatCredits.ts'
/** @deprecated Use `FloatParticipation`. */
export type { FloatParticipation as TookPart } from './party-life/floatCredits.ts'
/** @deprecated Use `FloatTransition`. */
export type { FloatTransition as FloatMove } from './party-life/floatSteps.ts'
/** @deprecated Use `floatStateLabels`. */
export { floatStateLabels as floatStateWords } from './party-life/floatSteps.ts'
/** @deprecated Use `findFloatTransition`. */
export { findFloatTransition as floatStep } from './party-life/floatSteps.ts'
/** @deprecated Use `allowedFloatActions`. */
export { allowedFloatActions as floatStepsOf } from './party-life/floatSteps.ts'
/** @deprecated Use `requiresOtherPerson`. */
export { requiresOtherPerson as isAnothers } from './party-life/floatSteps.ts'
/** @deprecated Use `dispositionAppealDeadline`. */
export { dispositionAppealDeadline as appealBy } from './membership/standing.ts'
/** @deprecated Use `correctionDeadline`. */
export { correctionDeadline as mendedBy } from './membership/standing.ts'
/** @deprecated Use `transferReceiptDeadline`. */
export { transferReceiptDeadline as receiptBy } from './membership/transfer.ts'

/** @deprecated Read `daysBefore` of the rule LIFE-RECTIFY. */
export const rectifyRemindDays = (): number[] =>
  (rule('LIFE-RECTIFY', nationalDefault).params['daysBefore'] as number[]).toSorted((a, b) => b - a)
