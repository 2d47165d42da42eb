/**
 * Four distinct quorum and majority tests, in integer arithmetic. `eligible` is always 应到会有表决权: full members whose rights are not
 * suspended. It is not the roster size, and it excludes probationary members.
 */
import { fractionOf, inSigns, inWords, leastOf } from '../arithmetic.ts'
import { said as withSource } from '../cite.ts'
import { count, nationalDefault, type CitedVerdict, type LocalizedText, type RuleContext, wording } from '../rule.ts'

export interface Attendance {
  /** 应到会有表决权, or the members of a committee. */
  eligible: number
  /** Those of them who are present. */
  present: number
}

export interface Quorum extends CitedVerdict, Attendance {
  met: boolean
  /** The fewest who make it valid. */
  need: number
  /** How many are still missing; 0 when met. */
  missing: number
}

/** Who is counted, and what cannot happen without them. */
interface Words {
  who: LocalizedText
  without: LocalizedText
}

const voters: LocalizedText = { zh: '应到会有表决权的党员', en: 'members with a vote' }

const committee: LocalizedText = { zh: '应到会的委员', en: 'members of the committee' }

/** 半数以上 of those with a vote, or of the committee. */
const meetings = {
  'MEET-GENERAL-Q': { who: voters, without: { zh: '会议无效，不能表决', en: 'the meeting is not valid and cannot vote' } },
  'MEET-COMMITTEE-Q': { who: committee, without: { zh: '会议无效，不能作出决定', en: 'the meeting is not valid and decides nothing' } },
} as const satisfies Readonly<Record<string, Words>>

/** Rules that say how many must come to a kind of meeting. */
export type QuorumRule = keyof typeof meetings

export const quorumBy = (ruleId: QuorumRule, counted: Attendance, when: RuleContext): Quorum =>
  quorum(counted, when, ruleId, 'present', meetings[ruleId])

/** 支部党员大会. */
export const meetingQuorum = (counted: Attendance, when: RuleContext): Quorum => quorumBy('MEET-GENERAL-Q', counted, when)

/** 支部委员会会议. */
export const committeeQuorum = (counted: Attendance, when: RuleContext): Quorum => quorumBy('MEET-COMMITTEE-Q', counted, when)

/** Deciding on cadres: two thirds of the committee. */
export const cadreQuorum = (counted: Attendance, when: RuleContext): Quorum =>
  quorum(counted, when, 'CADRE-QUORUM', 'present', {
    who: committee,
    without: { zh: '不能讨论决定干部任免', en: 'nothing can be decided on cadres' },
  })

/** A meeting on admission or 转正: stricter, 超过半数. */
export const admissionQuorum = (counted: Attendance, when: RuleContext): Quorum =>
  quorum(counted, when, 'DEV-15A', 'present', {
    who: voters,
    without: { zh: '会议无效，不能讨论接收和转正', en: 'the meeting is not valid and cannot decide on admissions' },
  })

/** An election: 五分之四以上, in the room and in person (ELEC-NO-PROXY). */
export const electionQuorum = (counted: Attendance, when: RuleContext): Quorum =>
  quorum(counted, when, 'ELEC-QUORUM', 'test', {
    who: { zh: '应到会有选举权的党员', en: 'electors' },
    without: { zh: '不能进行选举', en: 'no election can be held' },
  })

function quorum({ eligible, present }: Attendance, when: RuleContext, ruleId: string, test: string, { who, without }: Words): Quorum {
  const fraction = fractionOf(ruleId, test, when)
  const need = leastOf(eligible, fraction)
  const met = eligible > 0 && present >= need
  const missing = Math.max(0, need - present)
  const [words, sum] = [inWords(fraction), inSigns(present, eligible, fraction)]
  const counted = {
    zh: `${who.zh}${eligible}人，实到${present}人，须有${need}人（${words.zh}：${sum}）`,
    en: `${present} of ${eligible} ${who.en} are present, ${need} are needed (${words.en}: ${sum})`,
  }
  const sentence = met
    ? { zh: `${counted.zh}，达到法定人数`, en: `${counted.en}: valid` }
    : eligible === 0
      ? { zh: `没有${who.zh}，${without.zh}`, en: `There are no ${who.en}: ${without.en}` }
      : {
          zh: `${counted.zh}，还差${missing}人：${without.zh}`,
          en: `${counted.en}, ${missing} missing: ${without.en}`,
        }
  return { met, eligible, present, need, missing, ...withSource(ruleId, when, sentence) }
}

