/**
 * Input validation that needs no database. The phone runs it before queuing an offline command, and the server before storing data. Each
 * validator returns the first violation, or undefined.
 */
import { addDays, dayOf } from '../dates.ts'
import { isForSome, kindOf } from './gatheringKinds.ts'
import { type Cast, headsOf, votesAmiss } from './quorumVote.ts'
import { count, type LocalizedText, type RuleContext } from '../rule.ts'

export interface Violation {
  /** The API error code. */
  code: string
  /** Path of the invalid field in the request body. */
  field: string
  sentence: LocalizedText
}

const misfit = (code: string, field: string, zh: string, en: string): Violation => ({ code, field, sentence: { zh, en } })

/**
 * Returns whether a record written today is a late entry. Source: MEET-LATE-ENTRY.
 * @param held the meeting's date and county
 */
export const isLateEntry = (held: RuleContext, today: string): boolean =>
  today > addDays(held.on, count('MEET-LATE-ENTRY', 'withinDays', held))

const longestMilliseconds = 86_400_000

interface Held {
  actualStart: string
  actualEnd: string
  hostId: string
  lateReason: string
}

/** Validates a meeting's actual start and end. */
export function timesAmiss({ actualStart, actualEnd }: Pick<Held, 'actualStart' | 'actualEnd'>, now: Date): Violation | undefined {
  const [from, until] = [Date.parse(actualStart), Date.parse(actualEnd)]
  if (Number.isNaN(from)) return misfit('INVALID', 'actualStart', '请填写哪天几点开始。', 'Say when it began.')
  if (Number.isNaN(until)) return misfit('INVALID', 'actualEnd', '请填写几点结束。', 'Say when it ended.')
  if (until <= from) return misfit('TIMES_IMPOSSIBLE', 'actualEnd', '结束时间应晚于开始时间。', 'The end must be after the start.')
  if (until - from > longestMilliseconds) {
    return misfit('TIMES_IMPOSSIBLE', 'actualEnd', '一次活动不会超过 24 小时，请核对日期。', 'A gathering does not last over 24 hours.')
  }
  if (from > now.getTime()) {
    return misfit('TIMES_IMPOSSIBLE', 'actualStart', '开始时间在将来，开过会再写记录。', 'The start lies in the future.')
  }
  return undefined
}

/**
 * Validates a record's times, its host, and the reason for a late entry.
 * @param at the meeting's county
 */
export function heldAmiss({ actualStart, actualEnd, hostId, lateReason }: Held, now: Date, at: string): Violation | undefined {
  const amiss = timesAmiss({ actualStart, actualEnd }, now)
  if (amiss !== undefined) return amiss
  if (hostId === '') return misfit('INVALID', 'hostId', '请选择主持人。', 'Choose who hosted.')
  const held = { on: dayOf(new Date(actualStart)), at }
  if (lateReason.trim() !== '' || !isLateEntry(held, dayOf(now))) return undefined
  const zh = `会后超过 ${count('MEET-LATE-ENTRY', 'withinDays', held)} 天补录，请写明原因（会标注“补录”）。`
  return misfit('LATE_REASON_NEEDED', 'lateReason', zh, 'The record is late: say why; it will be marked as entered late.')
}

interface Recorded {
  hostId: string
  speeches: readonly { memberId: string }[]
  resolutions: readonly Cast[]
}
type Roster = readonly { memberId: string; state: string; expected: boolean; hasVote: boolean }[]

/** Validates the host, speakers and vote counts against the roster. */
export function rollAmiss({ hostId, speeches, resolutions }: Recorded, roster: Roster): Violation | undefined {
  const known = new Set(roster.map(({ memberId }) => memberId))
  if (!known.has(hostId)) return misfit('NOT_ON_ROSTER', 'hostId', '主持人应在名单上。', 'The host must be on the roster.')
  const stranger = speeches.findIndex(({ memberId }) => !known.has(memberId))
  if (stranger >= 0) {
    return misfit('NOT_ON_ROSTER', `speeches.${stranger}.memberId`, '发言人不在名单上。', 'The speaker is not on the roster.')
  }
  const heads = headsOf(roster)
  for (const [n, cast] of resolutions.entries()) {
    const amiss = votesAmiss(cast, heads)
    if (amiss !== undefined) return { code: 'VOTES_DO_NOT_ADD_UP', field: `resolutions.${n}.${amiss.field}`, sentence: amiss.sentence }
  }
  return undefined
}

interface Planned {
  title: string
  segments: readonly { kind: string }[]
  groupId: string | null
  plannedStart: string
  plannedEnd: string | null
}

/** Validates a plan: it needs a title, compatible kinds, a group for a group meeting, and an end after the start. */
export function planAmiss({ title, segments, groupId, plannedStart, plannedEnd }: Planned): Violation | undefined {
  const kinds = segments.map(({ kind }) => kind)
  if (kinds.length === 0) return misfit('INVALID', 'segments', '至少选一种活动。', 'Choose at least one kind.')
  if (title.trim() === '') return misfit('INVALID', 'title', '请写上名称。', 'Give it a name.')
  if (new Set(kinds).size !== kinds.length) return misfit('INVALID', 'segments', '同一种活动不能选两次。', 'The same kind is chosen twice.')
  const some = kinds.filter(isForSome)
  if (some.length > 1 || (some.length === 1 && kinds.some((kind) => kindOf(kind)?.people === 'ALL'))) {
    return misfit(
      'KIND_NOT_APPLICABLE',
      'segments',
      '支委会、党小组会与党员大会、主题党日的应到人员不同，请分别安排。',
      'A committee or group meeting has another roster than a meeting of all; plan them apart.',
    )
  }
  if (kinds.some((kind) => kindOf(kind)?.people === 'GROUP') && groupId === null) {
    return misfit('INVALID', 'groupId', '请选择开会的党小组。', 'Choose the group that meets.')
  }
  return endAmiss({ plannedStart, plannedEnd })
}

/** Checks that the planned end, if any, is after the start. */
export function endAmiss({ plannedStart, plannedEnd }: Pick<Planned, 'plannedStart' | 'plannedEnd'>): Violation | undefined {
  if (plannedEnd === null || Date.parse(plannedEnd) > Date.parse(plannedStart)) return undefined
  return misfit('INVALID', 'plannedEnd', '结束时间应晚于开始时间。', 'The end must be after the start.')
}

/** Checks that the expected return is not before the departure. Dates are YYYY-MM-DD. */
export function departureAmiss({
  outOn,
  expectedBackOn = null,
}: {
  outOn: string
  expectedBackOn?: string | null | undefined
}): Violation | undefined {
  if (expectedBackOn === null || expectedBackOn >= outOn) return undefined
  return misfit('DATES_DISAGREE', 'expectedBackOn', '预计返回不能早于外出日期。', 'One cannot be back before having left.')
}

/** Checks that a visit is not in the future. Dates are YYYY-MM-DD. */
export const visitAmiss = ({ on }: { on: string }, today: string): Violation | undefined =>
  on > today ? misfit('INVALID', 'on', '去过之后再记。', 'Note it when you have been there.') : undefined
