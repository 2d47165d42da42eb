/**
 * Runs the test vectors in Node (vitest) and in Chromium (`web/e2e/vectors.test.ts` bundles this file). Use only `test`, `test.each` and
 * `toEqual` here.
 */
import { expect, test } from 'vitest'
import { admissionDay, admissionDays, admissionVote, admissionVotes } from './membership/admission.vectors.ts'
import { minCandidates } from './membership/candidates.ts'
import { addMonths, dayOf } from './dates.ts'
import {
  probationEnds,
  probationExtendedUntil,
  electionReminderDay,
  earliestRemovalDay,
  earliestSuspensionDay,
  applicantTalkDeadline,
  earliestTargetDay,
} from './deadlines.ts'
import {
  runMonthlyVector,
  monthlyVectors,
  runPayingVector,
  payingVectors,
  runVoluntaryVector,
  voluntaryVectors,
} from './membership/dues.vectors.ts'
import { type DutyContext, calculateDuties, type RecordedSegment } from './party-life/duties.ts'
import { suggestForDuty, formatDutySuggestion } from './party-life/dutiesSuggestion.ts'
import * as election from './membership/election.vectors.ts'
import { checkIdentityNumber, isCreditCode } from './identity.ts'
import { admissionQuorum, committeeQuorum, electionQuorum, meetingQuorum, evaluateResolution } from './party-life/quorum.ts'
import { earliestDecisionDay, standingVectors } from './membership/standing.vectors.ts'
import { ageVectors, runAgeVector, runYearVector, yearVectors } from './membership/statistics.vectors.ts'
import { runLetterVector, letterVectors, runReceiptVector, receiptVectors } from './membership/transfer.vectors.ts'

const at = '532530'
const when = { on: '2026-03-10', at }

test('letter validity and receipt deadlines match the vectors', () => {
  expect(letterVectors.map(runLetterVector)).toEqual(letterVectors.map(({ gives }) => gives))
  expect(receiptVectors.map(runReceiptVector)).toEqual(receiptVectors.map(({ gives }) => gives))
})

test.each(election.quorumVectors)('%i voters need %i to elect, %i to meet, %i to pass', (n, elect, meet, pass) => {
  const all = { eligible: n, present: n }
  expect([electionQuorum(all, when).need, meetingQuorum(all, when).need, committeeQuorum(all, when).need]).toEqual([elect, meet, meet])
  expect([admissionQuorum(all, when).need, evaluateResolution({ eligible: n, agree: n }, when).need]).toEqual([pass, pass])
  const enough = (present: number) =>
    [electionQuorum, meetingQuorum, admissionQuorum].map((judge) => judge({ eligible: n, present }, when).met)
  expect(enough(elect - 1)[0]).toEqual(false)
  expect(enough(meet - 1)[1]).toEqual(false)
  expect(enough(pass - 1)[2]).toEqual(false)
})

test('candidates must exceed seats by a fifth, and by at least one', () => {
  expect(election.candidateVectors.map(([seats]) => [seats, minCandidates(seats, when).need])).toEqual(election.candidateVectors)
})

test.each(election.countVectors.map((vector) => [vector.name, vector] as const))('election count: %s', (_name, vector) => {
  expect(election.runCountVector(vector)).toEqual(vector.gives)
})

test('election quorums, dates and ballot order match the vectors', () => {
  expect(election.sittingVectors.map(election.runSittingVector)).toEqual(election.sittingVectors.map((vector) => vector.slice(4)))
  expect(election.electionDayVectors.map(election.runElectionDayVector)).toEqual(election.electionDayVectors.map((vector) => vector[3]))
  expect(election.nameOrderVectors.map(election.runNameOrderVector)).toEqual(election.nameOrderVectors)
})

test('calculates admission, suspension, removal and reminder dates', () => {
  expect(applicantTalkDeadline('2025-01-31', at).day).toEqual('2025-02-28')
  expect(earliestTargetDay('2025-03-10', at).day).toEqual('2026-03-10')
  expect(probationEnds('2026-06-30', at).day).toEqual('2027-06-30')
  const extended = probationExtendedUntil('2026-06-30', at)
  expect([extended.earliest, extended.latest]).toEqual(['2027-12-30', '2028-06-30'])
  expect(earliestSuspensionDay('2026-01-15', at).day).toEqual('2026-07-15')
  expect(earliestRemovalDay('2026-08-01', at).day).toEqual('2028-08-01')
  expect(electionReminderDay('2029-05-20', { on: '2028-11-20', at }).day).toEqual('2028-11-20')
})

test.each(standingVectors)('%s counted from %s is allowed from %s', (what, since, first) => {
  expect(earliestDecisionDay(what, since, at)).toEqual(first)
})
test.each(monthlyVectors)('monthly dues for %s with a declared amount of %s', (category, declared, ...is) =>
  expect(runMonthlyVector(category, declared)).toEqual(is),
)
test.each(payingVectors)('dues to pay: %s', (_name, vector) => expect(runPayingVector(vector)).toEqual(vector.is))
test.each(voluntaryVectors)('destination and receipt text of a voluntary payment of %s yuan', (given, ...is) =>
  expect(runVoluntaryVector(given)).toEqual(is),
)

test('age bands and the change from the previous year match the vectors', () => {
  expect(ageVectors.map(runAgeVector)).toEqual(ageVectors.map(({ band }) => band))
  expect(yearVectors.map(runYearVector)).toEqual(yearVectors.map(({ says }) => says))
})

test.each(admissionDays)('admission: %s from %s is %s', (what, from, day) => {
  expect(admissionDay(what, from)).toEqual(day)
})

