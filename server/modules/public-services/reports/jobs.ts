/** SMS updates for reporters who gave a phone number, and jobs that purge expired data. */
import type { CaseDetail } from '#modules/core/cases'
import { smsContent } from '#contract/administration/smsTemplates'
import {
  addJob,
  rateLimit,
  type Context,
  DomainError,
  deleteFiles,
  type Job,
  type Services,
  sql,
  anonymousOwner,
  forEachInSavepoint,
} from '#platform'
import { getCaseState } from '#procedures'
import { linkSecret, type NewToken, decryptReporter } from './tokens.ts'

const daySeconds = 86_400
/** Daily limit per phone. Numbers are unverified, so it stops a user from spamming another person. */
const maxMessagesPerDay = 20
const batchSize = 200

/** Queues an SMS unless the daily limit is reached. @param kind each kind has its own limit, so using up one does not block the others */
async function sendMessage(
  ctx: Context,
  { secrets, outgoing }: Pick<Services, 'secrets' | 'outgoing'>,
  kind: string,
  phone: string,
  content: Parameters<Services['outgoing']['write']>[3],
): Promise<void> {
  try {
    await rateLimit(ctx, 'report message', secrets.passing(kind, phone), maxMessagesPerDay, daySeconds)
  } catch (error) {
    if (error instanceof DomainError) return
    throw error
  }
  await outgoing.write(ctx, 'reports', phone, content, daySeconds)
}

/** Texts the tracking link if the reporter gave a phone number. @param channel the operation or partner that submitted the report */
export async function sendLink(
  ctx: Context,
  services: Services,
  channel: string,
  origin: string,
  { id, secret, reporter }: NewToken,
  number: string,
): Promise<void> {
  const [end, link] = [number.slice(-4), `/snap/${id}#${linkSecret(secret)}`]
  const text = `您反映的问题已收到（尾号${end}）。查询链接请勿转发：${origin}${link}`
  if (reporter?.phone)
    await sendMessage(ctx, services, channel, reporter.phone, smsContent('REPORT_RECEIVED', { number: end }, { text, link }))
}

/**
 * Queues SMS updates, so that the request does not wait for them. Other people may read the phone, so messages contain no user text, and no
 * status for a complaint.
 */
export async function queueReporterUpdates(
  ctx: Context,
  { id, number, defined, life }: CaseDetail,
  [first]: CaseDetail['rows'],
): Promise<void> {
  if (first === undefined) return
  const holders = await ctx.query(sql<{ id: string }>`
    select id from reports.token where case_id = ${id} and is_told and (${first.side !== 'reporter'} or part = 'JOINED')`)
  const statusText = defined.confided === undefined ? `：${defined.states[getCaseState(life)]?.words.zh}` : ''
  const text = `您反映的问题（尾号${number.slice(-4)}）有新进展${statusText}。请通过查询链接查看。`
  for (let n = 0; n < holders.length; n += batchSize)
    await addJob(
      ctx,
      'reports.tellHolders',
      { ids: holders.slice(n, n + batchSize).map((holder) => holder.id), text, number: number.slice(-4) },
      { behind: Math.sign(n) },
    )
}

export const notifyReportersJob = (services: Services): Job => ({
  name: 'reports.tellHolders',
  async work(ctx, { ids, text, number }) {
    // A job that an earlier version queued has no number.
    const content = typeof number === 'string' ? smsContent('REPORT_NEWS', { number }, { text: String(text) }) : String(text)
    const rows = await ctx.query(sql<{ id: string; sealed: Buffer }>`
      select t.id, p.sealed from reports.token t join reports.reporter p on p.county = t.county and p.id = t.id where t.id = any(${ids}::uuid[])`)
    const sent = new Set<string>()
    await forEachInSavepoint(ctx, rows, async (part, { sealed }) => {
      const { phone } = decryptReporter(services, sealed)
      if (!sent.has(phone)) await sendMessage(part, services, 'step', phone, content)
      sent.add(phone)
    })
  },
})

/** Days after closing. Longer than the period in which repeated reports are linked. Source: 个人信息保护法 19. */
const retentionDays = 180
const purgeBatchSize = 2000

/** Purges old reporter identities and exact coordinates nightly at 03:20 Asia/Shanghai. */
export const purgeReporterDataJob: Job = {
  name: 'reports.forgetOld',
  cron: '20 19 * * *',
  async work(ctx) {
    const before = sql`platform.today() - ${retentionDays}::int`

    const people = await ctx.query(sql`
      delete from reports.reporter where (county, id) in (
        select p.county, p.id from reports.reporter p join reports.token t on t.county = p.county and t.id = p.id join cases.case k on k.id = t.case_id
        where k.closed_on < ${before} or k.key_sealed is null limit ${purgeBatchSize}) returning id`)
    const spots = await ctx.query(sql`
      update reports.report set spot = null where (county, id) in (
        select county, id from reports.report where not is_open and spot is not null and moved_at < ${before} limit ${purgeBatchSize}) returning id`)
    return Math.max(people.length, spots.length) === purgeBatchSize ? 'again' : undefined
  },
}

/** Deletes anonymous uploads that no report uses. Runs hourly. */
export const purgeUnusedFilesJob: Job = {
  name: 'reports.forgetUnused',
  cron: '40 * * * *',
  work: (ctx) => deleteFiles(ctx, sql`account_id = ${anonymousOwner} and created_at < ${ctx.now}::timestamptz - interval '1 hour'`),
}
