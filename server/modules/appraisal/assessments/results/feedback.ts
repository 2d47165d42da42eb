/** Releasing a result to its unit (反馈): builds the draft and stores it as a new version. */
import type { z } from 'zod'
import { bands } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf } from '#contract/operation'
import type { Feedback, tellResult } from '#contract/appraisal/results'
import {
  domainError,
  type Context,
  listPostHolders,
  insert,
  type LocalizedText,
  type Services,
  notifyAll,
  validationError,
} from '#platform'
import {
  formatDay,
  dayOf,
  describeResultChanges,
  buildFeedback,
  type IndicatorOverride,
  draftFeedbackText,
  type IndicatorFeedback,
} from '#rules'
import { listSessionFindings, assertAssessmentInProgress, assertNotOwnUnit } from '../findings.ts'
import type { SessionWithAssessment } from '../sessions/lifecycle.ts'
import { syncRectificationCases } from './rectification.ts'
import { unitRepresentativeRoles, officeOf, listValidScores, assessmentRuleContext } from '../read.ts'
import { appealDeadline, needsRelease, getResultStatus, type ResultInputCounts, type ResultStatus, listResultVersions } from './result.ts'

type Draft = z.output<typeof Feedback>

/** Explains why a result changed. A recused expert is not named, because the unit could infer their marks from the difference. */
function explainRevision(
  previous: ResultInputCounts,
  now: ResultInputCounts,
  findings: readonly IndicatorOverride[],
  lines: readonly IndicatorFeedback[],
): LocalizedText[] {
  const panel =
    now.recusals > previous.recusals
      ? [
          {
            zh: '有专家回避，其评分不再计入，专家组重新合议。',
            en: 'A recused expert’s scores were excluded and the panel reviewed the scores again.',
          },
        ]
      : now.scores > previous.scores
        ? [{ zh: '专家组重新合议。', en: 'The panel reviewed the scores again.' }]
        : []
  const found = findings.slice(previous.findings).map(({ code, reason, byAppeal }) => {
    const name = lines.find((line) => line.code === code)?.name
    return byAppeal
      ? { zh: `对“${name}”的申诉成立：${reason}`, en: `The appeal against “${schemeText(name).en}” was upheld: ${reason}` }
      : { zh: `“${name}”已重新认定：${reason}`, en: `The finding on “${schemeText(name).en}” was revised: ${reason}` }
  })
  return [...panel, ...found]
}

/**
 * Builds the next version. Keeps the office's choices and texts from the previous version where they still apply.
 * @returns null if there is nothing to release
 */
export async function buildFeedbackDraft(
  ctx: Context,
  { session, assessment }: SessionWithAssessment,
  status: ResultStatus,
): Promise<Draft | null> {
  if (!needsRelease(status)) return null
  const [findings, scores, [last]] = await Promise.all([
    listSessionFindings(ctx, session),
    listValidScores(ctx, session),
    listResultVersions(ctx, session),
  ])
  const marks = scores.map((score) => score.marks)
  const now = buildFeedback(assessment.scheme, session.measured ?? {}, findings, marks, assessmentRuleContext(assessment))
  if (now === null) return null
  if (last === undefined) return { number: 1, ...now, ...draftFeedbackText(now.lines), causes: [], changes: [] }
  const before = last.feedback
  const lines = now.lines.map((line, n) => {
    const was = before.lines[n]
    // An item that the office asked to rectify stays when its score falls.
    if (was?.toMend === true && (line.points ?? 0) < (was.points ?? 0)) return { ...line, toMend: true }
    return was?.points === line.points && was.isShort === line.isShort ? { ...line, toMend: was.toMend } : line
  })
  const [proposed, wasProposed] = [draftFeedbackText(lines), draftFeedbackText(before.lines)]
  const textFor = (key: 'strengths' | 'help') => (before[key] === wasProposed[key] ? proposed : before)[key]
  return {
    ...now,
    number: before.number + 1,
    lines,
    strengths: textFor('strengths'),
    help: textFor('help'),
    causes: explainRevision(last.restsOn, status.restsOn, findings, lines),
    changes: describeResultChanges(before, now, bands.words),
  }
}

