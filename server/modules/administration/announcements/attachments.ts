/** Attachments, which only the sender and the recipients can read. */
import { holds } from '#contract/roles'
import { assertOwnsFiles, type Context, DomainError, exemptFromQuota, sql } from '#platform'
import { selectReceived } from './received.ts'
import { type Announcement, selectAnnouncement } from './rows.ts'
import { senderMayReadSql } from './sent.ts'

type Attachment = Announcement['files'][number]

/** Describes the files to attach, in their order. @throws DomainError INVALID for a file that is neither the caller's nor in `attached` */
export async function attachFiles(ctx: Context, fileIds: readonly string[], attached: readonly Attachment[]): Promise<Attachment[]> {
  await assertOwnsFiles(
    ctx,
    fileIds,
    attached.map(({ fileId }) => fileId),
  )
  await exemptFromQuota(ctx, fileIds)
  return ctx.query(sql<Attachment>`
    select id as file_id, name, media_type from platform.file where id = any(${fileIds}::uuid[]) order by array_position(${fileIds}::uuid[], id)`)
}

/** @param id an original or a forward @throws DomainError NOT_FOUND, also for a caller who may not read it */
export async function getAttachment(ctx: Context, id: string, fileId: string): Promise<Attachment> {
  const { posts } = ctx.account
  const officeIds = posts.filter(({ role }) => holds(role, 'send:announcement')).map(({ node }) => node.id)
  const { originalId } = await ctx.get(sql<{ originalId: string }>`
    select original_id from announcements.announcement a
    where a.id = ${id} and ((a.organisation_id = any(${officeIds}::uuid[]) and ${senderMayReadSql})
      or exists (select from (${selectReceived(posts, id)}) received where received.withdrawal_reason is null))`)
  const file = (await ctx.get(selectAnnouncement(originalId))).files.find((each) => each.fileId === fileId.toLowerCase())
  if (file === undefined) throw new DomainError('NOT_FOUND')
  return file
}
