/** The queue and an incident's page. */
import type * as contract from '#contract/command/incidents'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { findJurisdiction, withinArea } from '#modules/command/jurisdictions'
import { buildAreaFilter } from '#modules/directory/areas'
import { placeName } from '#modules/directory/agencies'
import {
  afterCursor,
  containsNormalized,
  type Context,
  invalidCursor,
  pageBy,
  type RawBuilder,
  type Secrets,
  sql,
  timestampKey,
} from '#platform'
import { dayOf } from '#rules'
import { listAssignments } from './assignment.ts'
import { areaName, getVisibleIncident, incidentAreaName, severityRank, type StoredIncident } from './incident.ts'
import { listAllowedSteps, listAllowedUpdates, standingOf } from './permissions.ts'
import { casualtiesSql, isSituationReport, latestUpdateSql, suggestLevel } from './situation.ts'
import { figureConditions } from './statistics.ts'
import { describeUnits } from './units.ts'

const columns = sql`i.id, i.number, d.title, i.source, i.category, i.level, i.state, i.is_drill, i.area_code, ${incidentAreaName} as area_name,
  i.command_area_code, ${areaName(sql`i.command_area_code`)} as command_area_name, ${placeName(sql`i.lead_unit_id`)} as lead_unit_name,
  i.repeats, i.received_at, i.due_at, i.closed_at, i.occurred_at, ${casualtiesSql} as casualties, ${latestUpdateSql} as latest_update`
const tables = sql`incidents.incident i join incidents.description d on d.incident_id = i.id`

/** Selects incidents `i` that the caller may read. @param clauses the condition, with order and limit */
export const selectIncidents = (ctx: Context, clauses: RawBuilder<unknown>): Promise<contract.Incident[]> =>
  ctx.query(sql<contract.Incident>`select ${columns} from ${tables} where ${clauses}`)

/** SQL: incident `i` is closed and, being graded, still needs its review (突发事件应对法 92). */
export const needsReview = sql<boolean>`(i.state = 'CLOSED' and i.level <> 'ROUTINE' and i.case_id is null)`

/** @throws DomainError INVALID for a malformed cursor */
export async function listIncidents(
  ctx: Context,
  {
    view,
    figure,
    month = dayOf(ctx.now).slice(0, 7),
    fromMonth,
    q,
    level,
    source,
    areaCode,
    reportId,
    cursor,
    limit,
  }: QueryOf<typeof contract.listIncidents>,
): Promise<ReturnsOf<typeof contract.listIncidents>> {
  const jurisdiction = await findJurisdiction(ctx)
  const views = {
    OPEN: sql`i.closed_at is null`,
    OVERDUE: sql`i.closed_at is null and i.due_at < ${ctx.now}`,
    TO_REVIEW: needsReview,
    ENDED: sql`i.closed_at is not null`,
    ALL: sql`true`,
  }
  const isByLevel = view === 'OPEN' || view === 'OVERDUE' || figure === 'open' || figure === 'overdue'
  const rank = isByLevel ? severityRank : sql<number>`0`
  if (cursor !== undefined && !/^\d~/.test(cursor)) throw invalidCursor()
  const lastRank = Number(cursor?.[0] ?? 0)
  const isLater = afterCursor(cursor?.slice(2), { at: sql`i.received_at`, id: sql`i.id` })
  const conditions = [
    sql`(i.unit_ids @> array[${ctx.post.node.id}::uuid] or ${jurisdiction === undefined ? sql`false` : withinArea(sql`i.area_code`, jurisdiction.code)})`,
    views[view],
    sql`(${rank} > ${lastRank} or (${rank} = ${lastRank} and ${isLater}))`,
    reportId && sql`i.dedup_key = ${`REPORT ${reportId.toLowerCase()}`}`,
    figure && figureConditions(ctx, { from: fromMonth ?? month, until: month })[figure],
    level && sql`i.level = ${level}`,
    source && sql`i.source = ${source}`,
    areaCode && (await buildAreaFilter(ctx, sql`i.area_code`, areaCode, { isFigure: figure !== undefined })),
    // A province has too many closed incidents to normalize their texts.
    q &&
      sql`(position(lower(${q}) in lower(concat_ws(' ', i.number, d.title, d.address, d.description, ${incidentAreaName}))) > 0
      or i.closed_at is null and ${containsNormalized(sql`concat_ws(' ', d.title, d.address, d.description)`, q)}
      or exists (select from incidents.entry e where ${isSituationReport} and position(lower(${q}) in lower(e.text)) > 0))`,
  ].filter((condition) => typeof condition === 'object')
  const rows = await ctx.query(sql<contract.Incident & { key: string }>`
    select ${columns}, ${rank} || '~' || ${timestampKey(sql`i.received_at`)} as key from ${tables} where ${sql.join(conditions, sql` and `)}
    order by ${isByLevel ? sql`${rank},` : sql``} i.received_at desc, i.id desc limit ${limit + 1}`)
  const { items, next } = pageBy(rows, limit, ({ key, id }) => `${key}~${id}`)
  return { items: items.map(({ key: _key, ...item }) => item), next }
}

