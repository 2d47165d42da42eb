/** Shortcuts for tests of the command centre. */
import { randomUUID } from 'node:crypto'
import * as contract from '#contract/command/incidents'
import type { BodyIn } from '#contract/operation'
import { listNotifications } from '#contract/portal/notifications'
import { type Context, insert, sql, holdFiles } from '#platform'
import type { Desk } from '../fixtures/offices.ts'

export const reportIncident = async ({ person }: Desk, body: Partial<BodyIn<typeof contract.putIncident>> = {}): Promise<string> =>
  (await person.call(contract.putIncident, { params: { incidentId: randomUUID() }, body: { title: '河水漫堤', ...body } })).id

export const readIncident = ({ person }: Desk, incidentId: string): Promise<contract.IncidentDetail> =>
  person.call(contract.getIncident, { params: { incidentId } })

export const stepInput = (incidentId: string, body: BodyIn<typeof contract.putCommandStep>) => ({
  params: { incidentId, entryId: randomUUID() },
  body,
})

export const takeStep = (
  { person }: Desk,
  incidentId: string,
  body: BodyIn<typeof contract.putCommandStep>,
): Promise<contract.IncidentDetail> => person.call(contract.putCommandStep, stepInput(incidentId, body))

export const dispatchStep = (units: readonly Desk[], seenAssignments = 0) => ({
  kind: 'DISPATCH' as const,
  unitIds: units.map(({ organisationId }) => organisationId),
  text: '转移群众',
  seenAssignments,
})

/** Sends a field update for the desk's own assignment. */
export async function sendUpdate(desk: Desk, incidentId: string, body: BodyIn<typeof contract.putFieldUpdate>): Promise<void> {
  const assignmentId = (await readIncident(desk, incidentId)).assignments.findLast(({ isOwn }) => isOwn)?.id ?? ''
  await desk.person.call(contract.putFieldUpdate, { params: { assignmentId, entryId: randomUUID() }, body })
}

/** Returns the titles and bodies of a person's notifications about an incident, one per line. */
export async function readPages({ person }: Desk, incidentId: string): Promise<string> {
  const { items } = await person.call(listNotifications, { query: {} })
  return items.flatMap(({ href, title, body }) => (href.includes(incidentId) ? `${title.zh} ${body.zh}` : [])).join('\n')
}

/** Inserts an incident that a unit may read, with one photo. @returns its id */
export async function insertTestIncident(ctx: Context, unitId: string, fileId: string): Promise<string> {
  const [id, areaCode] = [randomUUID(), '990000000000']
  const area = { code: areaCode, name: '测试省', shortName: '测试省', level: 'PROVINCE', pinyin: '', initials: '' }
  await ctx.query(sql`${insert('areas.area', area)} on conflict do nothing`)
  const place = { areaCode, commandAreaCode: areaCode, deskUnitId: unitId, unitIds: [unitId] }
  const kind = { source: 'DUTY', category: 'OTHER', level: 'ROUTINE', state: 'RECEIVED' }
  await ctx.query(insert('incidents.incident', { id, number: id, receivedAt: ctx.now, ...place, ...kind }))
  await ctx.query(insert('incidents.description', { incidentId: id, title: '-', description: '', address: '' }))
  const entry = { id, kind: 'RECEIVE', at: ctx.now, recordedAt: ctx.now, actor: '', summary: { zh: '-', en: '-' }, fileIds: [fileId] }
  await ctx.query(insert('incidents.entry', { incidentId: id, ...entry }))
  await holdFiles(ctx, 'incidents.entry', id, fileId)
  return id
}
