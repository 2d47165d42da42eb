/** The life of a broadcast: announcement, stream key, end, cut-off and replay. */
import { randomBytes } from 'node:crypto'
import { broadcastStates, type putBroadcast } from '#contract/media/live'
import type { BodyOf } from '#contract/operation'
import { holdAssets, releaseAssets } from '#modules/media/library'
import {
  addJob,
  assertState,
  checkIdempotency,
  type Context,
  domainError,
  hashOf,
  type Node,
  save,
  sql,
  type TableRow,
  update,
  validationError,
  holdFiles,
} from '#platform'
import { queueNotifications } from './notifications.ts'

export type BroadcastRow = Omit<TableRow<'live.broadcast'>, 'state'> & { state: (typeof broadcastStates)[number] }

const maxPlannedMilliseconds = 6 * 3_600_000
const lifecycle = { record: { zh: '该直播', en: 'this broadcast' }, states: broadcastStates.words }
const openStates: readonly BroadcastRow['state'][] = ['SCHEDULED', 'LIVE']

/** @throws DomainError WRONG_STATE once the broadcast is over */
export const assertOpen = ({ state }: BroadcastRow, zh: string, en: string): void =>
  assertState(lifecycle, { zh, en, from: openStates }, state)

/** @throws DomainError NOT_FOUND */
export const lockBroadcast = (ctx: Context, node: Node, id: string): Promise<BroadcastRow> =>
  ctx.get(sql<BroadcastRow>`select * from live.broadcast where id = ${id} and organisation_id = ${node.id} for no key update`)

function assertPlannedTimes(ctx: Context, { startsAt, endsAt }: Pick<BroadcastRow, 'startsAt' | 'endsAt'>): void {
  const length = Date.parse(endsAt) - Date.parse(startsAt)
  if (length <= 0 || length > maxPlannedMilliseconds)
    throw validationError(
      'INVALID',
      'body.endsAt',
      '结束时间须晚于开始时间，且不超过 6 小时。',
      'Choose an end within 6 hours after the start.',
    )
  if (Date.parse(endsAt) < ctx.now.getTime())
    throw validationError('INVALID', 'body.endsAt', '结束时间已过，请选择今后的时间。', 'The end has passed. Choose a later time.')
}

async function assertOwnPicture(ctx: Context, fileId: string): Promise<void> {
  const found = await ctx.find(sql`
    select from platform.file where id = ${fileId} and account_id = ${ctx.account.id} and media_type like 'image/%'`)
  if (found === undefined)
    throw validationError('INVALID', 'body.standbyFileId', '请上传 JPG 或 PNG 格式的图片。', 'Upload a picture in JPG or PNG format.')
}

/** Announces or changes a broadcast. @throws DomainError INVALID, NOT_FOUND, ID_TAKEN, STALE_VERSION, WRONG_STATE */
export async function saveBroadcast(
  ctx: Context,
  node: Node,
  id: string,
  { version, ...input }: BodyOf<typeof putBroadcast>,
): Promise<void> {
  const content = { ...input, startsAt: new Date(input.startsAt).toISOString(), endsAt: new Date(input.endsAt).toISOString() }
  const before = await ctx.find(sql<BroadcastRow>`select * from live.broadcast where id = ${id} for no key update`)
  if (checkIdempotency(before, { organisationId: node.id }, content, version) !== undefined) return
  if (before !== undefined) assertOpen(before, '修改', 'change it')
  if (before?.startsAt !== content.startsAt || before.endsAt !== content.endsAt) assertPlannedTimes(ctx, content)
  if (content.standbyFileId !== null && content.standbyFileId !== before?.standbyFileId) await assertOwnPicture(ctx, content.standbyFileId)
  if (before !== undefined)
    await ctx.query(sql`
      update live.broadcast set former_titles = former_titles || title, former_starts = former_starts || date_trunc('minute', starts_at)
      where id = ${id}`)
  await ctx.query(save('live.broadcast', before, { id }, content, { organisationId: node.id }))
  await holdFiles(ctx, 'live.broadcast', id, content.standbyFileId)
  if (before?.state !== 'LIVE' && before?.startsAt !== content.startsAt) await queueNotifications(ctx, id)
  ctx.happened('live.broadcast.saved', node, id)
}

/**
 * Replaces the stream key. It has 192 random bits, so a plain hash protects it.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function renewKey(ctx: Context, node: Node, id: string): Promise<{ streamKey: string; oldHash: Buffer | null }> {
  const before = await lockBroadcast(ctx, node, id)
  assertOpen(before, '生成推流码', 'create a stream key')
  const streamKey = randomBytes(24).toString('hex')
  await ctx.query(sql`update live.broadcast set stream_key_hash = ${hashOf(streamKey)} where id = ${id}`)
  ctx.happened('live.key.renewed', node, id)
  return { streamKey, oldHash: before.streamKeyHash }
}

/** Ends a live broadcast and queues its replay, or cancels one that has not started. Idempotent. @throws DomainError NOT_FOUND */
export async function end(ctx: Context, node: Node, id: string): Promise<void> {
  const { state, endsAt } = await lockBroadcast(ctx, node, id)
  if (!openStates.includes(state)) return
  await ctx.query(update('live.broadcast', { id }, { state: state === 'LIVE' ? 'ENDED' : 'CANCELLED', streamKeyHash: null }))
  if (state === 'LIVE') await addJob(ctx, 'live.importRecording', { id })
  else if (Date.parse(endsAt) > ctx.now.getTime()) await queueNotifications(ctx, id)
  ctx.happened('live.broadcast.ended', node, id)
}

/** Idempotent. @throws DomainError NOT_FOUND, WRONG_STATE unless the broadcast is live */
export async function cutOff(ctx: Context, node: Node, id: string, reason: string): Promise<void> {
  const { state } = await lockBroadcast(ctx, node, id)
  if (state === 'CUT_OFF') return
  assertState(lifecycle, { zh: '切断', en: 'cut it off', from: ['LIVE'] }, state)
  await ctx.query(update('live.broadcast', { id }, { state: 'CUT_OFF', cutOffReason: reason, isReplayShown: false, streamKeyHash: null }))
  await addJob(ctx, 'live.importRecording', { id })
  ctx.happened('live.broadcast.cutOff', node, id)
}

/** @throws DomainError NOT_FOUND, WRONG_STATE; INVALID if the recording is not playable in the media library */
export async function setReplayShown(ctx: Context, node: Node, id: string, isShown: boolean): Promise<void> {
  const { state, isReplayShown, replayAssetId } = await lockBroadcast(ctx, node, id)
  assertState(lifecycle, { zh: '设置回放', en: 'change the replay', from: ['ENDED'] }, state)
  if (isShown === isReplayShown) return
  if (!isShown) await releaseAssets(ctx, id)
  else if (replayAssetId !== null) await holdAssets(ctx, id, [replayAssetId], 'body.isShown')
  else throw domainError('WRONG_STATE', '回放正在生成，请稍后重试。', 'The replay is being prepared. Try again shortly.')
  await ctx.query(update('live.broadcast', { id }, { isReplayShown: isShown }))
  ctx.happened('live.replay.changed', node, id, { data: { isShown } })
}
