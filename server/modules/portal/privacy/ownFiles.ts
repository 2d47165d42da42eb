/** Lists the files that the caller uploaded as a private person. Source: 个人信息保护法 Art.45. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { listMyFiles } from '#contract/portal/privacy'
import { getTopOrganisation } from '#modules/directory/organisations'
import { type Context, listPage, sql } from '#platform'
import { getAttachedFiles } from '#procedures'
import { type Keys, listSubjectCases } from './erasurePlan.ts'
import { namesAnotherPerson } from './exportData.ts'
import { formRepliesHook } from './formReplies.ts'
import { listOwnEntries } from './memberCases.ts'
import { type DataSubject, getSubject } from './subject.ts'

type FilePage = ReturnsOf<typeof listMyFiles>

/** Lists the attachments of the person's own applications, form replies and remote contributions. */
async function listPersonalFileIds(ctx: Context, keys: Keys, subject: DataSubject): Promise<string[]> {
  const entries = (await listSubjectCases(ctx, keys, subject)).flatMap(({ detail }) => {
    const own = listOwnEntries(detail)
    return namesAnotherPerson(ctx, own) ? [] : own
  })
  const voiceNotes = await ctx.query(sql<{ fileId: string }>`
    select file_id from meetings.contribution where member_id = ${subject.memberId} and file_id is not null`)
  const ofReplies = (await ctx.hooks.find(formRepliesHook)?.listFileIds(ctx, keys, subject.accountId)) ?? []
  const attachments = [...entries.flatMap(({ answers }) => getAttachedFiles(answers)), ...voiceNotes]
  return [...attachments.map(({ fileId }) => fileId), ...ofReplies]
}

/** An upload does not record its post. So present and former staff get only the files that a personal record of theirs holds. */
export async function listOwnFiles(ctx: Context, keys: Keys, query: QueryOf<typeof listMyFiles>): Promise<FilePage> {
  const subject = await getSubject(ctx, ctx.account.id)
  const isPersonal = subject.isStaff ? sql`id = any(${await listPersonalFileIds(ctx, keys, subject)}::uuid[])` : sql`not of_office`
  const page = await listPage(ctx, query, {
    columns: sql<FilePage['items'][number]>`id, name, media_type, bytes, created_at`,
    from: sql`platform.file`,
    where: sql`account_id = ${subject.accountId} and ${isPersonal}`,
    order: sql`created_at desc, id`,
  })
  ctx.audit({ operation: listMyFiles.id, county: (await getTopOrganisation(ctx)).county, subjectId: subject.accountId, rows: 1 })
  return page
}
