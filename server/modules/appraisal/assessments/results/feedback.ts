/** Releasing a result to its unit (反馈): builds the draft and stores it as a new version. */
import type { z } from 'zod'
import { bands } from '#contract/appraisal/assessments'
import type { BodyOf } from '#contract/operation'
import type { Feedback, tellResult } from '#contract/appraisal/results'
import { domainError, type Context, holdersOf, insert, type LocalizedText, type Services, notifyAll, validationError } from '#platform'
import { formatDay, dayOf, differences, explain, type Finding, proposedWords, type ToldLine } from '#rules'
import { findingsOf, mustBeUnderWay, refuseOwnUnit } from '../findings.ts'
import type { Sitting } from '../sessions/lifecycle.ts'
import { followMending } from './rectification.ts'
import { answering, officeOf, scoresThatCount, whenOf } from '../read.ts'
import { appealEnds, isToTell, resultStanding, type RestsOn, type Standing, versionsOf } from './result.ts'

type Draft = z.output<typeof Feedback>

/** Explains why a result changed. A recused expert is not named, because the unit could infer their marks from the difference. */
function causesOf(then: RestsOn, now: RestsOn, findings: readonly Finding[], lines: readonly ToldLine[]): LocalizedText[] {
  const panel =
    now.recusals > then.recusals
      ? [
          {
            zh: '有专家回避，其评分不再计入，专家组重新合议。',
            en: 'An expert stood aside and no longer counts; the panel has settled anew.',
          },
        ]
      : now.scores > then.scores
        ? [{ zh: '专家组重新合议。', en: 'The panel has settled anew.' }]
        : []
  const found = findings.slice(then.findings).map(({ code, reason, byAppeal }) => {
    const name = lines.find((line) => line.code === code)?.name
    return byAppeal
      ? { zh: `对“${name}”的申诉成立：${reason}`, en: `The appeal against “${name}” was upheld: ${reason}` }
      : { zh: `“${name}”另有认定：${reason}`, en: `“${name}” was found anew: ${reason}` }
  })
  return [...panel, ...found]
}

/**
 * Builds the next version. Keeps the office's choices and texts from the previous version where they still apply.
 * @returns null if there is nothing to release
 */
export async function draftOf(ctx: Context, { session, assessment }: Sitting, standing: Standing): Promise<Draft | null> {
  if (!isToTell(standing)) return null
  const [findings, scores, [last]] = await Promise.all([findingsOf(ctx, session), scoresThatCount(ctx, session), versionsOf(ctx, session)])
  const marks = scores.map((score) => score.marks)
  const now = explain(assessment.scheme, session.measured ?? {}, findings, marks, whenOf(assessment))
  if (now === null) return null
  if (last === undefined) return { number: 1, ...now, ...proposedWords(now.lines), causes: [], changes: [] }
  const before = last.feedback
  const lines = now.lines.map((line, n) => {
    const was = before.lines[n]
    return was?.points === line.points && was.isShort === line.isShort ? { ...line, toMend: was.toMend } : line
  })
  const [proposed, wasProposed] = [proposedWords(lines), proposedWords(before.lines)]
  const words = (key: 'strengths' | 'help') => (before[key] === wasProposed[key] ? proposed : before)[key]
  return {
    ...now,
    number: before.number + 1,
    lines,
    strengths: words('strengths'),
    help: words('help'),
    causes: causesOf(last.restsOn, standing.restsOn, findings, lines),
    changes: differences(before, now, bands.words),
  }
}

type Written = Omit<BodyOf<typeof tellResult>, 'seen'>

function withWords(draft: Draft, { toMend, strengths, help }: Written): Draft {
  const whole = toMend.find((code) => !draft.lines.some((line) => line.code === code && line.isShort && line.kind !== 'BONUS'))
  if (whole !== undefined)
    throw validationError(
      'INVALID',
      'body.toMend',
      `指标 ${whole} 没有失分，不用整改。`,
      `Indicator ${whole} lost nothing, so nothing is to be put right.`,
    )
  const lines = draft.lines.map((line) => ({ ...line, toMend: toMend.includes(line.code) }))
  return { ...draft, lines, strengths: strengths.trim(), help: help.trim() }
}

