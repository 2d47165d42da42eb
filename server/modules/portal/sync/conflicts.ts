/** Conflicts between concurrent edits. Both values are stored and the recorder chooses one, so no edit is silently lost. */
import { randomUUID } from 'node:crypto'
import { recordKeepers } from '#contract/roles'
import type { z } from 'zod'
import { putAttendance } from '#contract/party-life/attendance'
import type { Gathering } from '#contract/party-life/meetings'
import { type Conflict, documents, nameOfField } from '#contract/portal/sync'
import { operations } from '#contract'
import { getGatheringSummaries } from '#modules/party-life/meetings'
import { findNode } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, listPostHolders, type Node, type Services, sql, notifyAll, holdFiles } from '#platform'
import { mergeField } from '#contract/portal/merge'
import type { IncomingCommand } from './incomingCommand.ts'

type ConflictView = z.output<typeof Conflict>

/** Stores a conflict with both values, and notifies the users who can resolve it. */
export async function recordConflict(
  ctx: Context,
  command: IncomingCommand,
  { field, mine, theirs }: { field: string; mine: unknown; theirs: unknown },
): Promise<void> {
  const { id: actId, operation, caller, act } = command
  const { organisationId = '', gatheringId = '' } = act.params
  const node = await findNode(ctx, organisationId)
  if (node === undefined || caller.account === null) throw new DomainError('NOT_FOUND')
  const { county, path } = node
  if (field === 'attendance' && (await updateOpenAttendanceConflict(ctx, county, command, mine))) return
  const id = randomUUID()
  await ctx.query(sql`
    insert into sync.conflict (county, id, organisation_id, path, gathering_id, act_id, account_id, by_name, operation, field, mine, theirs,
      device_at, received_at)
    values (${county}, ${id}, ${organisationId}, ${path}, ${gatheringId}, ${actId}, ${caller.account.id}, ${caller.account.name},
      ${operation.id}, ${field}, ${JSON.stringify(mine ?? null)}::jsonb, ${JSON.stringify(theirs ?? null)}::jsonb, ${act.deviceAt}, ${ctx.now})`)
  await holdFiles(ctx, 'sync.conflict', id, [mine, theirs])
  await notifyRecorders(ctx, node, { id, gatheringId, field, byName: caller.account.name })
  ctx.emit({ type: 'sync.conflict.found', county, nodeId: node.id, path, subjectId: id, data: { gatheringId, field } }, caller)
  ctx.audit({ operation: 'sync.putAct', county, subjectId: gatheringId, rows: 1 }, caller)
}

/**
 * Updates the member's open attendance conflict with their newer value, without a second notification.
 * @returns true if there was an open conflict
 */
async function updateOpenAttendanceConflict(
  ctx: Context,
  county: string,
  { id: actId, caller, act }: IncomingCommand,
  mine: unknown,
): Promise<boolean> {
  const waiting = await ctx.query(sql`
    update sync.conflict set mine = ${JSON.stringify(mine)}::jsonb, act_id = ${actId}, device_at = ${act.deviceAt}
    where county = ${county} and gathering_id = ${act.params['gatheringId']} and account_id = ${caller.account?.id}
      and field = 'attendance' and settled_at is null returning id`)
  return waiting.length > 0
}

async function notifyRecorders(ctx: Context, node: Node, conflict: { id: string; gatheringId: string; field: string; byName: string }) {
  const { id, gatheringId, field, byName } = conflict
  const title = (await getGatheringSummaries(ctx, [{ county: node.county, gatheringId }])).get(gatheringId)?.title ?? ''
  const name = nameOfField(field)
  const recipients = await listPostHolders(ctx, node.id, recordKeepers)
  await notifyAll(ctx, recipients, {
    kind: 'sync.conflict',
    title: { zh: `请核对：${title}`, en: `Review needed: ${title}` },
    body: {
      zh: `${byName}离线填写的“${name.zh}”与平台记录不一致。`,
      en: `${byName}’s offline edit to the ${name.en} conflicts with the saved version.`,
    },
    because: { zh: '您负责本组织的会议管理。', en: 'You manage this organisation’s meetings.' },
    href: `/conflicts/${node.id}`,
    once: `sync.conflict:${id}`,
  })
}

interface ConflictRow extends Omit<ConflictView, 'recordTitle' | 'fieldName'> {
  operation: string
}

const columns = sql`id, organisation_id, gathering_id as "recordId", field, mine, theirs, by_name, device_at, received_at`

