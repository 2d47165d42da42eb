/** What a sender does: save, send, correct, forward, withdraw and remind. A repeated request changes nothing. */
import type * as contract from '#contract/administration/announcements'
import type { BodyOf } from '#contract/operation'
import {
  assertState,
  checkIdempotency,
  type Context,
  domainError,
  hashOf,
  insert,
  save,
  sql,
  update,
  validationError,
  holdFiles,
} from '#platform'
import { dayOf } from '#rules'
import { attachFiles } from './attachments.ts'
import { assertAudienceInScope, assertHasRecipients } from './audience.ts'
import { startDelivery } from './delivery.ts'
import { selectRemindable } from './receipts.ts'
import { signAnnouncement } from './received.ts'
import { lifecycle, lockOriginal, selectAnnouncement, selectOwn } from './rows.ts'

const maxCorrections = 20

function assertDueNotBefore(dueOn: string | null, moment: Date): void {
  if (dueOn !== null && dueOn < dayOf(moment))
    throw validationError(
      'INVALID',
      'body.dueOn',
      '签收期限不能早于今天或定时发布的日期。',
      'The deadline cannot be before today or the scheduled day.',
    )
}

/** Saves a draft, schedules it or sends it. @throws DomainError INVALID, ID_TAKEN, STALE_VERSION, WRONG_STATE once it is sent */
export async function putAnnouncement(
  ctx: Context,
  id: string,
  { version, ...input }: BodyOf<typeof contract.putAnnouncement>,
): Promise<void> {
  const { node } = ctx.post
  const { isDraft, fileIds, ...content } = input
  const contentHash = hashOf(input)
  await lockOriginal(ctx, id, 'update')
  const before = await ctx.find(selectAnnouncement(id))
  if (checkIdempotency(before, { organisationId: node.id }, { contentHash }, version) !== undefined) return
  if (before !== undefined) assertState(lifecycle, { zh: '编辑', en: 'edit', from: ['DRAFT', 'SCHEDULED'] }, before.state)
  await assertAudienceInScope(ctx, input.audience)
  const sendAt = input.sendAt === null ? ctx.now : new Date(input.sendAt)
  if (!isDraft) {
    if (sendAt < ctx.now)
      throw validationError('INVALID', 'body.sendAt', '发布时间已过，请选择之后的时间。', 'This time has passed. Choose a later one.')
    assertDueNotBefore(input.dueOn, sendAt)
    await assertHasRecipients(ctx, input.audience)
  }
  const state = isDraft ? 'DRAFT' : input.sendAt === null ? 'SENT' : 'SCHEDULED'
  const files = await attachFiles(ctx, fileIds, before?.files ?? [])
  const row = {
    ...content,
    state,
    files,
    roles: input.audience.roles,
    sendAt: isDraft ? input.sendAt : sendAt,
    senderName: node.name,
    contentHash,
  }
  await ctx.query(save('announcements.announcement', before, { id }, row, { originalId: id, organisationId: node.id }))
  await holdFiles(ctx, 'announcements.announcement', id, files)
  if (state === 'SENT') await startDelivery(ctx, id, 'notice')
  ctx.happened(state === 'SENT' ? 'announcements.announcement.sent' : 'announcements.announcement.saved', node, id)
}

/** Deletes an unsent announcement, if it exists. @throws DomainError WRONG_STATE */
export async function removeAnnouncement(ctx: Context, id: string): Promise<void> {
  await lockOriginal(ctx, id, 'update')
  const before = await ctx.find(selectOwn(ctx, id))
  if (before === undefined) return
  assertState(lifecycle, { zh: '删除', en: 'delete', from: ['DRAFT', 'SCHEDULED'] }, before.state)
  await ctx.query(sql`delete from announcements.announcement where id = ${id}`)
  await holdFiles(ctx, 'announcements.announcement', id, null)
  ctx.happened('announcements.announcement.removed', ctx.post.node, id)
}

/** Replaces the content, also in all forwards. Signatures stay. @throws DomainError NOT_FOUND, INVALID, STALE_VERSION, WRONG_STATE */
export async function correctAnnouncement(ctx: Context, id: string, input: BodyOf<typeof contract.correctAnnouncement>): Promise<void> {
  const { version, note, fileIds, ...content } = input
  const contentHash = hashOf(input)
  await lockOriginal(ctx, id, 'update')
  const before = await ctx.get(selectOwn(ctx, id))
  if (checkIdempotency(before, {}, { contentHash }, version) !== undefined) return
  assertState(lifecycle, { zh: '更正', en: 'correct', from: ['SENT'] }, before.state)
  if (before.id !== before.originalId)
    throw domainError('WRONG_STATE', '转发的通知只能由发文单位更正。', 'Only the issuer can correct a forwarded announcement.')
  if (before.corrections.length >= maxCorrections)
    throw domainError(
      'WRONG_STATE',
      `最多更正 ${maxCorrections} 次，请撤回后重新发布。`,
      `The limit is ${maxCorrections} corrections. Withdraw it and send a new one.`,
    )
  if (content.dueOn !== before.dueOn) assertDueNotBefore(content.dueOn, ctx.now)
  const files = await attachFiles(ctx, fileIds, before.files)
  const corrections = [...before.corrections, { at: ctx.now.toISOString(), note }]
  await ctx.query(update('announcements.announcement', { id }, { ...content, files, corrections, contentHash }))
  await holdFiles(ctx, 'announcements.announcement', id, files)
  await startDelivery(ctx, id, 'correction')
  ctx.happened('announcements.announcement.corrected', ctx.post.node, id)
}

