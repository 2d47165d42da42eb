/** Moves the open work of an agency that has been closed. */
import { type Context, type Services, sql, type TableRow, addJob, nodeReference, type Reference } from '#platform'
import { activeAssignmentStates } from '#contract/command/incidentTerms'
import { isActive, listAssignments, release, syncWithAssignments } from './assignment.ts'
import { addEntry, addReaders, changeIncident, lockCurrent, lockIncident, type StoredIncident } from './incident.ts'
import { pageAddressee } from './instructions.ts'
import { announce, changePage, pageUnit } from './paging.ts'
import { findUnit, listDutyOffices } from './units.ts'

/** SQL: the open incidents that a closed agency commands or works on. */
export const strandedIncidentsSql = sql<{ id: string }>`
  select i.id from incidents.incident i where i.closed_at is null and i.case_id is null and exists (
    select from agencies.agency g where g.closed_on is not null
      and g.id = any(i.desk_unit_id || array(select unit_id from incidents.units_at_work(i.id))))`

/** SQL: the open instructions to or from a closed agency. */
export const strandedInstructionsSql = sql<{ id: string }>`
  select distinct n.id from incidents.instruction n join agencies.agency g on g.id = any(array[n.unit_id, n.sender_unit_id])
  where n.state = 'OPEN' and g.successor_id is not null`

/** Command follows the area, so it goes to the nearest staffed duty office, which need not be the successor. */
async function replaceDesk(ctx: Context, services: Services, incident: StoredIncident): Promise<void> {
  const office = (await listDutyOffices(ctx, incident.commandAreaCode)).find(({ isStaffed }) => isStaffed)
  if (office === undefined) return
  await changeIncident(ctx, incident, { commandAreaCode: office.code, deskUnitId: office.unitId })
  const summary = { zh: `原指挥单位已撤销，改由${office.name}指挥`, en: `The commanding office was closed, so ${office.name} now commands` }
  await addEntry(ctx, incident, { kind: 'TAKE_OVER', summary, changes: { commandAreaName: office.name } })
  await announce(ctx, services, incident, changePage(incident, summary))
}

/** Replaces an incident's closed desk, releases its closed units, and asks the desk to dispatch others. */
export async function removeClosedUnits(ctx: Context, services: Services, id: string): Promise<void> {
  const incident = await lockIncident(ctx, id)
  if (incident.closedAt !== null) return
  if ((await findUnit(ctx, incident.deskUnitId)) === undefined) await replaceDesk(ctx, services, incident)
  for (const assignment of (await listAssignments(ctx, id)).filter(isActive)) {
    const { unitId, unitName, task } = assignment
    if ((await findUnit(ctx, unitId)) !== undefined) continue
    const summary = { zh: `${unitName}已撤销，请另行指派`, en: `${unitName} was closed. Dispatch another unit` }
    await addEntry(ctx, incident, { kind: 'RELEASE', summary, text: task, changes: { units: await release(ctx, [assignment]) } })
    await pageUnit(ctx, services, incident.deskUnitId, changePage(incident, summary, task))
  }
  await syncWithAssignments(ctx, incident)
}

/** Gives a closed agency's side of an instruction to its successor, with the same deadline. */
export async function passInstructionOn(ctx: Context, services: Services, id: string): Promise<void> {
  const successor = (column: string) =>
    sql`coalesce((select successor_id from agencies.agency where id = ${sql.ref(column)}), ${sql.ref(column)})`
  const stored = await ctx.find(sql<TableRow<'incidents.instruction'>>`
    update incidents.instruction n set unit_id = ${successor('n.unit_id')}, sender_unit_id = ${successor('n.sender_unit_id')}
    where id = ${id} and state = 'OPEN' returning *`)
  if (stored === undefined) return
  if (stored.targetKind === 'INCIDENT') await addReaders(ctx, await lockCurrent(ctx, stored.targetId), [stored.unitId])
  await pageAddressee(ctx, services, stored)
}

/** The timers do the work, because it pages the units. They also find what a request wrote during the closure. */
const passedOn = {
  on: ['closed'],
  policy: 'follow',
  run: (ctx: Context) => addJob(ctx, 'incidents.timers', {}, { key: 'incidents.timers' }),
} as const

export const deskReference: Reference = nodeReference({
  ...passedOn,
  isLive: () => sql`t.closed_at is null and t.case_id is null`,
  describe: (count) => ({
    zh: `${count}起在办事件改由最近的值班单位指挥。`,
    en: `Open incidents (${count}) go to the nearest staffed duty office.`,
  }),
})

export const assignedUnitReference: Reference = nodeReference({
  ...passedOn,
  policy: 'end',
  isLive: () => sql`t.state = any(${activeAssignmentStates}::text[])`,
  describe: (count) => ({
    zh: `${count}项处置任务退回指挥单位另行指派。`,
    en: `Assignments (${count}) go back to the commanding office.`,
  }),
})

export const instructedUnitReference: Reference = nodeReference({
  ...passedOn,
  isLive: () => sql`t.state = 'OPEN'`,
  what: { zh: '项待反馈的督办', en: 'instructions that await a reply' },
})

export const instructingUnitReference: Reference = nodeReference({ ...passedOn, isLive: () => sql`t.state = 'OPEN'` })
