/** Notifies participants of their sessions: when the schedule is announced, when their session changes, the day before, and on the day. */
import { schemeText } from '#contract/appraisal/schemeTexts'
import { domainError, type Context, DomainError, type Job, type Notice, notify, sql, update, forEachInSavepoint } from '#platform'
import { formatShanghaiTime, dayOf, momentOn, type LocalizedText } from '#rules'
import { type Assessment, isVoid, officeOf } from '../read.ts'
import { findOpenClashes, requireCompletePlan, loadScheduleState, unannouncedSlots } from './plan.ts'
import { myAssessmentsPath, assertAssessmentOpen, matchesAssessment } from './pool.ts'
import {
  lockUnitSessions,
  sortedAppointments,
  queryUnitSessions,
  formatSessionTime,
  listUnitAccounts,
  hasActiveSeat,
  activeSeats,
  type UnitSession,
  listUnitSessions,
} from './units.ts'

/** Builds one notification per participant of the given sessions. An expert's notification lists all their sessions in `all`. */
async function buildSessionNotifications(
  ctx: Context,
  units: readonly UnitSession[],
  all: readonly UnitSession[],
  notice: Omit<Notice, 'accountId' | 'body' | 'href'>,
) {
  const notices: Notice[] = []
  const add = (accountId: string, body: LocalizedText, part: string) => {
    const once = notice.once.replace('…', part)
    notices.push({ ...notice, accountId, body, href: myAssessmentsPath, once, insteadOf: once.slice(0, once.lastIndexOf(':')) })
  }
  for (const accountId of new Set(units.flatMap(activeSeats).map((seat) => seat.accountId))) {
    const lines = sortedAppointments(all.filter((unit) => hasActiveSeat(unit, accountId))).map((each) => ({
      ...each,
      ...formatSessionTime(each.start),
    }))
    const zh = lines.map((line) => `${line.zh} ${line.unitName}（${line.room}号考核室）`).join('；')
    add(accountId, { zh: `${zh}。`, en: `${lines.map((line) => `${line.en}: ${line.unitName}, room ${line.room}`).join('; ')}.` }, 'expert')
  }
  for (const { unitId, unitName, talkStart, end } of sortedAppointments(units)) {
    const { zh, en } = formatSessionTime(talkStart)
    const body = {
      zh: `${unitName}：${zh}–${formatShanghaiTime(end)}（北京时间）视频连线，可用手机参会，无需准备材料。`,
      en: `${unitName}: ${en}–${formatShanghaiTime(end)} (Beijing time), by video. You can join by phone. No materials are required.`,
    }
    for (const accountId of await listUnitAccounts(ctx, unitId)) add(accountId, body, unitId)
  }
  return notices
}

/**
 * Announces new and changed session times, and publishes the draws.
 * @returns the number of sessions announced
 * @throws DomainError WRONG_STATE, SCHEDULE_CLASHES
 */
export async function announceSessions(ctx: Context, assessment: Assessment): Promise<number> {
  assertAssessmentOpen(assessment)
  const schedule = await loadScheduleState(ctx, assessment, lockUnitSessions)
  const { reading, talk } = requireCompletePlan(schedule).frame
  const [clash] = findOpenClashes(schedule)
  if (clash !== undefined) {
    const sentence = { zh: `日程存在冲突：${clash.sentence.zh}`, en: `Schedule conflict: ${clash.sentence.en}` }
    throw new DomainError('SCHEDULE_CLASHES', { sentence })
  }
  const { county, id, title, organisationName } = assessment
  const changed = unannouncedSlots(schedule)
  if (changed.some(({ start }) => start < ctx.now.getTime()))
    throw domainError('WRONG_STATE', '部分场次时间已过，请重新编排。', 'Some sessions are in the past. Regenerate the schedule.')
  if (changed.length === 0) return 0
  for (const { unitId, room, start, minutes } of changed.map((each) => ({ ...each, minutes: reading + talk }))) {
    const before = schedule.units.find((unit) => unit.unitId === unitId)
    const staysConfirmed = before?.isConfirmed === true && before.startsAt !== null && new Date(before.startsAt).getTime() === start
    const changes = { room, startsAt: new Date(start), minutes, readingMinutes: reading, announcedAt: ctx.now, isConfirmed: staysConfirmed }
    await ctx.query(update('assessments.session', { county, assessmentId: id, unitId }, changes))
  }
  await ctx.query(sql`update assessments.draw set is_published = true where ${matchesAssessment(assessment)}`)
  const all = (await listUnitSessions(ctx, assessment)).filter(({ state }) => state === 'WAITING')
  const isFirst = schedule.units.every(({ startsAt }) => startsAt === null)
  const concerned = all.filter((unit) => changed.some(({ unitId }) => unitId === unit.unitId))
  const notices = await buildSessionNotifications(ctx, concerned, all, {
    kind: 'assessments.schedule',
    title: isFirst
      ? { zh: `${title}日程已发布`, en: `${schemeText(title).en}: schedule published` }
      : { zh: `${title}日程已调整`, en: `${schemeText(title).en}: schedule changed` },
    because: { zh: `${organisationName}已安排您参加考核。`, en: `${organisationName} has scheduled a session for you.` },
    once: `assessments.schedule:${id}:…:${ctx.now.getTime()}`,
  })
  await notify(ctx, notices)
  ctx.happened('assessments.schedule.announced', officeOf(assessment), id, { person: null, rows: changed.length })
  return changed.length
}

/** Sends reminders at 16:00 for tomorrow's sessions and at 07:00 for today's (Beijing time). */
export const sessionReminderJob: Job = {
  name: 'assessments.remindOfSessions',
  cron: '0 8,23 * * *',
  async work(ctx) {
    const day = dayOf(new Date(ctx.now.getTime() + 12 * 3_600_000))
    const isToday = day === dayOf(ctx.now)
    const from = new Date(momentOn(day, '00:00'))
    const units = await queryUnitSessions(
      ctx,
      sql`state = 'WAITING' and not ${isVoid} and starts_at >= ${from} and starts_at < ${from}::timestamptz + interval '24 hours'`,
    )
    const assessments = Array.from(
      Map.groupBy(units, ({ assessmentId }) => assessmentId),
      ([id, sessions]) => ({ id, sessions }),
    )
    await forEachInSavepoint(ctx, assessments, async (part, { id, sessions }) => {
      const notices = await buildSessionNotifications(part, sessions, sessions, {
        kind: 'assessments.reminder',
        title: isToday ? { zh: '今日考核提醒', en: 'Assessment today' } : { zh: '明日考核提醒', en: 'Assessment tomorrow' },
        because: { zh: '您有已安排的考核场次。', en: 'You have a scheduled session.' },
        once: `assessments.reminder:${id}:…:${day}${isToday ? '' : '-eve'}`,
      })
      await notify(part, notices)
    })
  },
}
