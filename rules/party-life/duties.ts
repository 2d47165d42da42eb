/**
 * What the rules ask of an organisation, seen from what is on record on a day. The same function on the phone and in the server:
 * rules × organisation × record × today → duties, each with the state, the count and the sentence that explains it.
 *
 * UPCOMING until the last days of the period, then DUE_SOON, and still DUE_SOON while a gathering of the period may be recorded in
 * time (MEET-LATE-ENTRY); MISSED after that. MET when enough valid segments are on record, MET_LATE_ENTRY when it takes late ones
 * to reach the number. NOT_APPLICABLE and EXEMPT say why.
 *
 * With a go-live day, periods that ended before it are left out unless something is on record in them. A period that is running on that
 * day is asked for only if at least half of it remains (DUTY-PRORATE), and is never MISSED: its meeting may be in the paper book.
 */
import { type Fraction, fractionOf, leastOf } from '../arithmetic.ts'
import { said as withSource } from '../cite.ts'
import { addDays, addMonths, daysFrom } from '../dates.ts'
import { datedFindings, type Headcount, type Measured } from '../directory/findings.ts'
import { type GatheringKind, gatheringKinds, kindNames } from './gatheringKinds.ts'
import { daysCovered, isPer, nameOfPeriod, type Per, pers, type Period, periodOf, periodsBetween, type Span } from '../periods.ts'
import { count, nationalDefault, type CitedVerdict, rule, ruled, type LocalizedText, type RuleContext, wordingsAhead } from '../rule.ts'

export type DutyState = 'NOT_APPLICABLE' | 'UPCOMING' | 'DUE_SOON' | 'MET' | 'MET_LATE_ENTRY' | 'MISSED' | 'EXEMPT'

export interface Circumstances extends Measured {
  /** First day on which it no longer exists. */
  dissolvedOn: string | null
  counts: Headcount
  /** When a 支部委员会 sat; spans do not overlap. */
  committees: readonly Span[]
  groups: readonly Span[]
  exceptions: readonly ({ ruleId: string } & Span)[]
  /** Since when it keeps its records here; what was held before may stand elsewhere. Today while it has not come yet. */
  recordsFrom: string
  /** The installation's go-live day; absent or null when it has none. */
  goLiveOn?: string | null
}

/** A confirmed segment, or a review of members that was closed. */
export interface OnRecord {
  /** Null for a review that names no gathering. */
  gatheringId: string | null
  groupId: string | null
  kind: string
  heldOn: string
  valid: boolean
  /** It counts, since no rule states how many must come, but few did. */
  few?: boolean
  lateEntry: boolean
}

export interface OwedDuty extends CitedVerdict {
  /** `2026-03`, `2026-Q1`, `2026`, or `-` for a standing duty. */
  period: string
  periodStart: string
  /** For a standing duty without a date: `forever`. */
  periodEnd: string
  state: DutyState
  required: number
  done: number
  /** The day on which enough had been held; null while it is not met. */
  metOn: string | null
  gatheringIds: string[]
}

/** The end of a duty that has none: the last day the contract knows. */
export const forever = '2199-12-31'

/** Kinds with an organisational life of their own. */
const holdMeetings = ['BRANCH', 'JOINT_BRANCH', 'TEMP_BRANCH', 'FLOATING_ORG']
/** Kinds whose duties are worth computing: those, and those with a term of office below the local committees. */
export const kindsWithDuties: readonly string[] = [...holdMeetings, 'GENERAL_BRANCH', 'GRASSROOTS_COMMITTEE']

/** Which segments meet which rule. */
const meetings = kindNames.flatMap((kind) => {
  const { duty } = gatheringKinds[kind]
  return duty === null ? [] : [{ kind, ...duty }]
})

/** The kind of segment that meets a rule; null where no meeting does (thresholds, terms of office). */
export function kindFor(ruleId: string): GatheringKind | null {
  return meetings.find((meeting) => meeting.ruleId === ruleId)?.kind ?? null
}

