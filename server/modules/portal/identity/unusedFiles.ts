/** The caller's uploads that no record holds. They count against the quota until they are deleted. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/portal/files'
import { type Context, deleteFiles, domainError, fileHoldsBackfill, isBackfillPendingSql, isHeldSql, listPage, sql } from '#platform'

type UnusedFiles = ReturnsOf<typeof contract.listUnusedFiles>

/** @throws DomainError WRONG_STATE after an upgrade or an import, while it is not known which files are used */
async function assertHoldsKnown(ctx: Context): Promise<void> {
  if ((await ctx.find(sql`select where ${isBackfillPendingSql(fileHoldsBackfill)}`)) === undefined) return
  throw domainError(
    'WRONG_STATE',
    '系统正在核对文件使用情况，请稍后再试。',
    'The system is checking which files are in use. Try again later.',
  )
}

/** Lists them by size, largest first. @throws DomainError WRONG_STATE */
export async function listUnusedFiles(ctx: Context, query: QueryOf<typeof contract.listUnusedFiles>): Promise<UnusedFiles> {
  await assertHoldsKnown(ctx)
  return listPage(ctx, query, {
    columns: sql`id, name, media_type, bytes, created_at, (sweep_after at time zone 'Asia/Shanghai')::date as deletes_on`,
    from: sql`platform.file f`,
    where: sql`account_id = ${ctx.account.id} and not ${isHeldSql}`,
    order: sql`bytes desc, id`,
    sorts: { name: ['text', sql`name`], bytes: ['integer', sql`bytes`], createdAt: ['moment', sql`created_at`] },
  })
}

/** Idempotent; another user's file counts as missing. @throws DomainError WRONG_STATE if a record holds the file */
export async function deleteUnusedFile(ctx: Context, fileId: string): Promise<void> {
  await assertHoldsKnown(ctx)
  const isOwn = sql`id = ${fileId} and account_id = ${ctx.account.id}`
  await deleteFiles(ctx, isOwn)
  if ((await ctx.find(sql`select from platform.file where ${isOwn}`)) !== undefined)
    throw domainError('WRONG_STATE', '该文件已用作附件，不能删除。', 'This file is attached to a record and cannot be deleted.')
}
