/**
 * Step hooks for assessment appeals (考核申诉, procedures/membership/assessmentAppeal.ts): who may appeal and until when, who must not
 * decide, and the finding that an upheld appeal creates.
 */
import type { StepHooks, CaseDetail } from '#modules/core/cases'
import { Appealed } from '#contract/appraisal/results'
import { domainError, type Context, DomainError, insert, isContributorSql, type RawBuilder, sql, validationError } from '#platform'
import { type Answers, getEarliestDueDate, getCaseState } from '#procedures'
import { formatDayWithYear, formatPoints, type IndicatorFeedback, valueForPoints } from '#rules'
import { addFinding, accountBelongsToUnit, listSessionFindings } from '../findings.ts'
import type { SessionWithAssessment } from '../sessions/lifecycle.ts'
import { officeFormValue, formatResultLine } from './rectification.ts'
import { listOrganiserAccounts } from '../sessions/conflictsOfInterest.ts'
import { assessmentOf, getUnitSession, listSessionSeats, type Session } from '../read.ts'
import { appealDeadline, listSessionAppeals, getResultStatus, listResultVersions } from './result.ts'
import { staleResultError } from './feedback.ts'

const invalidSubjectError = (zh: string, en: string) => validationError('INVALID', 'body.answers.about', zh, en)

/** SQL condition: account `a` sat on the panel, released a version, made a finding or belongs to the unit. */
async function wasInvolved(ctx: Context, session: Session): Promise<RawBuilder<boolean>> {
  const all = await Promise.all([listSessionSeats(ctx, session), listResultVersions(ctx, session), listSessionFindings(ctx, session)])
  // Upholding an appeal on one line does not exclude a person from deciding other lines.
  const accounts = all.flat().flatMap((each) => ('byAppeal' in each && each.byAppeal ? [] : [each.accountId]))
  return sql<boolean>`(${isContributorSql({ accounts })} or ${accountBelongsToUnit(session)})`
}

/** Lists the accounts at or above the office that must not decide this appeal. */
async function listExcludedDeciders(ctx: Context, { session, assessment }: SessionWithAssessment, code: string): Promise<string[]> {
  const judges = await listOrganiserAccounts(ctx, assessment, await wasInvolved(ctx, session))
  const upheld = (await listSessionFindings(ctx, session)).filter((finding) => finding.code === code)
  return [...new Set([...judges, ...upheld.map(({ accountId }) => accountId)])]
}

/** Finds a line in the latest released version. */
const findReleasedLine = async (ctx: Context, session: Session, code: string): Promise<IndicatorFeedback | undefined> =>
  (await listResultVersions(ctx, session))[0]?.feedback.lines.find((line) => line.code === code)

/** Loads the subject of an appeal and locks its session. */
async function lockAppealSubject(ctx: Context, { life }: Pick<CaseDetail, 'life'>) {
  const about = Appealed.parse(life.answers['about'])
  const session = await ctx.get(sql<Session>`select * from assessments.session where id = ${about.sessionId} for no key update`)
  return { ...about, session, assessment: await assessmentOf(ctx, session) }
}

/**
 * Returns the finding's value for an upheld appeal. It must improve the unit's score.
 * @throws DomainError INVALID
 */
function correctedValue(line: IndicatorFeedback, answers: Answers): number {
  if (line.kind === 'VETO') return 0
  const requested = Number(answers['corrected']) * 100
  const [points, previousPoints] = [Math.round(requested), Math.abs(line.points ?? 0)]
  const fieldError = (zh: string, en: string) => validationError('INVALID', 'body.answers.corrected', zh, en)
  if (Math.abs(requested - points) > 1e-6) throw fieldError('最多两位小数。', 'Two decimals at most.')
  if (line.kind === 'DEDUCTION' && points >= previousPoints)
    throw fieldError(
      `申诉成立的，扣分须少于原扣分（${formatPoints(previousPoints)}分）。`,
      `An upheld appeal must deduct less than ${formatPoints(previousPoints)}.`,
    )
  if (line.kind !== 'DEDUCTION' && (points <= previousPoints || points > line.weight)) {
    const [was, most] = [formatPoints(previousPoints), formatPoints(line.weight)]
    throw fieldError(
      `申诉成立的，得分须高于原得分（${was}分），最多${most}分。`,
      `An upheld appeal must score more than ${was}, up to ${most}.`,
    )
  }
  return valueForPoints(line, points)
}

