/** The booking calendar of a venue (展馆), over the cases `visit` and `branch-visit`. */
import type { getVisitCalendar } from '#contract/education/exhibition'
import type { ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { type CaseDetail, loadListedAnswers, readCaseDetail, type StepHooks } from '#modules/core/cases'
import { isClosedOn, listClosedHalves, type OpeningTimes } from '#modules/directory/registers'
import {
  advisoryLock,
  type Context,
  domainError,
  DomainError,
  type Job,
  type LocalizedText,
  put,
  type Services,
  sql,
  type TaskSource,
  validationError,
} from '#platform'
import { type Answers, getCaseState, isChosen } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { addDays, dayOf, endOfMonth, formatDayWithYear } from '#rules'

type Keys = Pick<Services, 'secrets'>
type Calendar = ReturnsOf<typeof getVisitCalendar>

const cancelledStates = ['REFUSED', 'WITHDRAWN', 'NOT_COME']

const findVenue = (ctx: Context, id: string) =>
  ctx.find(sql<{ capacity: number; path: string; times: OpeningTimes; untilOn: string | null }>`
    select (answers ->> 'heads')::int as capacity, path, answers as times, until_on from registers.entry
    where id = ${id} and register = 'halls' and latest and not gone`)

/** Returns the field to change and a message if the venue is closed at the time of a visit that is still to come. */
async function findClosure(ctx: Context, { hall, day, half }: Answers): Promise<(LocalizedText & { field: string }) | undefined> {
  if (!isChosen(hall) || typeof day !== 'string' || day < dayOf(ctx.now)) return undefined
  const venue = await findVenue(ctx, hall.entryId)
  if (venue === undefined) return undefined
  const { zh, en } = formatDayWithYear(day)
  if (isClosedOn(venue.times, day))
    return { field: 'day', zh: `“${hall.name}”${zh}闭馆，请改约其他日期。`, en: `“${hall.name}” is closed on ${en}. Book another day.` }
  if (!listClosedHalves(venue.times.hours, day).some((closed) => closed === half)) return undefined
  return {
    field: 'half',
    zh: `“${hall.name}”${zh}${half === 'MORNING' ? '上午' : '下午'}闭馆，请改约其他时段。`,
    en: `“${hall.name}” is closed in the ${String(half).toLowerCase()} of ${en}. Book another time.`,
  }
}

/** @throws DomainError INVALID */
async function assertOpen(ctx: Context, answers: Answers): Promise<void> {
  const closure = await findClosure(ctx, answers)
  if (closure !== undefined) throw validationError('INVALID', `body.answers.${closure.field}`, closure.zh, closure.en)
}

/**
 * Checks that a half day has room for a group. A group that exceeds the capacity by itself may have an empty half day, and enters in turns.
 * @throws DomainError INVALID
 */
async function assertRoom(ctx: Context, caseId: string | null, { hall, day, half, heads }: Answers): Promise<void> {
  if (!isChosen(hall) || typeof day !== 'string') return
  await advisoryLock(ctx, `venue ${hall.entryId} ${day}`)
  const capacity = (await findVenue(ctx, hall.entryId))?.capacity ?? Infinity
  const { booked } = await ctx.get(sql<{ booked: number }>`
    select coalesce(sum(heads), 0)::int as booked from exhibition.booking
    where venue_id = ${hall.entryId} and day = ${day} and half = ${String(half)} and holds_places and case_id is distinct from ${caseId}::uuid`)
  if (booked === 0 || booked + Number(heads) <= capacity) return
  const free = Math.max(0, capacity - booked)
  throw validationError(
    'INVALID',
    'body.answers.day',
    `该时段还可接待${free}人，请改约其他时段。`,
    `That half day has room for ${free} more. Choose another.`,
  )
}

async function indexBooking(ctx: Context, { id: caseId, life }: CaseDetail): Promise<void> {
  const { hall, day, half, heads } = life.answers as { hall?: unknown; day?: string; half?: string; heads?: number }
  const state = getCaseState(life)
  await ctx.query(
    isChosen(hall) && !cancelledStates.includes(state)
      ? put('exhibition.booking', ['caseId'], { caseId, venueId: hall.entryId, day, half, heads, holdsPlaces: state !== 'ASKED' })
      : sql`delete from exhibition.booking where case_id = ${caseId}`,
  )
}

export const visitHooks: Partial<StepHooks> = {
  async bookingWarnings(ctx, detail) {
    const closure = await findClosure(ctx, detail.life.answers)
    return closure === undefined ? [] : [{ zh: closure.zh, en: closure.en }]
  },
  async opens(ctx, _services, _at, answers) {
    await assertOpen(ctx, answers)
    await assertRoom(ctx, null, answers)
    return {}
  },
  async brings(ctx, { id, life }, step, answers) {
    if (['book', 'propose', 'agree'].includes(step)) await assertOpen(ctx, { ...life.answers, ...answers })
    if (step === 'book' || step === 'propose') await assertRoom(ctx, id, { ...life.answers, ...answers })
    const { day } = life.answers
    if (step !== 'guided' || typeof day !== 'string' || day <= dayOf(ctx.now)) return {}
    const { zh, en } = formatDayWithYear(day)
    throw domainError('WRONG_STATE', `未到参观日期（${zh}），请在参观后登记人数。`, `The visit is booked for ${en}; record it afterwards.`)
  },
  moved: (ctx, _services, detail) => indexBooking(ctx, detail),
}

/** Gives a venue's staff a task for each confirmed visit on a day that they have closed since. */
export const closedDayTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'take:case', true)) return []
  const visits = await ctx.query(sql<{ caseId: string; day: string; half: string; name: string; times: OpeningTimes }>`
    select b.case_id, b.day, b.half, v.name, v.answers as times from registers.entry v
    join exhibition.booking b on b.venue_id = v.id and b.day >= platform.today() join cases.case k on k.id = b.case_id and k.state = 'BOOKED'
    where v.register = 'halls' and v.path = ${post.node.path} and v.latest and not v.gone`)
  return visits
    .filter(({ times, day, half }) => isClosedOn(times, day) || listClosedHalves(times.hours, day).some((closed) => closed === half))
    .map(({ caseId, day, name }) => ({
      key: `closed day ${caseId}`,
      kind: 'exhibition.closedDay',
      title: { zh: `闭馆日有预约：${name}`, en: `Visit booked on a closing day: ${name}` },
      note: { zh: '请联系领队并取消接待', en: 'Contact the group leader and cancel the visit' },
      act: { zh: '去处理', en: 'Open' },
      href: `/cases/${caseId}?of=${post.node.id}`,
      postId: post.id,
      since: null,
      due: day,
    }))
}

