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
      `原来扣${formatPoints(previousPoints)}分，申诉成立的要比这少。`,
      `It took ${formatPoints(previousPoints)}; upheld, it takes less.`,
    )
  if (line.kind !== 'DEDUCTION' && (points <= previousPoints || points > line.weight)) {
    const [was, most] = [formatPoints(previousPoints), formatPoints(line.weight)]
    throw fieldError(`原来得${was}分，申诉成立的要比这多，最多${most}分。`, `It gave ${was}; upheld, it gives more, and ${most} at most.`)
  }
  return valueForPoints(line, points)
}

export const assessmentAppealHooks: Partial<StepHooks> = {
  // An appeal can be opened only from a line of the result.
  isOffered: () => Promise.resolve(false),
  async opens(ctx, _services, { organisation }, answers) {
    const about = Appealed.safeParse(answers['about']).data
    if (about === undefined || organisation === null)
      throw invalidSubjectError('请在考核结果里点那一项的“申诉”。', 'Press “Appeal” on that line of the result.')
    const sitting = await getUnitSession(ctx, organisation, about.sessionId, { lock: true })
    const { session, assessment } = sitting
    const { number, toldOn, appealUntil } = await getResultStatus(ctx, sitting)
    if (toldOn === null || number !== about.number) throw staleResultError()
    if (appealUntil === null) {
      const { zh, en } = formatDayWithYear(appealDeadline(session, toldOn))
      throw domainError(
        'WRONG_STATE',
        `不能再申诉了：申诉期到${zh}为止，表示没有异议后提前结束。`,
        `No appeal can be made any more: the time ran until ${en}, or until the unit had no objection.`,
      )
    }
    const line = await findReleasedLine(ctx, session, about.code)
    if (line?.isShort !== true)
      throw invalidSubjectError('这一项没有失分，不用申诉。', 'This line lost nothing, so there is nothing to appeal.')
    const others = (await listSessionAppeals(ctx, session)).filter(({ code, state }) => code === about.code && state !== 'WITHDRAWN')
    if (others.some((other) => other.state === 'ASKED' || other.number === number))
      throw invalidSubjectError('这一项已经申诉过了。', 'This line has been appealed already.')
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
      '参加过评分、认定或反馈的人，和本单位的人，不能复核这件申诉，须由另一个人办理；到期没有人办的，转给上级。',
      'Nobody decides an appeal who scored, found or told the result, or belongs to the unit. Another person does; when the time is over, the superior.',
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
