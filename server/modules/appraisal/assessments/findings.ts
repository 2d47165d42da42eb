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
  assertVersion,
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
    `您属于${session.unitName}，须由其他人员办理。`,
    `You belong to ${session.unitName}, so another person must do this.`,
  )
}

/** @throws DomainError WRONG_STATE if the assessment has not begun or is closed */
export function assertAssessmentInProgress({ state }: Assessment): void {
  if (state === 'CLOSED')
    throw domainError('WRONG_STATE', '考核已结束，结果不可修改。', 'The assessment is closed. Results cannot be changed.')
  if (state !== 'BEGUN') throw domainError('WRONG_STATE', '首场考核会开始后方可办理。', 'Available once the first session has started.')
}

/**
 * Records a deduction, bonus or veto for an indicator without a formula.
 * @throws DomainError INVALID, WRONG_STATE, SAME_PERSON, ID_TAKEN, STALE_VERSION
 */
export async function recordFinding(
  ctx: Context,
  sitting: SessionWithAssessment,
  id: string,
  { version, ...body }: BodyOf<typeof putFinding>,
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
    throw validationError('INVALID', 'body.code', '仅可认定未设公式的扣分项、加分项和一票否决项。', en)
  }
  if (kind === 'VETO' && body.value > 1)
    throw validationError('INVALID', 'body.value', '一票否决仅可选择“是”或“否”。', 'A veto must be yes or no.')
  if (kind !== 'VETO' && body.value > weight)
    throw validationError('INVALID', 'body.value', `本项最多${formatPoints(weight)}分。`, `The maximum is ${formatPoints(weight)}.`)
  const earlier = (await listSessionFindings(ctx, session)).filter(({ code }) => code === body.code)
  if (earlier.some(({ byAppeal }) => byAppeal))
    throw domainError('WRONG_STATE', '本项已经申诉复核，不可修改。', 'This item was decided on appeal and cannot be changed.')
  assertVersion(earlier.length, version)
  await addFinding(ctx, sitting, id, { ...body, byAppeal: false })
}
