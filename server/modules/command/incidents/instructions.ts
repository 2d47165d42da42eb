/** Instructions (督办): sending, replying and withdrawing. */
import type { ActionTarget } from '#contract/command/alarms'
import type * as contract from '#contract/command/instructions'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { findJurisdiction, withinArea } from '#modules/command/jurisdictions'
import { placeName } from '#modules/directory/agencies'
import {
  advisoryLock,
  type Context,
  domainError,
  DomainError,
  insert,
  listPage,
  type LocalizedText,
  newestFirst,
  notifyAll,
  rateLimit,
  type RowSource,
  selectFrom,
  type Services,
  sql,
  type TableRow,
  update,
  validationError,
} from '#platform'
import { actorOf, addEntry, addReaders, lockCurrent, severityRank, type StoredIncident, withDuplicates } from './incident.ts'
import { pageUnit } from './paging.ts'
import { selectIncidents } from './read.ts'
import { resolveTarget } from './targets.ts'
import { describeUnits, findUnit } from './units.ts'

type Stored = TableRow<'incidents.instruction'>

const maxDays = 366
/** Per sender and hour. Each sends text messages. */
const maxPerHour = 200

const instructionRows = (ctx: Context): RowSource<contract.Instruction> => ({
  columns: sql`id, target_kind, target_id, subject, ${placeName(sql`n.unit_id`)} as unit_name, sender, text, sent_at, due_at, state, reply, replied_by, replied_at,
    state = 'OPEN' and unit_id = ${ctx.post.node.id} as may_reply, state = 'OPEN' and sender_unit_id = ${ctx.post.node.id} as may_withdraw`,
  from: sql`incidents.instruction n`,
})

export function listInstructions(
  ctx: Context,
  query: QueryOf<typeof contract.listInstructions>,
): Promise<ReturnsOf<typeof contract.listInstructions>> {
  const { id } = ctx.post.node
  return listPage(ctx, query, {
    ...instructionRows(ctx),
    where: sql`${query.box !== 'SENT'} and unit_id = ${id} or ${query.box !== 'RECEIVED'} and sender_unit_id = ${id}`,
    filters: { state: sql`state` },
    search: { names: [sql`sender`, placeName(sql`n.unit_id`)], texts: [sql`subject`, sql`text`] },
    order: newestFirst(sql`sent_at`, sql`id`),
    sorts: { unitName: ['text', placeName(sql`n.unit_id`)], dueAt: ['moment', sql`due_at`], sender: ['text', sql`sender`] },
  })
}

/** @throws DomainError NOT_FOUND */
export async function describeTarget(ctx: Context, target: ActionTarget): Promise<ReturnsOf<typeof contract.getActionTarget>> {
  const { unitIds, ...resolved } = await resolveTarget(ctx, target)
  const { kind, id } = target
  const unit = kind === 'UNIT' ? await findUnit(ctx, id) : undefined
  const area = unit && (await findJurisdiction(ctx, unit))
  const isRelated = unit
    ? sql`(${id} = any(i.unit_ids) or ${area ? withinArea(sql`i.area_code`, area.code) : sql`false`})`
    : sql`i.dedup_key = ${`${kind} ${id.toLowerCase()}`}`
  const [units, incidents, instructions] = await Promise.all([
    describeUnits(ctx, unitIds),
    selectIncidents(ctx, sql`i.closed_at is null and ${isRelated} order by ${severityRank}, i.received_at desc limit 20`),
    ctx.query(
      selectFrom(
        instructionRows(ctx),
        sql`(target_id = any(${withDuplicates(id)}) or unit_id = ${id}) order by sent_at desc, id desc limit 20`,
      ),
    ),
  ])
  return { ...resolved, units, incidents, instructions }
}

/** An instruction about an incident is part of its timeline. */
async function noteOnIncident(ctx: Context, { targetKind, targetId, unitId }: Stored, summary: LocalizedText, text: string): Promise<void> {
  if (targetKind !== 'INCIDENT') return
  const incident = await lockCurrent(ctx, targetId)
  await addReaders(ctx, incident, [unitId])
  await addEntry(ctx, incident, { kind: 'NOTE', summary, text })
}

/** Pages the unit that must reply. */
export const pageAddressee = (ctx: Context, services: Services, { id, unitId, sender, text }: Stored): Promise<void> =>
  pageUnit(ctx, services, unitId, {
    title: { zh: `${sender}发来督办`, en: `Instruction from ${sender}` },
    body: { zh: text, en: text },
    href: '/instructions',
    once: `incidents.instructed:${id}`,
    smsName: '督办事项',
  })

