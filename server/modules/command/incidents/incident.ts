/** The stored incident: loading it with a lock, changing it, and writing its timeline. */
import { randomUUID } from 'node:crypto'
import { type IncidentLevel, incidentLevels } from '#contract/command/alarms'
import type { IncidentCategory, IncidentSource, IncidentState, TimelineEntry } from '#contract/command/incidents'
import { agencyId } from '#modules/directory/agencies'
import { type Context, DomainError, insert, type LocalizedText, type RawBuilder, sql, update, addFileHolds } from '#platform'
import { calculateDueTime, resolveTimeLimit } from '#procedures'
import { dayOf } from '#rules'

/** A commanding area and the office that gets its tasks. */
export interface Desk {
  commandAreaCode: string
  deskUnitId: string
}

export interface StoredIncident extends Desk {
  id: string
  number: string
  areaCode: string
  areaName: string
  earlierDesks: Desk[]
  unitIds: string[]
  leadUnitId: string | null
  source: IncidentSource
  category: IncidentCategory
  level: IncidentLevel
  state: IncidentState
  isDrill: boolean
  spot: [number, number] | null
  repeats: number
  mergedInto: string | null
  reportId: string | null
  caseId: string | null
  occurredAt: string | null
  receivedAt: string
  acknowledgedAt: string | null
  closedAt: string | null
  dueAt: string | null
  isSupportRequested: boolean
  isUndergraded: boolean
  hasLateUpdate: boolean
  phoneReportUnitId: string | null
}

/** SQL: an area's name. */
export const areaName = (code: RawBuilder<unknown>): RawBuilder<string> =>
  sql<string>`(select a.short_name from areas.area a where a.code = ${code} collate "default")`

/** SQL: the name of the area of incident `i`. Below a county it starts with the area above, because such names repeat. */
export const incidentAreaName = sql<string>`(select case when a.level in ('TOWNSHIP', 'VILLAGE') then p.short_name else '' end || a.short_name
  from areas.area a left join areas.area p on p.code = a.parent_code where a.code = i.area_code collate "default")`

/** SQL: 1 for level I, up to 5 for a routine incident `i`. A drill comes after all real incidents. */
export const severityRank = sql<number>`(case when i.is_drill then 6 else array_position(${[...incidentLevels]}::text[], i.level) end)`

export const isMoreSevere = (level: IncidentLevel, than: IncidentLevel): boolean =>
  incidentLevels.indexOf(level) < incidentLevels.indexOf(than)

/** Loads and locks an incident, whoever the caller is. Every change holds this lock. @throws DomainError NOT_FOUND */
export const lockIncident = (ctx: Context, id: string): Promise<StoredIncident> =>
  ctx.get(
    sql<StoredIncident>`select i.*, ${incidentAreaName} as area_name from incidents.incident i where id = ${id} for no key update of i`,
  )

/** Locks the incident, or the one that it was merged into. @throws DomainError NOT_FOUND */
export async function lockCurrent(ctx: Context, id: string): Promise<StoredIncident> {
  const incident = await lockIncident(ctx, id)
  return incident.mergedInto === null ? incident : lockCurrent(ctx, incident.mergedInto)
}

/** SQL: an array of this id and those of all incidents that were merged into it, directly or not. */
export const withDuplicates = (id: string): RawBuilder<string[]> => sql<string[]>`array(
  with recursive merged as (select ${id}::uuid as id union select d.id from incidents.incident d join merged m on d.merged_into = m.id)
  select id from merged)`

/** Loads an incident that the caller may read. @throws DomainError NOT_FOUND */
export async function getVisibleIncident(ctx: Context, id: string, { lock = false } = {}): Promise<StoredIncident> {
  const incident = await ctx.get(sql<StoredIncident>`
    select i.*, ${incidentAreaName} as area_name from incidents.incident i where id = ${id} and exists (select from incidents.visible where id = ${id})`)
  return lock ? lockIncident(ctx, id) : incident
}

