/** Review comments (审片意见) at a time mark. Only editors and reviewers see them. */
import type * as contract from '#contract/media/library'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { checkIdempotency, type Context, domainError, insert, type Node, Scope, sql, type TableRow, validationError } from '#platform'
import type { AssetRecord } from './access.ts'

type Comment = ReturnsOf<typeof contract.putAssetComment>
type CommentRecord = TableRow<'library.comment'>

const maxCommentsPerAsset = 500

const serialize = (ctx: Context, { id, atSeconds, text, authorName, accountId, createdAt }: CommentRecord): Comment => ({
  id,
  atSeconds,
  text,
  authorName,
  isMine: accountId === ctx.account.id,
  createdAt,
})

const getAsset = (ctx: Context, node: Node, id: string): Promise<AssetRecord> =>
  ctx.get(sql<AssetRecord>`select * from library.asset where id = ${id} and ${new Scope(node.path).covers(sql`path`)}`)

/** Lists an asset's comments in playing order. One about a part that was cut shows at the start or the end. @throws DomainError NOT_FOUND */
export async function listComments(ctx: Context, node: Node, assetId: string): Promise<Comment[]> {
  const { durationSeconds } = await getAsset(ctx, node, assetId)
  const rows = await ctx.query(
    sql<CommentRecord>`select * from library.comment where asset_id = ${assetId} order by at_seconds, created_at`,
  )
  return rows.map((row) => serialize(ctx, { ...row, atSeconds: Math.min(Math.max(row.atSeconds, 0), (durationSeconds ?? Infinity) + 1) }))
}

/** @throws DomainError NOT_FOUND, ID_TAKEN, WRONG_STATE, INVALID */
export async function putComment(
  ctx: Context,
  node: Node,
  { assetId, commentId: id }: { assetId: string; commentId: string },
  body: BodyOf<typeof contract.putAssetComment>,
): Promise<Comment> {
  const { path, durationSeconds } = await getAsset(ctx, node, assetId)
  const stored = sql<CommentRecord>`select * from library.comment where id = ${id}`
  const { id: accountId, name: authorName } = ctx.account
  if (checkIdempotency(await ctx.find(stored), { assetId, accountId }, body) === undefined) {
    if (body.atSeconds > (durationSeconds ?? 0) + 1)
      throw validationError(
        'INVALID',
        'body.atSeconds',
        '时间点超过了片长，请重新选择。',
        'The time mark is beyond the end. Select another.',
      )
    if ((await listComments(ctx, node, assetId)).length >= maxCommentsPerAsset)
      throw domainError(
        'WRONG_STATE',
        '审片意见已达上限，请先删除已处理的意见。',
        'There are too many comments. Delete those that are resolved.',
      )
    await ctx.query(insert('library.comment', { id, assetId, path, accountId, authorName, ...body }))
    ctx.happened('library.comment.changed', node, assetId)
  }
  return serialize(ctx, await ctx.get(stored))
}

/** Deletes one of the caller's own comments, if it still exists. @throws DomainError NOT_FOUND if the asset does not */
export async function deleteComment(
  ctx: Context,
  node: Node,
  { assetId, commentId }: { assetId: string; commentId: string },
): Promise<void> {
  await getAsset(ctx, node, assetId)
  await ctx.query(sql`delete from library.comment where id = ${commentId} and asset_id = ${assetId} and account_id = ${ctx.account.id}`)
  ctx.happened('library.comment.changed', node, assetId)
}