/** @throws DomainError NOT_FOUND, INVALID, ID_TAKEN, TOO_MANY_ATTEMPTS */
export async function sendInstruction(
  ctx: Context,
  services: Services,
  id: string,
  input: BodyOf<typeof contract.putInstruction>,
): Promise<void> {
  const { target, text, dueAt } = input
  const unitId = input.unitId.toLowerCase()
  await advisoryLock(ctx, `instruction ${id}`)
  const before = await ctx.find(sql<Stored>`select * from incidents.instruction where id = ${id}`)
  if (before?.text === text && before.unitId === unitId) return
  if (before !== undefined) throw new DomainError('ID_TAKEN')
  const { title, unitIds } = await resolveTarget(ctx, target)
  if (!unitIds.includes(unitId))
    throw validationError('INVALID', 'body.unitId', '请从列表中选择下级单位。', 'Choose one of the listed lower units.')
  const days = (Date.parse(dueAt) - ctx.now.getTime()) / 86_400_000
  if (days <= 0 || days > maxDays)
    throw validationError(
      'INVALID',
      'body.dueAt',
      '反馈期限须晚于当前时间，且在一年以内。',
      'The deadline must be in the future, within a year.',
    )
  const [unit] = await describeUnits(ctx, [unitId])
  if (unit?.isReachable !== true)
    throw validationError(
      'INVALID',
      'body.unitId',
      '该单位暂无人开通账号，请电话联系或改选其上级单位。',
      'Nobody at this unit has an account. Phone it, or choose the unit above.',
    )
  await rateLimit(ctx, 'instruction', services.secrets.passing('account', ctx.account.id), maxPerHour, 3600)
  const from = { senderUnitId: ctx.post.node.id, senderAccountId: ctx.account.id, sender: actorOf(ctx), sentAt: ctx.now }
  const row = { id, targetKind: target.kind, targetId: target.id, subject: title, unitId, text, dueAt, state: 'OPEN', ...from }
  const stored = await ctx.get(sql<Stored>`${insert('incidents.instruction', row)} returning *`)
  await noteOnIncident(ctx, stored, { zh: `督办${unit.name}`, en: `Instruction to ${unit.name}` }, text)
  await pageAddressee(ctx, services, stored)
  ctx.happened('incidents.instruction.sent', ctx.post.node, id, { person: null })
}

/** @throws DomainError NOT_FOUND; WRONG_STATE if it was withdrawn or a colleague has replied */
export async function replyTo(ctx: Context, id: string, text: string): Promise<void> {
  const stored = await ctx.get(
    sql<Stored>`select * from incidents.instruction where id = ${id} and unit_id = ${ctx.post.node.id} for update`,
  )
  if (stored.reply === text) return
  if (stored.state === 'WITHDRAWN') throw domainError('WRONG_STATE', '该督办已撤回，无需反馈。', 'This instruction was withdrawn.')
  if (stored.state === 'REPLIED')
    throw domainError('WRONG_STATE', `${stored.repliedBy}已反馈该督办。`, `${stored.repliedBy} has already replied.`)
  await ctx.query(
    update('incidents.instruction', { id }, { state: 'REPLIED', reply: text, repliedBy: ctx.account.name, repliedAt: ctx.now }),
  )
  const title = { zh: `${ctx.post.node.name}反馈督办`, en: `${ctx.post.node.name} replied to an instruction` }
  await noteOnIncident(ctx, stored, title, text)
  await notifyAll(ctx, [stored.senderAccountId], {
    kind: 'incidents.replied',
    title,
    body: { zh: text, en: text },
    because: { zh: '您发出了该督办。', en: 'You sent this instruction.' },
    href: '/instructions',
    once: `incidents.replied:${id}`,
  })
  ctx.happened('incidents.instruction.replied', ctx.post.node, id, { person: null })
}

/** @throws DomainError NOT_FOUND; WRONG_STATE once it has a reply */
export async function withdraw(ctx: Context, services: Services, id: string): Promise<void> {
  const stored = await ctx.get(
    sql<Stored>`select * from incidents.instruction where id = ${id} and sender_unit_id = ${ctx.post.node.id} for update`,
  )
  if (stored.state === 'WITHDRAWN') return
  if (stored.state === 'REPLIED')
    throw domainError('WRONG_STATE', '该督办已有反馈，不能撤回。', 'This instruction has a reply and cannot be withdrawn.')
  await markWithdrawn(ctx, services, stored, { zh: '撤回督办', en: 'Instruction withdrawn' })
}

/**
 * Withdraws the open instructions about an ended incident and its duplicates: all after a dismissal, and the commander's own after a
 * closing. Closing does not answer another level's instruction. The senders hear of the ending through `announce`.
 */
export async function withdrawForEnded(ctx: Context, services: Services, { id, state, deskUnitId }: StoredIncident): Promise<void> {
  // A reply locks its instruction before the incident, so waiting for it would deadlock.
  const open = await ctx.query(sql<Stored>`
    select * from incidents.instruction where target_id = any(${withDuplicates(id)}) and state = 'OPEN'
      and (${state === 'DISMISSED'} or sender_unit_id in (${deskUnitId}, ${ctx.caller.post?.node.id ?? null}))
    order by sent_at for update skip locked`)
  for (const stored of open)
    await markWithdrawn(ctx, services, stored, {
      zh: '事件已结束，督办自动撤回',
      en: 'Instruction withdrawn because the incident has ended',
    })
}

async function markWithdrawn(ctx: Context, services: Services, stored: Stored, summary: LocalizedText): Promise<void> {
  const { id } = stored
  await ctx.query(update('incidents.instruction', { id }, { state: 'WITHDRAWN' }))
  await noteOnIncident(ctx, stored, summary, stored.text)
  await pageUnit(ctx, services, stored.unitId, {
    title: { zh: '督办已撤回，无需反馈', en: 'Instruction withdrawn. No reply is needed' },
    body: { zh: stored.text, en: stored.text },
    href: '/instructions',
    once: `incidents.withdrawn:${id}`,
    smsName: '督办撤回通知',
  })
  if (ctx.caller.post !== null) ctx.happened('incidents.instruction.withdrawn', ctx.post.node, id, { person: null })
}