/** Passes a received announcement down, and signs for it. @throws DomainError NOT_FOUND, NOT_ALLOWED, INVALID, ID_TAKEN, WRONG_STATE */
export async function forwardAnnouncement(
  ctx: Context,
  originalId: string,
  id: string,
  input: BodyOf<typeof contract.forwardAnnouncement>,
): Promise<void> {
  const { node } = ctx.post
  const contentHash = hashOf([originalId, input])
  await lockOriginal(ctx, originalId, 'key share')
  if (checkIdempotency(await ctx.find(selectAnnouncement(id)), { organisationId: node.id }, { contentHash }) !== undefined) return
  await signAnnouncement(ctx, originalId, [ctx.post])
  if (!(await ctx.get(selectAnnouncement(originalId))).allowsForwarding)
    throw domainError('NOT_ALLOWED', '发文单位不允许转发该通知。', 'The issuer does not allow forwarding this announcement.')
  await assertAudienceInScope(ctx, input.audience)
  await assertHasRecipients(ctx, input.audience)
  const row = { id, originalId, organisationId: node.id, senderName: node.name, state: 'SENT', sendAt: ctx.now, contentHash }
  await ctx.query(insert('announcements.announcement', { ...row, ...input, roles: input.audience.roles }))
  await startDelivery(ctx, id, 'notice')
  ctx.happened('announcements.announcement.forwarded', node, id)
}

/** Withdraws an announcement, and each forward whose sender then has it from no other level. @throws DomainError NOT_FOUND, WRONG_STATE */
export async function withdrawAnnouncement(ctx: Context, id: string, reason: string): Promise<void> {
  await lockOriginal(ctx, id, 'update')
  const { state, originalId } = await ctx.get(selectOwn(ctx, id))
  if (state === 'WITHDRAWN') return
  assertState(lifecycle, { zh: '撤回', en: 'withdraw', from: ['SENT'] }, state)
  const withdraw = sql`
    update announcements.announcement f set state = 'WITHDRAWN', withdrawal_reason = ${reason}, withdrawn_at = ${ctx.now}, version = version + 1
    where f.original_id = ${originalId} and f.state = 'SENT'`
  let withdrawn = await ctx.query(sql<{ id: string }>`${withdraw} and (f.id = ${id} or f.original_id = ${id}) returning id`)
  // One round for each level below.
  while (withdrawn.length > 0) {
    withdrawn = await ctx.query(sql<{ id: string }>`${withdraw} and f.id <> f.original_id
      and f.organisation_id in (select organisation_id from announcements.recipient where announcement_id = any(${withdrawn.map((row) => row.id)}::uuid[]))
      and not exists (
        select from announcements.recipient r join announcements.announcement a on a.id = r.announcement_id
        where r.organisation_id = f.organisation_id and r.original_id = f.original_id and r.must_sign and a.state = 'SENT')
      returning id`)
  }
  await startDelivery(ctx, id, 'withdrawal')
  ctx.happened('announcements.announcement.withdrawn', ctx.post.node, id)
}

/** Reminds the organisations that have not signed. @returns how many @throws DomainError NOT_FOUND, WRONG_STATE */
export async function remindRecipients(ctx: Context, id: string): Promise<{ reminded: number }> {
  await lockOriginal(ctx, id, 'key share')
  const announcement = await ctx.get(selectOwn(ctx, id))
  assertState(lifecycle, { zh: '提醒签收', en: 'remind', from: ['SENT'] }, announcement.state)
  if ((await ctx.find(sql`select kind from announcements.delivery where announcement_id = ${id}`)) !== undefined)
    throw domainError(
      'WRONG_STATE',
      '通知或提醒正在发送，请稍后再试。',
      'The announcement or a reminder is still being delivered. Try again shortly.',
    )
  const { reminded } = await ctx.get(sql<{ reminded: number }>`select count(*)::int as reminded from (${selectRemindable(announcement)}) r`)
  if (reminded > 0) {
    await startDelivery(ctx, id, 'reminder')
    ctx.happened('announcements.reminder.sent', ctx.post.node, id, { rows: reminded })
  }
  return { reminded }
}
