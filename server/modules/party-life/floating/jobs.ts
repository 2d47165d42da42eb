/** Scheduled jobs: send reminders for overdue deadlines, refresh deadlines each new year, expire passes and purge old entry checks. */
import { type Context, type Job, isOutsideQuietHours, sql, forEachInSavepoint, notRecentlyFailed } from '#platform'
import { ruleInteger, dayOf, nationalDefault, type FloatClock, floatClocks } from '#rules'
import { notifyParties } from './notifications.ts'
import { refreshDeadlines, selectRegistrations, type StoredRegistration, isAbsenceOver } from './rows.ts'

export const jobs: Job[] = [
  // 09:20 and 14:20 Asia/Shanghai. The second run catches up if the server missed the first.
  { name: 'floating.remind', cron: '20 1,6 * * *', work: (ctx) => sendDeadlineReminders(ctx) },
  { name: 'floating.forget', cron: '40 18 * * *', work: expirePassesAndPurgeChecks },
]

/** Number of registrations per batch. */
const defaultBatchSize = 250

/**
 * Sends one reminder per overdue deadline, only in the daytime. It goes to the contact person and, where relevant, the member and the host.
 * @returns `'again'` if more may remain
 */
export async function sendDeadlineReminders(ctx: Context, batchSize = defaultBatchSize): Promise<void | 'again'> {
  if (!isOutsideQuietHours(ctx.now)) return
  const today = dayOf(ctx.now)
  const rows = await selectRegistrations(
    ctx,
    sql`not ${isAbsenceOver} and r.reminded_on is distinct from ${today} and ${notRecentlyFailed('r.id')}
      and (exists (select from jsonb_each_text(r.clocks) c where c.value < ${today}) or left(r.clocked_on::text, 4) <> ${today.slice(0, 4)})`,
    sql`order by r.county, r.id limit ${batchSize}`,
  )
  await forEachInSavepoint(ctx, rows, async (part, registration) => {
    await refreshDeadlines(part, registration)
    for (const clock of floatClocks(registration, today)) if (clock.late) await notifyOverdueDeadline(part, registration, clock)
    await part.query(
      sql`update floating.registration set reminded_on = ${today} where county = ${registration.county} and id = ${registration.id}`,
    )
  })
  if (rows.length === batchSize) return 'again'
}

async function notifyOverdueDeadline(
  ctx: Context,
  registration: StoredRegistration,
  { ruleId, sentence: body, dueOn, tells }: FloatClock,
): Promise<void> {
  if (tells === undefined) return
  const { id, name, hostId, branchId } = registration
  // The body already ends with the rule's citation, so `because` does not repeat it.
  const memberMessage = {
    title: { zh: '外出登记事项到期提醒', en: 'Registration task due' },
    body,
    because: { zh: '您已登记外出。', en: 'You are registered as away.' },
  }
  const officerMessage = {
    title: { zh: `${name}：流动党员事项到期提醒`, en: `${name}: task due` },
    body,
    because: { zh: '您是联系人或所在党组织的负责人。', en: 'You are the member’s contact or organisation leader.' },
  }
  const messages = {
    HOME: officerMessage,
    ...(tells.includes('MEMBER') && { MEMBER: memberMessage }),
    ...(tells.includes('HOST') && { HOST: officerMessage }),
  }
  await notifyParties(ctx, { ...registration, hostId: branchId ?? hostId }, messages, {
    kind: 'floating.clock',
    once: `${id}:${ruleId}:${dueOn}`,
    nearest: true,
  })
}

/** Marks passes as expired after their last day, and deletes entry checks older than the retention period (FLOW-DOOR). */
export async function expirePassesAndPurgeChecks(ctx: Context): Promise<void> {
  const today = dayOf(ctx.now)
  await ctx.query(sql`update floating.pass set state = 'EXPIRED' where state in ('ACTIVE', 'SUSPENDED') and valid_until < ${today}`)
  await ctx.query(sql`
    delete from floating.door_check where received_at < ${ctx.now}::timestamptz - make_interval(days => ${ruleInteger('FLOW-DOOR', 'keepDays', nationalDefault)})`)
}
