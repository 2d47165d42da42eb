/** Tasks for the office, experts and units, up to the day of the sessions. */
import { schemeText } from '#contract/appraisal/schemeTexts'
import { holds } from '#contract/roles'
import type { Context, Post, LocalizedText, Task } from '#platform'
import { formatShanghaiTime, dayOf } from '#rules'
import { type Assessment, listOfficeAssessments } from '../read.ts'
import { listUnitAppointments, isUnitUnavailable, listExpertInvitations } from './myAssessments.ts'
import { findOpenClashes, sessionSlots, loadScheduleState, unannouncedSlots } from './plan.ts'
import { listExpertsWithoutPost, myAssessmentsPath } from './pool.ts'
import { listVacancies } from './recusal.ts'
import { type SessionAppointment, appointmentOf, sortedAppointments, isUnfinished, formatSessionTime, hasActiveSeat } from './units.ts'

type TaskSpec = [what: string, href: string, title: LocalizedText, note: LocalizedText, act: LocalizedText]

async function officeTasks(ctx: Context, assessment: Assessment): Promise<TaskSpec[]> {
  const [standing, vacancies] = await Promise.all([loadScheduleState(ctx, assessment), listVacancies(ctx, assessment)])
  const { units, pool } = standing
  const [panels, schedule] = [`/console/panels?assessment=${assessment.id}`, `/console/schedule?assessment=${assessment.id}`]
  const assessmentTitle = schemeText(assessment.title)
  if (pool.length === 0)
    return [['invite', panels, { zh: '邀请考核专家', en: 'Invite experts' }, assessmentTitle, { zh: '去邀请', en: 'Invite' }]]
  if (units.some(({ panel }) => panel === null)) {
    const agreed = pool.filter(({ state }) => state === 'ACCEPTED').length
    const note = { zh: `已邀请${pool.length}位，确认参加${agreed}位。`, en: `${pool.length} invited, ${agreed} accepted.` }
    return [['draw', panels, { zh: '专家抽签分组', en: 'Draw panels' }, note, { zh: '去抽签', en: 'Draw' }]]
  }
  const specs: TaskSpec[] = []
  const toPanels = { zh: '去处理', en: 'Resolve' }
  for (const { accountId, name, conflicts } of pool)
    for (const { unitId, unitName } of units.filter(
      (unit) => hasActiveSeat(unit, accountId) && conflicts.some((each) => each.unitId === unit.unitId),
    )) {
      const title = { zh: `${name}应当回避${unitName}`, en: `${name} must be recused from ${unitName}` }
      const note = { zh: '抽签后发现其在该单位有任职或组织关系记录。', en: 'A role or membership in that unit was found after the draw.' }
      specs.push([`recuse ${accountId} ${unitId}`, panels, title, note, toPanels])
    }
  for (const { accountId, name } of await listExpertsWithoutPost(ctx, assessment)) {
    if (!units.some((unit) => unit.state !== 'SETTLED' && hasActiveSeat(unit, accountId))) continue
    const title = { zh: `${name}的专家岗位已终止`, en: `${name} no longer has the expert role` }
    const note = {
      zh: '该专家无法评分。请“登记不参加”，由系统补抽。',
      en: 'This expert cannot score. Record the withdrawal to draw a replacement.',
    }
    specs.push([`replace ${accountId}`, panels, title, note, toPanels])
  }
  const empty = units.filter(
    ({ id, state }) => state !== 'SETTLED' && vacancies.some((each) => each.sessionId === id && each.drawnId === null),
  )
  const names = empty.map(({ unitName }) => unitName)
  if (empty.length > 0)
    specs.push([
      'fill',
      panels,
      { zh: '专家组有空缺，请增邀后补抽', en: 'A panel has a vacancy' },
      { zh: names.join('、'), en: names.join(', ') },
      toPanels,
    ])
  const [clash] = findOpenClashes(standing)
  if (sessionSlots(standing).length < units.length)
    specs.push(['schedule', schedule, { zh: '编排考核日程', en: 'Create the schedule' }, assessmentTitle, { zh: '去编排', en: 'Create' }])
  else if (clash !== undefined)
    specs.push(['mend', schedule, { zh: '考核日程有冲突', en: 'Schedule conflict' }, clash.sentence, { zh: '去调整', en: 'Adjust' }])
  else if (unannouncedSlots(standing).length > 0)
    specs.push(['announce', schedule, { zh: '发布考核日程', en: 'Publish the schedule' }, assessmentTitle, { zh: '去发布', en: 'Publish' }])
  const missed = sortedAppointments(units).find(({ state, end }) => state === 'WAITING' && Date.parse(end) < ctx.now.getTime())
  if (missed !== undefined) {
    const title = { zh: `${missed.unitName}的考核未按期举行`, en: `The session of ${missed.unitName} was not held` }
    specs.push(['missed', schedule, title, formatSessionTime(missed.start), { zh: '重新安排', en: 'Reschedule' }])
  }
  const today = sortedAppointments(units.filter(isUnfinished)).filter(({ start }) => dayOf(new Date(start)) === dayOf(ctx.now)).length
  if (today > 0) {
    const title = { zh: `今日剩余${today}场考核`, en: `Sessions left today: ${today}` }
    specs.push([
      'desk',
      `/console/desk?assessment=${assessment.id}`,
      title,
      assessmentTitle,
      { zh: '进入考核调度台', en: 'Open assessment desk' },
    ])
  }
  return specs
}

