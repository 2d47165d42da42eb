/**
 * Public notices (公示). The intranet releases a text for publication on the extranet, which reports back the actual publication dates. If
 * the package arrives late, the notice starts on the day of arrival and keeps its full number of working days.
 */
import { z } from 'zod'
import { Day, Id, line } from '#contract/schemas'
import { findNode } from '#modules/directory/organisations'
import { type Context, defineHook, hashOf, put, type Services, sql, validationError } from '#platform'
import { addDays, addWorkingDays, dayOf, countDaysInclusive, checkForPersonalData } from '#rules'
import { sendToOtherZone, type Stream } from './streams.ts'

/** Source: own decision. The longest notice period that the rules require is a month. */
const maxNoticeDays = 366

const Notice = z
  .strictObject({ organisationId: Id, title: line(120), text: line(20_000), fromOn: Day, untilOn: Day })
  .refine(({ fromOn, untilOn }) => fromOn <= untilOn && untilOn <= addDays(fromOn, maxNoticeDays), {
    path: ['untilOn'],
    message: '公示截止日期须在开始日期后一年内。 / The notice must end within a year of its start.',
  })
  .superRefine((notice, check) => {
    for (const field of ['title', 'text'] as const) {
      const why = checkForPersonalData(notice[field], notice.fromOn)
      if (why !== undefined) check.addIssue({ code: 'custom', path: [field], message: `${why.zh} / ${why.en}` })
    }
  })
type Notice = z.output<typeof Notice>

const Period = z.strictObject({ fromOn: Day, untilOn: Day })
type Period = z.output<typeof Period>
const Publication = Period.extend({ contentHash: z.string().max(64) })

const contentHashOf = ({ organisationId, title, text, fromOn, untilOn }: Notice) =>
  hashOf([organisationId, title, text, fromOn, untilOn]).toString('hex')

const putOrDeleteNotice = (ctx: Context, id: string, notice: Notice | null) =>
  ctx.query(
    notice === null
      ? sql`delete from exchange.notice where id = ${id}`
      : put('exchange.notice', ['id'], { id, ...notice, contentHash: contentHashOf(notice) }),
  )

const putOrDeletePublication = (ctx: Context, id: string, publication: z.output<typeof Publication> | null) =>
  ctx.query(
    publication === null
      ? sql`delete from exchange.notice_shown where id = ${id}`
      : put('exchange.notice_shown', ['id'], { id, ...publication }),
  )

/** Returns the publication period of a notice that arrives today. It has at least as many days and working days as planned. */
function periodOnArrival({ fromOn, untilOn }: Period, today: string, county: string): Period {
  if (today <= fromOn) return { fromOn, untilOn }
  let last = today
  const next = (day: string) => addWorkingDays(day, 1, county)
  for (let day = next(fromOn); day <= untilOn; day = next(day)) last = next(last)
  const shifted = addDays(untilOn, countDaysInclusive(fromOn, today) - 1)
  return { fromOn: today, untilOn: last > shifted ? last : shifted }
}

/** Listeners that run when a notice's display dates arrive from the extranet, keyed by module name. */
export const noticeShownHook = defineHook<(ctx: Context, services: Services, id: string) => Promise<void>>('exchange.noticeShown')

export const noticePublicationStream: Stream<z.output<typeof Publication>> = {
  name: 'notice-shown',
  words: { zh: '实际公示日期', en: 'Actual notice dates' },
  from: 'extranet',
  schema: Publication,
  line: ({ fromOn, untilOn }) => `${fromOn} 至 ${untilOn}`,
  async receive(ctx, services, id, days) {
    await putOrDeletePublication(ctx, id, days)
    for (const hook of ctx.hooks.all(noticeShownHook)) await hook(ctx, services, id)
  },
}

export const noticeStream: Stream<Notice> = {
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
    const publication = notice && { contentHash: contentHashOf(notice), ...periodOnArrival(notice, dayOf(ctx.now), county) }
    await putOrDeleteNotice(ctx, id, notice)
    await putOrDeletePublication(ctx, id, publication)
    await sendToOtherZone(ctx, services, noticePublicationStream, id, publication)
  },
}

/** Removes invisible characters, which could carry hidden data past the approver. */
const stripInvisible = (text: string) => text.replaceAll(/\p{Default_Ignorable_Code_Point}/gu, '')

/**
 * Releases a new or corrected notice. It leaves with the next approved package.
 * @throws DomainError INVALID at `body.title`, `body.text` or `body.untilOn`, for an identity number, a mobile number, a date of birth or
 * an invalid period
 */
export async function releaseNotice(ctx: Context, services: Services, { id, ...input }: Notice & { id: string }): Promise<void> {
  const { data: notice, error } = Notice.safeParse({ ...input, title: stripInvisible(input.title), text: stripInvisible(input.text) })
  if (notice === undefined) {
    const [first] = error.issues
    const [zh = '', en = zh] = first?.message.split(' / ') ?? []
    throw validationError('INVALID', `body.${first?.path.join('.') ?? ''}`, zh, en)
  }
  await putOrDeleteNotice(ctx, id, notice)
  await sendToOtherZone(ctx, services, noticeStream, id, notice)
}

/** Withdraws a notice. It disappears from the extranet when the next package arrives. */
export async function withdrawNotice(ctx: Context, services: Services, id: string): Promise<void> {
  if (await ctx.find(sql`delete from exchange.notice where id = ${id} returning id`))
    await sendToOtherZone(ctx, services, noticeStream, id, null)
}

const noticesWithPeriods = sql`exchange.notice n join exchange.notice_shown s on s.id = n.id and s.content_hash = n.content_hash`

/**
 * Finds the actual publication period of the notice's current text. Undefined until the extranet reports a period that starts and ends no
 * earlier than the released one.
 */
export const findPublicationPeriod = (ctx: Context, id: string): Promise<Period | undefined> =>
  ctx.find(
    sql<Period>`select s.from_on, s.until_on from ${noticesWithPeriods} where n.id = ${id} and s.from_on >= n.from_on and s.until_on >= n.until_on`,
  )

/** SQL: the notices that are public today, as a relation (id, county, organisation_id, title, text, from_on, until_on). */
export const activeNotices = sql`(
  select n.id, o.county, n.organisation_id, n.title, n.text, s.from_on, s.until_on
  from ${noticesWithPeriods} join organisations.organisation o on o.id = n.organisation_id where platform.today() between s.from_on and s.until_on)`
