/** The consultation period: units comment on a scheme, and the office replies to each comment. Source: ASSESS-COMMENTS. */
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import * as contract from '#contract/appraisal/schemes'
import {
  domainError,
  type Context,
  DomainError,
  listPostHolders,
  insert,
  type Node,
  type Notice,
  checkIdempotency,
  sql,
  retractNotifications,
  type Task,
  notifyAll,
  update,
} from '#platform'
import { addWorkingDays, ruleInteger, formatDay, dayOf } from '#rules'
import { unitRepresentativeRoles, type Assessment, getUnitSession, getAssessment } from '../read.ts'
import { listSchemeComments, getConsultation, listSchemeUnits, loadSchemeProgress } from './progress.ts'

/** Per unit and assessment. */
const maxComments = 30

/**
 * Notifies the representatives of each unit.
 * @param notice the session ID is appended to its deduplication key `once`
 * @param only notify only the unit of this session
 */
export async function notifyUnits(
  ctx: Context,
  assessment: Assessment,
  notice: Omit<Notice, 'accountId' | 'because' | 'href'>,
  only?: string,
) {
  const { organisationName } = assessment
  for (const { id, sessionId, name } of await listSchemeUnits(ctx, assessment)) {
    if (only !== undefined && only !== sessionId) continue
    const because = { zh: `${name}由${organisationName}考核。`, en: `${name} is assessed by ${organisationName}.` }
    await notifyAll(ctx, await listPostHolders(ctx, id, unitRepresentativeRoles), {
      ...notice,
      because,
      href: `/assessed/${sessionId}`,
      once: `${notice.once}:${sessionId}`,
    })
  }
}

const consultationNotificationKey = (consulted: number | null) => `assessments.toComment:${consulted}`

/** Retracts the notifications that ask for comments. */
export async function retractCommentRequests(ctx: Context, assessment: Assessment): Promise<void> {
  const [{ consulted }, units] = await Promise.all([getConsultation(ctx, assessment), listSchemeUnits(ctx, assessment)])
  await retractNotifications(
    ctx,
    units.map(({ sessionId }) => `${consultationNotificationKey(consulted)}:${sessionId}`),
  )
}

/** Opens a consultation period. Responses from an earlier period do not shorten it. */
export async function openConsultation(ctx: Context, assessment: Assessment, edition: number): Promise<void> {
  const { county, id, title } = assessment
  const today = dayOf(ctx.now)
  const commentsUntil = addWorkingDays(today, ruleInteger('ASSESS-COMMENTS', 'workingDays', { on: today, at: county }), county)
  const until = formatDay(commentsUntil, today)
  await retractCommentRequests(ctx, assessment)
  await ctx.query(update('assessments.assessment', { county, id }, { state: 'CONSULTING', commentsUntil, consulted: edition }))
  await notifyUnits(ctx, assessment, {
    kind: 'assessments.toComment',
    title: { zh: `“${title}”方案征求意见`, en: `The “${schemeText(title).en}” scheme is open for comments` },
    body: { zh: `请于${until.zh}前回复意见。`, en: `Please reply by ${until.en}.` },
    once: consultationNotificationKey(edition),
  })
}

export async function listUnitComments(
  ctx: Context,
  unit: Node,
  sessionId: string,
): Promise<ReturnsOf<typeof contract.listOwnSchemeComments>> {
  const { assessment } = await getUnitSession(ctx, unit, sessionId)
  const [{ commentsUntil }, units, items] = await Promise.all([
    getConsultation(ctx, assessment),
    listSchemeUnits(ctx, assessment),
    listSchemeComments(ctx, assessment, sql`s.id = ${sessionId}`),
  ])
  const isOpen = assessment.state === 'CONSULTING' && commentsUntil !== null && dayOf(ctx.now) <= commentsUntil
  return { until: isOpen ? commentsUntil : null, hasSpoken: units.some((each) => each.sessionId === sessionId && each.hasSpoken), items }
}

/**
 * Records a unit's comment. A null `text` means "no comments".
 * @throws DomainError NOT_FOUND, ID_TAKEN, WRONG_STATE
 */
export async function addSchemeComment(ctx: Context, unit: Node, sessionId: string, { id, text }: BodyOf<typeof contract.commentOnScheme>) {
  const { assessment, session } = await getUnitSession(ctx, unit, sessionId)
  const { county } = session
  // Lock the assessment, so that no comment arrives while the scheme is being published.
  await getAssessment(ctx, { county, id: assessment.organisationId }, assessment.id, { lock: true })
  const before = await ctx.find(
    sql<{
      sessionId: string
      text: string | null
    }>`select session_id, text from assessments.comment where county = ${county} and id = ${id}`,
  )
  if (checkIdempotency(before, { sessionId }, { text }) !== undefined) return
  const [{ until, hasSpoken, items }, { consulted }] = await Promise.all([
    listUnitComments(ctx, unit, sessionId),
    getConsultation(ctx, assessment),
  ])
  if (until === null || consulted === null)
    throw domainError(
      'WRONG_STATE',
      '征求意见已结束。如对考核结果有异议，可届时申诉。',
      'Comments are closed. You can appeal once the result is released.',
    )
  if (text === null && hasSpoken) return
  if (items.length >= maxComments)
    throw domainError(
      'WRONG_STATE',
      `最多提交${maxComments}条意见，其他意见请联系考核单位。`,
      `The limit is ${maxComments} comments. Contact the assessment office to add more.`,
    )
  const row = { county, id, sessionId, path: session.path, consulted, text, byName: ctx.account.name }
  // Row-level security hides another unit's comment with the same ID, so only the insert can detect it.
  if ((await ctx.find(sql`${insert('assessments.comment', row)} on conflict do nothing returning id`)) === undefined)
    throw new DomainError('ID_TAKEN')
  await retractNotifications(ctx, [`${consultationNotificationKey(consulted)}:${sessionId}`])
  ctx.happened('assessments.comment.made', unit, sessionId)
}

