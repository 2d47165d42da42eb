/** The SMS of an alarm. It is sent at any hour, whatever channels the recipient chose. */
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import { addJob, type Job } from '../events/jobs.ts'
import type { Secrets } from '../runtime/secrets.ts'
import type { Notice } from './notify.ts'
import type { SmsContent } from './sms.ts'
import type { SmsOutbox } from './smsOutbox.ts'
import { notifyUrgently } from './urgent.ts'
import { isAccountInUseSql } from '../auth/accountUse.ts'

type SmsServices = { secrets: Secrets; outgoing: SmsOutbox }

const jobName = 'platform.sendUrgentSms'
/** A text message that cannot be sent within this time is dropped. */
const smsSeconds = 30 * 60
const recipientsByTransaction = new WeakMap<Context, Set<string>>()

/** Records that these accounts get an SMS from this transaction. @returns those for which it is the first */
function addRecipients(ctx: Context, accountIds: readonly string[]): string[] {
  const earlier = recipientsByTransaction.get(ctx) ?? new Set<string>()
  recipientsByTransaction.set(ctx, new Set([...earlier, ...accountIds]))
  return accountIds.filter((id) => !earlier.has(id))
}

/**
 * Queues an SMS to each open account with a mobile number, if the installation has a provider.
 * @param series combines a recipient's messages of two minutes that have this key
 */
export async function writeUrgentSms(
  ctx: Context,
  { secrets, outgoing }: SmsServices,
  accountIds: readonly string[],
  sms: SmsContent,
  series?: string,
): Promise<void> {
  if (!(await outgoing.canSend(ctx))) return
  addRecipients(ctx, accountIds)
  const accounts = await ctx.query(sql<{ id: string; phoneSealed: Buffer }>`
    select id, phone_sealed from platform.account a where id = any(${accountIds}::uuid[]) and ${isAccountInUseSql()} and phone_sealed is not null`)
  for (const { id, phoneSealed } of accounts) {
    const phone = secrets.open(phoneSealed)
    if (series === undefined) await outgoing.write(ctx, id, phone, sms, smsSeconds)
    else await outgoing.writeCombined(ctx, `${series}${id}`, phone, sms, smsSeconds)
  }
}

/** Like `notifyUrgently`, with an SMS for each account that gets no other from this transaction. `notice.once` must be new. */
export async function notifyWithSms(
  ctx: Context,
  accountIds: readonly string[],
  notice: Omit<Notice, 'accountId'>,
  sms: SmsContent,
): Promise<void> {
  await notifyUrgently(ctx, accountIds, notice, { hasOwnSms: true })
  const ids = addRecipients(ctx, accountIds)
  if (ids.length > 0) await addJob(ctx, jobName, { ids, sms })
}

/** The job that `notifyWithSms` queues. It has a worker of its own, so that slow push services cannot delay an SMS. */
export const sendUrgentSmsJob = (services: SmsServices): Job => ({
  name: jobName,
  urgent: 'timer',
  work: (ctx, { ids, sms }) => writeUrgentSms(ctx, services, ids as string[], sms as SmsContent),
})
