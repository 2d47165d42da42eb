/** The office's operations: staff read the full application, anonymise it and assign reviewers, and the head decides. */
import type * as contract from '#contract/intranet/judging'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { holds, innerRoles } from '#contract/roles'
import { sendToOtherZone } from '#modules/core/exchange'
import { personNameToPinyin, toPinyin } from '#modules/directory/areas'
import {
  assertUnchanged,
  type Context,
  domainError,
  insert,
  isContributorSql,
  listPage,
  listPostHolders,
  newestFirst,
  type Node,
  type Services,
  sql,
  validationError,
  versionOf,
} from '#platform'
import { redactApplicant, findReviewerConflict, findUnredactedName, type LocalizedText } from '#rules'
import { results } from '#modules/public-services/talents'
import {
  belongsToOffice,
  hasVerdict,
  type ApplicationDetail,
  type Keys,
  minVerdicts,
  assertUndecided,
  lockUnlessOwn,
  decryptApplication,
  updateReviewState,
  type State,
  trackLabel,
  undecidedStates,
} from './application.ts'
import { assertPapersChecked, summarisePapers } from './papers.ts'
import { decryptDeclaration } from './reviewer.ts'

/** Lists applications by arrival: open ones oldest first, others newest first. Omits those whose applicant has the caller's name. */
export async function listApplications(ctx: Context, keys: Keys, office: Node, query: QueryOf<typeof contract.listJudged>) {
  const isOpen = query.which === 'open'
  const { items, next } = await listPage(ctx, query, {
    columns: sql<{ id: string; state: State; sealed: Buffer }>`id, state, said_sealed as sealed`,
    from: sql`judging.application a`,
    where: sql`${belongsToOffice('a', office)} and (state = any(${undecidedStates}::text[])) = ${isOpen}`,
    order: isOpen
      ? [
          ['moment', sql`arrived_at`],
          ['id', sql`id`],
        ]
      : newestFirst(sql`arrived_at`, sql`id`),
  })
  const listRows = items.map(({ sealed, ...row }) => toListRow({ ...row, said: decryptApplication(keys, sealed) }))
  ctx.audit({ operation: 'judging.listJudged', county: office.county, subjectId: null, rows: listRows.length })
  return { items: listRows.filter(({ name }) => name !== ctx.account.name), next }
}

const toListRow = ({ id, state, said }: Pick<ApplicationDetail, 'id' | 'state' | 'said'>) => ({
  id,
  state,
  number: said.number,
  name: said.name,
  track: trackLabel(said),
  dueOn: said.dueOn,
})

const undeclaredConflict: LocalizedText = { zh: '尚未申报工作单位', en: 'has not declared an employer' }
const staffConflict: LocalizedText = { zh: '从事人事工作，可查看申报人姓名', en: 'works in personnel and can see applicants’ names' }
const formerReviewerConflict: LocalizedText = { zh: '已不是评审专家', en: 'is no longer a reviewer' }

/** Lists the office's experts and the assigned reviewers, each with any conflict of interest. */
async function listReviewerCandidates(ctx: Context, keys: Keys, office: Node, { said, seats }: ApplicationDetail) {
  const [experts, staff] = [
    await listPostHolders(ctx, office.id, ['EXPERT']),
    await listPostHolders(ctx, office.id, innerRoles, { includeSuspended: true }),
  ]
  const rows = await ctx.query(sql<{ accountId: string; name: string; sealed: Buffer | null; isStaff: boolean }>`
    select a.id as account_id, a.name, r.declared_sealed as sealed, ${isContributorSql({ accounts: staff })} as is_staff
    from platform.account a left join judging.reviewer r on r.account_id = a.id and ${belongsToOffice('r', office)}
    where a.id = any(${[...experts, ...seats.map(({ accountId }) => accountId)]}::uuid[]) order by a.name, a.id`)
  return rows.map(({ accountId, name, sealed, isStaff }) => {
    const declared = sealed && decryptDeclaration(keys, sealed)
    const ofTies = declared === null ? undeclaredConflict : findReviewerConflict({ name, ...declared }, said)
    const conflict = !experts.includes(accountId) ? formerReviewerConflict : isStaff ? staffConflict : (ofTies ?? null)
    return { accountId, name, unit: declared?.unit ?? '', conflict }
  })
}

/** Returns the values that `putReviewers` replaces. A verdict does not change them. */
const assignmentOf = ({ text, seats }: ApplicationDetail) => ({ text, reviewers: seats.map(({ accountId }) => accountId).toSorted() })

export async function getApplication(ctx: Context, keys: Keys, office: Node, id: string): Promise<ReturnsOf<typeof contract.getJudged>> {
  const application = await lockUnlessOwn(ctx, keys, office, id)
  const { said, text, seats } = application
  const isHead = holds(ctx.post.role, 'decide:personnel', true)
  const reviewers = (await listReviewerCandidates(ctx, keys, office, application)).map((reviewer) => {
    const seat = seats.find(({ accountId }) => accountId === reviewer.accountId)
    const { verdict = null, opinion = '' } = isHead || seat?.verdict === 'ASIDE' ? (seat ?? {}) : {}
    return { ...reviewer, seated: seat !== undefined, answered: (seat?.verdict ?? null) !== null, verdict, opinion }
  })
  ctx.audit({ operation: 'judging.getJudged', county: office.county, subjectId: id, rows: 1 })
  const { unit, line, signers, recommendation } = said
  const review = {
    text: text ?? redactApplicant(said.work, said),
    isFixed: seats.some(hasVerdict),
    least: minVerdicts(),
    reviewers,
    assignmentVersion: versionOf(assignmentOf(application)),
  }
  return { ...toListRow(application), unit, line, signers, recommendation, ...review, ...(await summarisePapers(ctx, keys, application)) }
}

