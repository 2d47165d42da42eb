/**
 * Step hooks for membership status changes (党籍和状态变动): checks waiting periods, and applies the change once it is recorded or
 * approved.
 */
import type { CaseDetail, StepHooks } from '#modules/core/cases'
import { findLastAttendanceDay } from '#modules/party-life/meetings'
import {
  describeDayConflict,
  findDayConflict,
  findLaterSuspension,
  findMemberStatus,
  findOrderConflict,
  isDecisionApplicable,
  changeMemberStatus,
  type Decision,
  listLedgerEntries,
  suspendVotingRights,
  type MemberStatus,
} from '#modules/directory/members'
import { type Context, type LocalizedText, validationError } from '#platform'
import { type Answers, getCaseState, type Member } from '#procedures'
import {
  abroadSuspensionFrom,
  addMonths,
  type Deadline,
  formatDay,
  formatDayWithYear,
  dayOf,
  droppedOutFrom,
  earliestRemovalDay,
  earliestSuspensionDay,
} from '#rules'
import {
  isOffered,
  isResolutionStillPassed,
  memberIn,
  maxVoteAgeMonths,
  assertResolutionStillPassed,
  formatDocumentReference,
  getCaseMember,
  getMemberForNewCase,
  getPassedVote,
} from './checks.ts'
import { voidedSuspensionHooks } from './voidedSuspensions.ts'

/** Removes the reason from the answer: `SUSPENDED_LOST` becomes `SUSPENDED`. */
const kindOf = (what: string) => what.replace(/^(SUSPENDED|REMOVED)_.*/, '$1') as Decision['kind'] | 'RIGHTS_REST'

const stateError = (zh: string, en: string) => validationError('WRONG_STATE', 'body.answers.what', zh, en)

function requireValue<T>(value: T | null | false, zh: string, en: string): T {
  if (value === null || value === false) throw stateError(zh, en)
  return value
}

/**
 * Calculates the earliest decision date of a change with a waiting period. @throws DomainError WRONG_STATE if the period has not started
 */
function findEarliestDecisionDay(member: MemberStatus, input: Answers, county: string): Deadline | undefined {
  const lost = () => requireValue(member.lostContactSince, '请先登记失去联系。', 'Record the loss of contact first.')
  const abroad = () =>
    requireValue(member.mobility === 'ABROAD' && member.abroadOn, '请先登记出国（境）日期。', 'Record the departure date first.')
  switch (input['what']) {
    case 'SUSPENDED_LOST':
      return earliestSuspensionDay(lost(), county)
    case 'SUSPENDED_STUDY':
      return abroadSuspensionFrom(abroad(), county)
    case 'SUSPENDED_SETTLED':
      requireValue(member.mobility === 'ABROAD', '请先登记出国（境）。', 'Record the departure abroad first.')
      return undefined
    case 'REMOVED_LOST':
      lost()
      return earliestRemovalDay(
        requireValue(member.suspendedOn, '失联党员须先停止党籍，再办理除名。', 'A member out of contact must be suspended before removal.'),
        county,
      )
    case 'REMOVED_IDLE':
      requireValue(
        member.contact === 'IN_CONTACT',
        '失联不属于自行脱党，请先办理停止党籍。',
        'Loss of contact is not abandonment. Suspend the membership first.',
      )
      return droppedOutFrom(String(input['idleSince']), county)
    default:
      return undefined
  }
}

/**
 * Validates a change. It runs on opening and again on approval, because a lost member may be found in between.
 * @throws DomainError WRONG_STATE
 */
function validateChange(member: MemberStatus, input: Answers, county: string, today: string): Deadline | undefined {
  const kind = kindOf(String(input['what']))
  const { name } = memberIn(input)
  if (!isDecisionApplicable(kind, member))
    throw stateError(
      `${name}当前状态不支持此变更，请核对党员信息。`,
      `The current status of ${name} does not allow this change. Check the member record.`,
    )
  if (member.mobility === 'FLOW_OUT' && (kind === 'LOST_CONTACT' || kind === 'FOUND'))
    throw stateError(
      `${name}为流动党员，请在“流动党员”中登记联系情况。`,
      `${name} is a floating member. Record contact under “Floating members”.`,
    )
  if (typeof input['on'] === 'string' && input['on'] < (member.joinedOn ?? ''))
    throw validationError(
      'DATES_DISAGREE',
      'body.answers.on',
      '该日期早于入党日期，请核对年份。',
      'This is before the joining date. Check the year.',
    )
  const first = findEarliestDecisionDay(member, input, county)
  if (first !== undefined && today < first.day)
    throw stateError(`未满规定期限：${first.sentence.zh}。`, `The required period has not passed. ${first.sentence.en}.`)
  return first
}

