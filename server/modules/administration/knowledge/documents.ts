/** Stores and reads documents. A local answer is a document with one passage, whose title is the question. */
import type {
  KnowledgeArticle,
  KnowledgeDocument,
  KnowledgeRow,
  listKnowledgeDocuments,
  putKnowledgeDocument,
} from '#contract/administration/knowledge'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { isAgency } from '#contract/roles'
import { placeName } from '#modules/directory/agencies'
import {
  advisoryLock,
  checkIdempotency,
  type Context,
  DomainError,
  domainError,
  hashOf,
  insert,
  listPage,
  newestFirst,
  type Node,
  type RawBuilder,
  save,
  sql,
  update,
  validationError,
} from '#platform'
import { canEditSql, canRestoreSql, isInForceSql, loadReadCondition, stateSql } from './access.ts'

const columns = (ctx: Context): RawBuilder<KnowledgeRow> => sql`
  d.id, d.kind, d.title, d.document_no, d.audience, d.effective_from, d.effective_until, d.version,
  ${placeName(sql`d.organisation_id`)} as issuer_name, ${stateSql} as state, ${canEditSql(ctx)} as can_edit`

/** A branch of a provincial unit has the province's code, but does not speak for the province. */
const publicCountyOf = (node: Node): string | null =>
  !node.county.endsWith('00') || node.parentId === null || isAgency(node) || ['LOCAL_COMMITTEE', 'ORG_DEPT'].includes(node.kind)
    ? node.county
    : null

/** Call it after the write. Numbers that differ only in brackets, width or spaces are the same. */
async function checkDocumentNoUnique(ctx: Context, id: string): Promise<void> {
  await advisoryLock(ctx, 'knowledge document numbers')
  const duplicate = await ctx.find(sql<{ title: string }>`
    select other.title from knowledge.document d join knowledge.document other using (organisation_id)
    where d.id = ${id} and other.id <> d.id and not d.is_withdrawn and not other.is_withdrawn
      and platform.search_text(other.document_no) = nullif(platform.search_text(d.document_no), '') limit 1`)
  if (duplicate !== undefined)
    throw validationError(
      'INVALID',
      'body.documentNo',
      `该文号已用于“${duplicate.title}”。请核对文号，或先撤回该文件。`,
      `“${duplicate.title}” already has this document number. Check the number, or withdraw that document first.`,
    )
}

/** Creates a document of the caller's office, or replaces one. @throws DomainError ENDED, ID_TAKEN, INVALID, NOT_FOUND, STALE_VERSION */
export async function putDocument(ctx: Context, id: string, { version, ...content }: BodyOf<typeof putKnowledgeDocument>): Promise<void> {
  const { node } = ctx.post
  if (node.ended) throw new DomainError('ENDED')
  const { articles, ...details } = content
  const contentHash = hashOf(content)
  const before = await ctx.find(sql<Pick<KnowledgeRow, 'kind' | 'canEdit' | 'version'> & { contentHash: Buffer }>`
    select kind, content_hash, version, ${canEditSql(ctx)} as can_edit from knowledge.document d where id = ${id} for update`)
  if (checkIdempotency(before, { canEdit: true, kind: content.kind }, { contentHash }, version) !== undefined) return
  const issuer = { organisationId: node.id, publicCounty: publicCountyOf(node) }
  const shortTitle = /关于印发 ?《([^《》]+)》 ?的通知$/.exec(content.title)?.[1] ?? content.title
  const passages = articles.map((article, n) => ({
    ...article,
    documentId: id,
    number: n + 1,
    title: [...(n === 0 ? [content.title, content.documentNo] : [shortTitle]), article.label].filter(Boolean).join(' '),
  }))
  await ctx.query(save('knowledge.document', before, { id }, { ...details, contentHash }, issuer))
  await ctx.query(sql`delete from knowledge.passage where document_id = ${id}`)
  await ctx.query(insert('knowledge.passage', passages))
  await checkDocumentNoUnique(ctx, id)
  ctx.happened('knowledge.document.saved', node, id)
}

/** Withdraws or restores a document. A superior's withdrawal replaces a lower office's. @throws DomainError INVALID, NOT_FOUND, WRONG_STATE */
export async function putWithdrawal(ctx: Context, id: string, isWithdrawn: boolean): Promise<void> {
  const before = await ctx.get(sql<{ isWithdrawn: boolean; withdrawnBy: string | null; officeName: string; canRestore: boolean }>`
    select is_withdrawn, withdrawn_by, ${placeName(sql`d.withdrawn_by`)} as office_name, ${canRestoreSql(ctx)} as can_restore
    from knowledge.document d where id = ${id} and ${canEditSql(ctx)} for update`)
  if (before.isWithdrawn && !before.canRestore) {
    if (isWithdrawn) return
    throw domainError(
      'WRONG_STATE',
      `该内容由${before.officeName}撤回，请联系该单位或其上级恢复发布。`,
      `${before.officeName} withdrew this. Ask that office or its superior to restore it.`,
    )
  }
  const withdrawnBy = isWithdrawn ? ctx.post.node.id : null
  if (before.isWithdrawn === isWithdrawn && before.withdrawnBy === withdrawnBy) return
  await ctx.query(update('knowledge.document', { id }, { isWithdrawn, withdrawnBy }))
  await checkDocumentNoUnique(ctx, id)
  ctx.happened(isWithdrawn ? 'knowledge.document.withdrawn' : 'knowledge.document.restored', ctx.post.node, id)
}

/** Gets a document with its articles. A link to a public one opens in any county. @throws DomainError NOT_FOUND */
export async function getDocument(ctx: Context, id: string): Promise<KnowledgeDocument> {
  const row = await ctx.get(sql<KnowledgeRow>`
    select ${columns(ctx)} from knowledge.document d
    where d.id = ${id} and (d.audience = 'PUBLIC' and ${isInForceSql} or ${await loadReadCondition(ctx)} or ${canEditSql(ctx)})`)
  const articles = await ctx.query(
    sql<KnowledgeArticle>`select label, text from knowledge.passage where document_id = ${id} order by number`,
  )
  return { ...row, articles }
}

/** Lists the documents that the caller may read or edit, newest first. */
export const listDocuments = async (
  ctx: Context,
  query: QueryOf<typeof listKnowledgeDocuments>,
): Promise<ReturnsOf<typeof listKnowledgeDocuments>> =>
  listPage(ctx, query, {
    columns: columns(ctx),
    from: sql`knowledge.document d`,
    where: sql`${await loadReadCondition(ctx, query.county)} or ${canEditSql(ctx)}`,
    filters: { kind: sql`d.kind`, state: stateSql },
    search: { texts: [sql`d.title`, sql`d.document_no`] },
    order: newestFirst(sql`d.created_at`, sql`d.id`),
    sorts: { title: ['text', sql`d.title`], documentNo: ['text', sql`d.document_no`], effectiveFrom: ['day', sql`d.effective_from`] },
  })
