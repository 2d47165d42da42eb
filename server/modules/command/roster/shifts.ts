/** Loads shifts from the register, and matches the names on them to accounts. */
import type { DutyPerson, Shift } from '#contract/command/roster'
import type { Role } from '#contract/roles'
import { commandRoles } from '#modules/command/jurisdictions'
import { findShiftTimes, lastDayOfShift, splitNames } from '#modules/directory/registers'
import { type Context, relation, sql, type TableRow, isAccountInUseSql } from '#platform'
import { addDays, dayOf } from '#rules'

/** The fields of a shift's entry. */
type ShiftAnswers = Record<'name' | 'who' | 'leader' | 'phone', string> & Partial<Record<'deputy' | 'above' | 'day' | 'hours', string>>
type Assignee = Pick<TableRow<'roster.assignee'>, 'duty' | 'name' | 'accountId'>

interface ShiftRow {
  id: string
  unitId: string
  answers: ShiftAnswers
  until: string | null
  writtenOn: string
  version: number
  assignees: Assignee[]
}

/** SQL: the `ShiftRow` of entry `e`. */
const shiftColumns = sql`e.id, e.organisation_id as unit_id, e.answers, e.until_on as until, e.version,
  (select min(on_day) from registers.entry v where v.county = e.county and v.id = e.id) as written_on,
  (select coalesce(json_agg(json_build_object('duty', duty, 'name', name, 'accountId', account_id)), '[]')
    from roster.assignee where shift_id = e.id) as assignees`

/** A post whose holder can be reached for a shift. */
interface StaffPost {
  unitId: string
  accountId: string
  name: string
  role: Role
  since: string
  until: string | null
}

/** Milliseconds since the epoch. `to` is not included. */
export interface Span {
  from: number
  to: number
}

export const momentAt = (day: string, time = '00:00'): number => Date.parse(`${day}T${time}:00+08:00`)

export const spanOf = (shift: Pick<Shift, 'day' | 'start' | 'end'>): Span => ({
  from: momentAt(shift.day, shift.start),
  to: momentAt(lastDayOfShift(shift), shift.end),
})

/** Lists the officer posts at these units that have not ended before `day`. */
export const listStaffPosts = (ctx: Context, unitIds: readonly string[], day: string): Promise<StaffPost[]> =>
  ctx.query(sql<StaffPost>`
    select p.node_id as unit_id, p.account_id, a.name, p.role, p.from_day as since, p.until_day as until
    from platform.post p join platform.account a on a.id = p.account_id and ${isAccountInUseSql(sql`p.role`)}
    where p.node_id = any(${unitIds}::uuid[]) and p.role = any(${commandRoles}::text[]) and (p.until_day is null or p.until_day >= ${day})
    order by p.from_day, a.name, p.account_id`)

/** A chosen account never falls back to a namesake. Without one, the name must belong to exactly one officer. */
export function matchPerson(name: string, chosenId: string | null | undefined, posts: readonly StaffPost[], day: string): DutyPerson {
  const current = posts.filter(({ since, until }) => since <= day && (until ?? day) >= day)
  const matches = current.filter((post) => (chosenId ? post.accountId === chosenId : post.name === name))
  const [accountId = null, other] = new Set(matches.map((post) => post.accountId))
  return { name, accountId: other === undefined ? accountId : null }
}

function toShift(
  { answers, until, writtenOn, assignees, ...row }: ShiftRow,
  posts: readonly StaffPost[],
  first: string,
): Shift | undefined {
  const times = findShiftTimes(answers, until, writtenOn)
  if (times === undefined) return undefined
  // After midnight, a night's officer must still hold the post.
  const day = times.day < first ? first : times.day
  const peopleIn = (duty: 'who' | 'deputy' | 'leader') =>
    splitNames(answers[duty] ?? '').map((name) =>
      matchPerson(name, assignees.find((each) => each.duty === duty && each.name === name)?.accountId, posts, day),
    )
  const [deputy = null, leader = null] = [peopleIn('deputy'), peopleIn('leader')].map(preferReachable)
  const officers = peopleIn('who')
  const { name, who, phone, above = '' } = answers
  return {
    ...row,
    ...times,
    name,
    officers: officers.length > 0 ? officers : [{ name: who, accountId: null }],
    deputy,
    leader,
    phone,
    above,
  }
}

