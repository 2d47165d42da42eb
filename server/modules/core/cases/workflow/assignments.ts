/**
 * Maintains `cases.turn`. A turn is an assignment: which office or person must act on a case, and by when. Worklists, 今天 and row-level
 * security read it.
 */
import { randomUUID } from 'node:crypto'
import { findStandIn } from '#modules/directory/agencies'
import { type Context, opaqueArray, sql } from '#platform'
import {
  getEarliestDueDate,
  isOffice,
  isOfOrganisation,
  permissionOf,
  getReminderDays,
  getCaseState,
  type PendingAction,
  getPendingAction,
  getAwaitedSides,
} from '#procedures'
import { addDays } from '#rules'
import { listBarredIds, toContributors, findMemberOnSide, findEligibleOffice, recusedAccountIds } from './parties.ts'
import { type CaseDetail, listOwnerSides } from '../caseDetail.ts'

/** Recomputes the deadlines of the pending turns, except escalated ones. */
export function updateTurnDeadlines(ctx: Context, { defined, county, id, life }: CaseDetail): Promise<unknown> {
  const sides = [...getAwaitedSides(defined, life).keys()]
  const waits = sides.map((side) => getPendingAction(defined, life, side))
  return ctx.query(sql`
    update cases.turn t set due_on = w.due_on, due_at = w.due_at
    from unnest(${sides}::text[], ${waits.map(({ due }) => due?.day ?? null)}::date[], ${waits.map(dueAtOf)}::timestamptz[]) as w(side, due_on, due_at)
    where t.county = ${county} and t.case_id = ${id} and t.side = w.side and t.done_on is null and not t.raised`)
}

const dueAtOf = ({ moment }: PendingAction): string | null => moment?.toISOString() ?? null

interface Turn {
  side: string
  nodeId: string | null
  path: string | null
  personId: string | null
  may: string
  hands: readonly string[]
  raised: boolean
  /** The unstaffed agency on whose behalf this turn is handled. */
  standsInFor?: string | undefined
}

/**
 * Computes the turns that should be pending now. A side without a responsible office gets none; its case stays with the superior
 * (timeouts.ts).
 */
async function computePendingTurns(ctx: Context, detail: CaseDetail): Promise<Turn[]> {
  const turns: Turn[] = []
  for (const [name, steps] of getAwaitedSides(detail.defined, detail.life)) {
    const side = detail.defined.sides[name]
    if (!isOffice(side)) {
      const personId = side === 'applicant' ? detail.applicantId : (findMemberOnSide(detail, name)?.memberId ?? null)
      turns.push({ side: name, nodeId: null, path: null, personId, may: 'take:case', hands: [], raised: false })
      continue
    }
    const barredIds = listBarredIds(detail, steps)
    const may = permissionOf(side)
    const usualOffice = detail.offices.get(name)
    // An agency's internal affairs, such as a swap of shifts, are not handed to another.
    const standIn =
      usualOffice === undefined || isOfOrganisation(detail.defined)
        ? undefined
        : await findStandIn(ctx, usualOffice, may, toContributors(barredIds))
    const office = standIn ?? (await findEligibleOffice(ctx, detail, name, barredIds))
    if (office === undefined) continue
    const raised = standIn === undefined && office.id !== usualOffice?.id
    turns.push({
      side: name,
      nodeId: office.id,
      path: office.path,
      personId: null,
      may,
      hands: barredIds,
      raised,
      standsInFor: standIn && usualOffice?.id,
    })
  }
  return turns
}

/**
 * Returns the date of the next reminder, or null if there is none.
 * @param from the earliest date to consider
 * @param lastRemindedOn the date of the previous reminder
 */
export function nextReminderDate(
  { defined, life }: Pick<CaseDetail, 'defined' | 'life'>,
  from: string,
  lastRemindedOn?: string,
): string | null {
  const { remind } = defined.states[getCaseState(life)] ?? {}
  const due = getEarliestDueDate(defined, life)
  if (remind === undefined || due === null || due.day < from) return null
  const days = getReminderDays(remind, { on: life.entries[0]?.on ?? from, at: life.at }).map((n) => addDays(due.day, -n))
  return (lastRemindedOn === undefined ? days.map((day) => (day < from ? from : day))[0] : days.find((day) => day > lastRemindedOn)) ?? null
}