type FeedbackEdits = Omit<BodyOf<typeof tellResult>, 'seen'>

function applyEdits(draft: Draft, { toMend, strengths, help }: FeedbackEdits): Draft {
  const invalidCode = toMend.find((code) => !draft.lines.some((line) => line.code === code && line.isShort && line.kind !== 'BONUS'))
  if (invalidCode !== undefined)
    throw validationError(
      'INVALID',
      'body.toMend',
      `指标 ${invalidCode} 未失分，无需整改。`,
      `Indicator ${invalidCode} lost no points and needs no rectification.`,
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
export async function releaseResult(
  ctx: Context,
  services: Services,
  sitting: SessionWithAssessment,
  seen: number,
  written?: FeedbackEdits,
): Promise<void> {
  const { session, assessment } = sitting
  const { county, id, path, unitName } = session
  const status = await getResultStatus(ctx, sitting)
  if (status.state === 'UNSETTLED' || status.state === 'REOPENED')
    throw domainError('WRONG_STATE', `${unitName}的评分尚未确认，无法反馈。`, `The scores of ${unitName} must be confirmed before release.`)
  if (status.seen !== seen)
    throw domainError(
      'STALE_VERSION',
      `${unitName}的结果已更新，请核对后反馈。`,
      `The result of ${unitName} has changed. Review it before release.`,
    )
  if (!needsRelease(status)) return
  assertAssessmentInProgress(assessment)
  const draft = await buildFeedbackDraft(ctx, sitting, status)
  if (draft === null)
    throw domainError(
      'WRONG_STATE',
      `${unitName}的评分人数不足，或无可计分指标。`,
      `${unitName} has too few scores or no applicable indicator.`,
    )
  if (written !== undefined) await assertNotOwnUnit(ctx, session)
  const feedback = written === undefined ? draft : applyEdits(draft, written)
  const { number } = feedback
  const by = { accountId: ctx.account.id, byName: ctx.account.name, toldAt: ctx.now }
  await ctx.query(insert('assessments.result', { county, sessionId: id, number, path, feedback, restsOn: status.restsOn, ...by }))
  await syncRectificationCases(ctx, services, sitting, feedback.lines)
  ctx.happened('assessments.result.told', officeOf(assessment), id, { data: { number } })
  const until = formatDay(appealDeadline(session, dayOf(ctx.now)), dayOf(ctx.now))
  await notifyAll(ctx, await listPostHolders(ctx, session.unitId, unitRepresentativeRoles), {
    kind: 'assessments.told',
    title:
      number === 1
        ? { zh: `${assessment.title}的结果已反馈`, en: `${schemeText(assessment.title).en}: result released` }
        : { zh: `${assessment.title}的结果已更正`, en: `${schemeText(assessment.title).en}: result corrected` },
    body: {
      zh: `如有异议，请于${until.zh}前申诉。`,
      en: `You may appeal by ${until.en}.`,
    },
    because: { zh: '您所在单位参加了本次考核。', en: 'Your organisation was assessed.' },
    href: `/assessed/${id}`,
    once: `assessments.told:${id}:${number}`,
    insteadOf: `assessments.told:${id}`,
  })
}

/**
 * Records that the unit has no objection. The caller must have locked the session.
 * @throws DomainError WRONG_STATE, STALE_VERSION
 */
export async function acceptReleasedResult(ctx: Context, sitting: SessionWithAssessment, number: number): Promise<void> {
  const { county, id, path } = sitting.session
  const status = await getResultStatus(ctx, sitting)
  if (status.number !== number) throw staleResultError()
  if (status.state === 'FINAL') return
  if (status.state !== 'TOLD')
    throw domainError(
      'WRONG_STATE',
      '结果正在复核或重新评定，请完成后再操作。',
      'The result is under review. Try again when the review is complete.',
    )
  await ctx.query(insert('assessments.acceptance', { county, sessionId: id, number, path, byName: ctx.account.name }))
  ctx.happened('assessments.result.accepted', officeOf(sitting.assessment), id, { data: { number } })
}

export const staleResultError = () =>
  domainError('STALE_VERSION', '结果已更新，请刷新后查看。', 'The result has been updated. Refresh the page.')
