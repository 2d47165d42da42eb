/**
 * Step hooks for assessment appeals (考核申诉, procedures/membership/assessmentAppeal.ts): who may appeal and until when, who must not
 * decide, and the finding that an upheld appeal creates.
 */
import type { StepHooks, CaseDetail } from '#modules/core/cases'
import { Appealed } from '#contract/appraisal/results'
import { domainError, type Context, DomainError, insert, isOneOf, type RawBuilder, sql, validationError } from '#platform'
import { type Answers, dueHere, stateOf } from '#procedures'
import { dated, formatPoints, type ToldLine, valueFor } from '#rules'
import { addFinding, belongsTo, findingsOf } from '../findings.ts'
import type { Sitting } from '../sessions/lifecycle.ts'
import { chosenOffice, lineInWords } from './rectification.ts'
import { atOfficeOrAbove } from '../sessions/conflictsOfInterest.ts'
import { assessmentOf, getAssessed, seatsOf, type Session } from '../read.ts'
import { appealEnds, appealsOf, resultStanding, versionsOf } from './result.ts'
import { changedMeanwhile } from './feedback.ts'

const amiss = (zh: string, en: string) => validationError('INVALID', 'body.answers.about', zh, en)

/** SQL condition: account `a` sat on the panel, released a version, made a finding or belongs to the unit. */
async function hadHand(ctx: Context, session: Session): Promise<RawBuilder<boolean>> {
  const all = await Promise.all([seatsOf(ctx, session), versionsOf(ctx, session), findingsOf(ctx, session)])
  // Upholding an appeal on one line does not exclude a person from deciding other lines.
  const accounts = all.flat().flatMap((each) => ('byAppeal' in each && each.byAppeal ? [] : [each.accountId]))
  return sql<boolean>`(${isOneOf({ accounts })} or ${belongsTo(session)})`
}

/** Lists the accounts at or above the office that must not decide this appeal. */
async function keptApart(ctx: Context, { session, assessment }: Sitting, code: string): Promise<string[]> {
  const judges = await atOfficeOrAbove(ctx, assessment, await hadHand(ctx, session))
  const upheld = (await findingsOf(ctx, session)).filter((finding) => finding.code === code)
  return [...new Set([...judges, ...upheld.map(({ accountId }) => accountId)])]
}

/** Finds a line in the latest released version. */
const lineOf = async (ctx: Context, session: Session, code: string): Promise<ToldLine | undefined> =>
  (await versionsOf(ctx, session))[0]?.feedback.lines.find((line) => line.code === code)

/** Loads the subject of an appeal and locks its session. */
async function aboutOf(ctx: Context, { life }: Pick<CaseDetail, 'life'>) {
  const about = Appealed.parse(life.answers['about'])
  const session = await ctx.get(sql<Session>`select * from assessments.session where id = ${about.sessionId} for no key update`)
  return { ...about, session, assessment: await assessmentOf(ctx, session) }
}

/**
 * Returns the finding's value for an upheld appeal. It must improve the unit's score.
 * @throws DomainError INVALID
 */
function corrected(line: ToldLine, said: Answers): number {
  if (line.kind === 'VETO') return 0
  const asked = Number(said['corrected']) * 100
  const [points, told] = [Math.round(asked), Math.abs(line.points ?? 0)]
  const refusal = (zh: string, en: string) => validationError('INVALID', 'body.answers.corrected', zh, en)
  if (Math.abs(asked - points) > 1e-6) throw refusal('最多两位小数。', 'Two decimals at most.')
  if (line.kind === 'DEDUCTION' && points >= told)
    throw refusal(`原来扣${formatPoints(told)}分，申诉成立的要比这少。`, `It took ${formatPoints(told)}; upheld, it takes less.`)
  if (line.kind !== 'DEDUCTION' && (points <= told || points > line.weight)) {
    const [was, most] = [formatPoints(told), formatPoints(line.weight)]
    throw refusal(`原来得${was}分，申诉成立的要比这多，最多${most}分。`, `It gave ${was}; upheld, it gives more, and ${most} at most.`)
  }
  return valueFor(line, points)
}

export const ofAppeals: Partial<StepHooks> = {
  // An appeal can be opened only from a line of the result.
  isOffered: () => Promise.resolve(false),
  async opens(ctx, _services, { organisation }, said) {
    const about = Appealed.safeParse(said['about']).data
    if (about === undefined || organisation === null)
      throw amiss('请在考核结果里点那一项的“申诉”。', 'Press “Appeal” on that line of the result.')
    const sitting = await getAssessed(ctx, organisation, about.sessionId, { lock: true })
    const { session, assessment } = sitting
    const { number, toldOn, appealUntil } = await resultStanding(ctx, sitting)
    if (toldOn === null || number !== about.number) throw changedMeanwhile()
    if (appealUntil === null) {
      const { zh, en } = dated(appealEnds(session, toldOn))
      throw domainError(
        'WRONG_STATE',
        `不能再申诉了：申诉期到${zh}为止，表示没有异议后提前结束。`,
        `No appeal can be made any more: the time ran until ${en}, or until the unit had no objection.`,
      )
    }
    const line = await lineOf(ctx, session, about.code)
    if (line?.isShort !== true) throw amiss('这一项没有失分，不用申诉。', 'This line lost nothing, so there is nothing to appeal.')
    const others = (await appealsOf(ctx, session)).filter(({ code, state }) => code === about.code && state !== 'WITHDRAWN')
    if (others.some((other) => other.state === 'ASKED' || other.number === number))
      throw amiss('这一项已经申诉过了。', 'This line has been appealed already.')
    return {
      office: chosenOffice(assessment),
      unit: session.unitName,
      indicator: `${line.code} ${line.name}`,
      told: lineInWords(line),
      isVeto: line.kind === 'VETO',
      apart: await keptApart(ctx, sitting, line.code),
    }
  },
  // Check again: the caller may have become involved, or joined the unit, since the appeal was opened.
  async brings(ctx, whole, step) {
    if (step === 'withdraw') return {}
    const { session } = await aboutOf(ctx, whole)
    if (
      (await ctx.find(sql`select from platform.account a where a.id = ${ctx.account.id} and ${await hadHand(ctx, session)}`)) === undefined
    )
      return {}
    throw domainError(
      'SAME_PERSON',
      '参加过评分、认定或反馈的人，和本单位的人，不能复核这件申诉，须由另一个人办理；到期没有人办的，转给上级。',
      'Nobody decides an appeal who scored, found or told the result, or belongs to the unit. Another person does; when the time is over, the superior.',
    )
  },
  async moved(ctx, _services, whole, [taken]) {
    const { id, defined, life } = whole
    const { number, code, ...sitting } = await aboutOf(ctx, whole)
    const { county, id: sessionId, path } = sitting.session
    const [state, { grounds, reason = null }] = [stateOf(life), life.answers as { grounds: string; reason?: string }]
    if (taken === undefined) {
      const dueOn = dueHere(defined, life)?.day
      await ctx.query(insert('assessments.appeal', { county, id, sessionId, number, path, code, grounds, state, dueOn }))
      return
    }
    await ctx.query(sql`
      update assessments.appeal set state = ${state}, due_on = null, reason = ${reason}, by_name = ${taken.byName} where county = ${county} and id = ${id}`)
    if (state !== 'UPHELD') return
    const line = await lineOf(ctx, sitting.session, code)
    if (line === undefined) throw new DomainError('NOT_FOUND')
    await addFinding(ctx, sitting, id, { code, value: corrected(line, life.answers), reason: reason ?? '', byAppeal: true })
  },
}