const toTask = (post: Post, id: string, [what, href, title, note, act]: TaskSpec): Task => ({
  key: `assessments.panels ${what} ${id}`,
  kind: `assessments.${what.split(' ')[0]}`,
  title,
  note,
  act,
  href,
  postId: post.id,
  since: null,
  due: null,
})

const replyLabel = { zh: '回复', en: 'Reply' }

/** Asks a unit to confirm its appointment. On the day, shows the time until the panel begins. */
function unitTasks(ctx: Context, post: Post, { sessionId, start, talkStart, end }: SessionAppointment, isConfirmed: boolean): Task[] {
  if (!isConfirmed && Date.parse(start) > ctx.now.getTime()) {
    const { zh, en } = formatSessionTime(talkStart)
    const title = { zh: `请确认是否参加 ${zh} 视频考核`, en: `Confirm your video assessment on ${en}` }
    const note = { zh: '可用手机参会，无需准备材料。', en: 'You can join by phone. No materials are required.' }
    return [
      {
        ...toTask(post, sessionId, ['appointment', myAssessmentsPath, title, note, replyLabel]),
        due: dayOf(new Date(start)),
        time: formatShanghaiTime(start),
      },
    ]
  }
  if (dayOf(new Date(start)) !== dayOf(ctx.now) || Date.parse(end) < ctx.now.getTime()) return []
  const title = {
    zh: `今天${formatShanghaiTime(talkStart)}视频考核`,
    en: `Video assessment today at ${formatShanghaiTime(talkStart)}`,
  }
  const note = { zh: '考核会开始后可由此入会。', en: 'Join here once the session starts.' }
  return [toTask(post, sessionId, ['today', myAssessmentsPath, title, note, { zh: '查看安排', en: 'View schedule' }])]
}

export async function panelTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null) return []
  const tasks: Task[] = []
  if (holds(post.role, 'run:assessment', true))
    for (const assessment of (await listOfficeAssessments(ctx, post.node)).filter(
      ({ state }) => state === 'PUBLISHED' || state === 'BEGUN',
    ))
      tasks.push(...(await officeTasks(ctx, assessment)).map((spec) => toTask(post, assessment.id, spec)))
  if (holds(post.role, 'score:assessment', true))
    for (const { id, title, organisationName, invitedAt } of (await listExpertInvitations(ctx, post)).filter(
      (each) => each.answer === 'INVITED',
    )) {
      const taskTitle = { zh: `邀请您担任${title}的专家`, en: `You are invited as an expert: ${schemeText(title).en}` }
      const note = {
        zh: `${organisationName}。有亲属在被考核单位的，请一并申报。`,
        en: `${organisationName}. Declare any relatives in the assessed units.`,
      }
      tasks.push({ ...toTask(post, id, ['invited', myAssessmentsPath, taskTitle, note, replyLabel]), since: dayOf(new Date(invitedAt)) })
    }
  if (holds(post.role, 'answer:assessment', true)) {
    for (const unit of (await listUnitAppointments(ctx, post)).filter((each) => each.state === 'WAITING' && !isUnitUnavailable(each)))
      tasks.push(...appointmentOf(unit).flatMap((appointment) => unitTasks(ctx, post, appointment, unit.isConfirmed)))
  }
  return tasks
}
