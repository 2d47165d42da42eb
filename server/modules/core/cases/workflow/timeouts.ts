/** Handles missed deadlines: takes the automatic step, or escalates the task one level up. */
import { randomUUID } from 'node:crypto'
import { findPlaces, findStandIn, type Office } from '#modules/directory/agencies'
import { type Context, type Job, type RawBuilder, type Services, sql, forEachItem } from '#platform'
import {
  calculateCaseClocks,
  getEarliestDueDate,
  isOffice,
  findDueMachineStep,
  permissionOf,
  getPendingAction,
  getAwaitedSides,
} from '#procedures'
import { addDays, dayOf } from '#rules'
import { reassignRemainingTurns } from './reassign.ts'
import { applyStep, recomputeCaseDeadlines, emitCaseMoved } from './applyStep.ts'
import { findBarredIds, findEligibleOffice } from './barred.ts'
import { reassignTurns } from './assignments.ts'
import { pushEscalation } from './urgentTurns.ts'
import { readCaseDetail, type CaseDetail } from '../caseDetail.ts'

const batchSize = 100

/** Runs at 00:10 in Asia/Shanghai. Uses one transaction per case, so that an unreadable case does not block the others. */
export const dailyTimeoutsJob = (services: Services): Job => ({
  name: 'cases.keepTime',
  cron: '10 16 * * *',
  async steps(within) {
    await forEachItem(within, [{ id: 'closed agencies' }], () => within(reassignRemainingTurns))
    const due = await within((ctx) => listDueCases(ctx, sql`look_on <= ${dayOf(ctx.now)} order by look_on`))
    const failed = await forEachItem(within, due, (one) => within((ctx) => processTimeout(ctx, services, one)))
    for (const one of failed) {
      await within((ctx) =>
        ctx.query(sql`update cases.case set look_on = ${addDays(dayOf(ctx.now), 1)} where county = ${one.county} and id = ${one.id}`),
      )
    }
    if (due.length === batchSize) return 'again'
    return (await within(markLateCases)).length === batchSize ? 'again' : undefined
  },
})

interface CaseKey {
  county: string
  id: string
}

const listDueCases = (ctx: Context, condition: RawBuilder<unknown>) =>
  ctx.query(sql<CaseKey>`select county, id from cases.case where closed_on is null and ${condition} limit ${batchSize}`)

/** Runs every minute. Escalates cases that missed a deadline measured in minutes, and marks them late. */
export const minuteTimeoutsJob = (services: Services): Job => ({
  name: 'cases.keepMinutes',
  cron: '* * * * *',
  urgent: 'timer',
  async steps(within) {
    const due = await within((ctx) => listDueCases(ctx, sql`due_at <= ${ctx.now} order by due_at`))
    const passed = (ctx: Context, { county, id }: CaseKey) => sql`
        update cases.case set due_at = (select min(due_at) from cases.turn where county = ${county} and case_id = ${id} and done_on is null and due_at > ${ctx.now})
        where county = ${county} and id = ${id} and due_at <= ${ctx.now} returning id`
    const failed = await forEachItem(within, due, ({ county, id }) =>
      within(async (ctx) => {
        // Lock the case and check again, so that an office that has just acted is not escalated.
        const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
        if ((await ctx.query(passed(ctx, { county, id }))).length === 0) return
        await escalate(ctx, detail, await listNewlyOverdueSides(ctx, detail), { mayPush: true })
        if (calculateCaseClocks(detail.defined, detail.life).length === 0) await setLate(ctx, [detail], sql`closed_on is null and not late`)
      }),
    )
    // The nightly job escalates these.
    for (const one of failed) await within((ctx) => ctx.query(passed(ctx, one)))
    return due.length === batchSize ? 'again' : undefined
  },
})

