/** Handles missed deadlines: takes the automatic step, or escalates the task one level up. */
import { randomUUID } from 'node:crypto'
import { findPlaces, findStandIn, type Office } from '#modules/directory/agencies'
import type { OpenWork } from '#modules/directory/organisations'
import { type Context, type Job, type RawBuilder, type Services, sql } from '#platform'
import { clocksOf, dueHere, isOffice, machineStep, permissionOf, waitOf, waitsFor } from '#procedures'
import { addDays, dayOf } from '#rules'
import { handOverRest } from './reassign.ts'
import { move, reckonAgain, tellMoved } from './applyStep.ts'
import { handsIn, placeFor } from './parties.ts'
import { followOffices } from './assignments.ts'
import { readCaseDetail, type CaseDetail } from '../caseDetail.ts'

const atOnce = 100

/** Runs at 00:10 in Asia/Shanghai. Uses one transaction per case, so that an unreadable case does not block the others. */
export const keepTime = (services: Services): Job => ({
  name: 'cases.keepTime',
  cron: '10 16 * * *',
  async steps(within) {
    await within(handOverRest)
    const due = await within((ctx) => lookAt(ctx, sql`look_on <= ${dayOf(ctx.now)} order by look_on`))
    for (const one of due) {
      await within((ctx) => look(ctx, services, one)).catch(async (error: unknown) => {
        services.log.error({ case: one.id, error }, 'failed to process case timeout; retrying tomorrow')
        await within((ctx) =>
          ctx.query(sql`update cases.case set look_on = ${addDays(dayOf(ctx.now), 1)} where county = ${one.county} and id = ${one.id}`),
        )
      })
    }
    if (due.length === atOnce) return 'again'
    return (await within(markLate)).length === atOnce ? 'again' : undefined
  },
})

interface Found {
  county: string
  id: string
}

const lookAt = (ctx: Context, which: RawBuilder<unknown>) =>
  ctx.query(sql<Found>`select county, id from cases.case where closed_on is null and ${which} limit ${atOnce}`)

/** Runs every minute. Escalates cases that missed a deadline measured in minutes, and marks them late. */
export const keepMinutes = (services: Services): Job => ({
  name: 'cases.keepMinutes',
  cron: '* * * * *',
  async steps(within) {
    const due = await within((ctx) => lookAt(ctx, sql`due_at <= ${ctx.now} order by due_at`))
    for (const { county, id } of due) {
      const passed = (ctx: Context) => sql`
        update cases.case set due_at = (select min(due_at) from cases.turn where county = ${county} and case_id = ${id} and done_on is null and due_at > ${ctx.now})
        where county = ${county} and id = ${id} and due_at <= ${ctx.now} returning id`
      await within(async (ctx) => {
        // Lock the case and check again, so that an office that has just acted is not escalated.
        const whole = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
        if ((await ctx.query(passed(ctx))).length === 0) return
        await raise(ctx, whole, await justLate(ctx, whole))
        if (clocksOf(whole.defined, whole.life).length === 0) await mark(ctx, [whole], sql`closed_on is null and not late`)
      }).catch(async (error: unknown) => {
        services.log.error({ case: id, error }, 'failed to escalate case; leaving it to the nightly job')
        await within((ctx) => ctx.query(passed(ctx)))
      })
    }
    return due.length === atOnce ? 'again' : undefined
  },
})

/** Lists the sides that missed a deadline in minutes and are not yet escalated, which means they have only one turn. */
async function justLate(ctx: Context, { county, id }: CaseDetail): Promise<string[]> {
  const late = await ctx.query(sql<{ side: string }>`
    select side from cases.turn where county = ${county} and case_id = ${id} and done_on is null group by side having count(*) = 1 and min(due_at) <= ${ctx.now}`)
  return late.map(({ side }) => side)
}

/** Handles a missed deadline or a change of responsible office in one case. */
async function look(ctx: Context, services: Services, { county, id }: Found): Promise<void> {
  const whole = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
  const today = dayOf(ctx.now)
  const due = dueHere(whole.defined, whole.life)
  const waits = [...waitsFor(whole.defined, whole.life).keys()].map((side) => ({
    side,
    day: waitOf(whole.defined, whole.life, side).due?.day ?? '',
  }))
  /** Escalates the sides. Schedules the next check for tomorrow if any was escalated, or else for the day after the next deadline. */
  const rise = async (late: typeof waits) => {
    const sides = late.map(({ side }) => side)
    const [next] = (await raise(ctx, whole, sides)) ? [today] : waits.flatMap(({ day }) => (day < today ? [] : [day])).toSorted()
    await ctx.query(
      sql`update cases.case set look_on = ${next === undefined ? null : addDays(next, 1)} where county = ${county} and id = ${id}`,
    )
  }
  if (machineStep(whole.defined, whole.life, today) !== undefined) await move(ctx, services, whole, null)
  else if (await waitsWhereNobodyIs(ctx, whole)) await rise(waits)
  else if ((await followOffices(ctx, whole)) || (due !== null && due.day >= today)) {
    await reckonAgain(ctx, whole)
    tellMoved(ctx, whole)
  } else await rise(waits.filter(({ day }) => day < today))
}

