/**
 * Public notices (公示). The intranet releases a text for publication on the extranet, which reports back the actual publication dates. If
 * the package arrives late, the notice starts on the day of arrival and keeps its full number of working days.
 */
import { z } from 'zod'
import { Day, Id, line } from '#contract/schemas'
import { findNode } from '#modules/directory/organisations'
import { type Context, defineHook, hashOf, put, type Services, sql, validationError } from '#platform'
import { addDays, addWorkingDays, dayOf, daysFrom, tooPersonal } from '#rules'
import { send, type Stream } from './streams.ts'

/** Source: own decision. The longest notice period that the rules require is a month. */
const mostDays = 366

const Notice = z
  .strictObject({ organisationId: Id, title: line(120), text: line(20_000), fromOn: Day, untilOn: Day })
  .refine(({ fromOn, untilOn }) => fromOn <= untilOn && untilOn <= addDays(fromOn, mostDays), {
    path: ['untilOn'],
    message: '公示的最后一天应在第一天之后的一年以内。 / The last day of a notice lies within a year from its first.',
  })
  .superRefine((said, check) => {
    for (const field of ['title', 'text'] as const) {
      const why = tooPersonal(said[field], said.fromOn)
      if (why !== undefined) check.addIssue({ code: 'custom', path: [field], message: `${why.zh} / ${why.en}` })
    }
  })
type Notice = z.output<typeof Notice>

const Days = z.strictObject({ fromOn: Day, untilOn: Day })
type Days = z.output<typeof Days>
const Shown = Days.extend({ contentHash: z.string().max(64) })

const contentHashOf = ({ organisationId, title, text, fromOn, untilOn }: Notice) =>
  hashOf([organisationId, title, text, fromOn, untilOn]).toString('hex')

const keep = (ctx: Context, table: string, id: string, row: object | null) =>
  ctx.query(row === null ? sql`delete from ${sql.table(table)} where id = ${id}` : put(table, ['id'], { id, ...row }))

/** Returns the publication period of a notice that arrives today. It has at least as many days and working days as planned. */
function daysOnArrival({ fromOn, untilOn }: Days, today: string, county: string): Days {
  if (today <= fromOn) return { fromOn, untilOn }
  let last = today
  const next = (day: string) => addWorkingDays(day, 1, county)
  for (let day = next(fromOn); day <= untilOn; day = next(day)) last = next(last)
  const shifted = addDays(untilOn, daysFrom(fromOn, today) - 1)
  return { fromOn: today, untilOn: last > shifted ? last : shifted }
}

/** Listeners that run when a notice's display dates arrive from the extranet, keyed by module name. */
export const noticeShownHook = defineHook<(ctx: Context, services: Services, id: string) => Promise<void>>('exchange.noticeShown')

export const noticesShown: Stream<z.output<typeof Shown>> = {
  name: 'notice-shown',
  words: { zh: '公示实际公开的日期', en: 'Days on which notices really stand' },
  from: 'extranet',
  schema: Shown,
  line: ({ fromOn, untilOn }) => `${fromOn} 至 ${untilOn}`,
  async receive(ctx, services, id, days) {
    await keep(ctx, 'exchange.notice_shown', id, days)
    for (const follow of ctx.hooks.all(noticeShownHook)) await follow(ctx, services, id)
  },
}

export const notices: Stream<Notice> = {
  name: 'notice',
  words: { zh: '公示', en: 'Public notices' },
  from: 'intranet',
  schema: Notice,
  // The approver must see the full text that leaves the intranet.
  line: ({ title, text, fromOn, untilOn }) => `${title}（${fromOn} 至 ${untilOn}）\n${text}`,
  async receive(ctx, services, id, notice) {
    const contentHash = notice && contentHashOf(notice)
    if (await ctx.find(sql`select from exchange.notice where id = ${id} and content_hash = ${contentHash}`)) return
    const { county = '000000' } = (notice && (await findNode(ctx, notice.organisationId))) ?? {}
    const shown = notice && { contentHash: contentHashOf(notice), ...daysOnArrival(notice, dayOf(ctx.now), county) }
    await keep(ctx, 'exchange.notice', id, notice && { ...notice, contentHash })
    await keep(ctx, 'exchange.notice_shown', id, shown)
    await send(ctx, services, noticesShown, id, shown)
  },
}

/** Removes invisible characters, which could carry hidden data past the approver. */
const visible = (text: string) => text.replaceAll(/\p{Default_Ignorable_Code_Point}/gu, '')

/**
 * Releases a new or corrected notice. It leaves with the next approved package.
 * @throws DomainError INVALID at `body.title`, `body.text` or `body.untilOn`, for an identity number, a mobile number, a date of birth or
 * an invalid period
 */
export async function release(ctx: Context, services: Services, { id, ...given }: Notice & { id: string }): Promise<void> {
  const { data: notice, error } = Notice.safeParse({ ...given, title: visible(given.title), text: visible(given.text) })
  if (notice === undefined) {
    const [first] = error.issues
    const [zh = '', en = zh] = first?.message.split(' / ') ?? []
    throw validationError('INVALID', `body.${first?.path.join('.') ?? ''}`, zh, en)
  }
  await keep(ctx, 'exchange.notice', id, { ...notice, contentHash: contentHashOf(notice) })
  await send(ctx, services, notices, id, notice)
}

/** Withdraws a notice. It disappears from the extranet when the next package arrives. */
export async function withdrawNotice(ctx: Context, services: Services, id: string): Promise<void> {
  if (await ctx.find(sql`delete from exchange.notice where id = ${id} returning id`)) await send(ctx, services, notices, id, null)
}

const withDays = sql`exchange.notice n join exchange.notice_shown s on s.id = n.id and s.content_hash = n.content_hash`

/**
 * Finds the actual publication period of the notice's current text. Undefined until the extranet reports a period that starts and ends no
 * earlier than the released one.
 */
export const shownSince = (ctx: Context, id: string): Promise<Days | undefined> =>
  ctx.find(
    sql<Days>`select s.from_on, s.until_on from ${withDays} where n.id = ${id} and s.from_on >= n.from_on and s.until_on >= n.until_on`,
  )

/** SQL: the notices that are public today, as a relation (id, county, organisation_id, title, text, from_on, until_on). */
export const standingNotices = sql`(
  select n.id, o.county, n.organisation_id, n.title, n.text, s.from_on, s.until_on
  from ${withDays} join organisations.organisation o on o.id = n.organisation_id where platform.today() between s.from_on and s.until_on)`
