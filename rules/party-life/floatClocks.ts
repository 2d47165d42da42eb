/**
 * Deadlines (clocks) of a floating member's registration, with their messages and recipients. A passed deadline never changes the member's
 * status by itself.
 */
import { formatDayWithYear } from '../deadlines.ts'
import { withCitation } from '../cite.ts'
import { addDays, addMonths } from '../dates.ts'
import { type FloatState, isAway, isHosted } from './floatSteps.ts'
import { ruleInteger, type CitedVerdict, type LocalizedText } from '../rule.ts'

/** The registration data that deadlines depend on. Dates are in Asia/Shanghai, and null if the event has not happened. */
export interface FloatFacts {
  /** County of the home branch. */
  county: string
  state: FloatState
  outOn: string
  expectedBackOn: string | null
  /** The destination. */
  areaCode: string
  fixed: boolean
  issuedOn: string | null
  validUntil: string | null
  movedOn: string | null
  /** The day the member reported to the current host. */
  reportedOn: string | null
  lastContactOn: string | null
  lastReportOn: string | null
  /** Last participation on record, at home or at the host. */
  lastTookPartOn: string | null
  lostSince: string | null
  /** No deadline counts the time before this day, for which the platform has no records. */
  goLiveOn?: string | null
}

interface ClockDefinition {
  /** Reminder recipients in addition to the branch's contact person; never a superior. If absent, no reminder is sent. */
  tells?: readonly ('MEMBER' | 'HOST')[]
  /** The start date, or null if the deadline does not apply. */
  from: (facts: FloatFacts, today: string) => string | null
  /** The due date. Default: the start date plus the rule's `months`. */
  until?: (from: string, facts: FloatFacts) => string | null
  says: (due: string, facts: FloatFacts, from: string) => LocalizedText
}

const later = (one: string, other: string) => (one > other ? one : other)
const months = (ruleId: string, on: string, at: string) => ruleInteger(ruleId, 'months', { on, at })

