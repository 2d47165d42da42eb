/**
 * Sends a rating link by SMS when a case closes, and a message when a bad review is answered. Messages name neither the service nor the
 * rating, because other people may read the phone.
 */
import { randomBytes } from 'node:crypto'
import { smsContent } from '#contract/administration/smsTemplates'
import { addJob, rateLimit, type Context, DomainError, type Job, notify, type Projection, type Services, sql, forEachItem } from '#platform'
import { dayOf } from '#rules'
import { hashOfSecret } from './rate.ts'
import { findApplicant, findRatableCase, isRatable, isStaffPhone, readCase } from './ratable.ts'

const daySeconds = 86_400
/** Daily limit per phone. Numbers are unverified, so it stops a user from spamming another person or rating for a whole village. */
const maxLinksPerDay = 5
const batchSize = 20
const purgeBatchSize = 5000

export const ratingLinksProjection: Projection = {
  name: 'ratings.followCases',
  listens: ['cases.case.moved'],
  async apply(ctx, events) {
    const ids = [...new Set(events.map(({ subjectId }) => subjectId))]
    for (const { county, subjectId: id } of events.filter(({ data }) => data['isReopened'] === true)) {
      const link = await ctx.find(sql`select from ratings.rating where county = ${county} and id = ${id} and secret_hash is not null`)
      if (link !== undefined) await addJob(ctx, 'ratings.tellReopened', { id })
    }
    const ended = await ctx.query(sql<{ id: string; isOrder: boolean }>`
      select k.id, k.procedure = 'bad-review' as is_order from cases.case k
      where k.id = any(${ids}::uuid[]) and (${isRatable} or (k.procedure = 'bad-review' and k.closed_on >= platform.today() - 1))`)
    const rated = ended.flatMap(({ id, isOrder }) => (isOrder ? [] : [id]))
    for (let n = 0; n < rated.length; n += batchSize)
      await addJob(ctx, 'ratings.sendLinks', { ids: rated.slice(n, n + batchSize) }, { behind: 1 })
    for (const { id, isOrder } of ended) if (isOrder) await addJob(ctx, 'ratings.tellAnswer', { id }, { key: `ratings.tellAnswer ${id}` })
  },
  // A rebuild cannot undo sent messages.
  async reset() {},
}

async function isWithinDailyLimit(ctx: Context, { secrets }: Services, phone: string): Promise<boolean> {
  try {
    await rateLimit(ctx, 'rating link', secrets.passing('rating link', phone), maxLinksPerDay, daySeconds)
    return true
  } catch (error) {
    if (error instanceof DomainError) return false
    throw error
  }
}

/**
 * Sends the rating link once per case. A case with no phone number, or with a staff member's number, gets no link and counts as unrated.
 */
async function sendLink(ctx: Context, services: Services, id: string): Promise<void> {
  const ratable = await findRatableCase(ctx, services, await readCase(ctx, services, id))
  const phone = ratable?.applicant?.phone
  if (ratable === undefined || !phone || ratable.lastDay < dayOf(ctx.now)) return
  const { county, number } = ratable.whole
  if ((await ctx.find(sql`select from ratings.rating where county = ${county} and id = ${id}`)) !== undefined) return
  if ((await isStaffPhone(ctx, services, ratable, phone)) || !(await isWithinDailyLimit(ctx, services, phone))) return
  const secret = randomBytes(16).toString('base64url')
  const inserted = await ctx.find(sql`
    insert into ratings.rating (county, id, last_day, secret_hash) values (${county}, ${id}, ${ratable.lastDay}, ${hashOfSecret(secret)})
    on conflict do nothing returning id`)
  if (inserted === undefined) return
  const [end, link] = [number.slice(-4), `/rate/${id}#${secret}`]
  const text = `您的办件（尾号${end}）已办结。评价自愿，不影响后续办事。链接请勿转发：${services.origin()}${link}`
  await services.outgoing.write(ctx, 'ratings', phone, smsContent('CASE_CLOSED', { number: end }, { text, link }), daySeconds)
}

const sendLinksJob = (services: Services): Job => ({
  name: 'ratings.sendLinks',
  async steps(within, { ids }) {
    const cases = (ids as string[]).map((id) => ({ id }))
    await forEachItem(within, cases, ({ id }) => within((ctx) => sendLink(ctx, services, id)))
  },
})

/** Tells an applicant who was sent “已办结” that it was a mistake. While the case is open, an unused link is dropped, so that its end sends a new one. */
const notifyReopenedJob = (services: Services): Job => ({
  name: 'ratings.tellReopened',
  async work(ctx, { id }) {
    const detail = await readCase(ctx, services, String(id))
    const phone = findApplicant(detail)?.phone
    if (detail.closedOn === null)
      await ctx.query(sql`delete from ratings.rating where county = ${detail.county} and id = ${id} and level is null`)
    if (!phone) return
    const end = detail.number.slice(-4)
    const text = `您的办件（尾号${end}）此前的办结记录有误，已撤销。请凭回执查询最新进度。`
    await services.outgoing.write(ctx, 'ratings', phone, smsContent('CASE_NEWS', { number: end }, { text }), daySeconds)
  },
})

const notifyRaterJob = (services: Services): Job => ({
  name: 'ratings.tellAnswer',
  async work(ctx, { id: orderId }) {
    const rating = await ctx.find(sql<{ id: string; hasLink: boolean }>`
      select id, secret_hash is not null as has_link from ratings.rating where order_id = ${orderId}`)
    const ratable = rating && (await findRatableCase(ctx, services, await readCase(ctx, services, rating.id)))
    if (ratable === undefined) return
    const { id, number, applicantId } = ratable.whole
    const end = number.slice(-4)
    const phone = ratable.applicant?.phone
    if (rating?.hasLink === true && phone)
      await services.outgoing.write(
        ctx,
        'ratings',
        phone,
        smsContent('CASE_NEWS', { number: end }, { text: `您的办件（尾号${end}）有新消息，请通过上一条短信中的链接查看。` }),
        daySeconds,
      )
    const accounts = await ctx.query(
      sql<{ id: string }>`select id from platform.account where person_id = ${applicantId} and closed_at is null`,
    )
    await notify(
      ctx,
      accounts.map(({ id: accountId }) => ({
        accountId,
        kind: 'cases.moved',
        title: { zh: `您的办件（尾号${end}）有新消息`, en: `Update on your application (…${end})` },
        body: { zh: '请查看详情。', en: 'View details.' },
        because: { zh: '您是该办件的申请人。', en: 'You are the applicant.' },
        href: `/cases/${id}`,
        once: `ratings.answered:${id}`,
      })),
    )
  },
})

/** Purges expired links nightly at 03:50 Asia/Shanghai. The row of an unused link is deleted. */
const purgeLinksJob: Job = {
  name: 'ratings.forgetLinks',
  cron: '50 19 * * *',
  async work(ctx) {
    const { count } = await ctx.get(sql<{ count: number }>`
      with past as (
        select county, id, level from ratings.rating
        where secret_hash is not null and order_id is null and last_day < platform.today() limit ${purgeBatchSize}),
      unused as (delete from ratings.rating where (county, id) in (select county, id from past where level is null)),
      used as (update ratings.rating set secret_hash = null where (county, id) in (select county, id from past where level is not null))
      select count(*)::int as count from past`)
    return count === purgeBatchSize ? 'again' : undefined
  },
}

export const jobs = (services: Services): Job[] => [
  sendLinksJob(services),
  notifyReopenedJob(services),
  notifyRaterJob(services),
  purgeLinksJob,
]
