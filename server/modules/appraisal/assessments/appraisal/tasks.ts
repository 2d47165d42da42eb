/** Notifications and tasks of an appraisal. */
import { boxOfAppraisal } from '#contract/party-life/ballots'
import { holds } from '#contract/roles'
import { findAccountsBySubject, type Context, sql, type Task, notifyAll } from '#platform'
import { boxIdOf } from '#modules/party-life/reviews'
import { dayOf } from '#rules'
import type { Assessment } from '../read.ts'

type AssessmentSummary = Pick<Assessment, 'county' | 'id' | 'organisationId' | 'organisationName' | 'year'>

const hrefOf = ({ organisationId, year }: AssessmentSummary) => `/appraisal/${organisationId}/${year}`

const notificationTexts = {
  called: {
    title: { zh: '请准备书记述职', en: 'Prepare your report as secretary' },
    body: { zh: '请填写存在问题和工作计划。', en: 'Describe problems and plans.' },
  },
  remarked: {
    title: { zh: '述职报告收到审阅意见', en: 'Your report has review comments' },
    body: { zh: '述职会开始前可修改。', en: 'You can edit it until the meeting starts.' },
  },
  opened: {
    title: { zh: '民主测评已开始', en: 'Appraisal voting is open' },
    body: { zh: '本次测评为无记名投票。', en: 'Voting is anonymous.' },
  },
  told: {
    title: { zh: '述职评议结果已反馈', en: 'Your appraisal result is available' },
    body: { zh: '请查看点评、测评情况和等次。', en: 'View the comment, votes and grade.' },
  },
} as const

/**
 * Notifies members of an appraisal event.
 * @param once suffix of the deduplication key, for an event that can happen several times
 */
export async function notifyAppraisalParticipants(
  ctx: Context,
  assessment: AssessmentSummary,
  kind: keyof typeof notificationTexts,
  memberIds: readonly string[],
  once = '',
): Promise<void> {
  await notifyAll(ctx, (await findAccountsBySubject(ctx, memberIds)).values(), {
    kind: 'assessments.appraisal',
    ...notificationTexts[kind],
    because: {
      zh: `您参加${assessment.organisationName}的述职评议。`,
      en: `You take part in the appraisal by ${assessment.organisationName}.`,
    },
    href: hrefOf(assessment),
    once: `appraisal:${assessment.id}:${kind}${once}`,
  })
}

interface ActiveAppraisal extends AssessmentSummary {
  state: string
  meetsOn: string
}

const selectActiveAppraisals = sql`
  select a.county, a.id, a.organisation_id, a.organisation_name, a.year, p.state, p.meets_on
  from assessments.appraisal p join assessments.assessment a on a.county = p.county and a.id = p.assessment_id and a.state <> 'CLOSED'`

const taskTexts = {
  write: { ...notificationTexts.called, act: { zh: '填写述职报告', en: 'Write report' } },
  vote: { ...notificationTexts.opened, act: { zh: '去投票', en: 'Vote' } },
  again: {
    title: { zh: '测评服务曾中断，请重新打开测评页', en: 'Voting was interrupted: reopen the ballot' },
    body: {
      zh: '选票已保存到本机，打开后自动重新提交。',
      en: 'Your ballot is saved on this device and will be resubmitted automatically.',
    },
    act: { zh: '打开', en: 'Open' },
  },
  BEFORE: {
    title: { zh: '述职会待召开', en: 'The appraisal meeting is due' },
    body: { zh: '请在会议开始后发起民主测评。', en: 'Open voting when the meeting starts.' },
    act: { zh: '开始测评', en: 'Open voting' },
  },
  DURING: {
    title: { zh: '述职会待点评、计票', en: 'Record comments and count votes' },
    body: { zh: '一述一评，会后计票。', en: 'A comment for each report; the count follows the meeting.' },
    act: { zh: '去办理', en: 'Continue' },
  },
  AFTER: {
    title: { zh: '述职评议待评定、反馈', en: 'Grade secretaries and release results' },
    body: { zh: '计票已完成。', en: 'Votes have been counted.' },
    act: { zh: '评定等次', en: 'Assign grades' },
  },
} as const

export async function appraisalTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  const task = (assessment: ActiveAppraisal, kind: keyof typeof taskTexts): Task => ({
    key: `appraisal ${kind} ${assessment.id}`,
    kind: `assessments.appraisal.${kind}`,
    title: taskTexts[kind].title,
    note: taskTexts[kind].body,
    act: taskTexts[kind].act,
    href: post === null ? hrefOf(assessment) : `/console/appraisal?assessment=${assessment.id}`,
    postId: post?.id ?? null,
    since: null,
    due: kind === 'AFTER' ? null : assessment.meetsOn,
  })
  if (post !== null) {
    if (!holds(post.role, 'run:assessment', true)) return []
    const appraisals = await ctx.query(sql<ActiveAppraisal & { state: 'BEFORE' | 'DURING' | 'AFTER' }>`
      ${selectActiveAppraisals} where a.county = ${post.node.county} and a.organisation_id = ${post.node.id} and p.state <> 'TOLD'`)
    return appraisals
      .filter(({ state, meetsOn }) => state !== 'BEFORE' || meetsOn <= dayOf(ctx.now))
      .map((assessment) => task(assessment, assessment.state))
  }
  const me = ctx.account.subjectId
  if (me === null) return []
  const participations = await ctx.query(sql<ActiveAppraisal & { boxId: string | null }>`
    select r.*, m.box_id from (
      select county, assessment_id, 'BEFORE' as state, null::uuid as box_id from assessments.secretary where member_id = ${me} and words = ''
      union all select county, assessment_id, 'DURING', box_id from assessments.voter where member_id = ${me}) m
    join (${selectActiveAppraisals}) r on r.county = m.county and r.id = m.assessment_id and r.state = m.state`)
  const tasks: Task[] = []
  for (const assessment of participations) {
    if (assessment.boxId === null) tasks.push(task(assessment, assessment.state === 'BEFORE' ? 'write' : 'vote'))
    else if (assessment.boxId !== (await boxIdOf(ctx, { ...assessment, year: boxOfAppraisal(assessment.year) })))
      tasks.push(task(assessment, 'again'))
  }
  return tasks
}
