/** Terms of office (届) and committee seats. */
import type { z } from 'zod'
import type { Seat, sectors, Term } from '#contract/directory/organisations'
import { type Context, endPosts, hashOf, type Node, put, type RawBuilder, recordConsequence, relation, sql } from '#platform'
import { addDays, dayOf, rule, type RuleContext } from '#rules'
import { departuresHook } from './hooks.ts'
import type { Kind } from './kinds.ts'
import { superiorPaths } from './paths.ts'
import { emitOrganisationEvent } from './plan.ts'

export type CommitteeSeat = z.output<typeof Seat>
export type CommitteeTerm = z.output<typeof Term>

/** Returns a term's length in years from the rules: one rule for villages and communities, otherwise by kind. */
export function termYears(kind: Kind, sector: (typeof sectors)[number], when: RuleContext): number {
  const branches: readonly Kind[] = ['GENERAL_BRANCH', 'BRANCH', 'JOINT_BRANCH', 'FLOATING_ORG']
  const village = sector === 'RURAL' || sector === 'COMMUNITY'
  return Number(
    rule(village ? 'ORG-TERM-VILLAGE' : branches.includes(kind) ? 'ORG-TERM-BRANCH' : 'ORG-TERM-COMMITTEE', when).params['years'],
  )
}

/**
 * SQL: the organisation's latest term that had begun by a day, with all its seats. The columns have camelCase aliases because the row is
 * also read as `jsonb`.
 */
export const termOn = (organisationId: RawBuilder<unknown>, day: string | RawBuilder<unknown>) => sql<CommitteeTerm>`
  select seq, start_on as "startOn", nominal_end_on as "nominalEndOn", extended_to as "extendedTo", seats
  from organisations.term where organisation_id = ${organisationId} and start_on <= ${day} order by seq desc limit 1`

/** The term with the seats held on that day. */
export const withSeatsOn = (day: string, term: CommitteeTerm): CommitteeTerm => ({
  ...term,
  seats: term.seats.filter((seat) => isOccupiedOn(seat, day)),
})

/** The term in office on a day, with the seats held that day. Null when there was none. */
export async function findTerm(ctx: Context, organisationId: string, day: string): Promise<CommitteeTerm | null> {
  const term = await ctx.find(termOn(sql`${organisationId}`, day))
  return term === undefined ? null : withSeatsOn(day, term)
}

/** Reads a term with all its past and present seats. */
export const findStoredTerm = (ctx: Context, organisationId: string, seq: number): Promise<CommitteeTerm | undefined> =>
  ctx.find(sql<CommitteeTerm>`
    select seq, start_on, nominal_end_on, extended_to, seats from organisations.term where organisation_id = ${organisationId} and seq = ${seq}`)

/** Returns a hexadecimal hash that changes whenever the term or one of its seats does. */
export const hashStoredTerm = async (ctx: Context, organisationId: string, seq: number): Promise<string> =>
  hashOf([await findStoredTerm(ctx, organisationId, seq)]).toString('hex')

const isOccupiedOn = (seat: CommitteeSeat, day: string) => seat.from <= day && (seat.until === null || seat.until >= day)

/**
 * Ends departing members' seats in each organisation that they no longer belong under. Emits an event for each, because it may need an
 * election.
 * @param from the path of their old branch
 * @param to the path of their new branch, or null if they are no longer members
 */
export async function endSeats(ctx: Context, memberIds: readonly string[], from: string, to: string | null, day: string): Promise<void> {
  const left = [...superiorPaths(from), from].filter((path) => to === null || !to.startsWith(path))
  const rows = await ctx.query(sql<Node & { seq: number; seats: CommitteeSeat[] }>`
    select distinct on (o.id) o.id, o.path, o.county, t.seq, t.seats from organisations.organisation o
    join organisations.term t on t.organisation_id = o.id and t.start_on <= ${dayOf(ctx.now)} where o.path = any(${left}::text[]) order by o.id, t.seq desc`)
  for (const { seq, seats, ...organisation } of rows) {
    const leaves = (seat: CommitteeSeat) => memberIds.includes(seat.memberId) && (seat.until === null || seat.until >= day)
    if (!seats.some(leaves)) continue
    const updated = seats.flatMap((seat) => (leaves(seat) ? endSeatsBefore(day, [seat]) : [seat]))
    await ctx.query(sql`
      update organisations.term set seats = ${JSON.stringify(updated)}::jsonb where organisation_id = ${organisation.id} and seq = ${seq}`)
    // Committee members have a GUEST post at the committee.
    await endPosts(ctx, memberIds, { roles: ['GUEST'], nodeId: organisation.id })
    emitOrganisationEvent(ctx, 'seatsEnded', organisation, { effectiveOn: day })
  }
}

/** Ends the current seats of members who no longer belong under the organisation, each on the day they left. Voiding that departure restores them. */
export async function endSeatsOfDeparted(ctx: Context, { id, path }: Pick<Node, 'id' | 'path'>): Promise<void> {
  const { seq, seats = [] } = (await findTerm(ctx, id, dayOf(ctx.now))) ?? {}
  const memberIds = seats.map(({ memberId }) => memberId)
  const departures = (await ctx.hooks.find(departuresHook)?.listBelow(ctx, memberIds, path)) ?? []
  for (const { memberId, leftOn } of departures) {
    await endSeats(ctx, [memberId], path, superiorPaths(path).at(-1) ?? null, leftOn)
    for (const { name: _name, ...before } of seats.filter((seat) => seat.memberId === memberId))
      await recordConsequence(ctx, { causeId: memberId, kind: 'organisations.term', record: { organisationId: id, seq }, before })
  }
}