type GatheringView = z.output<typeof Gathering>

/**
 * Reads a conflict's record as it is now, because it may have changed again. Undefined for an attendance mark.
 * @param loaded the gatherings that were already read, by id
 */
async function findCurrent(ctx: Context, perform: Services['perform'], row: ConflictRow, loaded = new Map<string, GatheringView>()) {
  const document = documents[row.operation]
  if (document === undefined) return undefined
  const params = { organisationId: row.organisationId, [document.named]: row.recordId }
  const gathering = loaded.get(row.recordId) ?? ((await perform(ctx, document.read, ctx.caller, { params })) as GatheringView)
  loaded.set(row.recordId, gathering)
  const content = document.content(gathering)
  const theirs = content[row.field]
  const mine = mergeField(row.field, [row.theirs, row.mine, theirs], 'mine')
  return { params, content, mine, theirs, version: gathering.version }
}

/** Lists up to 200 open conflicts of an organisation, oldest first. */
export async function listConflicts(ctx: Context, perform: Services['perform'], node: Node): Promise<{ items: ConflictView[] }> {
  const rows = await ctx.query(sql<ConflictRow>`
    select ${columns}, operation from sync.conflict where county = ${node.county} and organisation_id = ${node.id} and settled_at is null
    order by received_at, id limit 200`)
  const about = await getGatheringSummaries(
    ctx,
    rows.map(({ recordId: gatheringId }) => ({ county: node.county, gatheringId })),
  )
  const items: ConflictView[] = []
  const loaded = new Map<string, GatheringView>()
  for (const row of rows) {
    const { operation: _operation, ...conflict } = row
    const current = await findCurrent(ctx, perform, row, loaded)
    items.push({
      ...conflict,
      ...(current && { mine: current.mine, theirs: current.theirs, version: current.version }),
      recordTitle: about.get(row.recordId)?.title ?? '',
      fieldName: nameOfField(row.field),
    })
  }
  return { items }
}

/**
 * Resolves a conflict. THEIRS keeps the stored value; MINE writes the offline value as the resolving user. Idempotent.
 * @throws DomainError STALE_VERSION if MINE would replace a later value than that of `version`
 */
export async function settleConflict(
  ctx: Context,
  perform: Services['perform'],
  node: Node,
  conflictId: string,
  keep: 'MINE' | 'THEIRS',
  version?: number,
): Promise<void> {
  const { county, id: nodeId, path } = node
  const row = await ctx.get(sql<ConflictRow & { kept: string | null }>`
    select ${columns}, operation, kept from sync.conflict
    where county = ${county} and id = ${conflictId} and organisation_id = ${nodeId} for update`)
  if (row.kept === keep) return
  if (row.kept !== null) {
    throw domainError(
      'WRONG_STATE',
      '该冲突已由他人处理。如需调整，请直接修改会议记录。',
      'This conflict is already resolved. Edit the minutes to make further changes.',
    )
  }
  if (keep === 'MINE') await applyOfflineValue(ctx, perform, row, version)
  await ctx.query(sql`
    update sync.conflict set settled_at = ${ctx.now}, settled_by = ${ctx.account.id}, kept = ${keep} where county = ${county} and id = ${conflictId}`)
  ctx.emit({ type: 'sync.conflict.settled', county, nodeId, path, subjectId: conflictId, data: { gatheringId: row.recordId, keep } })
  ctx.audit({ operation: 'sync.settleConflict', county, subjectId: row.recordId, rows: 1 })
}

async function applyOfflineValue(ctx: Context, perform: Services['perform'], row: ConflictRow, version: number | undefined): Promise<void> {
  if (row.field === 'attendance') {
    const { memberId, state, leaveReason, deviceAt } = row.mine as Record<string, unknown>
    const params = { organisationId: row.organisationId, gatheringId: row.recordId }
    await perform(ctx, putAttendance, ctx.caller, { params, body: { rows: [{ memberId, state, leaveReason, deviceAt }] } })
    return
  }
  const [operation, current] = [operations.find(({ id }) => id === row.operation), await findCurrent(ctx, perform, row)]
  if (current === undefined || operation === undefined) throw new Error(`${row.operation} is not a mergeable document`)
  const body = { ...current.content, [row.field]: current.mine, version: version ?? current.version }
  await perform(ctx, operation, ctx.caller, { params: current.params, body })
}