export const assessmentAppealHooks: Partial<StepHooks> = {
  // An appeal can be opened only from a line of the result.
  isOffered: () => Promise.resolve(false),
  async opens(ctx, _services, { organisation }, answers) {
    const about = Appealed.safeParse(answers['about']).data
    if (about === undefined || organisation === null)
      throw invalidSubjectError('请在考核结果的对应指标下发起申诉。', 'Start the appeal from the indicator in the result.')
    const sitting = await getUnitSession(ctx, organisation, about.sessionId, { lock: true })
    const { session, assessment } = sitting
    const { number, toldOn, appealUntil } = await getResultStatus(ctx, sitting)
    if (toldOn === null || number !== about.number) throw staleResultError()
    if (appealUntil === null) {
      const { zh, en } = formatDayWithYear(appealDeadline(session, toldOn))
      throw domainError(
        'WRONG_STATE',
        `申诉期已结束（截至${zh}，确认无异议的提前结束）。`,
        `The appeal period has ended (on ${en}, or earlier if the result was accepted).`,
      )
    }
    const line = await findReleasedLine(ctx, session, about.code)
    if (line?.isShort !== true) throw invalidSubjectError('本项未失分，无需申诉。', 'No points were lost on this item.')
    const others = (await listSessionAppeals(ctx, session)).filter(({ code, state }) => code === about.code && state !== 'WITHDRAWN')
    if (others.some((other) => other.state === 'ASKED' || other.number === number))
      throw invalidSubjectError('本项已申诉，请勿重复提交。', 'This item has already been appealed.')
    return {
      office: officeFormValue(assessment),
      unit: session.unitName,
      indicator: `${line.code} ${line.name}`,
      told: formatResultLine(line),
      isVeto: line.kind === 'VETO',
      apart: await listExcludedDeciders(ctx, sitting, line.code),
    }
  },
  // Check again: the caller may have become involved, or joined the unit, since the appeal was opened.
  async brings(ctx, detail, step) {
    if (step === 'withdraw') return {}
    const { session } = await lockAppealSubject(ctx, detail)
    if (
      (await ctx.find(sql`select from platform.account a where a.id = ${ctx.account.id} and ${await wasInvolved(ctx, session)}`)) ===
      undefined
    )
      return {}
    throw domainError(
      'SAME_PERSON',
      '参与评分、认定、反馈的人员及申诉单位人员须回避，请由其他人员复核；逾期转上级办理。',
      'The reviewer must be outside the unit and not involved in scoring, findings or release. Overdue appeals go to the superior.',
    )
  },
  async moved(ctx, _services, detail, [taken]) {
    const { id, defined, life } = detail
    const { number, code, ...sitting } = await lockAppealSubject(ctx, detail)
    const { county, id: sessionId, path } = sitting.session
    const [state, { grounds, reason = null }] = [getCaseState(life), life.answers as { grounds: string; reason?: string }]
    if (taken === undefined) {
      const dueOn = getEarliestDueDate(defined, life)?.day
      await ctx.query(insert('assessments.appeal', { county, id, sessionId, number, path, code, grounds, state, dueOn }))
      return
    }
    await ctx.query(sql`
      update assessments.appeal set state = ${state}, due_on = null, reason = ${reason}, by_name = ${taken.byName} where county = ${county} and id = ${id}`)
    if (state !== 'UPHELD') return
    const line = await findReleasedLine(ctx, sitting.session, code)
    if (line === undefined) throw new DomainError('NOT_FOUND')
    await addFinding(ctx, sitting, id, { code, value: correctedValue(line, life.answers), reason: reason ?? '', byAppeal: true })
  },
}
