/** Closing an assessment freezes its results and ends its experts' posts. */
import { resultStates } from '#contract/appraisal/results'
import { domainError, type Context, type LocalizedText, type Services, sql, update } from '#platform'
import { dismissExperts } from '../panels/pool.ts'
import { type Assessment, officeOf, listAssessmentSessions } from '../read.ts'
import { type ResultStatus, listResultStatuses } from './result.ts'

/** Returns the reason why the assessment cannot be closed yet, or null. */
export async function findClosingBlocker(
  ctx: Context,
  { county, id, state }: Assessment,
  statuses: readonly ResultStatus[],
): Promise<LocalizedText | null> {
  if (state === 'CLOSED') return null
  if (state !== 'BEGUN') return { zh: '考核尚未开始。', en: 'The assessment has not started.' }
  const open = statuses.filter((each) => each.state !== 'FINAL')
  if (open.length === 0) {
    const appraising = sql`select from assessments.appraisal where county = ${county} and assessment_id = ${id} and state in ('DURING', 'AFTER')`
    if ((await ctx.find(appraising)) === undefined) return null
    return {
      zh: '请先反馈述职评议结果，再结束考核。',
      en: 'Release the appraisal results before closing.',
    }
  }
  const counts = [...Map.groupBy(open, (each) => each.state)].map(([resultState, { length }]) => ({
    ...resultStates.words[resultState],
    length,
  }))
  return {
    zh: `各单位结果均确定后方可结束：${counts.map(({ zh, length }) => `${length}个${zh}`).join('；')}。`,
    en: `All results must be final before closing. ${counts.map(({ en, length }) => `${en}: ${length}`).join('. ')}.`,
  }
}

/**
 * Closes an assessment that the caller has locked.
 * @throws DomainError WRONG_STATE
 */
export async function closeAssessment(ctx: Context, services: Services, assessment: Assessment): Promise<void> {
  const { county, id, state } = assessment
  if (state === 'CLOSED') return
  await ctx.query(sql`select from assessments.session where county = ${county} and assessment_id = ${id} order by id for no key update`)
  const obstacle = await findClosingBlocker(
    ctx,
    assessment,
    await listResultStatuses(ctx, assessment, await listAssessmentSessions(ctx, assessment)),
  )
  if (obstacle !== null) throw domainError('WRONG_STATE', obstacle.zh, obstacle.en)
  await ctx.query(update('assessments.assessment', { county, id }, { state: 'CLOSED' }))
  await dismissExperts(ctx, services, assessment)
  ctx.happened('assessments.assessment.closed', officeOf(assessment), id)
}
