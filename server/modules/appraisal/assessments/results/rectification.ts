/**
 * Rectification (整改) of the result lines marked `toMend`. For a line with a formula, the same formula over later records shows the
 * progress, so the unit reports nothing. The other lines become cases (procedures/membership/assessmentRectification.ts).
 */
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { findPlaces } from '#modules/directory/agencies'
import { type StepHooks, applyAutomaticStep, createCaseWithHistory, readCaseDetail } from '#modules/core/cases'
import { factsIn, factWords } from '#contract/appraisal/facts'
import type { Mending } from '#contract/appraisal/results'
import { domainError, type Context, insert, type LocalizedText, type Services, sql } from '#platform'
import { type Chosen, getCaseState } from '#procedures'
import { dayOf, formatPoints, isIndicatorMet, type IndicatorFeedback } from '#rules'
import { assertNotOwnUnit } from '../findings.ts'
import type { SessionWithAssessment } from '../sessions/lifecycle.ts'
import { measureUnit } from '../measure.ts'
import { type Assessment, assessmentOf, type Session } from '../read.ts'
import { listResultVersions } from './result.ts'

type RectificationItem = z.output<typeof Mending>

const listActiveCases = (ctx: Context, { county, id }: Session) =>
  ctx.query(sql<Pick<RectificationItem, 'code' | 'state'> & { id: string; done: string | null }>`
    select id, code, state, done from assessments.mending where county = ${county} and session_id = ${id} and state <> 'DROPPED'`)

/** Formats a result line: its calculation, then the finding's reason or the rubric level reached. */
export function formatResultLine({ sentence, reached, reason }: IndicatorFeedback): LocalizedText {
  const note = reason ?? reached
  return note === null ? sentence : { zh: `${sentence.zh}。${note}`, en: `${sentence.en}. ${note}` }
}

/** States what fell short in the records, with the counts that were frozen for the session. */
function formatShortfall(line: IndicatorFeedback, { session, assessment }: SessionWithAssessment): LocalizedText {
  const { code, name, kind, sentence } = line
  const measured = session.measured ?? {}
  const share = formatPoints(measured[code] ?? 0)
  const { zh, en } =
    kind === 'RECORDS'
      ? { zh: `${name}未达标，完成率为${share}%`, en: `“${schemeText(name).en}” fell short: completion is ${share}%` }
      : { zh: `存在“${name}”问题，${sentence.zh}`, en: `The records show “${schemeText(name).en}”. ${sentence.en}` }
  const facts = factsIn(assessment.scheme.indicators.find((each) => each.code === code)?.formula).filter((fact) => fact in measured)
  if (facts.length === 0) return { zh, en }
  return {
    zh: `${zh}（${facts.map((fact) => `${factWords[fact].zh}：${measured[fact]}`).join('，')}）`,
    en: `${en} (${facts.map((fact) => `${factWords[fact].en}: ${measured[fact]}`).join(', ')})`,
  }
}

/** States the problem of a line. For a panel's mark it is the level not reached, because the level reached may be praise. */
function formatProblem(line: IndicatorFeedback): LocalizedText {
  const { kind, sentence, next } = line
  if (kind !== 'RUBRIC') return formatResultLine(line)
  return next === null ? sentence : { zh: `${sentence.zh}。尚未做到“${next}”`, en: `${sentence.en}. Not yet reached: “${next}”` }
}

/** The assessing office as a form value for appeal and rectification cases. */
export const officeFormValue = ({ organisationId, organisationName }: Assessment): Chosen => ({
  entryId: organisationId,
  name: organisationName,
  organisationId,
})

/** Opens the rectification cases that a version requires, and drops those that it no longer requires. */
export async function syncRectificationCases(
  ctx: Context,
  services: Services,
  { session, assessment }: SessionWithAssessment,
  lines: readonly IndicatorFeedback[],
) {
  const wanted = lines.filter(({ toMend, fromRecords }) => toMend && !fromRecords)
  const existing = await listActiveCases(ctx, session)
  for (const { id } of existing.filter(({ code }) => !wanted.some((line) => line.code === code)))
    await applyAutomaticStep(ctx, services, await readCaseDetail(ctx, services, sql`k.id = ${id}`, true), 'drop')
  const [organisation = null] = await findPlaces(ctx, [session.unitId])
  for (const line of wanted.filter(({ code }) => !existing.some((one) => one.code === code))) {
    const { county, id: sessionId, path } = session
    const id = randomUUID()
    await ctx.query(insert('assessments.mending', { county, id, sessionId, path, code: line.code, state: 'OPEN' }))
    const answers = { office: officeFormValue(assessment), unit: session.unitName, indicator: line.name, problem: formatProblem(line) }
    const by = { side: 'office', nodeId: assessment.organisationId, accountId: ctx.account.id, byName: ctx.account.name }
    const rows = [{ id: randomUUID(), step: 'open', ...by, on: dayOf(ctx.now), answers }]
    await createCaseWithHistory(ctx, services, { id, organisation, procedure: 'assessment-mending', rows })
  }
}