/** Objects to a lost-contact date before the member's last attended meeting, because attendance counts as contact. */
async function findLaterAttendance(
  ctx: Context,
  county: string,
  { memberId, name }: Member,
  since: string,
): Promise<LocalizedText | undefined> {
  const lastAttendedOn = await findLastAttendanceDay(ctx, county, memberId)
  if (lastAttendedOn === null || lastAttendedOn <= since) return undefined
  const { zh, en } = formatDay(lastAttendedOn, '-')
  return {
    zh: `${name}曾于${zh}参加组织生活，失去联系日期不得早于该日。原登记有误的，请在“变动记录”中撤销或更正。`,
    en: `${name} attended a meeting on ${en}, so contact cannot have been lost earlier. If the entry is wrong, correct it under “Member changes”.`,
  }
}

/** @throws DomainError DATES_DISAGREE */
async function assertNoLaterAttendance(ctx: Context, county: string, member: MemberStatus, input: Answers): Promise<void> {
  const isLoss = input['what'] === 'LOST_CONTACT'
  const since = isLoss ? String(input['on']) : input['what'] === 'SUSPENDED_LOST' ? member.lostContactSince : null
  const objection = since === null ? undefined : await findLaterAttendance(ctx, county, member, since)
  if (objection !== undefined) throw validationError('DATES_DISAGREE', `body.answers.${isLoss ? 'on' : 'what'}`, objection.zh, objection.en)
}

/** Only warns, because the mistake may be in the minutes, and a true end of membership must stay recordable. */
async function listLaterAttendanceWarnings(ctx: Context, { county, life: { answers } }: CaseDetail): Promise<LocalizedText[]> {
  if (answers['what'] !== 'DIED' && answers['what'] !== 'OTHER_END') return []
  const { memberId, name } = memberIn(answers)
  const lastAttendedOn = await findLastAttendanceDay(ctx, county, memberId)
  if (lastAttendedOn === null || lastAttendedOn <= String(answers['on'])) return []
  const { zh, en } = formatDay(lastAttendedOn, '-')
  return [
    {
      zh: `会议记录显示${name}于${zh}参加组织生活，晚于所填发生日期。日期有误的，请支部撤回重报；考勤有误的，请更正会议记录。`,
      en: `The minutes show ${name} present on ${en}, after the date entered. If the date is wrong, the branch should withdraw and resubmit. Otherwise, correct the minutes.`,
    },
  ]
}

/** Checks whether a change ends the membership on an entered day. */
const isDatedEnd = (what: unknown): boolean => what === 'DIED' || what === 'OTHER_END'

/** Finds the entry that must come before a change but has a later day, and words the conflict. */
async function findStatusOrderConflict(ctx: Context, county: string, answers: Answers): Promise<LocalizedText | undefined> {
  const [kind, { on }, { memberId, name }] = [kindOf(String(answers['what'])), answers, memberIn(answers)]
  if (kind === 'RIGHTS_REST' || typeof on !== 'string') return undefined
  // An end voids a later suspension, and `findEndDayConflict` reports an earlier one.
  const entries = (await listLedgerEntries(ctx, [county], memberId)).filter((entry) => entry.kind !== 'SUSPENDED')
  const conflict = findOrderConflict(entries, kind, on)
  return conflict && describeDayConflict(name, conflict)
}

/** Warns the approver of an end that is dated before other status changes. The mistake may be in those, so the end stays recordable. */
async function listLaterChangeWarnings(ctx: Context, { county, life }: CaseDetail): Promise<LocalizedText[]> {
  const { answers } = life
  if (!isDatedEnd(answers['what']) || getCaseState(life) !== 'ASKED') return []
  const warnings: LocalizedText[] = []
  const conflict = await findStatusOrderConflict(ctx, county, answers)
  if (conflict !== undefined)
    warnings.push({
      zh: `${conflict.zh}。日期有误的，请支部撤回重报；该记录有误的，请在“变动记录”中撤销或更正。`,
      en: `${conflict.en}. If the date is wrong, the branch should withdraw and resubmit. Otherwise, void or correct that entry under “Member changes”.`,
    })
  const suspension = findLaterSuspension(await listLedgerEntries(ctx, [county], memberIn(answers).memberId), String(answers['on']))
  if (suspension === undefined) return warnings
  const { zh, en } = formatDayWithYear(suspension.on)
  return [
    ...warnings,
    {
      zh: `所填日期早于${zh}的停止党籍记录，批准后该记录随之撤销。`,
      en: `The date is before the suspension of ${en}, so an approval voids that suspension.`,
    },
  ]
}

