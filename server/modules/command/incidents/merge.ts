/** Merges a duplicate into another open incident. */
import { activeAssignmentStates, type Casualties } from '#contract/command/incidents'
import { advisoryLock, type Context, type Services, sql, validationError, addFileHolds, type RecordFiles } from '#platform'
import { listAssignments, syncWithAssignments } from './assignment.ts'
import type { StepContext } from './dispatch.ts'
import { addEntry, addReaders, changeIncident, isMoreSevere, lockIncident, type StoredIncident, withDuplicates } from './incident.ts'
import { announce, changePage, pageUnit } from './paging.ts'
import { announceWithCasualties, casualtiesSql, isFollowUp } from './situation.ts'

/** Merges run one at a time. Two that lock the same incidents in opposite order would otherwise deadlock. */
export const lockForMerge = (ctx: Context): Promise<unknown> => advisoryLock(ctx, 'merge incidents')

/** @throws DomainError INVALID */
async function lockTarget(ctx: Context, duplicate: StoredIncident, id: string): Promise<StoredIncident> {
  const refuse = (zh: string, en: string) => validationError('INVALID', 'body.intoId', zh, en)
  const isVisible = (await ctx.find(sql`select from incidents.visible where id = ${id} and id <> ${duplicate.id}`)) !== undefined
  const target = isVisible ? await lockIncident(ctx, id) : undefined
  if (target === undefined || target.closedAt !== null || target.caseId !== null)
    throw refuse('请选择另一件在办事件。', 'Choose another open incident.')
  if (target.isDrill !== duplicate.isDrill) throw refuse('演练不能与真实事件合并。', 'A drill cannot be merged with a real incident.')
  if (isMoreSevere(duplicate.level, target.level))
    throw refuse('本事件等级更高，请改为将对方并入本事件。', 'This incident has the higher level. Merge the other into it instead.')
  return target
}

/**
 * Moves the assignments that were made for a duplicate. Where a unit then has several active ones in an incident, the most advanced
 * carries the others. These keep their own state, for an undo.
 */
async function moveAssignments(ctx: Context, duplicateId: string, fromId: string, toId: string): Promise<void> {
  const states = sql`${activeAssignmentStates}::text[]`
  const isInEither = sql`incident_id in (${fromId}, ${toId})`
  // Joined rows are outside the unique index, so the move cannot conflict.
  await ctx.query(sql`update incidents.assignment set joined_to = id, is_lead = false where ${isInEither} and state = any(${states})`)
  await ctx.query(sql`
    update incidents.assignment set incident_id = ${toId}, merged_from = nullif(coalesce(merged_from, incident_id), ${toId}), is_lead = false
    where incident_id = ${fromId} and coalesce(merged_from, incident_id) = any(${withDuplicates(duplicateId)})`)
  await ctx.query(sql`
    update incidents.assignment s set joined_to = nullif((
      select c.id from incidents.assignment c where c.incident_id = s.incident_id and c.unit_id = s.unit_id
        and case when s.state = any(${states}) then c.state = any(${states}) else c.id = s.joined_to end
      order by array_position(${states}, c.state) desc, c.sent_at, c.id limit 1), s.id)
    where ${isInEither} and joined_to is not null`)
}

/** Copies the updates about a duplicate to a timeline that lacks them. */
async function copyUpdates(ctx: Context, duplicateId: string, fromId: string, toId: string): Promise<void> {
  const copies = await ctx.query(sql<RecordFiles>`
    insert into incidents.entry (id, incident_id, kind, at, recorded_at, actor, summary, text, file_ids, changes, about_ids)
    select gen_random_uuid(), ${toId}, kind, at, recorded_at, actor, summary, text, file_ids, changes - 'units', about_ids from incidents.entry e
    where incident_id = ${fromId} and about_ids && ${withDuplicates(duplicateId)} and ${isFollowUp} and not exists (
      select from incidents.entry c where c.incident_id = ${toId} and (c.recorded_at, c.text, c.about_ids) = (e.recorded_at, e.text, e.about_ids))
    order by position returning incident_id as record_id, file_ids`)
  await addFileHolds(ctx, 'incidents.entry', copies)
}