/**
 * Records the office's reply. A comment can have only one.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function answerComment(ctx: Context, office: Node, assessmentId: string, input: BodyOf<typeof contract.answerSchemeComment>) {
  const { commentId, answer } = input
  const assessment = await getAssessment(ctx, office, assessmentId, { lock: true })
  const { county, title } = assessment
  const before = await ctx.get(sql<{ sessionId: string; answer: string | null }>`
    select c.session_id, c.answer from assessments.comment c join assessments.session s on s.county = c.county and s.id = c.session_id
    where c.county = ${county} and c.id = ${commentId} and s.assessment_id = ${assessmentId} and c.text is not null`)
  if (before.answer === answer) return
  if (before.answer !== null) throw domainError('WRONG_STATE', '该意见已答复。', 'This comment has already been answered.')
  await ctx.query(
    sql`update assessments.comment set answer = ${answer}, answered_by = ${ctx.account.name} where county = ${county} and id = ${commentId}`,
  )
  ctx.happened('assessments.comment.answered', office, before.sessionId)
  const noticeTitle = { zh: `您对“${title}”方案的意见已答复`, en: `Your comment on “${schemeText(title).en}” has a reply` }
  const notice = {
    kind: 'assessments.answered',
    title: noticeTitle,
    body: { zh: answer, en: answer },
    once: `assessments.answered:${commentId}`,
  }
  await notifyUnits(ctx, assessment, notice, before.sessionId)
}

type TaskDraft = Omit<Task, 'postId' | 'since'>

async function unitTasks(ctx: Context, unit: Node): Promise<TaskDraft[]> {
  const consultations = await ctx.query(sql<{ id: string; title: string; commentsUntil: string }>`
    select s.id, a.title, a.comments_until from assessments.session s join assessments.assessment a on a.county = s.county and a.id = s.assessment_id
    where s.unit_id = ${unit.id} and a.state = 'CONSULTING' and a.comments_until >= ${dayOf(ctx.now)}
      and not exists (select from assessments.comment c where c.county = s.county and c.session_id = s.id and c.consulted = a.consulted)`)
  return consultations.map(({ id, title, commentsUntil }) => ({
    key: `assessments comment ${id}`,
    kind: 'assessments.comment',
    title: { zh: `请对“${title}”方案提出意见`, en: `Comment on the “${schemeText(title).en}” scheme` },
    note: {
      zh: '请查看方案及本单位当前得分，并回复意见。',
      en: 'Review the scheme and your current score, then reply.',
    },
    act: { zh: '查看方案', en: 'View scheme' },
    href: `/assessed/${id}`,
    due: commentsUntil,
  }))
}

async function officeTasks(ctx: Context, office: Node): Promise<TaskDraft[]> {
  const open = await ctx.query(sql<Assessment>`
    select * from assessments.assessment where county = ${office.county} and organisation_id = ${office.id} and state in ('DRAFT', 'CONSULTING')`)
  return (await Promise.all(open.map((each) => loadSchemeProgress(ctx, each)))).flatMap(({ assessment: { id, title }, next }) => {
    if (next === null || next.step === 'WAIT') return []
    const act = contract.schemeSteps.words[next.step]
    const what = { zh: `${title}：${act.zh}`, en: `${schemeText(title).en}: ${act.en}` }
    const href = `/console/scheme?assessment=${id}` + (next.step === 'ANSWER' ? '&part=comments' : '')
    return [{ key: `assessments scheme ${id}`, kind: 'assessments.scheme', title: what, note: next.says, act, href, due: null }]
  })
}

/** Reminds the office to draft this year's scheme, from the anniversary of last year's first draft until a scheme exists. */
async function draftReminderTasks(ctx: Context, office: Node): Promise<TaskDraft[]> {
  const year = Number(dayOf(ctx.now).slice(0, 4))
  const matchesOffice = sql`a.county = ${office.county} and a.organisation_id = ${office.id}`
  const former = await ctx.find(sql`
    select from assessments.assessment a join assessments.edition e on e.county = a.county and e.assessment_id = a.id and e.number = 1
    where ${matchesOffice} and a.year = ${year - 1} and e.at + interval '1 year' <= ${ctx.now}
      and not exists (select from assessments.assessment a where ${matchesOffice} and a.year = ${year})`)
  if (former === undefined) return []
  const title = { zh: `起草${year}年度考核方案`, en: `Draft the ${year} assessment scheme` }
  const note = { zh: '上年同期已启动考核，可沿用上年方案。', en: 'Last year’s assessment had started by now. You can copy its scheme.' }
  const act = { zh: '去起草', en: 'Draft' }
  return [
    { key: `assessments draft ${office.id} ${year}`, kind: 'assessments.draft', title, note, act, href: '/console/scheme', due: null },
  ]
}

export async function schemeTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'answer:assessment', true)) return []
  const parts = holds(post.role, 'run:assessment', true) ? [unitTasks, officeTasks, draftReminderTasks] : [unitTasks]
  const all = await Promise.all(parts.map((part) => part(ctx, post.node)))
  return all.flat().map((task) => ({ ...task, postId: post.id, since: null }))
}
