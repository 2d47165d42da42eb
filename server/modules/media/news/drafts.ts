/** Drafts: the working copy of each article, and its frozen revisions. */
import { isDeepStrictEqual } from 'node:util'
import { documentFiles } from '#contract/media/document'
import { articleStatuses } from '#contract/media/newsEditing'
import type * as contract from '#contract/media/newsEditing'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { isAgency } from '#contract/roles'
import { findStaffingNotice, readCaseUnrestricted } from '#modules/core/cases'
import { nameOf } from '#modules/directory/organisations'
import {
  advisoryLock,
  type Context,
  DomainError,
  domainError,
  holdFiles,
  listPage,
  newestFirst,
  type Node,
  save,
  Scope,
  type Services,
  sql,
  validationError,
} from '#platform'
import type { Member } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { getChannel, ownChannelName, toChannel } from './channels.ts'
import { type Content, fileIdsOf, textAnswer } from './content.ts'

type Draft = ReturnsOf<typeof contract.getDraft>
type DraftRow = ReturnsOf<typeof contract.listDrafts>['items'][number]
type Revision = ReturnsOf<typeof contract.getRevision>

export interface StoredArticle {
  id: string
  organisationId: string
  state: string
  content: Content
  fileIds: string[]
  authors: Member[]
  revision: number
  version: number
}

const statesByStatus: Record<Draft['status'], string[]> = {
  DRAFT: ['DRAFT'],
  IN_REVIEW: ['FIRST', 'SECOND', 'FINAL'],
  RETURNED: ['RETURNED'],
  SCHEDULED: ['SCHEDULED'],
  PUBLISHED: ['SHOWN', 'SHOWN_BELOW', 'SHOWN_SUBTREE'],
  CLOSED: ['DROPPED', 'ENDED', 'RECALLED'],
}

/** Groups the states of the `article` procedure. */
export const statusOf = (state: string): Draft['status'] => articleStatuses.find((each) => statesByStatus[each].includes(state)) ?? 'CLOSED'

const rowColumns = sql<Row>`a.id, a.organisation_id, a.state, a.revision, a.editor_name, a.updated_at, a.content ->> 'title' as title,
  a.content ->> 'audience' as audience, a.content ->> 'coverFileId' as cover_file_id, a.content ->> 'publishAt' as publish_at,
  a.content ->> 'channelId' as channel_id, ${ownChannelName(sql`a.content ->> 'channelId'`)} as channel_name`
type Row = Omit<DraftRow, 'status' | 'state' | 'channel'> & { state: string; channelId: string; channelName: string | null }

const toDraftRow = ({ state, channelId, channelName, ...row }: Row): DraftRow => ({
  ...row,
  status: statusOf(state),
  state: findProcedure('article')?.states[state]?.words ?? articleStatuses.words.DRAFT,
  channel: toChannel(channelId, channelName),
})

/** SQL: article `a` has this id and belongs to the organisation or a subordinate, whose articles it may have to review. */
export const isArticleWithin = (node: Node, id: string) => sql<boolean>`a.id = ${id} and ${new Scope(node.path).covers(sql`a.path`)}`

export async function listDrafts(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof contract.listDrafts>,
): Promise<ReturnsOf<typeof contract.listDrafts>> {
  const page = await listPage(ctx, query, {
    columns: rowColumns,
    from: sql`news.article a`,
    where: sql`a.organisation_id = ${node.id}`,
    filters: { status: (status) => sql`a.state = any(${statesByStatus[status]}::text[])`, channelId: sql`a.content ->> 'channelId'` },
    search: { texts: [sql`a.content ->> 'title'`] },
    order: newestFirst(sql`a.updated_at`, sql`a.id`),
    sorts: {
      title: ['text', sql`a.content ->> 'title'`],
      editorName: ['text', sql`a.editor_name`],
      updatedAt: ['moment', sql`a.updated_at`],
    },
  })
  return { ...page, items: page.items.map(toDraftRow) }
}

/** @throws DomainError NOT_FOUND */
export async function getDraft(ctx: Context, services: Services, node: Node, id: string): Promise<Draft> {
  const { version, content, audienceName, ...row } = await ctx.get(sql<Row & Pick<Draft, 'version' | 'content' | 'audienceName'>>`
    select ${rowColumns}, a.version, a.content, ${nameOf(sql`(a.content ->> 'audienceId')::uuid`)} as audience_name
    from news.article a where ${isArticleWithin(node, id)}`)
  const returnReason = row.state === 'RETURNED' ? await readReturnReason(ctx, services, id) : null
  return { ...toDraftRow(row), version, content, audienceName, returnReason, notice: await findStaffingNotice(ctx, id) }
}

async function readReturnReason(ctx: Context, services: Services, id: string): Promise<string> {
  const { county } = await ctx.get(sql<{ county: string }>`select county from cases.case where id = ${id}`)
  const { answers = {} } = (await readCaseUnrestricted(ctx, services, { county, id })).rows.at(-1) ?? {}
  return textAnswer(answers, 'fault') || textAnswer(answers, 'reason')
}

const selectForUpdate = (id: string) =>
  sql<StoredArticle>`select id, organisation_id, state, content, file_ids, authors, revision, version from news.article where id = ${id} for update`

/** Locks one of the organisation's own articles. @throws DomainError NOT_FOUND */
export async function lockArticle(ctx: Context, node: Node, id: string): Promise<StoredArticle> {
  const article = await ctx.get(selectForUpdate(id))
  if (article.organisationId !== node.id) throw new DomainError('NOT_FOUND')
  return article
}

