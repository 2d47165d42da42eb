/** The queue and an incident's page. */
import type * as contract from '#contract/command/incidents'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { findJurisdiction, withinArea } from '#modules/command/jurisdictions'
import { buildAreaFilter } from '#modules/directory/areas'
import { placeName } from '#modules/directory/agencies'
import { type Context, listPage, matchesSearch, newestFirst, type RawBuilder, type Secrets, sql } from '#platform'
import { dayOf } from '#rules'
import { listAssignments } from './assignment.ts'
import { areaName, getVisibleIncident, incidentAreaName, severityRank, type StoredIncident } from './incident.ts'
import { listAllowedSteps, listAllowedUpdates, standingOf } from './permissions.ts'
import { casualtiesSql, isSituationReport, latestUpdateSql, suggestLevel } from './situation.ts'
import { figureConditions } from './statistics.ts'
import { describeUnits } from './units.ts'

const columns = sql<contract.Incident>`i.id, i.number, d.title, i.source, i.category, i.level, i.state, i.is_drill, i.area_code, ${incidentAreaName} as area_name,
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
  query: QueryOf<typeof contract.listIncidents>,
): Promise<ReturnsOf<typeof contract.listIncidents>> {
  const { view, figure, month = dayOf(ctx.now).slice(0, 7), fromMonth = month } = query
  const jurisdiction = await findJurisdiction(ctx)
  const views = {
    OPEN: sql`i.closed_at is null`,
    OVERDUE: sql`i.closed_at is null and i.due_at < ${ctx.now}`,
    TO_REVIEW: needsReview,
    ENDED: sql`i.closed_at is not null`,
    ALL: sql`true`,
  }
  const isByLevel = view === 'OPEN' || view === 'OVERDUE' || figure === 'open' || figure === 'overdue'
  const isInJurisdiction = jurisdiction === undefined ? sql`false` : withinArea(sql`i.area_code`, jurisdiction.code)
  return listPage(ctx, query, {
    columns,
    from: tables,
    where: sql`(i.unit_ids @> array[${ctx.post.node.id}::uuid] or ${isInJurisdiction}) and ${views[view]}`,
    filters: {
      reportId: (id) => sql`i.dedup_key = ${`REPORT ${id.toLowerCase()}`}`,
      figure: (name) => figureConditions(ctx, { from: fromMonth, until: month })[name],
      level: sql`i.level`,
      source: sql`i.source`,
      areaCode: (code) => buildAreaFilter(ctx, sql`i.area_code`, code, { isFigure: figure !== undefined }),
      q: (
        q,
      ) => sql`${matchesSearch({ names: [incidentAreaName], texts: [sql`i.number`, sql`d.title`, sql`d.address`, sql`d.description`] }, q)}
        or exists (select from incidents.entry e where ${isSituationReport} and ${matchesSearch({ texts: [sql`e.text`] }, q)})`,
    },
    order: [['integer', isByLevel ? severityRank : sql`0::int`], ...newestFirst(sql`i.received_at`, sql`i.id`)],
  })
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