/** Lists the sides that missed a deadline in minutes and are not yet escalated, which means they have only one turn. */
async function listNewlyOverdueSides(ctx: Context, { county, id }: CaseDetail): Promise<string[]> {
  const late = await ctx.query(sql<{ side: string }>`
    select side from cases.turn where county = ${county} and case_id = ${id} and done_on is null group by side having count(*) = 1 and min(due_at) <= ${ctx.now}`)
  return late.map(({ side }) => side)
}

/** Handles a missed deadline or a change of responsible office in one case. */
async function processTimeout(ctx: Context, services: Services, { county, id }: CaseKey): Promise<void> {
  const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
  const today = dayOf(ctx.now)
  const due = getEarliestDueDate(detail.defined, detail.life)
  const waits = [...getAwaitedSides(detail.defined, detail.life).keys()].map((side) => ({
    side,
    day: getPendingAction(detail.defined, detail.life, side).due?.day ?? '',
  }))
  /** Escalates the sides. Schedules the next check for tomorrow if any was escalated, or else for the day after the next deadline. */
  const escalateAndReschedule = async (late: typeof waits) => {
    const sides = late.map(({ side }) => side)
    const [next] = (await escalate(ctx, detail, sides)) ? [today] : waits.flatMap(({ day }) => (day < today ? [] : [day])).toSorted()
    await ctx.query(
      sql`update cases.case set look_on = ${next === undefined ? null : addDays(next, 1)} where county = ${county} and id = ${id}`,
    )
  }
  const overdueSides = waits.flatMap(({ side, day }) => (day !== '' && day < today ? side : []))
  if (findDueMachineStep(detail.defined, detail.life, today) !== undefined) await applyStep(ctx, services, detail, null)
  else if (await passOnEndedTurns(ctx, detail, overdueSides))
    await ctx.query(sql`update cases.case set look_on = ${addDays(today, 1)} where county = ${county} and id = ${id}`)
  else if ((await reassignTurns(ctx, detail)) || (due !== null && due.day >= today)) {
    await recomputeCaseDeadlines(ctx, detail)
    emitCaseMoved(ctx, detail)
  } else await escalateAndReschedule(waits.filter(({ day }) => day < today))
}

/**
 * Gives each side that is pending at an ended organisation to a superior, once, and completes the ended organisation's turn.
 * @param overdueSides these are escalated as usual
 * @returns false if there is no such side
 */
async function passOnEndedTurns(ctx: Context, detail: CaseDetail, overdueSides: readonly string[]): Promise<boolean> {
  const isPending = sql`county = ${detail.county} and case_id = ${detail.id} and done_on is null and node_id is not null`
  const turns = await ctx.query(sql<{ side: string; nodeId: string }>`select side, node_id from cases.turn where ${isPending}`)
  const places = await findPlaces(
    ctx,
    turns.map(({ nodeId }) => nodeId),
  )
  const endedIds = places.flatMap(({ id, ended }) => (ended ? id : []))
  if (endedIds.length === 0) return false
  const attendedSides = new Set(turns.flatMap(({ side, nodeId }) => (endedIds.includes(nodeId) ? [] : side)))
  const endedSides = turns.map(({ side }) => side).filter((side) => !attendedSides.has(side))
  await escalate(ctx, detail, [...endedSides, ...overdueSides])
  await ctx.query(sql`
    update cases.turn set done_on = ${dayOf(ctx.now)} where ${isPending} and node_id = any(${endedIds}::uuid[])
      and side in (select side from cases.turn where ${isPending} and node_id <> all(${endedIds}::uuid[]))`)
  return true
}

/**
 * Marks a batch of cases as late from the day after their due date, and emits events for the statistics.
 * @returns the cases in the batch
 */
async function markLateCases(ctx: Context): Promise<unknown[]> {
  const passed = sql`closed_on is null and not late and due_on < ${dayOf(ctx.now)}`
  const batch = await ctx.query(sql<CaseKey>`select county, id from cases.case where ${passed} limit ${batchSize}`)
  await setLate(ctx, batch, passed)
  return batch
}

