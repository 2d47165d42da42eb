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
    body: { zh: '数字已从记录里带出，只需写问题和打算。', en: 'The figures come from the records; write only of problems and plans.' },
  },
  remarked: {
    title: { zh: '您的述职有审阅意见', en: 'There is a remark on your report' },
    body: { zh: '述职会开始前都可以修改。', en: 'It can be changed until the meeting begins.' },
  },
  opened: {
    title: { zh: '民主测评开始了', en: 'The ballot on the secretaries is open' },
    body: { zh: '不记名，谁也查不出哪张票是您的。', en: 'It is secret: nobody can ever tell which ballot was yours.' },
  },
  told: {
    title: { zh: '您的述职评议结果可以看了', en: 'The result of your appraisal is ready' },
    body: { zh: '点评、测评情况和等次。', en: 'The comment, the votes and the band.' },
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
  write: { ...notificationTexts.called, act: { zh: '写述职', en: 'Write' } },
  vote: { ...notificationTexts.opened, act: { zh: '去投票', en: 'Vote' } },
  again: {
    title: { zh: '测评票箱断过电，请打开一次', en: 'The ballot box lost its power: open it once' },
    body: { zh: '您的票还封存在手机上，打开后自动重投。', en: 'Your ballot is still sealed on your phone, and goes in again by itself.' },
    act: { zh: '打开', en: 'Open' },
  },
  BEFORE: {
    title: { zh: '述职会的日子到了', en: 'It is the day of the secretaries’ reports' },
    body: { zh: '开会时开始民主测评。', en: 'Open the ballot when the meeting begins.' },
    act: { zh: '去开始', en: 'Open it' },
  },
  DURING: {
    title: { zh: '述职会：记点评，截止计票', en: 'The reports: note the comments, count the ballots' },
    body: { zh: '一述一评，会后计票。', en: 'A comment for each report; the count follows the meeting.' },
    act: { zh: '去办理', en: 'Go on' },
  },
  AFTER: {
    title: { zh: '给述职的书记定等次、作反馈', en: 'Give the secretaries their bands, and tell them' },
    body: { zh: '测评已经计票。', en: 'The ballots are counted.' },
    act: { zh: '去定等次', en: 'Give bands' },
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