test.each(admissionVotes)(
  'admission with six voters, %i present, %i in favour and %i written opinions passes: %s',
  (present, agree, written, passed) => {
    expect(admissionVote(present, agree, written)).toEqual(passed)
  },
)

test('accepts valid identity numbers, and rejects a wrong date or check character', () => {
  const numbers = ['530000190001010002', '530000190001010010', '530628190002290025', '530000190001010003']
  expect(numbers.map((number) => checkIdentityNumber(number).ok)).toEqual([true, true, false, false])
})

test('validates credit codes, including a remainder of zero', () => {
  const codes = ['91350100M000100Y43', '91110000101623741K', '115300000000000020', '91350100M000100Y44', '91350100M000100Y4']
  expect(codes.map(isCreditCode)).toEqual([true, true, true, false, false])
})

test('dates use Asia/Shanghai in any device time zone', () => {
  expect([dayOf(new Date('2026-03-31T15:59:59Z')), dayOf(new Date('2026-03-31T16:00:00Z'))]).toEqual(['2026-03-31', '2026-04-01'])
  expect(addMonths('2024-01-31', 1)).toEqual('2024-02-29')
})

const branch: DutyContext = {
  county: at,
  kind: 'BRANCH',
  units: [],
  establishedOn: '2010-07-01',
  dissolvedOn: null,
  term: { startOn: '2024-05-20', nominalEndOn: '2029-05-20', extendedTo: null, seats: [{ role: '书记' }, { role: '组织委员' }] },
  counts: { full: 11, all: 11 },
  committees: [{ from: '2024-05-20', until: null }],
  groups: [],
  exceptions: [],
  recordsFrom: '2010-07-01',
}
const recordedSegment = (kind: string, heldOn: string, more: Partial<RecordedSegment> = {}): RecordedSegment => ({
  gatheringId: `${kind} ${heldOn}`,
  groupId: null,
  kind,
  heldOn,
  valid: true,
  lateEntry: false,
  ...more,
})

test("calculates a branch's duty states from its first-quarter records", () => {
  const record = [
    recordedSegment('THEME_DAY', '2026-01-05'),
    recordedSegment('THEME_DAY', '2026-02-05', { lateEntry: true }),
    recordedSegment('GENERAL_MEETING', '2026-03-20', { valid: false }),
    recordedSegment('COMMITTEE_MEETING', '2026-03-02'),
  ]
  const states = (today: string) =>
    calculateDuties(branch, record, today)
      .filter(({ period }) => ['2026-01', '2026-02', '2026-03', '2026-Q1'].includes(period))
      .map(({ ruleId, period, state, done }) => `${ruleId} ${period} ${state} ${done}`)
  expect(states('2026-03-25')).toEqual([
    'MEET-GENERAL 2026-Q1 DUE_SOON 0',
    'MEET-COMMITTEE 2026-01 MISSED 0',
    'MEET-COMMITTEE 2026-02 MISSED 0',
    'MEET-COMMITTEE 2026-03 MET 1',
    'MEET-THEME 2026-01 MET 1',
    'MEET-THEME 2026-02 MET_LATE_ENTRY 1',
    'MEET-THEME 2026-03 DUE_SOON 0',
  ])
  const general = calculateDuties(branch, record, '2026-03-25').find(
    ({ ruleId, period }) => ruleId === 'MEET-GENERAL' && period === '2026-Q1',
  )
  expect(general?.sentence.zh).toEqual(
    '2026年第一季度应召开支部党员大会1次，已有0次，另有1次因到会人数不足不计入，尚缺1次，请于2026年3月31日前完成。《中国共产党支部工作条例（试行）》第十一条',
  )
})

const march = { periodStart: '2026-03-01', periodEnd: '2026-03-31' }
const planned = (title: string, day: string, kinds: string[], state = 'PLANNED') => ({ title, day, kinds, state })
const general = { zh: '召开支部党员大会', en: 'general meeting' }

test.each([
  ['nothing is planned', [], '暂无可合并的活动，建议于3月28日召开支部党员大会。'],
  ['no Saturday is left', [], '暂无可合并的活动，建议于3月31日召开支部党员大会。', '2026-03-28'],
  ['a theme day is planned', [planned('三月主题党日', '2026-03-28', ['THEME_DAY'])], '建议与3月28日“三月主题党日”合并召开。'],
  [
    'only a committee meeting is planned',
    [planned('支委会', '2026-03-28', ['COMMITTEE_MEETING'])],
    '暂无可合并的活动，建议于3月28日召开支部党员大会。',
  ],
  [
    'the theme day comes after the period',
    [planned('四月主题党日', '2026-04-05', ['THEME_DAY'])],
    '暂无可合并的活动，建议于3月28日召开支部党员大会。',
  ],
  [
    'the theme day was cancelled',
    [planned('主题党日', '2026-03-28', ['THEME_DAY'], 'CANCELLED')],
    '暂无可合并的活动，建议于3月28日召开支部党员大会。',
  ],
  [
    'the meeting is already planned',
    [planned('党员大会', '2026-03-30', ['GENERAL_MEETING'])],
    '已列入3月30日“党员大会”，会议记录确认后即完成。',
  ],
  [
    'the record awaits confirmation',
    [planned('党员大会', '2026-03-12', ['GENERAL_MEETING'], 'DRAFT_MINUTES')],
    '3月12日“党员大会”的会议记录确认后即完成。',
  ],
] as const)('suggests the easiest way to meet a duty when %s', (...[, gatherings, zh, today = '2026-03-24']) => {
  expect(formatDutySuggestion(suggestForDuty({ kind: 'GENERAL_MEETING', ...march }, gatherings, today), general).zh).toEqual(zh)
})