/** Likely duplicates: open, of the same category, within a day, and in the same township or an area that contains the other's. */
const listSimilar = (ctx: Context, { id, areaCode, category, isDrill, receivedAt }: StoredIncident): Promise<contract.Incident[]> =>
  selectIncidents(
    ctx,
    sql`i.closed_at is null and i.case_id is null and i.id <> ${id} and i.category = ${category} and i.is_drill = ${isDrill}
      and i.received_at between ${receivedAt}::timestamptz - interval '1 day' and ${receivedAt}::timestamptz + interval '1 day'
      and (${withinArea(sql`i.area_code`, `${areaCode.slice(0, 9)}000`)} or i.area_code = ${`${areaCode.slice(0, 6)}000000`}) order by i.received_at limit 5`,
  )

/** Audits the read if the incident has a caller's contact details. @throws DomainError NOT_FOUND */
export async function getIncidentDetail(ctx: Context, secrets: Secrets, id: string): Promise<contract.IncidentDetail> {
  const incident = await getVisibleIncident(ctx, id)
  const [{ contactSealed, ...row }, jurisdiction, assignments, timeline, similar, [desk]] = await Promise.all([
    ctx.get(sql<contract.Incident & { description: string; address: string; contactSealed: Buffer | null }>`
      select ${columns}, d.description, d.address, d.contact_sealed from ${tables} where i.id = ${id}`),
    findJurisdiction(ctx),
    listAssignments(ctx, id),
    ctx.query(sql<contract.TimelineEntry>`
      select id, kind, at, recorded_at, actor, summary, text, file_ids, changes from incidents.entry where incident_id = ${id} order by at, position`),
    incident.closedAt === null ? listSimilar(ctx, incident) : [],
    describeUnits(ctx, [incident.deskUnitId]),
  ])
  if (contactSealed !== null) ctx.audit({ operation: 'incidents.contact.read', county: ctx.post.node.county, subjectId: id, rows: 1 })
  const standing = standingOf(jurisdiction, incident)
  const { spot, mergedInto, reportId, caseId } = incident
  return {
    ...row,
    spot,
    commandPhone: desk?.phone ?? '',
    suggestedLevel: row.closedAt === null ? suggestLevel(row.casualties, row.level) : null,
    mergedInto,
    reportId,
    caseId,
    contact: contactSealed === null ? '' : secrets.open(contactSealed),
    assignments: assignments.map((assignment) => {
      const { unitId, unitName, isLead, task, state, sentAt, dueAt, escalation } = assignment
      const access = { updates: listAllowedUpdates(ctx, standing, assignment), isOwn: unitId === ctx.post.node.id }
      return { id: assignment.id, unitId, unitName, isLead, task, state, sentAt, dueAt, escalation, ...access }
    }),
    timeline,
    similar,
    steps: listAllowedSteps(standing, incident),
  }
}