/** What a rule of organisational life asks for, in a few words: 开展主题党日. @throws Error on a rule that asks for no meeting */
export function activityOf(ruleId: string): LocalizedText {
  const found = meetings.find((meeting) => meeting.ruleId === ruleId)
  if (found === undefined) throw new Error(`${ruleId} asks for no meeting`)
  return found.activity
}

/** First and last day of the records the duties of this day look at. */
export function recordsLookedAt(today: string): { from: string; until: string } {
  return { from: periodOf('YEAR', firstMonth(today)).start, until: today }
}

/** First day of the oldest month that is kept. */
const firstMonth = (today: string) => addMonths(periodOf('MONTH', today).start, -count('DUTY-PERIODS', 'monthsBack', nationalDefault))

/** All duties of one organisation, in the order of rules and periods. */
export function dutiesOf(organisation: Circumstances, record: readonly OnRecord[], today: string): OwedDuty[] {
  const life = holdMeetings.includes(organisation.kind)
    ? meetings.flatMap((meeting) => {
        const held = record.filter(({ kind }) => kind === meeting.kind)
        return dutiesOfLife(organisation, meeting, held, today)
      })
    : []
  const applicable = life.filter(({ periodEnd, done }) => done > 0 || periodEnd >= (organisation.goLiveOn ?? ''))
  return [...applicable, ...standing(organisation, today)]
}

type Meeting = (typeof meetings)[number]

function dutiesOfLife(organisation: Circumstances, meeting: Meeting, held: readonly OnRecord[], today: string): OwedDuty[] {
  const { per, appliesIf } = rule(meeting.ruleId, { on: today, at: organisation.county }).params
  const periods = pers.flatMap((each) => periodsKept(each, organisation, today)).filter((period) => countsBy(meeting, period, organisation))
  if (!isPer(per) && periods.length === 0) {
    return periodsKept('YEAR', organisation, today).map((period) => uncounted(organisation, meeting, period, held))
  }
  const condition = typeof appliesIf === 'string' ? conditions[appliesIf] : undefined
  if (condition !== undefined && condition.spans(organisation).length === 0)
    return [neverApplied(organisation, meeting, condition.absent, today)]
  return periods.map((period) => judged({ organisation, meeting, period, held, condition, today }))
}

/** Was this rule counted by periods of this length when the period began? An area may have changed that. */
const countsBy = ({ ruleId }: Meeting, { per, start }: Period, { county }: Circumstances) =>
  rule(ruleId, { on: start, at: county }).params['per'] === per

/** Those periods kept on this day in which the organisation existed. */
function periodsKept(per: Per, { establishedOn, dissolvedOn }: Circumstances, today: string): Period[] {
  return calendarOf(per, today).filter(({ start, end }) => establishedOn <= end && (dissolvedOn === null || start < dissolvedOn))
}

/** Months up to the end of the quarter, quarters and years up to the end of the year: the same for everybody, so made once a day. */
function calendarOf(per: Per, today: string): readonly Period[] {
  if (made.today !== today) made = { today, calendars: new Map() }
  const known = made.calendars.get(per)
  if (known !== undefined) return known
  const until = periodOf(per === 'MONTH' ? 'QUARTER' : 'YEAR', today).end
  const calendar = periodsBetween(per, firstMonth(today), until)
  made.calendars.set(per, calendar)
  return calendar
}

let made: { today: string; calendars: Map<Per, readonly Period[]> } = { today: '', calendars: new Map() }

/** What must be there for a rule to apply, and what is said when it is not. */
interface Condition {
  spans(organisation: Circumstances): readonly Span[]
  absent: LocalizedText
  /** Each of them owes by itself (groups); otherwise all together owe once (one committee after another). */
  each: boolean
}

/** By the name `appliesIf` gives it in `rules.json`. */
const conditions: Readonly<Record<string, Condition>> = {
  hasCommittee: {
    spans: ({ committees }) => committees,
    absent: { zh: '没有设支部委员会', en: 'There is no committee' },
    each: false,
  },
  hasGroups: {
    spans: ({ groups }) => groups,
    absent: { zh: '没有划分党小组', en: 'There are no groups' },
    each: true,
  },
}