/** Did fewer come than one would expect? Said where no rule asks for a number, as advice (RECORD-CHECK). */
export const isFew = ({ eligible, present }: Attendance): boolean =>
  present * 100 < eligible * count('RECORD-CHECK', 'fewPercent', nationalDefault)

/** Theme days, lectures and group meetings: no rule states how many must come, and the sentence says so instead of calling it valid. */
export function withoutQuorum(counted: Attendance): LocalizedText {
  const { eligible: expected, present } = counted
  if (present === 0) {
    return { zh: `应到 ${expected} 人，实到 0 人：没有人到会，不能计入。`, en: `None of ${expected} expected came, so it does not count.` }
  }
  return isFew(counted)
    ? {
        zh: `规定没有最低人数，这次只来了 ${present} 人（应到 ${expected} 人）。`,
        en: `No rule states a minimum; only ${present} of ${expected} expected came.`,
      }
    : {
        zh: `应到 ${expected} 人，实到 ${present} 人；规定没有最低人数。`,
        en: `${present} of ${expected} expected came; no rule states a minimum.`,
      }
}

interface Judged extends Attendance {
  valid: boolean
  ruleId: string | null
}

/** How a verdict is read: a rule that is missing is not a rule that is met. */
export function readVerdict({ valid, ruleId, ...counted }: Judged): 'VALID' | 'NOT_VALID' | 'NO_MINIMUM' | 'FEW' | 'NOBODY' {
  if (ruleId !== null) return valid ? 'VALID' : 'NOT_VALID'
  return !valid ? 'NOBODY' : isFew(counted) ? 'FEW' : 'NO_MINIMUM'
}

export interface Vote extends CitedVerdict {
  met: boolean
  need: number
  missing: number
}

/** Which rule says how many must agree, and among whom. */
const passing = {
  ORDINARY: ['MEET-GENERAL-Q', voters],
  ADMISSION: ['DEV-15B', voters],
  COMMITTEE: ['MEET-COMMITTEE-PASS', committee],
  CADRE: ['CADRE-QUORUM', committee],
} as const

/**
 * A resolution passes when more than half of 应到会有表决权 agree. For an admission `agree` includes the written opinions handed in
 * before the meeting by absent full members (DEV-15B); for anything else it never does.
 */
export function resolution(
  { eligible, agree, kind = 'ORDINARY' }: { eligible: number; agree: number; kind?: keyof typeof passing },
  when: RuleContext,
): Vote {
  const [ruleId, who] = passing[kind]
  return vote(agree, eligible, when, ruleId, 'pass', who, {
    met: { zh: '决议通过', en: 'the resolution is passed' },
    unmet: { zh: '决议没有通过', en: 'the resolution is not passed' },
  })
}

/** Elected by more than half of the base: those expected, or those present where the province has set ELEC-WINNER so. */
export function electionWinner({ eligible, present, agree }: Attendance & { agree: number }, when: RuleContext): Vote {
  const byPresent = wording('ELEC-WINNER', 'winnerBase', when) === 'PRESENT'
  const who = byPresent ? { zh: '实到会有选举权的党员', en: 'electors present' } : { zh: '应到会有选举权的党员', en: 'electors' }
  return vote(agree, byPresent ? present : eligible, when, 'ELEC-WINNER', 'test', who, {
    met: { zh: '当选', en: 'elected' },
    unmet: { zh: '没有当选', en: 'not elected' },
  })
}

function vote(
  agree: number,
  base: number,
  when: RuleContext,
  ruleId: string,
  test: string,
  who: LocalizedText,
  said: { met: LocalizedText; unmet: LocalizedText },
): Vote {
  const fraction = fractionOf(ruleId, test, when)
  const need = leastOf(base, fraction)
  const met = base > 0 && agree >= need
  const missing = Math.max(0, need - agree)
  const [words, sum] = [inWords(fraction), inSigns(agree, base, fraction)]
  const short = met ? { zh: '', en: '' } : { zh: `还差${missing}票，`, en: `short by ${missing}, ` }
  const verdict = met ? said.met : said.unmet
  const sentence = {
    zh: `${who.zh}${base}人，赞成${agree}票，须有${need}票（${words.zh}：${sum}），${short.zh}${verdict.zh}`,
    en: `${agree} of ${base} ${who.en} agree, ${need} are needed (${words.en}: ${sum}): ${short.en}${verdict.en}`,
  }
  return { met, need, missing, ...withSource(ruleId, when, sentence) }
}