const clockDefinitions = {
  'FLOW-ARRIVE': {
    tells: ['MEMBER'],
    from({ state, movedOn, issuedOn, outOn }) {
      const sent = state === 'MOVED' ? (movedOn ?? issuedOn) : state === 'PASS_ISSUED' ? issuedOn : null
      // A pass may be issued before departure.
      return sent && later(sent, outOn)
    },
    until: (from, { county }) => addDays(from, ruleInteger('FLOW-ARRIVE', 'days', { on: from, at: county })),
    says: (due) => ({
      zh: `请于${formatDayWithYear(due).zh}前到流入地报到。`,
      en: `Report to the host organisation by ${due}.`,
    }),
  },
  'FLOW-CONTACT': {
    tells: [],
    from: ({ lastContactOn, outOn }) => lastContactOn ?? outOn,
    until(from, { county, expectedBackOn, goLiveOn }) {
      const due = addMonths(from, months('FLOW-CONTACT', from, county))
      // No contact is needed if the member returns before the due date.
      return expectedBackOn === null || expectedBackOn < (goLiveOn ?? '') || due <= expectedBackOn ? due : null
    },
    says: (due) => ({ zh: `支部应于${formatDayWithYear(due).zh}前联系一次。`, en: `Branch contact is due by ${due}.` }),
  },
  'FLOW-REPORT': {
    tells: ['MEMBER'],
    from({ outOn, expectedBackOn, lastReportOn, goLiveOn }, today) {
      // A trip under six months needs no report, unless it lasts past the expected return.
      if (expectedBackOn !== null && today <= expectedBackOn && expectedBackOn < addMonths(outOn, 6)) return null
      const year = today.slice(0, 4)
      return later(outOn, goLiveOn ?? '') < `${year}-07-01` && (lastReportOn ?? '') < `${year}-01-01` ? `${year}-01-01` : null
    },
    until: (from) => `${from.slice(0, 4)}-12-31`,
    says: (due) => ({
      zh: `请于${due.slice(0, 4)}年底前向支部汇报一次。`,
      en: `Submit a report by the end of ${due.slice(0, 4)}.`,
    }),
  },
  'FLOW-RETURN': {
    tells: ['MEMBER'],
    from: ({ outOn }) => outOn,
    until: (_from, { expectedBackOn }) => expectedBackOn,
    says: (due) => ({
      zh: `预计${formatDayWithYear(due).zh}返回。已返回的请办理返回查验，未返回的请修改预计日期。`,
      en: `Expected back on ${due}. Confirm the return or update the date.`,
    }),
  },
  'FLOW-TRANSFER': {
    tells: ['MEMBER', 'HOST'],
    from({ fixed, reportedOn, state, areaCode, county, movedOn, outOn }) {
      if (!fixed) return null
      // Hosts in other provinces do not use this platform, so count from the day the member went there.
      return isHosted(state) ? reportedOn : areaCode.startsWith(county.slice(0, 2)) ? null : (movedOn ?? outOn)
    },
    says: (due, { county }, from) => ({
      zh: `至${formatDayWithYear(due).zh}在固定地点满${months('FLOW-TRANSFER', from, county)}个月，可申请转接组织关系。`,
      en: `Eligible for membership transfer from ${due}.`,
    }),
  },
  'FLOW-PASS-VALID': {
    tells: ['MEMBER'],
    from: ({ issuedOn, outOn }) => issuedOn ?? outOn,
    until: (_from, { validUntil }) => validUntil,
    says: (due) => ({
      zh: `活动证于${formatDayWithYear(due).zh}到期，请提前换发。`,
      en: `The pass expires on ${due}. Renew it in advance.`,
    }),
  },
  'FLOW-RADAR': {
    tells: ['HOST'],
    from: ({ state, lastTookPartOn, reportedOn, outOn }) => (isHosted(state) ? (lastTookPartOn ?? reportedOn ?? outOn) : null),
    says(due, { lastTookPartOn: last }) {
      const [zh, en] = last === null ? ['', ''] : [`最近参加日期：${formatDayWithYear(last).zh}。`, `Last attended on ${last}. `]
      return {
        zh: `${zh}至${formatDayWithYear(due).zh}仍无${last === null ? '' : '新的'}参加记录的，请电话了解情况。`,
        en: `${en}Call the member if no ${last === null ? '' : 'new '}attendance is recorded by ${due}.`,
      }
    },
  },
  'MEM-LOST-SUSPEND': {
    from: ({ lostSince }) => lostSince,
    says: (due, _facts, from) => ({
      zh: `自${formatDayWithYear(from).zh}起失去联系，请继续查找；至${formatDayWithYear(due).zh}仍查找无果的，方可研究停止党籍。`,
      en: `Out of contact since ${from}. Continue searching; suspension cannot be considered before ${due}.`,
    }),
  },
} satisfies Record<string, ClockDefinition>

export type FloatClockRule = keyof typeof clockDefinitions
export const floatClockRules = Object.keys(clockDefinitions) as FloatClockRule[]

export interface FloatClock extends CitedVerdict {
  ruleId: FloatClockRule
  dueOn: string
  late: boolean
  tells: ClockDefinition['tells']
}

/** Lists the deadlines that apply today, earliest first. */
export function floatClocks(facts: FloatFacts, today: string): FloatClock[] {
  if (!isAway(facts.state)) return []
  // While contact is lost, only the search period applies.
  const running = floatClockRules.filter((ruleId) => (ruleId === 'MEM-LOST-SUSPEND') === (facts.state === 'LOST_CONTACT'))
  const clocks = running.flatMap((ruleId): FloatClock[] => {
    const { tells, from: begins, until, says }: ClockDefinition = clockDefinitions[ruleId]
    const goLiveOn = ruleId === 'MEM-LOST-SUSPEND' ? '' : (facts.goLiveOn ?? '')
    const begun = begins(facts, today)
    const from = begun && later(begun, goLiveOn)
    const dueOn = from && (until === undefined ? addMonths(from, months(ruleId, from, facts.county)) : until(from, facts))
    if (from === null || dueOn === null || dueOn < goLiveOn) return []
    // Use the rule version of the start date, so that a later rule change cannot make a member overdue.
    const verdict = withCitation(ruleId, { on: from, at: facts.county }, says(dueOn, facts, from))
    return [{ ...verdict, ruleId, dueOn, late: today > dueOn, tells }]
  })
  return clocks.toSorted((one, other) => (one.dueOn < other.dueOn ? -1 : one.dueOn > other.dueOn ? 1 : 0))
}