interface Case {
  organisation: Circumstances
  meeting: Meeting
  period: Period
  held: readonly OnRecord[]
  condition: Condition | undefined
  today: string
}

/** One rule in one period. */
function judged({ organisation, meeting, period, held, condition, today }: Case): OwedDuty {
  const { ruleId } = meeting
  const existed: Span = {
    from: organisation.establishedOn,
    until: organisation.dissolvedOn === null ? null : addDays(organisation.dissolvedOn, -1),
  }
  // A period is judged by what was laid down when it began.
  const when = { on: period.start, at: organisation.county }
  const least = count(ruleId, 'min', when)
  const owing = owed(period, when, condition?.spans(organisation) ?? [existed], condition?.each ?? false)
  const within = held.filter(({ heldOn }) => heldOn >= period.start && heldOn <= period.end)
  const valid = within.filter((segment) => segment.valid)
  const counts = (segments: readonly OnRecord[]) => (condition?.each === true ? oneForEachGroup(segments, least) : segments)
  const counted = counts(valid)
  const done = counted.length
  // Ended before the time was up: nobody is left to hold what was still missing.
  const ended = organisation.dissolvedOn !== null && organisation.dissolvedOn <= period.end
  const asked = isThereLongEnough(period, when, [existed]) ? owing * least : 0
  // Nor is it said to be missed when the branch did not keep its records here yet.
  const unknown = period.start < organisation.recordsFrom && today > recordBy(period, when)
  const goLiveOn = organisation.goLiveOn ?? ''
  const predatesGoLive =
    period.start < goLiveOn && (today > recordBy(period, when) || !isThereLongEnough(period, when, [{ from: goLiveOn, until: null }]))
  const excuse = predatesGoLive ? beforeGoLive : unknown ? notHereYet : undefined
  const required = ended || excuse !== undefined ? Math.min(asked, done) : asked
  const inTime = counts(valid.filter(({ lateEntry }) => !lateEntry))
  const told: Told = {
    when,
    meeting,
    period,
    required,
    done,
    late: done - inTime.length,
    invalid: within.length - valid.length,
    few: counted.filter(({ few }) => few === true).length,
    today,
  }
  const excepted = organisation.exceptions.some(
    (exception) => exception.ruleId === ruleId && exception.from <= period.end && (exception.until ?? forever) >= period.start,
  )
  const [state, why] =
    required === 0
      ? (['NOT_APPLICABLE', notLongEnough(told, ended ? gone : owing === 0 ? condition?.absent : asked > 0 ? excuse : undefined)] as const)
      : inTime.length >= required
        ? (['MET', met(told)] as const)
        : done >= required
          ? (['MET_LATE_ENTRY', met(told)] as const)
          : excepted
            ? (['EXEMPT', exempt(told)] as const)
            : stillOwed(told)
  return entry(ruleId, when, period, state, required, counted, why)
}

/** How many of these were there for long enough; together they are one unless each owes. */
function owed(period: Period, when: RuleContext, spans: readonly Span[], each: boolean): number {
  if (each) return spans.filter((span) => isThereLongEnough(period, when, [span])).length
  return isThereLongEnough(period, when, spans) ? 1 : 0
}

function isThereLongEnough(period: Period, when: RuleContext, spans: readonly Span[]): boolean {
  const always = spans.some(({ from, until }) => from <= period.start && (until === null || until >= period.end))
  if (always) return true
  const half: Fraction = fractionOf('DUTY-PRORATE', 'test', when)
  return daysCovered(period, spans) >= leastOf(daysFrom(period.start, period.end), half)
}

/** At most so many meetings of each group; a meeting that names no group stands for one of its own. */
function oneForEachGroup(segments: readonly OnRecord[], most: number): OnRecord[] {
  const byGroup = Map.groupBy(segments, ({ groupId, gatheringId }) => groupId ?? gatheringId)
  return [...byGroup.values()].flatMap((of) => of.slice(0, most))
}

interface Told {
  when: RuleContext
  meeting: Meeting
  period: Period
  required: number
  done: number
  late: number
  invalid: number
  few: number
  today: string
}