/**
 * The target gets the duplicate's description, tasks, updates and request for support, and all that arrives for it later. Both describe
 * the same victims, so each casualty count is the higher of the two.
 * @throws DomainError INVALID
 */
export async function merge({ ctx, services, incident: duplicate, log }: StepContext, intoId: string): Promise<void> {
  const target = await lockTarget(ctx, duplicate, intoId)
  const { text, casualties } = await ctx.get(sql<{ text: string; casualties: Casualties }>`
    select concat_ws(e'\n', title, nullif(address, ''), nullif(description, '')) as text,
      (select coalesce(jsonb_object_agg(n.key, n.value order by n.value), '{}') from incidents.incident i, jsonb_each(${casualtiesSql}) n
        where i.id in (${duplicate.id}, ${target.id})) as casualties
    from incidents.description where incident_id = ${duplicate.id}`)
  await moveAssignments(ctx, duplicate.id, duplicate.id, target.id)
  await copyUpdates(ctx, duplicate.id, duplicate.id, target.id)
  await changeIncident(ctx, duplicate, { state: 'MERGED', mergedInto: target.id, closedAt: ctx.now.toISOString(), dueAt: null })
  const merged = { zh: `并入事件${target.number}`, en: `Merged into ${target.number}` }
  await log({ summary: merged, changes: { state: 'MERGED' } })
  await announce(
    ctx,
    services,
    duplicate,
    changePage(duplicate, { zh: `已${merged.zh}，任务继续执行`, en: `${merged.en}. All tasks continue` }),
  )

  await addReaders(ctx, target, [...duplicate.unitIds, duplicate.deskUnitId])
  await changeIncident(ctx, target, {
    repeats: target.repeats + duplicate.repeats + 1,
    isSupportRequested: target.isSupportRequested || duplicate.isSupportRequested,
  })
  const units = Object.fromEntries((await listAssignments(ctx, target.id)).map(({ unitName, state }) => [unitName, state]))
  const summary = { zh: `合并重复件${duplicate.number}`, en: `Merged the duplicate ${duplicate.number}` }
  await addEntry(ctx, target, { kind: 'MERGE', summary, text, changes: { units, casualties }, aboutIds: [duplicate.id] })
  await syncWithAssignments(ctx, target)
  if (Object.keys(casualties).length > 0) await announceWithCasualties(ctx, services, target, { summary, text })
  else if (target.deskUnitId !== duplicate.deskUnitId) await pageUnit(ctx, services, target.deskUnitId, changePage(target, summary, text))
}

/** Undoes a merge: the duplicate's tasks and updates return to it, also from an incident that the target has since been merged into. */
export async function unmerge(ctx: Context, services: Services, duplicate: StoredIncident, targetId: string): Promise<void> {
  const target = await lockIncident(ctx, targetId)
  await moveAssignments(ctx, duplicate.id, target.id, duplicate.id)
  await copyUpdates(ctx, duplicate.id, target.id, duplicate.id)
  // They stay on the target's timeline, but no longer describe its situation.
  await ctx.query(sql`
    update incidents.entry set about_ids = '{}' where incident_id = ${target.id} and about_ids <> '{}' and about_ids <@ ${withDuplicates(duplicate.id)}`)
  await changeIncident(ctx, target, { repeats: Math.max(0, target.repeats - duplicate.repeats - 1) })
  const summary = { zh: `撤销合并${duplicate.number}`, en: `Undid the merge of ${duplicate.number}` }
  await addEntry(ctx, target, { kind: 'NOTE', summary })
  await syncWithAssignments(ctx, target)
  if (target.mergedInto !== null) await unmerge(ctx, services, duplicate, target.mergedInto)
  else if (target.closedAt === null) await announceWithCasualties(ctx, services, target, { summary })
}
