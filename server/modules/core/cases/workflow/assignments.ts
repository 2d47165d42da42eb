/**
 * Maintains `cases.turn`. A turn is an assignment: which office or person must act on a case, and by when. Worklists, 今天 and row-level
 * security read it.
 */
import { randomUUID } from 'node:crypto'
import { holds, type Permission } from '#contract/roles'
import { findPlaces, findStandIn, isStaffed } from '#modules/directory/agencies'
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
import { addDays, dayOf } from '#rules'
import { findMemberOnSide } from './parties.ts'
import { toContributors, recusedAccountIds, findBarredIds, findEligibleOffice } from './barred.ts'
import { allInOrder, combineWrites } from '../storage/pipeline.ts'
import { type CaseDetail, type EntryRow, listOwnerSides } from '../caseDetail.ts'

/** Recomputes the deadlines of the pending turns, except escalated ones. */
export function updateTurnDeadlines(ctx: Context, { defined, county, id, life }: CaseDetail): Promise<unknown> {
  const sides = [...getAwaitedSides(defined, life).keys()]
  const waits = sides.map((side) => getPendingAction(defined, life, side))
  return ctx.query(sql`
    update cases.turn t set due_on = w.due_on, due_at = w.due_at
    from unnest(${opaqueArray(sides, 'text')}, ${waits.map(({ due }) => due?.day ?? null)}::date[], ${waits.map(dueAtOf)}::timestamptz[]) as w(side, due_on, due_at)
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
 * Computes the turn of a side that must act.
 * @param steps the steps that the side may take
 * @returns undefined if no office is responsible
 */
async function computeTurn(ctx: Context, detail: CaseDetail, name: string, steps: readonly string[]): Promise<Turn | undefined> {
  const side = detail.defined.sides[name]
  if (!isOffice(side)) {
    const personId = side === 'applicant' ? detail.applicantId : (findMemberOnSide(detail, name)?.memberId ?? null)
    return { side: name, nodeId: null, path: null, personId, may: 'take:case', hands: [], raised: false }
  }
  const usualOffice = detail.offices.get(name)
  if (usualOffice === undefined) return undefined
  const barredIds = await findBarredIds(ctx, detail, name, steps)
  const may = permissionOf(side)
  const turn = { side: name, nodeId: usualOffice.id, path: usualOffice.path, personId: null, may, hands: barredIds, raised: false }
  // An agency's internal affairs, such as a swap of shifts, are not handed to another.
  if (!isOfOrganisation(detail.defined)) {
    if (await hasEligibleStaff(ctx, usualOffice.id, may, barredIds)) return turn
    const standIn = await findStandIn(ctx, usualOffice, may, toContributors(barredIds))
    if (standIn !== undefined) return { ...turn, nodeId: standIn.id, path: standIn.path, standsInFor: usualOffice.id }
  }
  const office = await findEligibleOffice(ctx, detail, name, barredIds)
  return office && { ...turn, nodeId: office.id, path: office.path, raised: office.id !== usualOffice.id }
}

/** Checks whether an agency has a head or case officer who holds the permission and is not barred. Nearly always it has. */
async function hasEligibleStaff(ctx: Context, agencyId: string, may: Permission, barredIds: readonly string[]): Promise<boolean> {
  if (!holds('AGENCY_HEAD', may, true)) return false
  const hasStaff = isStaffed(sql`${agencyId}::uuid`, sql`${may}::text`, toContributors(barredIds))
  return (await ctx.get(sql<{ staffed: boolean }>`select ${hasStaff} as staffed`)).staffed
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
 * Creates turns for the sides that must act now, and completes the other turns. A side without a responsible office gets none; its case
 * stays with the superior (timeouts.ts).
 * @param before the case before the step; absent for a new case
 */
export async function syncTurns(ctx: Context, detail: CaseDetail, today: string, before?: CaseDetail): Promise<void> {
  const { defined, county, id, life, offices } = detail
  const awaited = getAwaitedSides(defined, life)
  const sides = [...awaited.keys()].filter((side) => !isOffice(defined.sides[side]) || offices.has(side))
  const unchangedSides = before === undefined ? [] : sides.filter((side) => turnKey(before, side) === turnKey(detail, side))
  const computeTurns = (names: readonly string[]) =>
    allInOrder(names.map((side) => computeTurn(ctx, detail, side, awaited.get(side) ?? [])))
  const [pendingSides, newTurns] = await allInOrder([
    before === undefined ? [] : completeOtherTurns(ctx, before, detail, unchangedSides, today),
    computeTurns(sides.filter((side) => !unchangedSides.includes(side))),
  ])
  const missingTurns = await computeTurns(unchangedSides.filter((side) => !pendingSides.some((pending) => pending === side)))
  await insertTurns(
    ctx,
    detail,
    [...newTurns, ...missingTurns].filter((turn) => turn !== undefined),
    today,
  )
  if (Object.values(defined.states).every(({ followedBy }) => followedBy === undefined)) return
  const follows = sql`side = any(${defined.states[getCaseState(life)]?.followedBy ?? []}::text[])`
  await ctx.query(sql`update cases.turn set follows = ${follows} where county = ${county} and case_id = ${id} and follows <> (${follows})`)
}

/**
 * Completes the pending turns, except those of `keptSides`, whose deadlines it updates.
 * @returns the sides that still have a pending turn
 */
async function completeOtherTurns(
  ctx: Context,
  before: CaseDetail,
  detail: CaseDetail,
  keptSides: readonly string[],
  today: string,
): Promise<string[]> {
  const isPending = sql`county = ${detail.county} and case_id = ${detail.id} and done_on is null`
  const isKept = sql`side = any(${opaqueArray(keptSides, 'text')})`
  const times = ({ defined, life }: CaseDetail) => JSON.stringify(keptSides.map((side) => getPendingAction(defined, life, side)))
  const [kept] = await allInOrder([
    ctx.query(
      combineWrites(
        [sql`update cases.turn set done_on = ${today} where ${isPending} and not ${isKept}`],
        sql<{ side: string }>`select side from cases.turn where ${isPending} and ${isKept}`,
      ),
    ),
    times(before) === times(detail) ? undefined : updateTurnDeadlines(ctx, detail),
  ])
  return kept.map(({ side }) => side)
}

async function insertTurns(ctx: Context, detail: CaseDetail, turns: readonly Turn[], today: string): Promise<void> {
  if (turns.length === 0) return
  const { defined, county, id, life } = detail
  const waits = turns.map(({ side }) => getPendingAction(defined, life, side))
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

/**
 * Reassigns a side, with the same deadline, if it would go to another office today.
 * @param nodeIds the offices of its pending turns
 */
export async function rerouteSide(ctx: Context, detail: CaseDetail, side: string, nodeIds: readonly string[]): Promise<void> {
  const { county, id, defined, life } = detail
  const steps = getAwaitedSides(defined, life).get(side)
  const turn = steps && (await computeTurn(ctx, detail, side, steps))
  if (!turn?.nodeId || nodeIds.includes(turn.nodeId)) return
  const [office] = await findPlaces(ctx, [turn.nodeId])
  if (office === undefined || office.ended) return
  const today = dayOf(ctx.now)
  await ctx.query(
    sql`update cases.turn set done_on = ${today} where county = ${county} and case_id = ${id} and side = ${side} and done_on is null`,
  )
  await insertTurns(ctx, detail, [turn], today)
  ctx.emit({ type: 'cases.case.raised', county, nodeId: office.id, path: office.path, subjectId: id })
}

/**
 * After a user's joint step (`each`): bars that user from the other sides' turns at the same office, and moves each turn that nobody there
 * can take. One stand-in office can have the turns of several departments.
 */
export async function reassignJointTurns(ctx: Context, detail: CaseDetail, { step, nodeId, accountId }: EntryRow): Promise<void> {
  const { county, id, defined, life } = detail
  if (defined.steps[step]?.each !== true || nodeId === null || accountId === null) return
  const sides = [...getAwaitedSides(defined, life)].flatMap(([side, steps]) => (steps.includes(step) ? [side] : []))
  const turns = await ctx.query(sql<{ side: string }>`
    update cases.turn set hands = hands || ${accountId}::uuid
    where county = ${county} and case_id = ${id} and node_id = ${nodeId} and side = any(${sides}::text[]) and done_on is null and not raised
    returning side`)
  for (const { side } of turns) await rerouteSide(ctx, detail, side, [nodeId])
}