/** 2026年第一季度应召开支部党员大会1次，已1次. */
function counting({ meeting, period, required, done, late, invalid, few }: Told): LocalizedText {
  const name = nameOfPeriod(period)
  const lateZh = late > 0 ? `（补录${late}次）` : ''
  const lateEn = late > 0 ? ` (${late} entered late)` : ''
  const invalidZh = invalid > 0 ? `，另有${invalid}次因到会人数不足不计入` : ''
  const invalidEn = invalid > 0 ? `, ${invalid} more not valid` : ''
  const fewZh = few > 0 ? `，其中${few}次到会不足一半（规定没有最低人数）` : ''
  const fewEn = few > 0 ? `, ${few} with less than half present (no rule states a minimum)` : ''
  return {
    zh: `${name.zh}应${meeting.activity.zh}${required}次，已有${done}次${lateZh}${fewZh}${invalidZh}`,
    en: `${meeting.activity.en}, ${name.en}: ${done} of ${required}${lateEn}${fewEn}${invalidEn}`,
  }
}

const join = (a: LocalizedText, b: LocalizedText): LocalizedText => ({ zh: `${a.zh}${b.zh}`, en: `${a.en}${b.en}` })

const met = (told: Told) => join(counting(told), { zh: '，已完成', en: ': done' })
const exempt = (told: Told) => join(counting(told), { zh: '；上级已批准例外，本期不作要求', en: ': excepted by the superior' })

/** Not yet: how many are missing, until when, and from which day it is urgent. */
function stillOwed(told: Told): readonly [DutyState, LocalizedText] {
  const { when, period, required, done, today } = told
  const missing = required - done
  if (today > recordBy(period, when)) return ['MISSED', join(counting(told), { zh: `，少${missing}次`, en: `: ${missing} missed` })]
  if (today > period.end) {
    const said = {
      zh: `，少${missing}次；已经开过的请在${recordBy(period, when)}前记录`,
      en: `: ${missing} missing; record by ${recordBy(period, when)} what was held`,
    }
    return ['DUE_SOON', join(counting(told), said)]
  }
  const said = { zh: `，还差${missing}次，请在${period.end}前完成`, en: `: ${missing} to go by ${period.end}` }
  return [today >= dueSoonFrom(period, when) ? 'DUE_SOON' : 'UPCOMING', join(counting(told), said)]
}

/** Last day on which what was held in the period is recorded in time. */
const recordBy = ({ end }: Period, when: RuleContext) => addDays(end, count('MEET-LATE-ENTRY', 'withinDays', when))

const dueSoonFrom = ({ per, end }: Period, when: RuleContext) => addDays(end, -count('DUTY-DUE-SOON', per, when))

const gone: LocalizedText = { zh: '党支部没有到期末就撤销了', en: 'The branch ended before the time was up' }
const beforeGoLive: LocalizedText = { zh: '期初平台尚未上线', en: 'The platform was not yet live at the start' }
const notHereYet: LocalizedText = { zh: '党支部还没有开始在这里记录', en: 'The branch did not keep its records here yet' }

function notLongEnough({ meeting, period }: Told, absent: LocalizedText | undefined): LocalizedText {
  const name = nameOfPeriod(period)
  const because = absent ?? { zh: '党支部存在的时间不足一半', en: 'The branch existed for less than half of the time' }
  return {
    zh: `${name.zh}${because.zh}，不要求${meeting.activity.zh}`,
    en: `${because.en} in ${name.en}: no ${meeting.activity.en} is required`,
  }
}

/** A rule without a number: nothing is asked, what was done is shown. */
function uncounted({ county }: Circumstances, meeting: Meeting, period: Period, held: readonly OnRecord[]): OwedDuty {
  const counted = held.filter(({ heldOn, valid }) => valid && heldOn >= period.start && heldOn <= period.end)
  const name = nameOfPeriod(period)
  return entry(meeting.ruleId, { on: period.start, at: county }, period, 'NOT_APPLICABLE', 0, counted, {
    zh: `应当定期${meeting.activity.zh}，没有规定次数；${name.zh}已有${counted.length}次`,
    en: `${meeting.activity.en}: regularly, no number is laid down; ${counted.length} in ${name.en}`,
  })
}

