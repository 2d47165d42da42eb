/**
 * Services that the holder of a talent card may claim, and their conditions. Every policy here is an EXAMPLE: no official document
 * on the services or eligibility was available. An office replaces them with its own, each with its `source`.
 */
import { addMonths, formatDayWithYear, type LocalizedText } from '#rules'
import { say, type TimeRule } from '../engine/procedure.ts'
import type { Track } from './tracks.ts'

/** The card holder's data for eligibility checks. It all comes from existing records. */
export interface TalentCardHolder {
  track: Track
  /** Current age in full years. */
  age: number
  /** The card's start date. */
  since: string
}

interface Policy {
  words: LocalizedText
  gives: LocalizedText
  /**
   * All given conditions must be met. `level`: this level or higher (1 is the highest). `months`: the claim period from the card's start
   * date.
   */
  needs: { level?: 1 | 2; underAge?: number; months?: number }
  /** The time limit, counted from the day a contact person is assigned. */
  within: TimeRule
  /** The document that grants the service, or null for an example. */
  source: LocalizedText | null
}

const [shortLimit, longLimit] = ['TALENT-SERVICE.answer', 'TALENT-SERVICE.decide'] as const

export const policies: Readonly<Record<string, Policy>> = {
  HEALTH: {
    words: say('就医和体检', 'Healthcare and check-ups'),
    gives: say('提供门诊预约和年度体检服务。', 'Outpatient booking and an annual check-up.'),
    needs: {},
    within: shortLimit,
    source: null,
  },
  RESIDENCE: {
    words: say('落户', 'Household registration'),
    gives: say('代办本人及家属落户手续。', 'Registration handled for you and your family.'),
    needs: {},
    within: shortLimit,
    source: null,
  },
  SCHOOL: {
    words: say('子女入学', 'School admission'),
    gives: say('协调就近入读公办学校。', 'Placement at a nearby public school.'),
    needs: {},
    within: longLimit,
    source: null,
  },
  HOUSING: {
    words: say('人才公寓', 'Talent housing'),
    gives: say('安排租住人才公寓。', 'A rental flat is arranged.'),
    needs: { months: 24 },
    within: longLimit,
    source: null,
  },
  SPOUSE: {
    words: say('配偶就业', 'Spouse employment'),
    gives: say('参照原岗位推荐就业。', 'Job referrals based on previous employment.'),
    needs: { level: 2 },
    within: longLimit,
    source: null,
  },
  ASSISTANT: {
    words: say('科研助理', 'Research assistant'),
    gives: say('协调单位配备一名助理。', 'An assistant is arranged with your employer.'),
    needs: { level: 1 },
    within: longLimit,
    source: null,
  },
  MENTOR: {
    words: say('结对导师', 'Mentoring'),
    gives: say('安排同行专家结对指导。', 'Guidance from an expert in your field.'),
    needs: { underAge: 40 },
    within: longLimit,
    source: null,
  },
}

/** Checks whether a holder is eligible on a date. `why` lists all conditions if eligible, and otherwise the unmet ones. */
export function matchPolicy(
  { needs }: Policy,
  { track, age, since }: TalentCardHolder,
  on: string,
): { holds: boolean; why: LocalizedText } {
  const checks: [holds: boolean, says: LocalizedText][] = []
  if (needs.level !== undefined) {
    const [zh, en] = [
      `第${needs.level}层次${needs.level === 1 ? '' : '及以上'}`,
      `level ${needs.level}${needs.level === 1 ? '' : ' or higher'}`,
    ]
    const trackLevel = track.level === null ? say('不分层次', 'has no level') : say(`属第${track.level}层次`, `is level ${track.level}`)
    checks.push([
      (track.level ?? Infinity) <= needs.level,
      say(`限${zh}，${track.words.zh}${trackLevel.zh}。`, `For ${en}; “${track.words.en}” ${trackLevel.en}.`),
    ])
  }
  if (needs.underAge !== undefined)
    checks.push([
      age < needs.underAge,
      say(`限${needs.underAge}周岁以下，您${age}周岁。`, `For those under ${needs.underAge}; you are ${age}.`),
    ])
  if (needs.months !== undefined) {
    const last = addMonths(since, needs.months)
    const { zh, en } = formatDayWithYear(last)
    checks.push([
      on <= last,
      say(`限领卡后${needs.months}个月内申请，截至${zh}。`, `Within ${needs.months} months of card issue, until ${en}.`),
    ])
  }
  if (checks.length === 0) return { holds: true, why: say('持卡人均可享受。', 'Available to all cardholders.') }
  const holds = checks.every(([each]) => each)
  const reasons = checks.flatMap(([each, message]) => (each === holds ? [message] : []))
  return { holds, why: say(reasons.map(({ zh }) => zh).join(''), reasons.map(({ en }) => en).join(' ')) }
}