/** Adds the open visits of an earlier release to the calendar. The migration queues it. */
export const indexBookingsJob = (keys: Keys): Job => ({
  name: 'exhibition.indexBookings',
  async work(ctx) {
    const open = await ctx.query(sql<{ id: string }>`
      select id from cases.case k where procedure in ('visit', 'branch-visit') and closed_on is null and key_sealed is not null
        and not exists (select from exhibition.booking where case_id = k.id)`)
    for (const { id } of open) await indexBooking(ctx, await readCaseDetail(ctx, keys, sql`k.id = ${id}`, true))
  },
})

interface Booking {
  id: string
  county: string
  procedure: string
  version: number
  state: string
  day: string
  half: string
  heads: number
  holdsPlaces: boolean
}

/** Groups and guides are named only to the venue's staff. @throws DomainError NOT_FOUND */
export async function getCalendar(ctx: Context, keys: Keys, venueId: string, month = dayOf(ctx.now).slice(0, 7)): Promise<Calendar> {
  const venue = await findVenue(ctx, venueId)
  if (venue === undefined) throw new DomainError('NOT_FOUND')
  const bookings = await ctx.query(sql<Booking>`
    select k.id, k.county, k.procedure, k.version, k.state, b.day, b.half, b.heads, b.holds_places
    from exhibition.booking b join cases.case k on k.id = b.case_id
    where b.venue_id = ${venueId} and b.day between ${`${month}-01`} and ${endOfMonth(`${month}-01`)} order by b.day, b.half desc, k.number`)
  const { post } = ctx.caller
  const isStaff = post !== null && holds(post.role, 'take:case') && post.node.path === venue.path
  const answers = await loadListedAnswers(ctx, keys, isStaff ? bookings : [])
  const toVisit = ({ id: caseId, procedure, state, heads }: Booking) => {
    const { who, guide } = answers.get(caseId) ?? {}
    const stateName = findProcedure(procedure)?.states[state]?.words ?? { zh: state, en: state }
    return typeof who === 'string' ? { caseId, procedure, group: who, heads, guide: typeof guide === 'string' ? guide : '', stateName } : []
  }
  const slots = [...Map.groupBy(bookings, ({ day, half }) => `${day} ${half}`)].map(([key, group]) => ({
    day: key.slice(0, 10),
    half: key.slice(11),
    booked: group.reduce((sum, { heads, holdsPlaces }) => sum + (holdsPlaces ? heads : 0), 0),
    visits: group.flatMap(toVisit),
  }))
  const days = Array.from({ length: Number(endOfMonth(`${month}-01`).slice(8)) }, (_, n) => addDays(`${month}-01`, n))
  const closedDays = days.filter((day) => isClosedOn(venue.times, day) || day > (venue.untilOn ?? day))
  const closedHalves = days.flatMap((day) =>
    closedDays.includes(day) ? [] : listClosedHalves(venue.times.hours, day).map((half) => ({ day, half })),
  )
  return { month, capacity: venue.capacity, closedDays, closedHalves, slots }
}
