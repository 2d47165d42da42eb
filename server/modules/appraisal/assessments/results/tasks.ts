/** Tasks that follow settled scores. Appeals and rectifications are cases, so the cases module lists them on the workbench (工作台). */
import { schemeText } from '#contract/appraisal/schemeTexts'
import { holds } from '#contract/roles'
import { type Context, type LocalizedText, sql, type Task } from '#platform'
import { findClosingBlocker } from './closing.ts'
import { assessmentOf, listOfficeAssessments, type Session, listAssessmentSessions } from '../read.ts'
import { getResultStatus, type ResultStatus, listResultStatuses } from './result.ts'

function formatUnitNames(statuses: readonly ResultStatus[]): LocalizedText {
  const few = statuses.slice(0, 2).map(({ session }) => session.unitName)
  return statuses.length > few.length
    ? { zh: `${few.join('、')}等${statuses.length}个单位`, en: `${few.join(', ')} and others, ${statuses.length} in all` }
    : { zh: few.join('、'), en: few.join(', ') }
}

async function officeTasks(ctx: Context): Promise<Task[]> {
  const tasks: Task[] = []
  for (const assessment of (await listOfficeAssessments(ctx, ctx.post.node)).filter(({ state }) => state === 'BEGUN')) {
    const statuses = await listResultStatuses(ctx, assessment, await listAssessmentSessions(ctx, assessment))
    const add = (
      what: string,
      title: LocalizedText,
      note: LocalizedText,
      act: LocalizedText,
      [only, other]: readonly ResultStatus[] = [],
    ) =>
      tasks.push({
        key: `assessments ${what} ${assessment.id}`,
        kind: `assessments.${what}`,
        title,
        note,
        act,
        href:
          `/console/results?assessment=${assessment.id}` + (only === undefined || other !== undefined ? '' : `&unit=${only.session.id}`),
        postId: ctx.post.id,
        since: null,
        due: null,
      })
    const [ready, changed] = [statuses.filter(({ state }) => state === 'READY'), statuses.filter(({ state }) => state === 'CHANGED')]
    const releaseLabel = { zh: '去反馈', en: 'Release' }
    if (ready.length > 0)
      add(
        'tell',
        { zh: '评分已确认，请反馈考核结果', en: 'Scores confirmed: release the results' },
        formatUnitNames(ready),
        releaseLabel,
        ready,
      )
    if (changed.length > 0)
      add(
        'tellAgain',
        { zh: '考核结果已变更，请重新反馈', en: 'A result has changed: release it again' },
        formatUnitNames(changed),
        releaseLabel,
        changed,
      )
    if ((await findClosingBlocker(ctx, assessment, statuses)) === null) {
      const title = { zh: '各单位结果均已确定，可结束考核', en: 'All results are final: close the assessment' }
      add('close', title, schemeText(assessment.title), { zh: '结束考核', en: 'Close assessment' })
    }
  }
  return tasks
}

async function unitTasks(ctx: Context): Promise<Task[]> {
  const sessions = await ctx.query(sql<Session>`
    select s.* from assessments.session s join assessments.assessment a on a.county = s.county and a.id = s.assessment_id
    where s.unit_id = ${ctx.post.node.id} and s.state = 'SETTLED' and a.state = 'BEGUN'`)
  const tasks: Task[] = []
  for (const session of sessions) {
    const assessment = await assessmentOf(ctx, session)
    const { state, number, toldOn, appealUntil } = await getResultStatus(ctx, { session, assessment })
    if (state !== 'TOLD') continue
    tasks.push({
      key: `assessments read ${session.id}`,
      kind: 'assessments.read',
      title:
        number === 1
          ? { zh: `${assessment.title}：结果已反馈`, en: `${schemeText(assessment.title).en}: result released` }
          : { zh: `${assessment.title}：结果已更正`, en: `${schemeText(assessment.title).en}: result corrected` },
      note: { zh: '请逐项核对，如有异议可申诉。', en: 'Review each item. You may appeal.' },
      act: { zh: '查看结果', en: 'View result' },
      href: `/assessed/${session.id}`,
      postId: ctx.post.id,
      since: toldOn,
      due: appealUntil,
    })
  }
  return tasks
}

export async function resultTasks(ctx: Context): Promise<Task[]> {
  const role = ctx.caller.post?.role
  if (role === undefined || !holds(role, 'answer:assessment', true)) return []
  return [...(holds(role, 'run:assessment', true) ? await officeTasks(ctx) : []), ...(await unitTasks(ctx))]
}
