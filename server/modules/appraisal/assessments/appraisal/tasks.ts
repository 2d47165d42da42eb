/** Notifications and tasks of an appraisal. */
import { boxOfAppraisal } from '#contract/party-life/ballots'
import { holds } from '#contract/roles'
import { accountsOf, type Context, sql, type Task, notifyAll } from '#platform'
import { boxIdOf } from '#modules/party-life/reviews'
import { dayOf } from '#rules'
import type { Assessment } from '../read.ts'

type Of = Pick<Assessment, 'county' | 'id' | 'organisationId' | 'organisationName' | 'year'>

const hrefOf = ({ organisationId, year }: Of) => `/appraisal/${organisationId}/${year}`

const told = {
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
export async function tellOfAppraisal(
  ctx: Context,
  of: Of,
  what: keyof typeof told,
  memberIds: readonly string[],
  once = '',
): Promise<void> {
  await notifyAll(ctx, (await accountsOf(ctx, memberIds)).values(), {
    kind: 'assessments.appraisal',
    ...told[what],
    because: { zh: `您参加${of.organisationName}的述职评议。`, en: `You take part in the appraisal by ${of.organisationName}.` },
    href: hrefOf(of),
    once: `appraisal:${of.id}:${what}${once}`,
  })
}

interface Running extends Of {
  state: string
  meetsOn: string
}

const running = sql`
  select a.county, a.id, a.organisation_id, a.organisation_name, a.year, p.state, p.meets_on
  from assessments.appraisal p join assessments.assessment a on a.county = p.county and a.id = p.assessment_id and a.state <> 'CLOSED'`

const words = {
  write: { ...told.called, act: { zh: '写述职', en: 'Write' } },
  vote: { ...told.opened, act: { zh: '去投票', en: 'Vote' } },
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
  const task = (of: Running, what: keyof typeof words): Task => ({
    key: `appraisal ${what} ${of.id}`,
    kind: `assessments.appraisal.${what}`,
    title: words[what].title,
    note: words[what].body,
    act: words[what].act,
    href: post === null ? hrefOf(of) : `/console/appraisal?assessment=${of.id}`,
    postId: post?.id ?? null,
    since: null,
    due: what === 'AFTER' ? null : of.meetsOn,
  })
  if (post !== null) {
    if (!holds(post.role, 'run:assessment', true)) return []
    const held = await ctx.query(sql<Running & { state: 'BEFORE' | 'DURING' | 'AFTER' }>`
      ${running} where a.county = ${post.node.county} and a.organisation_id = ${post.node.id} and p.state <> 'TOLD'`)
    return held.filter(({ state, meetsOn }) => state !== 'BEFORE' || meetsOn <= dayOf(ctx.now)).map((of) => task(of, of.state))
  }
  const me = ctx.account.subjectId
  if (me === null) return []
  const mine = await ctx.query(sql<Running & { boxId: string | null }>`
    select r.*, m.box_id from (
      select county, assessment_id, 'BEFORE' as state, null::uuid as box_id from assessments.secretary where member_id = ${me} and words = ''
      union all select county, assessment_id, 'DURING', box_id from assessments.voter where member_id = ${me}) m
    join (${running}) r on r.county = m.county and r.id = m.assessment_id and r.state = m.state`)
  const tasks: Task[] = []
  for (const of of mine) {
    if (of.boxId === null) tasks.push(task(of, of.state === 'BEFORE' ? 'write' : 'vote'))
    else if (of.boxId !== (await boxIdOf(ctx, { ...of, year: boxOfAppraisal(of.year) }))) tasks.push(task(of, 'again'))
  }
  return tasks
}
