import * as reading from '#contract/media/news'
import * as editing from '#contract/media/newsEditing'
import { convertWordToDocx, DomainError, done, handle, handleInSteps, type RouteHandler, type Services, sql } from '#platform'
import { listOwnChannels, listReaderChannels, putOwnChannels } from './channels.ts'
import { type Content, fileIdsOf } from './content.ts'
import { deleteDraft, getDraft, getRevision, isArticleWithin, listDrafts, listRevisions, putDraft } from './drafts.ts'
import { listFeed, resolveReader } from './feed.ts'
import { openArticleFile } from './files.ts'
import { getArticle, isReadable, listFavourites, putFavourite } from './items.ts'
import { deletePlacement, listPlacements, putPlacement } from './placements.ts'
import { recallArticle, submitDraft } from './review.ts'
import { decideSubmission, listSubmissions, putSubmission } from './submissions.ts'
import { writeRssFeed, writeSharePage } from './syndication.ts'

const docxMediaType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'

const editingRoutes = (services: Services): RouteHandler[] => [
  handle(editing.listDrafts, (ctx, { node, query }) => listDrafts(ctx, node, query)),
  handle(editing.getDraft, (ctx, { node, params }) => getDraft(ctx, services, node, params.articleId)),
  handle(editing.putDraft, async (ctx, { node, params, body }) => {
    await putDraft(ctx, node, params.articleId, body)
    return getDraft(ctx, services, node, params.articleId)
  }),
  handle(editing.deleteDraft, (ctx, { node, params }) => done(deleteDraft(ctx, node, params.articleId))),
  handle(editing.submitDraft, async (ctx, { node, params, body }) => {
    await submitDraft(ctx, services, node, params.articleId, body.version)
    return getDraft(ctx, services, node, params.articleId)
  }),
  handle(editing.recallArticle, async (ctx, { node, params, body }) => {
    await recallArticle(ctx, services, node, params.articleId, body)
    return getDraft(ctx, services, node, params.articleId)
  }),
  handleInSteps(editing.getDraftFile, async ({ node, params: { articleId, fileId }, query, answer }, within) => {
    const hasFile = sql`select from news.article a where ${isArticleWithin(node, articleId)} and ${fileId}::uuid = any(a.file_ids)`
    answer.kept(...(await openArticleFile(services, within, { fileId, ...query }, (ctx) => ctx.get(hasFile))))
  }),
  handleInSteps(
    editing.convertWordFile,
    async ({ body, answer }) => answer.bytes(await convertWordToDocx(Buffer.isBuffer(body) ? body : Buffer.alloc(0)), docxMediaType),
    {
      atOnce: 1,
      mostWaiting: 4,
    },
  ),
  handle(editing.listRevisions, async (ctx, { node, params }) => ({ items: await listRevisions(ctx, node, params.articleId) })),
  handle(editing.getRevision, (ctx, { node, params }) => getRevision(ctx, node, params.articleId, params.number)),
  handle(editing.listOwnChannels, (ctx, { node }) => listOwnChannels(ctx, node)),
  handle(editing.putOwnChannels, async (ctx, { node, body }) => {
    await putOwnChannels(ctx, node, body.channels, body.version)
    return listOwnChannels(ctx, node)
  }),
  handle(editing.listPlacements, (ctx, { node, query }) => listPlacements(ctx, node, query)),
  handle(editing.putPlacement, (ctx, { node, params, body }) => done(putPlacement(ctx, node, params.articleId, body))),
  handle(editing.deletePlacement, (ctx, { node, params }) => done(deletePlacement(ctx, node, params.articleId))),
  handle(editing.listSubmissions, (ctx, { node, query }) => listSubmissions(ctx, node, query)),
  handle(editing.putSubmission, (ctx, { node, params, body }) => putSubmission(ctx, node, params.submissionId, body)),
  handle(editing.decideSubmission, (ctx, { node, params, body }) => decideSubmission(ctx, node, params.submissionId, body)),
]

const readingRoutes = (services: Services): RouteHandler[] => [
  handle(reading.listChannels, async (ctx, { query }) => {
    const { organisationIds } = await resolveReader(ctx, ctx.caller.post, query.county)
    return { items: await listReaderChannels(ctx, organisationIds) }
  }),
  handle(reading.listFeed, (ctx, { query }) => listFeed(ctx, query)),
  handle(reading.getArticle, (ctx, { params }) => getArticle(ctx, params.articleId, services.origin())),
  handleInSteps(reading.getArticleFile, async ({ params: { articleId, fileId }, query, answer }, within) => {
    const opened = await openArticleFile(services, within, { fileId, ...query }, async (ctx) => {
      const { content } = await ctx.get(sql<{ content: Content }>`
        select n.content from news.publication n where n.id = ${articleId} and n.kind = 'article' and ${isReadable(ctx)}`)
      if (!fileIdsOf(content).includes(fileId)) throw new DomainError('NOT_FOUND')
      // A members-only picture must not stay in the browser's cache after sign-out.
      if (content.audience === 'PUBLIC') answer.headers({ 'cache-control': 'private, max-age=86400' })
    })
    answer.kept(...opened)
  }),
  handle(reading.listFavourites, (ctx, { query }) => listFavourites(ctx, query)),
  handle(reading.putFavourite, (ctx, { params, body }) => done(putFavourite(ctx, params.itemId, body.isFavourite))),
  handle(reading.getRssFeed, async (ctx, { query, origin, answer }) => {
    answer.bytes(Buffer.from(await writeRssFeed(ctx, origin, query)), 'application/rss+xml; charset=utf-8')
  }),
  handle(reading.getSharePage, async (ctx, { params, origin, answer }) => {
    answer.bytes(Buffer.from(await writeSharePage(ctx, origin, params.itemId)), 'text/html; charset=utf-8')
  }),
]

export const routes = (services: Services): RouteHandler[] => [...editingRoutes(services), ...readingRoutes(services)]
