/** Findings (认定): indicator values that a person decides. Each has a reason that the unit can read. */
import type { BodyOf } from '#contract/operation'
import type { putFinding } from '#contract/appraisal/results'
import {
  domainError,
  type Context,
  insert,
  isContributorSql,
  type RawBuilder,
  Scope,
  checkIdempotency,
  sql,
  validationError,
} from '#platform'
import { type IndicatorOverride, formatPoints } from '#rules'
import type { SessionWithAssessment } from './sessions/lifecycle.ts'
import { type Assessment, officeOf, type Session } from './read.ts'

/** Lists a session's findings, oldest first. */
export const listSessionFindings = (ctx: Context, { county, id }: Session) =>
  ctx.query(sql<IndicatorOverride & { accountId: string; byName: string }>`
    select code, value, reason, by_appeal, account_id, by_name from assessments.finding where county = ${county} and session_id = ${id} order by place`)

/** Appends a finding. The caller must have locked the session. */
export async function addFinding(
  ctx: Context,
  { session, assessment }: SessionWithAssessment,
  id: string,
  finding: IndicatorOverride,
): Promise<void> {
  const { county, id: sessionId, path } = session
  const by = { accountId: ctx.account.id, byName: ctx.account.name }
  const place = (await listSessionFindings(ctx, session)).length + 1
  await ctx.query(insert('assessments.finding', { county, id, sessionId, path, place, ...finding, ...by }))
  ctx.happened('assessments.finding.made', officeOf(assessment), sessionId)
}

/** SQL condition: the owner of account `a` is a member of the unit or has a post in it, under any of their accounts. */
export function accountBelongsToUnit({ path }: Session): RawBuilder<boolean> {
  const unit = new Scope(path)
  const holders = sql`array(
    select p.account_id from platform.post p join organisations.organisation o on o.id = p.node_id
    where ${unit.covers(sql`o.path`)} and (p.until_day is null or p.until_day >= platform.today()))`
  return sql<boolean>`(${isContributorSql({ accounts: holders })} or exists (select from members.member m where m.id = a.subject_id and ${unit.covers(sql`m.path`)}))`
}

/** @throws DomainError SAME_PERSON if the caller belongs to the assessed unit */
export async function assertNotOwnUnit(ctx: Context, session: Session): Promise<void> {
  if (
    (await ctx.find(sql`select from platform.account a where a.id = ${ctx.account.id} and ${accountBelongsToUnit(session)}`)) === undefined
  )
    return
  throw domainError(
    'SAME_PERSON',
    `您是${session.unitName}的人，这一步须由另一个人办理。`,
    `You belong to ${session.unitName}; another person takes this step.`,
  )
}

/** @throws DomainError WRONG_STATE if the assessment has not begun or is closed */
export function assertAssessmentInProgress({ state }: Assessment): void {
  if (state === 'CLOSED')
    throw domainError('WRONG_STATE', '这次考核已经结束，结果不能再改。', 'This assessment is closed, and no result changes any more.')
  if (state !== 'BEGUN')
    throw domainError('WRONG_STATE', '第一场考核会开始以后才能办理。', 'This is done once the first session has begun.')
}

/**
 * Records a deduction, bonus or veto for an indicator without a formula.
 * @throws DomainError INVALID, WRONG_STATE, SAME_PERSON, ID_TAKEN
 */
export async function recordFinding(
  ctx: Context,
  sitting: SessionWithAssessment,
  id: string,
  body: BodyOf<typeof putFinding>,
): Promise<void> {
  const { session, assessment } = sitting
  const before = await ctx.find(sql<typeof body & { sessionId: string }>`
    select session_id, code, value, reason from assessments.finding where county = ${session.county} and id = ${id}`)
  if (checkIdempotency(before, { sessionId: session.id, ...body }, {}) !== undefined) return
  assertAssessmentInProgress(assessment)
  await assertNotOwnUnit(ctx, session)
  const { kind = 'GROUP', weight = 0, formula } = assessment.scheme.indicators.find(({ code }) => code === body.code) ?? {}
  if (!['DEDUCTION', 'BONUS', 'VETO'].includes(kind) || formula !== undefined) {
    const en = 'Only a deduction, a bonus or a veto without a formula is found; the rest comes from records and from the panel.'
    throw validationError('INVALID', 'body.code', '只能认定没有公式的扣分项、加分项和一票否决，其余按记录或由专家评分。', en)
  }
  if (kind === 'VETO' && body.value > 1)
    throw validationError('INVALID', 'body.value', '一票否决只有“有”和“没有”。', 'A veto holds or does not.')
  if (kind !== 'VETO' && body.value > weight)
    throw validationError('INVALID', 'body.value', `这一项最多${formatPoints(weight)}分。`, `This one is ${formatPoints(weight)} at most.`)
  if ((await listSessionFindings(ctx, session)).some(({ code, byAppeal }) => code === body.code && byAppeal))
    throw domainError('WRONG_STATE', '这一项已经过申诉复核，不能再改。', 'This line was decided on appeal, and stays so.')
  await addFinding(ctx, sitting, id, { ...body, byAppeal: false })
}