const copyState: StepHooks['moved'] = async (ctx, _services, { id, life }) => {
  await ctx.query(
    sql`update assessments.mending set state = ${getCaseState(life)}, done = ${life.answers['done'] ?? null} where id = ${id}`,
  )
}

export const assessmentRectificationHooks: Partial<StepHooks> = {
  isOffered: () => Promise.resolve(false),
  opens: () =>
    Promise.reject(
      domainError(
        'NOT_ALLOWED',
        '整改事项随考核结果下达，不可单独新建。',
        'Rectification items are issued with a result and cannot be created separately.',
      ),
    ),
  async brings(ctx, { id }, step) {
    if (step !== 'verify' && step !== 'sendBack') return {}
    const session = await ctx.get(sql<Session>`
      select s.* from assessments.mending m join assessments.session s on s.county = m.county and s.id = m.session_id where m.id = ${id}`)
    await assertNotOwnUnit(ctx, session)
    return {}
  },
  moved: copyState,
  stepsVoided: copyState,
}

function formatProgress(year: number, { kind }: IndicatorFeedback, value: number | null): LocalizedText {
  const [zh, en] =
    value === null
      ? ['暂无法判定', 'there is no data yet']
      : kind === 'RECORDS'
        ? [`完成率为${formatPoints(value)}%`, `completion is ${formatPoints(value)}%`]
        : value > 0
          ? ['该问题仍存在', 'the issue remains']
          : ['未发现该问题', 'the issue is resolved']
  return { zh: `根据${year}年记录，${zh}。`, en: `According to ${year} records, ${en}.` }
}

/** Lists the rectification items with their status. Uses the next year's records once that year has begun. */
export async function listRectificationItems(ctx: Context, { session, assessment }: SessionWithAssessment): Promise<RectificationItem[]> {
  const lines = (await listResultVersions(ctx, session))[0]?.feedback.lines.filter(({ toMend }) => toMend) ?? []
  if (lines.length === 0) return []
  const year = Math.min(assessment.year + 1, Number(dayOf(ctx.now).slice(0, 4)))
  const indicators = assessment.scheme.indicators.filter(({ code }) => lines.some((line) => line.code === code))
  const measured = await measureUnit(ctx, { ...assessment, year, scheme: { ...assessment.scheme, indicators } }, session)
  const cases = await listActiveCases(ctx, session)
  return lines.map((line): RectificationItem => {
    const { code, name, kind, fromRecords } = line
    const item = {
      code,
      name,
      problem: fromRecords && !line.byAppeal ? formatShortfall(line, { session, assessment }) : formatProblem(line),
    }
    const value = measured[code] ?? null
    if (fromRecords)
      return { ...item, state: isIndicatorMet(kind, value) ? 'VERIFIED' : 'OPEN', stands: formatProgress(year, line, value), caseId: null }
    const { id = null, state = 'OPEN', done = null } = cases.find((one) => one.code === code) ?? {}
    return { ...item, state, stands: done === null ? null : { zh: done, en: done }, caseId: id }
  })
}

/** Lists the rectification items that the same office gave the same unit in the previous year. */
export async function listLastYearRectifications(
  ctx: Context,
  { session: { county, unitId }, assessment }: SessionWithAssessment,
): Promise<RectificationItem[]> {
  const session = await ctx.find(sql<Session>`
    select s.* from assessments.assessment a join assessments.session s on s.county = a.county and s.assessment_id = a.id
    where a.county = ${county} and a.organisation_id = ${assessment.organisationId} and a.year = ${assessment.year - 1} and s.unit_id = ${unitId}`)
  return session === undefined ? [] : listRectificationItems(ctx, { session, assessment: await assessmentOf(ctx, session) })
}
