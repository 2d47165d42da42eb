/** Checks shared by the `standing` and `disposition` procedures: the member that a case is about, and the branch's vote. */
import type { CaseDetail } from '#modules/core/cases'
import { type GatheringUse, listPassedResolutions } from '#modules/party-life/meetings'
import { holdsMembers, listCurrentAndFormerMembers, lockMemberStatus, type MemberStatus, withBranchScope } from '#modules/directory/members'
import { listMergedPredecessors } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, advisoryLock, type Node, type LocalizedText, sql, validationError } from '#platform'
import { type Answers, isLocalizedText, type Member } from '#procedures'
import { addMonths, formatDayWithYear, isNegativeMotion, findNamesInTitle } from '#rules'

export const memberIn = (answers: Answers): Member => answers['member'] as Member

/** A temporary branch cannot use these procedures. Source: ORG-TEMP-LIMITS. */
export const isOffered = async (_ctx: Context, { kind }: Node): Promise<boolean> => holdsMembers(kind) && kind !== 'TEMP_BRANCH'

/**
 * Loads the member for a new case. A member may have only one open case per procedure, so that two decisions cannot conflict.
 * @throws DomainError KIND_NOT_APPLICABLE, NOT_ON_ROSTER, WRONG_STATE
 */
export async function getMemberForNewCase(ctx: Context, branch: Node | null, procedure: string, answers: Answers): Promise<MemberStatus> {
  if (branch === null || !(await isOffered(ctx, branch)))
    throw domainError(
      'KIND_NOT_APPLICABLE',
      '请在党员所在党支部办理，临时党支部不办理此事项。',
      'The member’s own branch must handle this, not a temporary branch.',
    )
  const { memberId, name } = memberIn(answers)
  await advisoryLock(ctx, `${procedure} ${memberId}`)
  const member = await lockMemberStatus(ctx, branch.county, memberId)
  if (member?.organisationId !== branch.id) throw new DomainError('NOT_ON_ROSTER')
  // A death can be recorded even while another case is open.
  const other =
    answers['what'] === 'DIED'
      ? undefined
      : await ctx.find(sql<{ number: string }>`select k.number ${openCasesAbout(branch.county, [procedure], memberId)}`)
  if (other === undefined) return member
  const end = other.number.slice(-4)
  const zh = `${name}有未办结事项（尾号${end}），请先办结或撤回。`
  throw validationError('WRONG_STATE', 'body.answers.member', zh, `One about ${name} is still open (…${end}). Finish or withdraw it first.`)
}

/** Builds the FROM and WHERE clauses for a member's open cases `k` in these procedures. */
export const openCasesAbout = (county: string, procedures: readonly string[], memberId: unknown) => sql`
  from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id
  where k.county = ${county} and c.member_id = ${memberId} and k.procedure = any(${procedures}::text[]) and k.closed_on is null`

/**
 * Blocks a transfer while a decision about the member is pending. The error does not reveal the subject. @throws DomainError WRONG_STATE
 */
export async function assertNoPendingDecision(ctx: Context, county: string, memberId: string): Promise<void> {
  const open = await ctx.find(sql<{ end: string }>`
    select right(k.number, 4) as "end" ${openCasesAbout(county, ['standing', 'disposition'], memberId)} limit 1`)
  if (open === undefined) return
  throw domainError(
    'WRONG_STATE',
    `该党员在原支部有未办结的党务事项（尾号${open.end}），请转出党委办结或终止后再转接。`,
    `This member has an open case at their branch (…${open.end}). The sending committee must close it before the transfer.`,
  )
}

/**
 * Loads the current status of a case's member, who may be in another branch after a merger or split.
 * @throws DomainError WRONG_STATE if the member is outside the caller's scope
 */
export async function getCaseMember(ctx: Context, { county, life }: CaseDetail): Promise<MemberStatus> {
  const { memberId, name } = memberIn(life.answers)
  const member = await lockMemberStatus(ctx, county, memberId)
  if (member !== undefined) return member
  throw domainError(
    'WRONG_STATE',
    `${name}已不在本支部，请移交上级党委办理。`,
    `${name} has left this branch. Refer the case to the committee.`,
  )
}

/** A meeting held up to this many months before the case was opened still counts. */
export const maxVoteAgeMonths = 3

/**
 * The standard resolution title and a matching pattern for each measure. RESIGN must not match 劝: asking a member to resign needs a
 * hearing and the organisation department's approval.
 */
const measures = {
  MEND: (name: string) => [`对${name}限期改正`, /限期改正(?!.*(退党|除名))/],
  RESIGN: (name: string) => [`同意${name}退党`, /^[^劝]*退党(?!.*除名)/],
  PERSUADE: (name: string) => [`劝${name}退党`, /劝.*退党(?!.*除名)/],
  REMOVE: (name: string) => [`对${name}予以除名`, /除名/],
} satisfies Record<string, (name: string) => [usual: string, words: RegExp]>
export type Measure = keyof typeof measures