async function setLate(ctx: Context, batch: readonly CaseKey[], passed: RawBuilder<unknown>): Promise<void> {
  const late = await ctx.query(sql<{ county: string; id: string; receivedBy: string }>`
    update cases.case set late = true
    where county = any(${batch.map(({ county }) => county)}::text[]) and id = any(${batch.map(({ id }) => id)}::uuid[]) and ${passed}
    returning county, id, received_by`)
  for (const { county, id, receivedBy } of late)
    ctx.emit({ type: 'cases.promise.passed', county, nodeId: receivedBy, path: '', subjectId: id })
}

/**
 * Escalates overdue sides. The overdue office keeps its turn and its superior gets one too, one more level each day. A member's task goes
 * to their organisation, and an organisation's to its superior; these are escalated only once.
 * @param mayPush push at once if the limit runs around the clock; a limit in working hours is routine
 * @returns true if any side was escalated
 */
async function escalate(ctx: Context, detail: CaseDetail, sides: readonly string[], { mayPush = false } = {}): Promise<boolean> {
  const { county, id, defined, life } = detail
  const today = dayOf(ctx.now)
  let isEscalated = false
  const pushed: string[] = []
  for (const [name, steps] of getAwaitedSides(defined, life)) {
    const side = defined.sides[name]
    const above = sides.includes(name) ? await findEscalationTarget(ctx, detail, name, steps) : undefined
    if (above === undefined) continue
    const { stands, moment, limit } = getPendingAction(defined, life, name)
    isEscalated = true
    await ctx.query(sql`
      insert into cases.turn (county, id, case_id, side, node_id, path, since, stands, due_on, due_at, raised, may, hands, first)
      select ${county}, ${randomUUID()}, ${id}, ${name}, ${above.id}, ${above.path}, ${today}, ${stands}, ${moment === undefined ? today : dayOf(moment)}, ${moment ?? null}::timestamptz, true, ${isOffice(side) ? permissionOf(side) : 'take:case'},
        ${await findBarredIds(ctx, detail, name, steps)}::uuid[], not exists (select from cases.turn b where b.county = ${county} and b.case_id = ${id} and b.node_id = ${above.id})`)
    const isPushed = mayPush && limit?.unit !== 'workingHours'
    if (isPushed) pushed.push(name)
    ctx.emit({ type: 'cases.case.raised', county, nodeId: above.id, path: above.path, subjectId: id, data: { isPushed } })
  }
  if (pushed.length > 0) await pushEscalation(ctx, detail, pushed)
  return isEscalated
}

/** Finds the office that an overdue side is escalated to. */
async function findEscalationTarget(ctx: Context, detail: CaseDetail, name: string, steps: readonly string[]): Promise<Office | undefined> {
  const { county, id, defined, offices, organisationId } = detail
  const side = defined.sides[name]
  if (side === 'applicant') return undefined
  const pendingTurns = await ctx.query(sql<{ nodeId: string; raised: boolean }>`
    select node_id, raised from cases.turn where county = ${county} and case_id = ${id} and side = ${name} and done_on is null and node_id is not null
    order by length(path)`)
  if (defined.watchedBy !== undefined) {
    if (pendingTurns.some(({ raised }) => raised)) return undefined
    const own = offices.get(defined.watchedBy)
    const watcher = own && ((await findStandIn(ctx, own)) ?? own)
    if (watcher?.id !== (pendingTurns[0]?.nodeId ?? offices.get(name)?.id)) return watcher
    if (defined.confided !== undefined) return undefined
  }
  if (organisationId !== null && !(isOffice(side) && 'whose' in side)) {
    if (pendingTurns.some(({ raised }) => raised)) return undefined
    return isOffice(side)
      ? findEligibleOffice(ctx, detail, name, await findBarredIds(ctx, detail, name, steps), true)
      : (await findPlaces(ctx, [organisationId]))[0]
  }
  const [top] = await findPlaces(ctx, [pendingTurns[0]?.nodeId ?? offices.get(name)?.id ?? ''])
  return top === undefined || top.parentId === null ? undefined : (await findPlaces(ctx, [top.parentId]))[0]
}
