/** Sends a draft to the reviews of its `article` case, and recalls an article. */
import { randomUUID } from 'node:crypto'
import { documentAssetIds, documentText, findOpenNotice } from '#contract/media/document'
import type * as contract from '#contract/media/newsEditing'
import type { BodyOf } from '#contract/operation'
import { applyStep, assertStepAllowed, createCaseWithHistory, performStep, readOfficeCase } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { holdAssets } from '#modules/media/library'
import { type Context, domainError, exemptFromQuota, insert, type Node, type Services, sql, validationError } from '#platform'
import type { Answers, Attached } from '#procedures'
import { dayOf } from '#rules'
import { getChannel } from './channels.ts'
import { type Content, fileIdsOf, formatMoment, isBuiltInChannel, toAnswers } from './content.ts'
import { assertEditable, assertVersion, lockArticle, statusOf, type StoredArticle } from './drafts.ts'

const invalid = (field: keyof Content, zh: string, en: string) => validationError('INVALID', `body.content.${field}`, zh, en)

/** @throws DomainError INVALID naming the first field that keeps the draft from being reviewed */
function assertComplete(content: Content, now: Date): void {
  const { title, document, channelId, hasConsent, publishAt, expiresOn } = content
  if (title.trim() === '') throw invalid('title', '请填写标题。', 'Enter a title.')
  const notice = findOpenNotice(document)
  if (notice !== undefined) throw invalid('document', notice.zh, notice.en)
  const hasFiles = fileIdsOf({ ...content, coverFileId: null }).length + documentAssetIds(document).length > 0
  if (documentText(document).trim() === '' && !hasFiles) throw invalid('document', '请填写正文。', 'Enter the text.')
  if (channelId === 'PEOPLE' && !hasConsent) throw invalid('hasConsent', '未经本人同意，不得发布。', 'Consent is required to publish.')
  const start = new Date(Math.max(now.getTime(), publishAt === null ? 0 : Date.parse(publishAt)))
  if (start.getTime() - now.getTime() > 366 * 86_400_000)
    throw invalid('publishAt', '发布时间须在一年以内，请核对年份。', 'The publication time must be within a year. Check the year.')
  if (expiresOn !== null && expiresOn < dayOf(start))
    throw invalid('expiresOn', '有效期不能早于发布日期，请修改。', 'The last day must not be before the day of publication.')
}

async function getAudienceName(ctx: Context, node: Node, { audienceId }: Content): Promise<string> {
  const audience = audienceId === null ? undefined : await findNode(ctx, audienceId)
  if (audience?.path.startsWith(node.path) === true && !audience.ended) return audience.name
  throw invalid('audienceId', '请选择本级或下级党组织。', 'Choose this organisation or one below it.')
}

/**
 * Stores the draft as the next revision.
 * @returns the answers for the case: those of the plain form, and the `brought` ones
 * @throws DomainError INVALID for a hidden channel or an audience outside the organisation
 */
export async function freezeRevision(
  ctx: Context,
  node: Node,
  { id, content, authors, revision }: Pick<StoredArticle, 'id' | 'content' | 'authors' | 'revision'>,
  submission: { authorName: string; submittedAt: Date },
): Promise<{ answers: Answers; brought: Answers }> {
  const channel = await getChannel(ctx, node.id, content.channelId, 'body.content.channelId')
  const brought = {
    revision: revision + 1,
    authors,
    ...(!isBuiltInChannel(channel.id) && { channel: channel.name.zh }),
    ...(content.audience === 'SUBTREE' && { audience: await getAudienceName(ctx, node, content) }),
    ...(content.publishAt !== null && { publishAt: formatMoment(content.publishAt) }),
  }
  const fileIds = fileIdsOf(content)
  const files = await ctx.query(sql<Attached>`
    select id as file_id, name, media_type from platform.file where id = any(${fileIds}::uuid[]) order by array_position(${fileIds}::uuid[], id)`)
  await ctx.query(insert('news.revision', { articleId: id, number: brought.revision, content, ...submission }))
  await ctx.query(sql`update news.article set revision = ${brought.revision} where id = ${id}`)
  return { answers: toAnswers(content, files), brought }
}

/**
 * Opens the article's case, or resubmits a returned one. A repeated request changes nothing.
 * @throws DomainError INVALID, NOT_FOUND, STALE_VERSION, WRONG_STATE
 */
export async function submitDraft(ctx: Context, services: Services, node: Node, id: string, version: number): Promise<void> {
  const article = await lockArticle(ctx, node, id)
  assertVersion(article, version)
  if (statusOf(article.state) === 'IN_REVIEW') return
  assertEditable(article)
  assertComplete(article.content, ctx.now)
  await holdAssets(ctx, id, documentAssetIds(article.content.document), 'body.content.document')
  const { id: accountId, name } = ctx.account
  const { answers, brought } = await freezeRevision(ctx, node, article, { authorName: name, submittedAt: ctx.now })
  await exemptFromQuota(ctx, fileIdsOf(article.content))
  const actor = { side: 'staff', nodeId: node.id }
  if (article.state === 'DRAFT') {
    const opening = { ...actor, id: randomUUID(), step: 'open', accountId, byName: name, on: dayOf(ctx.now) }
    const rows = [{ ...opening, answers: { ...answers, ...brought } }]
    await createCaseWithHistory(ctx, services, { id, organisation: node, procedure: 'article', rows })
  } else {
    const { whole } = await readOfficeCase(ctx, services, node, id, true)
    await assertStepAllowed(ctx, whole, { step: 'correct', side: actor.side })
    await applyStep(ctx, services, whole, { ...actor, entryId: randomUUID(), step: 'correct', answers, brought })
  }
  ctx.happened('news.draft.submitted', node, id)
}

/**
 * Recalls a published or scheduled article, or withdraws one from its review. A repeated request changes nothing.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function recallArticle(
  ctx: Context,
  services: Services,
  node: Node,
  id: string,
  { reason, again }: BodyOf<typeof contract.recallArticle>,
): Promise<void> {
  const status = statusOf((await lockArticle(ctx, node, id)).state)
  if (status === (again ? 'RETURNED' : 'CLOSED')) return
  if (status === 'DRAFT') throw domainError('WRONG_STATE', '草稿尚未送审，可直接修改或删除。', 'This is still a draft. Edit or delete it.')
  const { whole, reader } = await readOfficeCase(ctx, services, node, id, true)
  const isRecall = again || status === 'PUBLISHED' || status === 'SCHEDULED'
  const step = isRecall ? { step: 'recall', answers: { reason, again } } : { step: 'withdraw', answers: { reason } }
  await performStep(ctx, services, whole, reader, randomUUID(), { ...step, seen: whole.rows.length }, node)
}