/** @throws DomainError WRONG_STATE with the remedy, unless the article is a draft or was returned */
export function assertEditable({ state }: StoredArticle): void {
  const status = statusOf(state)
  if (status === 'DRAFT' || status === 'RETURNED') return
  if (status === 'IN_REVIEW')
    throw domainError('WRONG_STATE', '稿件正在审核，退回后才能修改。', 'It can be edited once a reviewer returns it.')
  if (status === 'CLOSED') throw domainError('WRONG_STATE', '稿件已下线，请新建稿件。', 'This article is closed. Write a new one.')
  throw domainError('WRONG_STATE', '稿件已通过审核，请先点击“更正”。', 'This article has passed its reviews. Choose “Correct” first.')
}

const staleError = () =>
  domainError(
    'STALE_VERSION',
    '稿件已在别处修改，请复制您的改动，刷新后再保存。',
    'The draft was changed elsewhere. Copy your changes, then reload it.',
  )

/** @throws DomainError STALE_VERSION */
export function assertVersion(article: StoredArticle, version: number): void {
  if (article.version !== version) throw staleError()
}

/** Checks that each file is the caller's or is in an article of the organisation, and that pictures are pictures. */
async function assertUsableFiles(ctx: Context, node: Node, content: Content, attachedIds: readonly string[]): Promise<void> {
  const usable = await ctx.query(sql<{ id: string; isImage: boolean }>`
    select id, media_type like 'image/%' as is_image from platform.file f
    where id = any(${fileIdsOf(content)}::uuid[]) and (account_id = ${ctx.account.id} or id = any(${attachedIds}::uuid[])
      or exists (select from news.article a where a.organisation_id = ${node.id} and f.id = any(a.file_ids)))`)
  const isUsable = (fileId: string, kind: string) => usable.some(({ id, isImage }) => id === fileId && (isImage || kind !== 'image'))
  if (content.coverFileId !== null && !isUsable(content.coverFileId, 'image'))
    throw validationError('INVALID', 'body.content.coverFileId', '封面无效，请重新上传图片。', 'The cover is not usable. Upload a picture.')
  const { name } = documentFiles(content.document).find(({ fileId, kind }) => !isUsable(fileId, kind)) ?? {}
  if (name !== undefined)
    throw validationError('INVALID', 'body.content.document', `“${name}”无效，请删除后重新上传。`, `Remove “${name}” and upload it again.`)
}

/**
 * Saves a draft. Saving the same content again changes nothing.
 * @throws DomainError INVALID, NOT_FOUND, ID_TAKEN, STALE_VERSION, WRONG_STATE
 */
export async function putDraft(
  ctx: Context,
  node: Node,
  id: string,
  { version, content }: BodyOf<typeof contract.putDraft>,
): Promise<void> {
  if (isAgency(node))
    throw validationError(
      'INVALID',
      'path.organisationId',
      '资讯由党组织发布，请切换岗位。',
      'Party organisations publish news. Switch your post.',
    )
  await advisoryLock(ctx, `case ${id}`)
  const before = await ctx.find(selectForUpdate(id))
  if (before === undefined) {
    if (version > 0) throw new DomainError('NOT_FOUND')
    if (await ctx.find(sql`select from cases.case where id = ${id}`)) throw new DomainError('ID_TAKEN')
  } else {
    if (before.organisationId !== node.id) throw new DomainError('ID_TAKEN')
    if (isDeepStrictEqual(before.content, content)) return
    assertEditable(before)
    assertVersion(before, version)
  }
  await getChannel(ctx, node.id, content.channelId, 'body.content.channelId', true)
  await assertUsableFiles(ctx, node, content, before?.fileIds ?? [])
  const { id: memberId, name } = ctx.account
  const row = {
    content,
    fileIds: [...new Set([...(before?.fileIds ?? []), ...fileIdsOf(content)])],
    authors: [...(before?.authors ?? []).filter((author) => author.memberId !== memberId), { memberId, name }],
    editorName: name,
    updatedAt: ctx.now,
  }
  await ctx.query(save('news.article', before, { id }, row, { organisationId: node.id, path: node.path }))
  await holdFiles(ctx, 'news.article', id, row.fileIds)
  if (before === undefined) ctx.happened('news.draft.created', node, id)
}

/** @throws DomainError NOT_FOUND, WRONG_STATE once it has been submitted */
export async function deleteDraft(ctx: Context, node: Node, id: string): Promise<void> {
  if ((await lockArticle(ctx, node, id)).revision > 0)
    throw domainError(
      'WRONG_STATE',
      '已送审的稿件须留档，不能删除，可以撤回。',
      'A submitted article stays on record. Withdraw it instead.',
    )
  await ctx.query(sql`delete from news.article where id = ${id}`)
  await holdFiles(ctx, 'news.article', id, null)
  ctx.happened('news.draft.deleted', node, id)
}

const revisionColumns = sql`r.number, r.content ->> 'title' as title, r.author_name, r.submitted_at`

/** @throws DomainError NOT_FOUND */
export async function listRevisions(ctx: Context, node: Node, id: string): Promise<Omit<Revision, 'content'>[]> {
  await ctx.get(sql`select from news.article a where ${isArticleWithin(node, id)}`)
  return ctx.query(
    sql<Omit<Revision, 'content'>>`select ${revisionColumns} from news.revision r where article_id = ${id} order by number desc`,
  )
}

/** @throws DomainError NOT_FOUND */
export const getRevision = (ctx: Context, node: Node, id: string, number: number): Promise<Revision> =>
  ctx.get(sql<Revision>`
    select ${revisionColumns}, r.content from news.revision r join news.article a on a.id = r.article_id
    where ${isArticleWithin(node, id)} and r.number = ${number}`)
