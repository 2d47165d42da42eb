/** Stores the entered schedules, and keeps them in the memory of every process so that counting working days needs no query. */
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type { putHolidaySchedule } from '#contract/directory/holidays'
import { assertTopOrganisation } from '#modules/directory/organisations'
import {
  type Context,
  DomainError,
  hashOf,
  advisoryLock,
  type Node,
  assertNoViolation,
  save,
  type Services,
  sql,
  type TableRow,
  transact,
  validationError,
} from '#platform'
import { calendarEdition, dayOf, holidayScheduleProblems, setEnteredSchedules } from '#rules'

/** The plain columns take their types from the schema, and the JSON columns from the contract. */
type Schedule = Pick<TableRow<'holidays.schedule'>, 'year' | 'source' | 'version' | 'updatedAt'> &
  Pick<ReturnsOf<typeof putHolidaySchedule>, 'holidays' | 'workdays'>

const reloadMilliseconds = 60_000

const selectSchedules = sql<Schedule>`select year, source, holidays, workdays, version, updated_at from holidays.schedule`

/** All entered schedules, by year. */
export const listSchedules = (ctx: Context): Promise<Schedule[]> => ctx.query(sql<Schedule>`${selectSchedules} order by year`)

const contentHashOf = ({ source, holidays, workdays }: Pick<Schedule, 'source' | 'holidays' | 'workdays'>) =>
  hashOf([source, holidays.map(({ name, from, until }) => [name, from, until]), workdays])

/**
 * Enters or corrects this year or the next. The same content again changes nothing.
 * @throws DomainError KIND_NOT_APPLICABLE below the top organisation, INVALID, STALE_VERSION
 */
export async function putSchedule(ctx: Context, node: Node, year: number, input: BodyOf<typeof putHolidaySchedule>): Promise<Schedule> {
  assertTopOrganisation(node)
  const thisYear = Number(dayOf(ctx.now).slice(0, 4))
  if (year !== thisYear && year !== thisYear + 1) {
    throw validationError('INVALID', 'path.year', `请选择${thisYear}年或${thisYear + 1}年。`, `Choose ${thisYear} or ${thisYear + 1}.`)
  }
  assertNoViolation(holidayScheduleProblems({ year, ...input })[0])
  const content = {
    source: input.source,
    holidays: input.holidays.toSorted((a, b) => a.from.localeCompare(b.from)),
    workdays: input.workdays.toSorted(),
  }
  await advisoryLock(ctx, 'holiday schedules')
  const selectYear = sql<Schedule>`${selectSchedules} where year = ${year}`
  const before = await ctx.find(selectYear)
  if (before !== undefined && contentHashOf(before).equals(contentHashOf(content))) return before
  if (input.version !== (before?.version ?? 0)) throw new DomainError('STALE_VERSION')
  await ctx.query(save('holidays.schedule', before, { year }, { ...content, updatedAt: ctx.now }))
  ctx.happened('holidays.schedule.saved', node, node.id, { data: { year, ...content } })
  const all = await listSchedules(ctx)
  ctx.after(() => setEnteredSchedules(all))
  return ctx.get(selectYear)
}

/**
 * Loads the entered schedules into this process now, for a job that rewrites deadlines.
 * @returns a hash that changes with the calendar. After an entry it changes a second time, once every process has reloaded: a process that was
 * behind may have written deadlines by the old calendar in between.
 */
export async function refreshCalendar(ctx: Context): Promise<Buffer> {
  const all = await listSchedules(ctx)
  setEnteredSchedules(all)
  const isRecent = all.some(({ updatedAt }) => ctx.now.getTime() - Date.parse(updatedAt) < 2 * reloadMilliseconds)
  return hashOf([calendarEdition(), isRecent])
}

/** The application whose schedules are in memory. Tests open several in one process, and a closed one must not overwrite the next. */
let owner: Services['pool'] | undefined

/**
 * Loads the schedules at start-up and then every minute.
 * @returns a function that stops the reloading
 */
export async function keepSchedulesLoaded({ pool, log }: Services): Promise<() => void> {
  owner = pool
  async function load(): Promise<void> {
    const all = await transact(pool, listSchedules, { reads: true })
    if (owner === pool) setEnteredSchedules(all)
  }
  await load()
  const reload = () => void load().catch((error: unknown) => log.warn({ error }, 'holiday schedules were not reloaded'))
  const timer = setInterval(reload, reloadMilliseconds).unref()
  return () => {
    clearInterval(timer)
    if (owner !== pool) return
    owner = undefined
    setEnteredSchedules([])
  }
}