/** Finds a Chinese name written in pinyin, with the surname first or last: Li Chunhua, Chun-Hua Li. */
function findPinyinName(text: string, name: string): string | undefined {
  const [first = '', ...rest] = name.match(/\p{Script=Han}/gu) ?? []
  const gap = String.raw`[\s,'-]*`
  const [surname, given] = [personNameToPinyin(first).pinyin, rest.map((character) => toPinyin(character).pinyin).join(gap)]
  return given === '' ? undefined : new RegExp(String.raw`\b(?:${surname}${gap}${given}|${given}${gap}${surname})\b`, 'i').exec(text)?.[0]
}

/**
 * Saves the anonymised text and assigns the reviewers.
 * @throws DomainError INVALID for a name left in the text, a reviewer with a conflict, or too few reviewers; WRONG_STATE, also
 * while pages are unchecked; STALE_VERSION
 */
export async function putReviewers(
  ctx: Context,
  keys: Keys,
  office: Node,
  id: string,
  { text, reviewers, version }: BodyOf<typeof contract.putReviewers>,
): Promise<void> {
  const application = await lockUnlessOwn(ctx, keys, office, id)
  const { county, said, seats } = application
  const answered = seats.filter(({ verdict }) => verdict !== null)
  const pending = [...new Set(reviewers)].filter((one) => !answered.some(({ accountId }) => accountId === one))
  const isSame =
    pending.length === seats.length - answered.length && pending.every((one) => seats.some(({ accountId }) => accountId === one))
  if (isSame && text === application.text) return
  assertUndecided(application)
  await assertUnchanged(ctx, { key: `reviewers ${id}`, version, read: async () => assignmentOf(application) })
  await assertPapersChecked(ctx, keys, application)
  const remainingName = findUnredactedName(text, said) ?? findPinyinName(text, said.name)
  if (remainingName !== undefined)
    throw validationError(
      'INVALID',
      'body.text',
      `材料中仍含“${remainingName}”，请改为“某某”或调整表述。`,
      `The text still contains “${remainingName}”. Remove it.`,
    )
  if (seats.some(hasVerdict) && text !== application.text)
    throw validationError(
      'INVALID',
      'body.text',
      '已有专家提交意见，材料不可修改。',
      'The text cannot be changed after a review is submitted.',
    )
  const candidates = await listReviewerCandidates(ctx, keys, office, application)
  for (const one of pending) {
    const { name = '', conflict = formerReviewerConflict } = candidates.find(({ accountId }) => accountId === one) ?? {}
    if (conflict !== null)
      throw validationError(
        'INVALID',
        'body.reviewers',
        `${name}${conflict.zh}，请另选专家。`,
        `${name} ${conflict.en}; choose another.`.trim(),
      )
  }
  const [have, least] = [pending.length + seats.filter(hasVerdict).length, minVerdicts()]
  if (have < least)
    throw validationError(
      'INVALID',
      'body.reviewers',
      `须至少${least}位专家，已选${have}位。`,
      `Select at least ${least} reviewers (${have} selected).`,
    )
  await ctx.query(
    sql`delete from judging.seat where county = ${county} and application_id = ${id} and verdict is null and account_id <> all(${pending}::uuid[])`,
  )
  const added = pending.filter((one) => !seats.some(({ accountId }) => accountId === one))
  await ctx.query(
    insert(
      'judging.seat',
      added.map((accountId) => ({ county, path: office.path, applicationId: id, accountId })),
    ),
  )
  await ctx.query(sql`update judging.application set text_sealed = ${keys.secrets.seal(text)} where county = ${county} and id = ${id}`)
  await updateReviewState(ctx, application)
  ctx.happened('judging.application.given', office, id)
}

/**
 * Records the head's decision and queues the result for the next package.
 * @throws DomainError WRONG_STATE, SAME_PERSON
 */
export async function decideApplication(ctx: Context, services: Services, office: Node, id: string, chosen: boolean): Promise<void> {
  const application = await lockUnlessOwn(ctx, services, office, id)
  const state = chosen ? 'CHOSEN' : 'NOT_CHOSEN'
  if (application.state === state) return
  assertUndecided(application)
  const verdicts = application.seats.filter(hasVerdict)
  if (application.state !== 'TO_DECIDE') {
    const zh = `受邀专家全部提交意见且不少于${minVerdicts()}份方可审定，现有${verdicts.length}份。`
    throw domainError('WRONG_STATE', zh, `All who were asked answer first, ${minVerdicts()} at least; ${verdicts.length} have.`)
  }
  const reviewed = isContributorSql({ accounts: verdicts.map(({ accountId }) => accountId) })
  if (await ctx.find(sql`select from platform.account a where a.id = ${ctx.account.id} and ${reviewed}`))
    throw domainError(
      'SAME_PERSON',
      '您已参与该申报的评审，须由其他负责人审定。',
      'You reviewed this application, so another head must decide.',
    )
  await ctx.query(sql`update judging.application set state = ${state} where county = ${office.county} and id = ${id}`)
  await sendToOtherZone(ctx, services, results, id, { number: application.said.number, chosen })
  ctx.happened('judging.application.decided', office, id)
}