/** Lists the passed resolutions of a branch and of the branches merged into it, oldest first. */
async function listBranchResolutions(ctx: Context, county: string, branchId: string, since: string) {
  const resolutions = await listPassedResolutions(ctx, county, branchId, since)
  for (const merged of await listMergedPredecessors(ctx, branchId))
    resolutions.unshift(...(await withBranchScope(ctx, merged, (mergedCtx) => listPassedResolutions(mergedCtx, county, merged.id, since))))
  return resolutions.toSorted((a, b) => a.heldOn.localeCompare(b.heldOn))
}

const formatResolution = ({ heldOn, title }: { heldOn: string; title: string }) =>
  `${formatDayWithYear(heldOn).zh}支部党员大会通过“${title}”`

/**
 * Describes the latest resolution on this measure that a confirmed general meeting passed, so that users need not re-enter it. Its title
 * must name only this member, plus the end of the case number if another member has the same name.
 * @param since the earliest valid date of the vote
 * @throws DomainError WRONG_STATE if there is no such resolution
 */
export async function getPassedVote(
  ctx: Context,
  { county, organisationId, life, number }: CaseDetail,
  measure: Measure,
  since: string,
): Promise<LocalizedText> {
  const { memberId, name } = memberIn(life.answers)
  const others = (await listCurrentAndFormerMembers(ctx, county, [organisationId ?? ''])).flatMap((one) =>
    one.memberId === memberId ? [] : [one.name],
  )
  const tag = others.includes(name) ? `编号${number.slice(-4)}` : ''
  const [standardTitle, pattern] = measures[measure](tag === '' ? name : `${name}（${tag}）`)
  const vote = (await listBranchResolutions(ctx, county, organisationId ?? '', since)).findLast(
    ({ title }) => findNamesInTitle(title, [name, ...others]).join() === name && title.includes(tag) && pattern.test(title),
  )
  if (vote !== undefined && !isNegativeMotion(vote.title))
    return {
      zh: `${formatResolution(vote)}：应到会有表决权${vote.eligible}人，实到${vote.present}人，赞成${vote.agree}人`,
      en: `On ${formatDayWithYear(vote.heldOn).en} the members passed “${vote.title}”: ${vote.eligible} with a vote, ${vote.present} present, ${vote.agree} in favour`,
    }
  const day = formatDayWithYear(since)
  throw domainError(
    'WRONG_STATE',
    `${day.zh}以来，尚无已确认的党员大会决议通过该事项。请在会议记录中按一人一项登记决议，标题为“${standardTitle}”，记录确认后再办理。`,
    `No confirmed general meeting has passed this since ${day.en}. Record a separate resolution titled “${standardTitle}” and try again once the minutes are confirmed.`,
  )
}

function findVoteText({ vote }: Answers): string | undefined {
  return isLocalizedText(vote) ? vote.zh : typeof vote === 'string' ? vote : undefined
}

const isVoteOn = (vote: string, days: readonly string[], title: string): boolean =>
  days.some((heldOn) => vote.startsWith(formatResolution({ heldOn, title })))

/** Checks again that the case's resolution passed, because a record can be amended or voided. True for a case without a vote. */
export async function isResolutionStillPassed(ctx: Context, { county, organisationId, life, openedOn }: CaseDetail): Promise<boolean> {
  const vote = findVoteText(life.answers)
  if (vote === undefined) return true
  const passed = await listBranchResolutions(ctx, county, organisationId ?? '', addMonths(openedOn, -maxVoteAgeMonths))
  return passed.some(({ heldOn, formerDays, title }) => isVoteOn(vote, [heldOn, ...formerDays], title))
}

export const voteGatheringUse: GatheringUse = {
  decidedBy: ['approve'],
  remedy: {
    zh: '记录有误的，请更正会议记录；对决定有异议的，请按申诉程序办理。',
    en: 'Amend the minutes where they are wrong. To contest the decision, appeal against it.',
  },
  cites: ({ answers }, { days, resolutions }) => resolutions.some(({ title }) => isVoteOn(findVoteText(answers) ?? '', days, title)),
}

/** @throws DomainError WRONG_STATE if the corrected minutes show that the case's resolution failed */
export async function assertResolutionStillPassed(ctx: Context, detail: CaseDetail): Promise<void> {
  if (await isResolutionStillPassed(ctx, detail)) return
  throw domainError(
    'WRONG_STATE',
    '会议记录已撤销或更正后该决议未通过，无法继续办理，请撤回或不予批准。',
    'The minutes were voided, or now show that the resolution failed. Withdraw or reject the case.',
  )
}

/** Formats the reference to the case's document for the ledger of member changes. */
export const formatDocumentReference = ({ defined, number, rows }: CaseDetail): string =>
  `${defined.states[rows.at(-1)?.state ?? '']?.paper?.zh ?? ''} ${number}`