/** One line instead of a line for each month, where what the rule speaks of was never there. */
function neverApplied(
  { county, establishedOn }: Circumstances,
  { ruleId, activity }: Meeting,
  absent: LocalizedText,
  today: string,
): OwedDuty {
  return entry(ruleId, { on: today, at: county }, { id: '-', start: establishedOn, end: forever }, 'NOT_APPLICABLE', 0, [], {
    zh: `${absent.zh}，不要求${activity.zh}`,
    en: `${absent.en}: no ${activity.en} is required`,
  })
}

function entry(
  ruleId: string,
  when: RuleContext,
  { id, start, end }: Pick<Period, 'id' | 'start' | 'end'>,
  state: DutyState,
  required: number,
  counted: readonly OnRecord[],
  said: LocalizedText,
): OwedDuty {
  return {
    period: id,
    periodStart: start,
    periodEnd: end,
    state,
    required,
    done: counted.length,
    metOn: state.startsWith('MET') ? (counted.map(({ heldOn }) => heldOn).sort()[required - 1] ?? null) : null,
    gatheringIds: counted.flatMap(({ gatheringId }) => gatheringId ?? []),
    ...withSource(ruleId, when, said),
  }
}

/** Thresholds and terms that call for something: open until it is done, overdue once its last day has passed, unless that was before go-live. */
function standing(organisation: Circumstances, today: string): OwedDuty[] {
  if (organisation.dissolvedOn !== null && organisation.dissolvedOn <= today) return []
  const inForce = organisation.exceptions.filter(({ from, until }) => from <= today && (until ?? forever) >= today)
  const goLiveOn = organisation.goLiveOn ?? ''
  return datedFindings(organisation, organisation.counts, inForce, today)
    .filter(({ severity }) => severity === 'DUTY')
    .map(({ since = organisation.establishedOn, by = forever, ...finding }) => ({
      ...finding,
      since: since < goLiveOn && goLiveOn <= today ? goLiveOn : since,
      by: by < goLiveOn ? forever : by,
    }))
    .map(({ ruleId, sentence, excepted, since, by }) => ({
      period: '-',
      periodStart: since,
      periodEnd: by,
      state: excepted ? 'EXEMPT' : today > by ? 'MISSED' : 'DUE_SOON',
      required: 1,
      done: 0,
      metOn: null,
      gatheringIds: [],
      ...ruled(ruleId, { on: today, at: organisation.county }, sentence),
    }))
}

/**
 * The next day on which these duties may look different although nothing happens: a period becomes urgent, its recording time
 * ends, a term falls due, a rule reads differently, or a new month begins.
 */
export function lookAgainOn(organisation: Circumstances, duties: readonly OwedDuty[], today: string): string {
  const newMonth = addDays(periodOf('MONTH', today).end, 1)
  const open = duties.filter(({ state }) => state === 'UPCOMING' || state === 'DUE_SOON')
  const days = [
    newMonth,
    organisation.goLiveOn ?? newMonth,
    ...wordingsAhead({ on: today, at: organisation.county }),
    ...open.flatMap(({ period, periodStart, periodEnd }) => {
      if (period === '-') return periodEnd === forever ? [] : [addDays(periodEnd, 1)]
      const when = { on: periodStart, at: organisation.county }
      const per: Per = period.length === 4 ? 'YEAR' : period.includes('Q') ? 'QUARTER' : 'MONTH'
      return [
        addDays(periodEnd, -count('DUTY-DUE-SOON', per, when)),
        addDays(periodEnd, 1),
        addDays(periodEnd, count('MEET-LATE-ENTRY', 'withinDays', when) + 1),
      ]
    }),
    ...organisation.exceptions.flatMap(({ from, until }) => [from, ...(until === null ? [] : [addDays(until, 1)])]),
  ]
  return days.filter((day) => day > today).reduce((first, day) => (day < first ? day : first), newMonth)
}