/** Describes the cases pending at an organisation that is about to be dissolved. */
export async function openAt(ctx: Context, { id }: { id: string }): Promise<OpenWork> {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(distinct case_id)::int as count from cases.turn where node_id = ${id} and done_on is null`)
  const effect = { zh: `等这里办理的${count}件办件会转给上级。`, en: `Cases that wait here (${count}) go to the superior.` }
  return { effects: count === 0 ? [] : [effect], blockers: [] }
}

/** Checks whether the case is pending at a dissolved organisation. */
async function waitsWhereNobodyIs(ctx: Context, { county, id }: CaseDetail): Promise<boolean> {
  const turns = await ctx.query(sql<{ nodeId: string }>`
    select node_id from cases.turn where county = ${county} and case_id = ${id} and done_on is null and not raised and node_id is not null`)
  const places = await findPlaces(
    ctx,
    turns.map(({ nodeId }) => nodeId),
  )
  return places.some(({ ended }) => ended)
}

/**
 * Marks a batch of cases as late from the day after their due date, and emits events for the statistics.
 * @returns the cases in the batch
 */
async function markLate(ctx: Context): Promise<unknown[]> {
  const passed = sql`closed_on is null and not late and due_on < ${dayOf(ctx.now)}`
  const some = await ctx.query(sql<Found>`select county, id from cases.case where ${passed} limit ${atOnce}`)
  await mark(ctx, some, passed)
  return some
}

async function mark(ctx: Context, some: readonly Found[], passed: RawBuilder<unknown>): Promise<void> {
  const late = await ctx.query(sql<{ county: string; id: string; receivedBy: string }>`
    update cases.case set late = true
    where county = any(${some.map(({ county }) => county)}::text[]) and id = any(${some.map(({ id }) => id)}::uuid[]) and ${passed}
    returning county, id, received_by`)
  for (const { county, id, receivedBy } of late)
    ctx.emit({ type: 'cases.promise.passed', county, nodeId: receivedBy, path: '', subjectId: id })
}

/**
 * Escalates overdue sides. The overdue office keeps its turn and its superior gets one too, one more level each day. A member's task goes
 * to their organisation, and an organisation's to its superior; these are escalated only once.
 * @returns true if any side was escalated
 */
async function raise(ctx: Context, whole: CaseDetail, sides: readonly string[]): Promise<boolean> {
  const { county, id, defined, life } = whole
  const today = dayOf(ctx.now)
  let isRaised = false
  for (const [name, steps] of waitsFor(defined, life)) {
    const side = defined.sides[name]
    const above = sides.includes(name) ? await aboveOf(ctx, whole, name, steps) : undefined
    if (above === undefined) continue
    const { stands, moment } = waitOf(defined, life, name)
    isRaised = true
    await ctx.query(sql`
      insert into cases.turn (county, id, case_id, side, node_id, path, since, stands, due_on, due_at, raised, may, hands, first)
      select ${county}, ${randomUUID()}, ${id}, ${name}, ${above.id}, ${above.path}, ${today}, ${stands}, ${moment === undefined ? today : dayOf(moment)}, ${moment ?? null}::timestamptz, true, ${isOffice(side) ? permissionOf(side) : 'take:case'},
        ${handsIn(whole, steps)}::uuid[], not exists (select from cases.turn b where b.county = ${county} and b.case_id = ${id} and b.node_id = ${above.id})`)
    ctx.emit({ type: 'cases.case.raised', county, nodeId: above.id, path: above.path, subjectId: id })
  }
  return isRaised
}

/** Finds the office that an overdue side is escalated to. */
async function aboveOf(ctx: Context, whole: CaseDetail, name: string, steps: readonly string[]): Promise<Office | undefined> {
  const { county, id, defined, offices, organisationId } = whole
  const side = defined.sides[name]
  if (side === 'applicant') return undefined
  const asked = await ctx.query(sql<{ nodeId: string; raised: boolean }>`
    select node_id, raised from cases.turn where county = ${county} and case_id = ${id} and side = ${name} and done_on is null and node_id is not null
    order by length(path)`)
  if (defined.watchedBy !== undefined) {
    if (asked.some(({ raised }) => raised)) return undefined
    const own = offices.get(defined.watchedBy)
    const watcher = own && ((await findStandIn(ctx, own)) ?? own)
    if (watcher?.id !== (asked[0]?.nodeId ?? offices.get(name)?.id)) return watcher
    if (defined.confided !== undefined) return undefined
  }
  if (organisationId !== null && !(isOffice(side) && 'whose' in side)) {
    if (asked.some(({ raised }) => raised)) return undefined
    return isOffice(side) ? placeFor(ctx, whole, name, handsIn(whole, steps), true) : (await findPlaces(ctx, [organisationId]))[0]
  }
  const [top] = await findPlaces(ctx, [asked[0]?.nodeId ?? offices.get(name)?.id ?? ''])
  return top === undefined || top.parentId === null ? undefined : (await findPlaces(ctx, [top.parentId]))[0]
}
