/** Sends deliveries as CloudEvents 1.0 (structured mode), signed as Standard Webhooks, at least once. */
import { createHmac } from 'node:crypto'
import type { deliveryFailures } from '#contract/public-services/partners'
import { type Job, assertNoTransaction, type Services, sql, type RunInTransaction } from '#platform'
import { type Delivery, hasWebhook } from './deliveries.ts'

type DueDelivery = Delivery & { attempts: number; webhook: string; signingSealed: Buffer }
type Outcome = { failure: (typeof deliveryFailures)[number] | null; status: number | null }

const timeoutMilliseconds = 15_000
/** Retries come after 1, 2, 4 … minutes and then hourly, for 49 hours in total. */
const maxAttempts = 55
const retryDelay = sql`least(2 ^ d.attempts, 60) * interval '1 minute'`

/** Checks the URL's scheme, host and port against the operator's allowlist (WEBHOOK_ORIGINS). */
export function isAllowedWebhookUrl({ webhookOrigins }: Services, address: string): boolean {
  const href = URL.parse(address)?.href ?? ''
  return webhookOrigins.some((origin) => href.startsWith(`${origin}/`))
}

/** Starts one background send loop per partner and returns, so that a slow partner blocks no worker, connection or other partner. */
export function deliverWebhooksJob(services: Services): Job {
  const sending = new Set<string>()
  const woken = new Set<string>()
  async function sendAll(within: RunInTransaction, partnerId: string) {
    if (sending.has(partnerId)) return void woken.add(partnerId)
    sending.add(partnerId)
    try {
      while ((await sendNext(services, within, partnerId)) || woken.delete(partnerId));
    } catch (error) {
      services.log.warn({ job: 'partners.deliver', error }, 'deliveries stopped and will be tried again')
    }
    sending.delete(partnerId)
  }
  return {
    name: 'partners.deliver',
    cron: '* * * * *',
    async steps(within) {
      const duePartners = await within((ctx) =>
        ctx.query(sql<{ id: string }>`
          select p.id from partners.partner p where ${hasWebhook} and exists (
            select from partners.delivery d where d.county = p.county and d.partner_id = p.id and d.state = 'WAITING' and d.next_at <= ${ctx.now})`),
      )
      for (const { id } of duePartners) void sendAll(within, id)
    },
  }
}

/** Sends the next due delivery. The retry is scheduled before sending, so a crash loses nothing. @returns whether a delivery was due */
async function sendNext(services: Services, within: RunInTransaction, partnerId: string): Promise<boolean> {
  const due = await within((ctx) =>
    ctx.find(sql<DueDelivery>`
      with next as materialized (
        select county, id from partners.delivery where partner_id = ${partnerId} and state = 'WAITING' and next_at <= ${ctx.now}
        order by next_at, made_at limit 1 for update skip locked)
      update partners.delivery d set attempts = d.attempts + 1, next_at = ${ctx.now}::timestamptz + ${retryDelay} from next, partners.partner p
      where (d.county, d.id) = (next.county, next.id) and p.id = d.partner_id and ${hasWebhook} returning d.*, p.webhook, p.signing_sealed`),
  )
  if (due === undefined) return false
  const { failure, status } = await send(services, due)
  const state = failure === null ? 'DELIVERED' : due.attempts < maxAttempts ? 'WAITING' : 'DEAD'
  await within((ctx) =>
    ctx.query(sql`
      update partners.delivery set state = ${state}, failure = ${failure}, status = ${status}
      where county = ${due.county} and id = ${due.id} and attempts = ${due.attempts}`),
  )
  return true
}

/** Posts one webhook and reads only the response status. A redirect counts as a failure. */
async function send(
  services: Services,
  { id, partnerId, type, subject, madeAt, data, webhook, signingSealed }: DueDelivery,
): Promise<Outcome> {
  assertNoTransaction('a webhook')
  if (!isAllowedWebhookUrl(services, webhook)) return { failure: 'NOT_ALLOWED', status: null }
  const source = `urn:yigongli:partner:${partnerId}`
  const body = JSON.stringify({ specversion: '1.0', id, source, type, subject, time: madeAt, datacontenttype: 'application/json', data })
  const seconds = String(Math.floor(Date.now() / 1000))
  const secret = Buffer.from(services.secrets.open(signingSealed).replace('whsec_', ''), 'base64')
  const headers = {
    'content-type': 'application/cloudevents+json; charset=utf-8',
    'webhook-id': id,
    'webhook-timestamp': seconds,
    'webhook-signature': `v1,${createHmac('sha256', secret).update(`${id}.${seconds}.${body}`).digest('base64')}`,
  }
  try {
    const response = await fetch(webhook, {
      method: 'POST',
      headers,
      body,
      redirect: 'manual',
      signal: AbortSignal.timeout(timeoutMilliseconds),
    })
    await response.body?.cancel()
    return { failure: response.ok ? null : 'REFUSED', status: response.status }
  } catch {
    return { failure: 'NO_ANSWER', status: null }
  }
}