/** Gives back a seat that ended by mistake. Does nothing after a new term has begun, or if another member has become secretary since. */
export async function restoreSeat(ctx: Context, organisationId: string, seq: number, seat: CommitteeSeat): Promise<void> {
  const today = dayOf(ctx.now)
  const term = await ctx.find(sql<Node & CommitteeTerm>`
    select o.id, o.path, o.county, t.seq, t.seats from organisations.organisation o, lateral (${termOn(sql`o.id`, today)}) t
    where o.id = ${organisationId} and o.dissolved_on is null`)
  if (term?.seq !== seq) return
  const isTaken = (other: CommitteeSeat) => other.role === seat.role && (seat.role === '书记' || other.memberId === seat.memberId)
  if (term.seats.some((other) => isTaken(other) && (other.until ?? today) >= today)) return
  const at = term.seats.findIndex(({ memberId, role, from }) => memberId === seat.memberId && role === seat.role && from === seat.from)
  const seats = at < 0 ? [...term.seats, seat] : term.seats.with(at, seat)
  await ctx.query(
    sql`update organisations.term set seats = ${JSON.stringify(seats)}::jsonb where organisation_id = ${organisationId} and seq = ${seq}`,
  )
  emitOrganisationEvent(ctx, 'termSet', term, { effectiveOn: seat.from })
}

/** Copies members' current names to their seats in the latest term of their branch and of the organisations above it. */
export async function renameSeats(ctx: Context, members: readonly Record<'id' | 'path' | 'name', string>[]): Promise<void> {
  const paths = [...new Set(members.flatMap(({ path }) => [...superiorPaths(path), path]))]
  const names = JSON.stringify(Object.fromEntries(members.map(({ id, name }) => [id, { name }])))
  const renamed = sql`(select jsonb_agg(seat || coalesce(${names}::jsonb -> (seat ->> 'memberId'), '{}') order by n)
    from jsonb_array_elements(t.seats) with ordinality s(seat, n))`
  await ctx.query(sql`
    update organisations.term t set seats = ${renamed} from organisations.organisation o
    where o.id = t.organisation_id and o.path = any(${paths}::text[]) and t.seats <> ${renamed}
      and t.seq = (select max(seq) from organisations.term where organisation_id = o.id)`)
}

/** Lists the occupied seats of these organisations on a day, by default today. */
export async function seatsOf(
  ctx: Context,
  organisationIds: readonly string[],
  day = dayOf(ctx.now),
): Promise<(CommitteeSeat & { organisationId: string })[]> {
  if (organisationIds.length === 0) return []
  const rows = await ctx.query(sql<{ organisationId: string; seats: CommitteeSeat[] }>`
    select distinct on (organisation_id) organisation_id, seats from organisations.term
    where organisation_id = any(${organisationIds}::uuid[]) and start_on <= ${day} order by organisation_id, seq desc`)
  return rows.flatMap(({ organisationId, seats }) =>
    seats.filter((seat) => isOccupiedOn(seat, day)).map((seat) => ({ ...seat, organisationId })),
  )
}

/** SQL: an array of a member's current seat titles in an organisation, such as 书记. */
export const selectSeatTitles = (organisationId: RawBuilder<unknown>, memberId: RawBuilder<unknown>) => sql<string[]>`
  array(select seat ->> 'role' from (${termOn(organisationId, sql`platform.today()`)}) t cross join jsonb_array_elements(t.seats) seat
    where seat ->> 'memberId' = ${memberId}::text
      and platform.today() between (seat ->> 'from')::date and coalesce(seat ->> 'until', 'infinity')::date)`

/** Fills the seats of the latest term of each organisation, in one statement; for imports and the demo. */
export async function setSeats(
  ctx: Context,
  committees: readonly { organisationId: string; seats: readonly CommitteeSeat[] }[],
): Promise<void> {
  await ctx.query(sql`
    update organisations.term t set seats = filled.seats from ${relation('organisations.term', committees)} filled
    where t.organisation_id = filled.organisation_id
      and t.seq = (select max(seq) from organisations.term latest where latest.organisation_id = t.organisation_id)`)
}

/** A seat's `until` is inclusive, so a seat that ends as of `day` gets the day before. */
const dayBefore = (day: string) => addDays(day, -1)

/** Ends seats on the day before `day`. Drops seats that would have started on or after it. */
const endSeatsBefore = (day: string, seats: readonly CommitteeSeat[]): CommitteeSeat[] =>
  seats.flatMap((seat) => (seat.from >= day ? [] : [{ ...seat, until: isOccupiedOn(seat, dayBefore(day)) ? dayBefore(day) : seat.until }]))

/**
 * Saves a term. An existing term with the same number is replaced from `day`, and its earlier seats stay in the history.
 * @param day the document's effective day
 */
export async function putTerm(ctx: Context, organisationId: string, { seats, ...term }: CommitteeTerm, day: string): Promise<void> {
  const stored = await findStoredTerm(ctx, organisationId, term.seq)
  // A member who returns to a seat after leaving it gets a second entry.
  const continues = (previous: CommitteeSeat) =>
    seats.some(
      ({ memberId, role, from }) =>
        memberId === previous.memberId &&
        role === previous.role &&
        (from <= previous.from || previous.until === null || previous.until >= day),
    )
  const all = [...endSeatsBefore(day, stored?.seats.filter((seat) => !continues(seat)) ?? []), ...seats]
  await ctx.query(put('organisations.term', ['organisationId', 'seq'], { organisationId, ...term, seats: all }))
}
