/** The delivery log of text and chat messages, and what it says about the health of a provider. */
import type { z } from 'zod'
import type { BodyOf, QueryOf } from '#contract/operation'
import { type searchSmsLog, type SmsLogEntry, smsProviders } from '#contract/administration/sms'
import {
  type Context,
  insert,
  type Job,
  listPage,
  type ListPage,
  type LocalizedText,
  newestFirst,
  type RawBuilder,
  retentionDays,
  type Secrets,
  sql,
} from '#platform'
import { maskPhone } from '#rules'
import { providers } from './providers/index.ts'
import type { Result } from './providers/provider.ts'
import { explain, outcomeOf, type Reason } from './reasons.ts'

type LogFilter = BodyOf<typeof searchSmsLog>
type Entry = z.output<typeof SmsLogEntry>

const deletedAtOnce = 5000
/** This many consecutive failures count as a fault, whatever their reasons. */
const failuresInARow = 10

/** The author of a report or a bad review is hidden from administrators, so the log must not name them either. */
const anonymousTemplates = ['REPORT_RECEIVED', 'REPORT_NEWS', 'CASE_NEWS']

export interface Try {
  id: string
  phone: string
  template: string
  provider: Entry['provider']
  result: Result
}

/** Records a send attempt. A retry of the same message replaces the result and increases the count. */
export async function recordTry(
  ctx: Context,
  secrets: Secrets,
  { id, phone, template, provider, result }: Try,
  at = ctx.now,
): Promise<void> {
  const isAnonymous = anonymousTemplates.includes(template)
  const providerId = isAnonymous ? '' : (result.id ?? '')
  const outcome = outcomeOf(result.reason)
  const hasReports = smsProviders.some((each) => each === provider && providers[each].reports !== undefined)
  const row = {
    id,
    at,
    phoneSealed: isAnonymous ? null : secrets.seal(phone),
    phoneHash: isAnonymous ? null : secrets.lookup('sms phone', phone),
    template,
    provider,
    outcome,
    reason: result.reason,
    providerCode: result.code ?? '',
    providerId,
    delivery: outcome === 'ACCEPTED' && providerId !== '' && hasReports ? 'PENDING' : null,
  }
  await ctx.query(sql`
    ${insert('sms.message', row)}
    on conflict (id) do update set at = excluded.at, provider = excluded.provider, outcome = excluded.outcome, reason = excluded.reason,
      provider_code = excluded.provider_code, provider_id = excluded.provider_id, delivery = excluded.delivery, tries = sms.message.tries + 1`)
}

/** Lists log entries, newest first. */
async function listEntries(
  ctx: Context,
  secrets: Secrets,
  where: RawBuilder<unknown>,
  query: QueryOf<typeof searchSmsLog> & LogFilter,
): Promise<ListPage<Entry>> {
  const page = await listPage(ctx, query, {
    columns: sql<Omit<Entry, 'phoneMasked' | 'explanation'> & { reason: Reason; phoneSealed: Buffer | null }>`
      id, at, phone_sealed, template, provider, outcome, reason, provider_code, provider_id, tries, delivery`,
    from: sql`sms.message`,
    where,
    filters: {
      phone: (phone) => sql`phone_hash = any(${secrets.lookups('sms phone', phone)}::bytea[])`,
      outcome: sql`outcome`,
      provider: sql`provider`,
      template: sql`template`,
    },
    order: newestFirst(sql`at`, sql`id`),
  })
  const items = page.items.map(({ phoneSealed, reason, ...row }) => ({
    ...row,
    phoneMasked: phoneSealed === null ? '' : maskPhone(secrets.open(phoneSealed)),
    explanation: explain(reason),
  }))
  return { ...page, items }
}

/** Finds the newest entry that meets the condition. */
export const findEntry = async (ctx: Context, secrets: Secrets, where: RawBuilder<unknown>): Promise<Entry | undefined> =>
  (await listEntries(ctx, secrets, where, { limit: 1 })).items[0]

export const searchLog = (
  ctx: Context,
  secrets: Secrets,
  filter: LogFilter,
  query: QueryOf<typeof searchSmsLog>,
): Promise<ListPage<Entry>> => listEntries(ctx, secrets, sql`true`, { ...filter, ...query })

const isSms = sql`provider = any(${[...smsProviders]}::text[])`
const sinceLastChange = sql`${isSms} and at >= coalesce((select changed_at from sms.setting), '-infinity')`

export const findLastTest = (ctx: Context, secrets: Secrets) => findEntry(ctx, secrets, sql`template = 'TEST' and ${sinceLastChange}`)

/**
 * Finds a fault that an administrator must repair, from the last seven days under the current settings. A fault ends when a later
 * message is accepted. A template's fault ends only when a later message with that template is accepted.
 * @param which an SQL condition for one provider's entries under its current settings; default: text messages
 */
export async function findFault(
  ctx: Context,
  which: RawBuilder<unknown> = sinceLastChange,
): Promise<{ at: string; explanation: LocalizedText } | undefined> {
  const recent = sql`at > platform.now() - interval '7 days' and ${which}`
  const sameTemplate = sql`replace(later.template, 'TEST', 'CODE') = replace(broken.template, 'TEST', 'CODE')`
  const fault = await ctx.find(sql<{ at: string; reason: Reason }>`
    with broken as (select at, reason, template from sms.message where outcome = 'BROKEN' and ${recent} order by at desc limit 20),
    latest as (select at, reason, outcome from sms.message where reason <> 'noTemplate' and ${recent} order by at desc limit ${failuresInARow})
    select at, reason from broken where not exists (
      select from sms.message later where ${which} and later.at > broken.at and later.outcome = 'ACCEPTED' and (broken.reason <> 'template' or ${sameTemplate}))
    union all
    select at, reason from latest where (select count(*) from latest where outcome <> 'ACCEPTED') = ${failuresInARow}
    order by at desc limit 1`)
  return fault && { at: fault.at, explanation: explain(fault.reason) }
}

/** Every night at 03:35, Asia/Shanghai. The latest test stays, because the set-up checklist reads it. */
export const deleteOldEntries: Job = {
  name: 'sms.deleteOld',
  cron: '35 19 * * *',
  async work(ctx) {
    await ctx.query(sql`delete from sms.link where expires_on < platform.today()`)
    const deleted = await ctx.query(sql`
      delete from sms.message where id in (
        select id from sms.message where at < platform.now() - ${retentionDays.textMessages}::int * interval '1 day'
          and id is distinct from (select id from sms.message where template = 'TEST' and ${isSms} order by at desc limit 1)
        limit ${deletedAtOnce}) returning id`)
    return deleted.length === deletedAtOnce ? 'again' : undefined
  },
}