export const preferReachable = (people: readonly DutyPerson[]): DutyPerson | undefined =>
  people.find(({ accountId }) => accountId !== null) ?? people[0]

/**
 * Loads the shifts that overlap the days from `first` to `last`, in order of their start, whatever the caller's scope. A shift whose last
 * day was set before its own day is cancelled.
 */
export async function loadShifts(
  ctx: Context,
  unitIds: readonly string[],
  first: string,
  last: string,
): Promise<{ shifts: Shift[]; undated: { id: string; name: string }[] }> {
  const eve = addDays(first, -1)
  const [rows, posts] = await Promise.all([
    ctx.query(sql<ShiftRow>`
      select ${shiftColumns} from registers.entry e where e.register = 'shifts' and e.latest and not e.gone and e.organisation_id = any(${unitIds}::uuid[])
        and coalesce(e.until_on, 'infinity') >= ${eve}::date and coalesce(e.answers ->> 'day', ${last}) between ${eve} and ${last} order by e.name`),
    listStaffPosts(ctx, unitIds, first),
  ])
  const postsAt = Map.groupBy(posts, ({ unitId }) => unitId)
  const read = rows.map((row) => ({ row, shift: toShift(row, postsAt.get(row.unitId) ?? [], first) }))
  const isListed = (shift: Shift, until: string | null) =>
    shift.day <= last && shift.day <= (until ?? last) && spanOf(shift).to > momentAt(first)
  return {
    shifts: read
      .flatMap(({ row, shift }) => (shift !== undefined && isListed(shift, row.until) ? shift : []))
      .toSorted((a, b) => spanOf(a).from - spanOf(b).from),
    undated: read.flatMap(({ row, shift }) => (shift === undefined ? { id: row.id, name: row.answers.name } : [])),
  }
}

export type ShiftVersion = Pick<Shift, 'id' | 'version'>

/** Loads these versions of shifts in order of their start, except those that are deleted, cancelled or undated. */
export async function loadShiftVersions(ctx: Context, versions: readonly ShiftVersion[]): Promise<Shift[]> {
  // Only the latest version is indexed by id alone.
  const rows = await ctx.query(sql<ShiftRow>`
    select ${shiftColumns} from ${relation('registers.entry', versions)} wanted join registers.entry l on l.id = wanted.id and l.latest
    join registers.entry e on (e.county, e.id, e.version) = (l.county, l.id, wanted.version) where not e.gone`)
  const today = dayOf(ctx.now)
  const posts = await listStaffPosts(ctx, [...new Set(rows.map(({ unitId }) => unitId))], today)
  const postsAt = Map.groupBy(posts, ({ unitId }) => unitId)
  return rows
    .flatMap((row) => {
      const shift = toShift(row, postsAt.get(row.unitId) ?? [], today)
      return shift !== undefined && shift.day <= (row.until ?? shift.day) ? shift : []
    })
    .toSorted((a, b) => spanOf(a).from - spanOf(b).from)
}

/** Returns the shift that runs at each unit. Where shifts overlap, one whose officer has an account wins, then the latest to start. */
export async function listRunningShifts(ctx: Context, unitIds: readonly string[], at: Date): Promise<Map<string, Shift>> {
  const { shifts } = await loadShifts(ctx, unitIds, dayOf(at), dayOf(at))
  const running = shifts.filter((shift) => spanOf(shift).from <= at.getTime() && at.getTime() < spanOf(shift).to)
  return new Map([...running, ...running.filter(isReachable)].map((shift) => [shift.unitId, shift]))
}

export const isReachable = ({ officers }: Shift): boolean => officers.some(({ accountId }) => accountId !== null)