/** Identifies a side's assignment by its state, starting step and assignee. The turn is kept as long as this key is unchanged. */
function turnKey({ defined, life, rows }: CaseDetail, side: string): string {
  const { stands, since } = getPendingAction(defined, life, side)
  const ownerField = listOwnerSides(defined).find(([name]) => name === side)?.[1]
  const answers = [defined.states[stands]?.until, ownerField].map((key) => life.answers[key ?? ''])
  return JSON.stringify([
    stands,
    since,
    findMemberOnSide({ defined, life }, side)?.memberId,
    recusedAccountIds({ defined, rows }),
    ...answers,
  ])
}

/**
 * Creates turns for the sides that must act now, and completes the other turns.
 * @param before the case before the step; absent for a new case
 */
export async function syncTurns(ctx: Context, detail: CaseDetail, today: string, before?: CaseDetail): Promise<void> {
  const { defined, county, id, life } = detail
  const turns = await computePendingTurns(ctx, detail)
  const waits = turns.map(({ side }) => getPendingAction(defined, life, side))
  if (before !== undefined) {
    const unchangedSides = turns.flatMap(({ side }) => (turnKey(before, side) === turnKey(detail, side) ? [side] : []))
    await ctx.query(sql`
      update cases.turn set done_on = ${today} where county = ${county} and case_id = ${id} and done_on is null and side <> all(${unchangedSides}::text[])`)
    const times = (of: CaseDetail) => JSON.stringify(unchangedSides.map((side) => getPendingAction(defined, of.life, side)))
    if (times(before) !== times(detail)) await updateTurnDeadlines(ctx, detail)
  }
  await ctx.query(sql`
    insert into cases.turn (county, id, case_id, side, node_id, path, person_id, since, stands, due_on, due_at, may, hands, raised, stands_in_for, remind_on, first)
    select ${county}, t.id, ${id}, t.side, t.node_id, t.path, t.person_id, ${today}, t.stands, t.due_on, t.due_at, t.may, t.hands::uuid[], t.raised, t.stands_in_for, ${nextReminderDate(detail, today)}::date,
      row_number() over (partition by t.node_id, t.person_id order by t.side) = 1
      and not exists (select from cases.turn b where b.county = ${county} and b.case_id = ${id} and (b.node_id = t.node_id or b.person_id = t.person_id))
    from unnest(${opaqueArray(
      turns.map(() => randomUUID()),
      'uuid',
    )}, ${turns.map(({ side }) => side)}::text[], ${turns.map(({ nodeId }) => nodeId)}::uuid[],
      ${turns.map(({ path }) => path)}::text[], ${turns.map(({ personId }) => personId)}::uuid[], ${turns.map(({ may }) => may)}::text[],
      ${turns.map(({ hands }) => `{${hands.join(',')}}`)}::text[], ${turns.map(({ raised }) => raised)}::boolean[],
      ${turns.map(({ standsInFor }) => standsInFor ?? null)}::uuid[],
      ${waits.map(({ stands }) => stands)}::text[], ${waits.map(({ due }) => due?.day ?? null)}::date[], ${waits.map(dueAtOf)}::timestamptz[])
      as t(id, side, node_id, path, person_id, may, hands, raised, stands_in_for, stands, due_on, due_at)
    where not exists (select from cases.turn o where o.county = ${county} and o.case_id = ${id} and o.side = t.side and o.done_on is null)`)
  if (Object.values(defined.states).every(({ followedBy }) => followedBy === undefined)) return
  const follows = sql`side = any(${defined.states[getCaseState(life)]?.followedBy ?? []}::text[])`
  await ctx.query(sql`update cases.turn set follows = ${follows} where county = ${county} and case_id = ${id} and follows <> (${follows})`)
}

/**
 * Moves pending turns to the offices that are now responsible.
 * @returns true if any turn moved
 */
export async function reassignTurns(ctx: Context, { county, id, offices }: CaseDetail): Promise<boolean> {
  const places = [...offices].map(([side, office]) => ({ side, office }))
  const moved = await ctx.query(sql`
    update cases.turn t set node_id = o.node_id, path = o.path, stands_in_for = null
    from unnest(${places.map(({ side }) => side)}::text[], ${places.map(({ office }) => office.id)}::uuid[], ${places.map(({ office }) => office.path)}::text[])
      as o(side, node_id, path)
    where t.county = ${county} and t.case_id = ${id} and t.done_on is null and not t.raised and t.side = o.side and coalesce(t.stands_in_for, t.node_id) <> o.node_id returning t.id`)
  return moved.length > 0
}
