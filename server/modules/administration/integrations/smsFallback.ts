/** The daily limit of text messages that replace failed chat digests. Each one costs money, and a fault can affect every recipient. */
import type { getSmsFallback, putSmsFallback } from '#contract/administration/integrations'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { holds, roleNames } from '#contract/roles'
import { getTopOrganisation } from '#modules/directory/organisations'
import { assertUnchanged, type Context, listPostHolders, type Node, notifyAll, put, type Services, sql, versionOf } from '#platform'
import { dayOf } from '#rules'
import { announce } from './settings.ts'

const defaultDailyLimit = 1000

/** The limit, and the messages counted today in Asia/Shanghai. */
export async function loadSmsFallback(ctx: Context): Promise<ReturnsOf<typeof getSmsFallback>> {
  const row = await ctx.find(sql<{ dailyLimit: number | null; usedToday: number }>`
    select daily_limit, case when day = ${dayOf(ctx.now)} then used else 0 end as used_today from integrations.sms_fallback`)
  const dailyLimit = row?.dailyLimit ?? defaultDailyLimit
  return { dailyLimit, usedToday: row?.usedToday ?? 0, version: versionOf(dailyLimit) }
}

/** Sets the messages a day; 0 turns the fallback off. @throws DomainError STALE_VERSION */
export async function saveSmsFallback(ctx: Context, top: Node, { dailyLimit, version }: BodyOf<typeof putSmsFallback>): Promise<void> {
  const read = async () => (await loadSmsFallback(ctx)).dailyLimit
  await assertUnchanged(ctx, { key: 'sms fallback', version, read, next: dailyLimit })
  await ctx.query(put('integrations.sms_fallback', ['id'], { id: true, dailyLimit }))
  await announce(ctx, top, 'integrations.putSmsFallback', {
    zh: `将短信补发上限设为每日 ${dailyLimit} 条`,
    en: `set the SMS fallback limit to ${dailyLimit} a day`,
  })
}

/** Counts one message against today's limit. @returns false if the limit is reached; the top administrators are then notified */
export async function reserveFallbackSms(ctx: Context, { outgoing }: Pick<Services, 'outgoing'>): Promise<boolean> {
  if (!(await outgoing.canSend(ctx))) return false
  // Locks the row, so that concurrent senders count one after another.
  await ctx.query(sql`insert into integrations.sms_fallback (id) values (true) on conflict (id) do update set id = true`)
  const { dailyLimit, usedToday } = await loadSmsFallback(ctx)
  if (usedToday < dailyLimit) await ctx.query(sql`update integrations.sms_fallback set day = ${dayOf(ctx.now)}, used = ${usedToday + 1}`)
  else if (dailyLimit > 0) await notifyAdministrators(ctx, dailyLimit)
  return usedToday < dailyLimit
}

/** Notifies once a day for each value of the limit. */
async function notifyAdministrators(ctx: Context, dailyLimit: number): Promise<void> {
  const roles = roleNames.filter((role) => holds(role, 'manage:installation', true))
  await notifyAll(ctx, await listPostHolders(ctx, (await getTopOrganisation(ctx)).id, roles), {
    kind: 'integrations.smsLimit',
    title: { zh: '短信补发已达每日上限', en: 'The SMS fallback has reached its daily limit' },
    body: {
      zh: `今日已补发 ${dailyLimit} 条，其余每日提醒暂缓发送。请查看发送记录，排除故障或调高上限。`,
      en: `The limit of ${dailyLimit} is used up, and further digests wait. Check the delivery log, then repair the fault or raise the limit.`,
    },
    because: { zh: '您负责第三方接入设置。', en: 'You manage the sign-in and message providers.' },
    href: '/console/integrations?provider=fallback',
    once: `integrations.smsLimit:${dayOf(ctx.now)}:${dailyLimit}`,
  })
}