/**
 * Releases a result and notifies the unit. Does nothing if it is already released. The caller must have locked the session.
 * @param seen the change counter that the office last read
 * @param written the office's edits. Without them the generated draft is used; that involves no judgement, so a member of the unit may also
 * release it.
 * @throws DomainError WRONG_STATE, STALE_VERSION, SAME_PERSON, INVALID
 */
export async function tellUnit(ctx: Context, services: Services, sitting: Sitting, seen: number, written?: Written): Promise<void> {
  const { session, assessment } = sitting
  const { county, id, path, unitName } = session
  const standing = await resultStanding(ctx, sitting)
  if (standing.state === 'UNSETTLED' || standing.state === 'REOPENED')
    throw domainError(
      'WRONG_STATE',
      `${unitName}的评分还没有定，定了才能反馈。`,
      `The scores of ${unitName} are not settled; it is told after that.`,
    )
  if (standing.seen !== seen)
    throw domainError(
      'STALE_VERSION',
      `${unitName}的结果刚有变化，请重新看一遍再反馈。`,
      `The result of ${unitName} has just changed; read it again.`,
    )
  if (!isToTell(standing)) return
  mustBeUnderWay(assessment)
  const draft = await draftOf(ctx, sitting, standing)
  if (draft === null)
    throw domainError(
      'WRONG_STATE',
      `${unitName}的评分不够，或没有可以计分的指标。`,
      `${unitName} has too few scores, or no indicator that counts.`,
    )
  if (written !== undefined) await refuseOwnUnit(ctx, session)
  const feedback = written === undefined ? draft : withWords(draft, written)
  const { number } = feedback
  const by = { accountId: ctx.account.id, byName: ctx.account.name, toldAt: ctx.now }
  await ctx.query(insert('assessments.result', { county, sessionId: id, number, path, feedback, restsOn: standing.restsOn, ...by }))
  await followMending(ctx, services, sitting, feedback.lines)
  ctx.happened('assessments.result.told', officeOf(assessment), id, { data: { number } })
  const until = formatDay(appealEnds(session, dayOf(ctx.now)), dayOf(ctx.now))
  await notifyAll(ctx, await holdersOf(ctx, session.unitId, answering), {
    kind: 'assessments.told',
    title:
      number === 1
        ? { zh: `${assessment.title}的结果已反馈`, en: `${assessment.title}: the result is there` }
        : { zh: `${assessment.title}的结果有更正`, en: `${assessment.title}: the result was corrected` },
    body: {
      zh: `每一项都写明了怎么算的。有异议的，${until.zh}前可以申诉。`,
      en: `Each line says how it was reckoned. You may appeal by ${until.en}.`,
    },
    because: { zh: '您的单位参加了这次考核。', en: 'Your organisation was assessed.' },
    href: `/assessed/${id}`,
    once: `assessments.told:${id}:${number}`,
    insteadOf: `assessments.told:${id}`,
  })
}

/**
 * Records that the unit has no objection. The caller must have locked the session.
 * @throws DomainError WRONG_STATE, STALE_VERSION
 */
export async function accept(ctx: Context, sitting: Sitting, number: number): Promise<void> {
  const { county, id, path } = sitting.session
  const standing = await resultStanding(ctx, sitting)
  if (standing.number !== number) throw changedMeanwhile()
  if (standing.state === 'FINAL') return
  if (standing.state !== 'TOLD')
    throw domainError(
      'WRONG_STATE',
      '这个结果正在复核或重新评定，请等它定下来。',
      'This result is being looked at again; wait until that is done.',
    )
  await ctx.query(insert('assessments.acceptance', { county, sessionId: id, number, path, byName: ctx.account.name }))
  ctx.happened('assessments.result.accepted', officeOf(sitting.assessment), id, { data: { number } })
}

export const changedMeanwhile = () =>
  domainError('STALE_VERSION', '这不是最新反馈的结果，请重新打开再看。', 'This is not the result that was told last; open it again.')