/** Finds the entry that keeps a membership from ending on the entered day, and words the conflict. */
async function findEndDayConflict(
  ctx: Context,
  county: string,
  member: MemberStatus,
  answers: Answers,
): Promise<LocalizedText | undefined> {
  const { what, on } = answers
  if (!isDatedEnd(what)) return undefined
  const entries = await listLedgerEntries(ctx, [county], member.memberId)
  const conflict = findDayConflict(entries, { kind: 'end', on: String(on), joinedOn: member.joinedOn })
  return conflict && describeDayConflict(member.name, conflict)
}

async function listDayWarnings(ctx: Context, { county, life: { answers } }: CaseDetail): Promise<LocalizedText[]> {
  const member = await findMemberStatus(ctx, county, memberIn(answers).memberId)
  const conflict = member && (await findEndDayConflict(ctx, county, member, answers))
  if (conflict === undefined) return []
  return [
    {
      zh: `${conflict.zh}，批准后将按该记录的日期登记。请支部撤回，核对后重报。`,
      en: `${conflict.en}, so an approval would record that entry’s date. The branch should withdraw this and check both.`,
    },
  ]
}

/** A vote stands until its minutes are corrected, and a decision without an entered day holds from its approval. */
async function findCorrectionObstacle(ctx: Context, detail: CaseDetail, on: string | undefined): Promise<LocalizedText | undefined> {
  const { answers } = detail.life
  if (on !== undefined && answers['on'] === undefined)
    return {
      zh: '该变动自批准之日起生效，不能更正日期。',
      en: 'This change holds from the day of its approval, which cannot be corrected.',
    }
  if (on !== undefined && answers['what'] === 'LOST_CONTACT') return findLaterAttendance(ctx, detail.county, memberIn(answers), on)
  if (answers['vote'] === undefined || !(await isResolutionStillPassed(ctx, detail))) return undefined
  return {
    zh: '该变动经支部大会表决通过，不能按录入错误撤销。表决记录有误的，请先更正会议记录。',
    en: 'The general meeting voted for this change, so it is no entry error. If the vote was recorded wrongly, correct the minutes first.',
  }
}

export const statusChangeHooks: Partial<StepHooks> = {
  ...voidedSuspensionHooks,
  isOffered,
  findCorrectionObstacle,
  warnings: async (ctx, detail) => [
    ...(await listDayWarnings(ctx, detail)),
    ...(await listLaterChangeWarnings(ctx, detail)),
    ...(await listLaterAttendanceWarnings(ctx, detail)),
  ],
  async opens(ctx, _services, { organisation, on, strictDates }, input) {
    const [member, county] = [await getMemberForNewCase(ctx, organisation, 'standing', input), organisation?.county ?? '']
    const first = validateChange(member, input, county, on)
    await assertNoLaterAttendance(ctx, county, member, input)
    const findConflict = () =>
      isDatedEnd(input['what']) ? findEndDayConflict(ctx, county, member, input) : findStatusOrderConflict(ctx, county, input)
    const conflict = strictDates === true ? await findConflict() : undefined
    if (conflict !== undefined)
      throw validationError(
        'DATES_DISAGREE',
        'body.answers.on',
        `${conflict.zh}。请核对日期；该记录有误的，请先在“变动记录”中撤销或更正。`,
        `${conflict.en}. Check it. If that entry is wrong, void or correct it first under “Member changes”.`,
      )
    return first === undefined ? {} : { sum: first.sentence }
  },
  async brings(ctx, detail, step) {
    if (step === 'approve') await assertResolutionStillPassed(ctx, detail)
    if (step !== 'voted') return {}
    const { answers } = detail.life
    const first = validateChange(await getCaseMember(ctx, detail), answers, detail.county, dayOf(ctx.now))
    const back = addMonths(detail.openedOn, -maxVoteAgeMonths)
    const since = first !== undefined && first.day > back ? first.day : back
    return { vote: await getPassedVote(ctx, detail, answers['what'] === 'RESIGNED' ? 'RESIGN' : 'REMOVE', since) }
  },
  async moved(ctx, services, detail, added) {
    if (added.length === 0 || !['NOTED', 'APPROVED'].includes(getCaseState(detail.life))) return
    const { county, life } = detail
    const today = dayOf(ctx.now)
    const { what, on = today, until, document } = life.answers as Record<string, string | undefined>
    validateChange(await getCaseMember(ctx, detail), life.answers, county, today)
    const [kind, { memberId }, paper] = [kindOf(what ?? ''), memberIn(life.answers), document ?? formatDocumentReference(detail)]
    if (kind === 'RIGHTS_REST') await suspendVotingRights(ctx, county, memberId, on, until ?? on)
    else await changeMemberStatus(ctx, services, county, memberId, { kind, on, paper, caseId: detail.id })
  },
}
