/** Scheduled jobs: send reminders for overdue deadlines, refresh deadlines each new year, expire passes and purge old entry checks. */
import { type Context, type Job, mayDisturb, sql } from '#platform'
import { count, dayOf, nationalDefault, type FloatClock, floatClocks } from '#rules'
import { notifyParties } from './notifications.ts'
import { keepClocks, select, type Stored, isOver } from './rows.ts'

export const jobs: Job[] = [
  // 09:20 and 14:20 Asia/Shanghai. The second run catches up if the server missed the first.
  { name: 'floating.remind', cron: '20 1,6 * * *', work: (ctx) => remind(ctx) },
  { name: 'floating.forget', cron: '40 18 * * *', work: forget },
]

/** Number of registrations per batch. */
const atOnce = 250

/**
 * Sends one reminder per overdue deadline, only in the daytime. It goes to the contact person and, where relevant, the member and the host.
 * @returns `'again'` if more may remain
 */
export async function remind(ctx: Context, most = atOnce): Promise<void | 'again'> {
  if (!mayDisturb(ctx.now)) return
  const today = dayOf(ctx.now)
  const rows = await select(
    ctx,
    sql`not ${isOver} and r.reminded_on is distinct from ${today}
      and (exists (select from jsonb_each_text(r.clocks) c where c.value < ${today}) or left(r.clocked_on::text, 4) <> ${today.slice(0, 4)})`,
    sql`order by r.county, r.id limit ${most}`,
  )
  for (const stored of rows) {
    await keepClocks(ctx, stored)
    for (const clock of floatClocks(stored, today)) if (clock.late) await tellClock(ctx, stored, clock)
    await ctx.query(sql`update floating.registration set reminded_on = ${today} where county = ${stored.county} and id = ${stored.id}`)
  }
  if (rows.length === most) return 'again'
}

async function tellClock(ctx: Context, stored: Stored, { ruleId, sentence: body, dueOn, tells }: FloatClock): Promise<void> {
  if (tells === undefined) return
  const { id, name, hostId, branchId } = stored
  // The body already ends with the rule's citation, so `because` does not repeat it.
  const own = {
    title: { zh: '外出登记有一件事到时候了', en: 'Something about your registration is due' },
    body,
    because: { zh: '您登记了外出。', en: 'You are registered out.' },
  }
  const others = {
    title: { zh: `${name}：有一件事到时候了`, en: `${name}: something is due` },
    body,
    because: { zh: '您是联系人或所在党组织的负责人。', en: 'You keep contact with them.' },
  }
  const words = { HOME: others, ...(tells.includes('MEMBER') && { MEMBER: own }), ...(tells.includes('HOST') && { HOST: others }) }
  await notifyParties(ctx, { ...stored, hostId: branchId ?? hostId }, words, {
    kind: 'floating.clock',
    once: `${id}:${ruleId}:${dueOn}`,
    nearest: true,
  })
}

/** Marks passes as expired after their last day, and deletes entry checks older than the retention period (FLOW-DOOR). */
export async function forget(ctx: Context): Promise<void> {
  const today = dayOf(ctx.now)
  await ctx.query(sql`update floating.pass set state = 'EXPIRED' where state in ('ACTIVE', 'SUSPENDED') and valid_until < ${today}`)
  await ctx.query(sql`
    delete from floating.door_check where received_at < ${ctx.now}::timestamptz - make_interval(days => ${count('FLOW-DOOR', 'keepDays', nationalDefault)})`)
}