/** Stores the changes, and applies them to the object. */
export async function changeIncident(
  ctx: Context,
  incident: StoredIncident,
  changes: Partial<Omit<StoredIncident, 'areaName'>>,
): Promise<void> {
  await ctx.query(update('incidents.incident', { id: incident.id }, changes))
  Object.assign(incident, changes)
}

/** Lets these units read the incident. */
export const addReaders = (ctx: Context, incident: StoredIncident, unitIds: readonly string[]): Promise<void> =>
  changeIncident(ctx, incident, { unitIds: [...new Set([...incident.unitIds, ...unitIds])] })

/**
 * Returns the end of a time limit that starts at `since`, by the rule in force at the incident's place when it was received.
 * @param reference a rule and its parameter, such as `EVENT-TIMES.call`
 */
export function deadlineOf(
  { areaCode, receivedAt }: Pick<StoredIncident, 'areaCode' | 'receivedAt'>,
  reference: `${string}.${string}`,
  since: Date | string,
): string {
  const at = areaCode.slice(0, 6)
  const limit = resolveTimeLimit(reference, { on: dayOf(new Date(receivedAt)), at })
  return calculateDueTime(new Date(since).toISOString(), limit, at).toISOString()
}

/** Returns when the command centre must have acted on an incident without units. A graded one gets no longer than a dispatch does. */
export const deskDeadlineOf = (
  incident: Pick<StoredIncident, 'areaCode' | 'receivedAt' | 'level'>,
  since: string = incident.receivedAt,
): string => deadlineOf(incident, incident.level === 'ROUTINE' ? 'EVENT-TIMES.call' : 'EVENT-ACKNOWLEDGE.usual', since)

/** The caller's unit and name, for the timeline. */
export const actorOf = ({ caller: { post, account } }: Context): string => [post?.node.name, account?.name].filter(Boolean).join(' ')

export type NewEntry = Pick<TimelineEntry, 'kind' | 'summary'> &
  Partial<TimelineEntry> & {
    contentHash?: Buffer
    /** Set for a report on the situation; see `situation.ts`. */
    aboutIds?: string[]
  }

/** Adds a timeline entry and emits the event that refreshes the walls. Its author hears how the incident goes on. */
export async function addEntry(ctx: Context, incident: Pick<StoredIncident, 'id' | 'areaCode'>, entry: NewEntry): Promise<void> {
  const { id, areaCode } = incident
  await ctx.query(
    insert('incidents.entry', { id: randomUUID(), incidentId: id, at: ctx.now, recordedAt: ctx.now, actor: actorOf(ctx), ...entry }),
  )
  await addFileHolds(ctx, 'incidents.entry', [{ recordId: id, fileIds: entry.fileIds ?? [] }])
  const { post, account } = ctx.caller
  if (post !== null && account !== null)
    await ctx.query(
      sql`${insert('incidents.recipient', { incidentId: id, unitId: post.node.id, accountId: account.id })} on conflict do nothing`,
    )
  const node = post?.node ?? { id: agencyId(areaCode), county: areaCode.slice(0, 6), path: '' }
  const type = entry.kind === 'RECEIVE' ? 'incidents.incident.received' : 'incidents.incident.changed'
  ctx.happened(type, node, id, { person: null, data: { areaCode, kind: entry.kind } })
}

/** Adds an entry in the platform's own name. */
export const addAutomaticEntry = (ctx: Context, incident: StoredIncident, kind: NewEntry['kind'], summary: LocalizedText): Promise<void> =>
  addEntry(ctx, incident, { kind, summary, actor: '' })

/**
 * Checks whether a request was already applied.
 * @throws DomainError ID_TAKEN if the id belongs to a different entry
 */
export async function isReplayed(ctx: Context, entryId: string, contentHash: Buffer): Promise<boolean> {
  const before = await ctx.find(sql<{ contentHash: Buffer | null }>`select content_hash from incidents.entry where id = ${entryId}`)
  if (before !== undefined && before.contentHash?.equals(contentHash) !== true) throw new DomainError('ID_TAKEN')
  return before !== undefined
}
