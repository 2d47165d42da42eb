/** Keeps articles and publications in step with their cases, in the transaction of each step, whichever route took it. */
import { documentFiles, documentText } from '#contract/media/document'
import { applyAutomaticStep, type CaseDetail, type EntryRow, readCaseDetail, type StepHooks } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { releaseAssets } from '#modules/media/library'
import { type Context, DomainError, forEachItem, insert, type Job, type Node, save, type Services, sql, holdFiles } from '#platform'
import { entriesInCurrentState, getCaseState } from '#procedures'
import { dayOf } from '#rules'
import { type Content, fileIdsOf, textAnswer, toContent, truncate } from './content.ts'
import { statusOf, type StoredArticle } from './drafts.ts'
import { getAudiencePath } from './mergers.ts'

/** In characters, for an item without a summary. */
const excerptLength = 80

/** Imported and demo entries have a date, but not the time of that date. */
const timeOf = ({ on, at }: { on: string; at?: string | null | undefined }): string =>
  at && dayOf(new Date(at)) === on ? at : `${on}T09:00:00+08:00`

/** Lists the entries that submitted the opening form. The nth is revision n. */
const listSubmissions = ({ defined, rows }: CaseDetail): EntryRow[] =>
  rows.filter(({ step }) => step === 'open' || defined.steps[step]?.form === defined.opens.form)

async function getOrganisation(ctx: Context, id: string | null): Promise<Node> {
  const node = id === null ? undefined : await findNode(ctx, id)
  if (node === undefined) throw new DomainError('NOT_FOUND')
  return node
}

/** Runs `work` with row-level access to this case's article. */
const withArticle = <T>(ctx: Context, { id }: CaseDetail, work: (own: Context) => Promise<T>): Promise<T> =>
  ctx.as({ ...ctx.caller, record: id }, work)

/** Returns the content that was last submitted for review. */
async function getReviewedContent(ctx: Context, detail: CaseDetail): Promise<Content> {
  const { content } = await ctx.get(sql<{ content: Content }>`
    select content from news.revision where article_id = ${detail.id} and number = ${listSubmissions(detail).length}`)
  return content
}

/**
 * Stores each submission of the plain form as a revision, and makes the last one the draft. A plain correction thus replaces the document.
 * @throws DomainError ID_TAKEN if the case was opened with the id of a draft
 */
async function recordPlainRevisions(ctx: Context, detail: CaseDetail, owner: Node): Promise<void> {
  const { id } = detail
  const before = await ctx.find(sql<Pick<StoredArticle, 'revision' | 'fileIds'>>`
    select revision, file_ids from news.article where id = ${id} for update`)
  if (before?.revision === 0) throw new DomainError('ID_TAKEN')
  const revisions = listSubmissions(detail)
    .map((entry, n) => ({ entry, number: n + 1 }))
    .slice(before?.revision ?? 0)
    .map(({ entry, number }) => ({
      articleId: id,
      number,
      content: toContent(entry.answers),
      authorName: entry.byName ?? '',
      submittedAt: timeOf(entry),
    }))
  const last = revisions.at(-1)
  if (last === undefined) return
  const fileIds = [...new Set([...(before?.fileIds ?? []), ...revisions.flatMap(({ content }) => fileIdsOf(content))])]
  const row = { content: last.content, fileIds, revision: last.number, editorName: last.authorName, updatedAt: last.submittedAt }
  await ctx.query(save('news.article', before, { id }, row, { organisationId: owner.id, path: owner.path }))
  await holdFiles(ctx, 'news.article', id, fileIds)
  await ctx.query(insert('news.revision', revisions))
}

interface Publication {
  audiencePath: string
  channelId: string
  title: string
  summary: string
  text: string
  thumbnailId?: string | undefined
  content?: Content
}

async function publish(ctx: Context, detail: CaseDetail, owner: Node, { text, summary, ...publication }: Publication): Promise<void> {
  const { id, procedure: kind, life, openedOn } = detail
  const row = {
    ...publication,
    id,
    kind,
    revision: listSubmissions(detail).length,
    organisationId: owner.id,
    summary: summary.trim() || truncate(text.replaceAll(/\s+/g, ' ').trim(), excerptLength),
    searchText: [publication.title, summary, text, ...withPlainSubscripts(text)].join('\n'),
    publishedAt: timeOf(entriesInCurrentState(life)[0] ?? { on: openedOn }),
  }
  const placement = { itemId: id, organisationId: owner.id, county: owner.county, channelId: publication.channelId }
  await ctx.query(sql`${insert('news.publication', row)} on conflict do nothing`)
  await ctx.query(sql`${insert('news.placement', placement)} on conflict do nothing`)
}

/** Also ends the item's pins and its submissions to superiors, who accepted this revision and no other. */
async function unpublish(ctx: Context, { id }: CaseDetail): Promise<void> {
  await ctx.query(sql`delete from news.publication where id = ${id}`)
}

const syncArticle = (outer: Context, detail: CaseDetail): Promise<void> =>
  withArticle(outer, detail, async (ctx) => {
    const state = getCaseState(detail.life)
    const owner = await getOrganisation(ctx, detail.organisationId)
    await recordPlainRevisions(ctx, detail, owner)
    await ctx.query(sql`update news.article set state = ${state} where id = ${detail.id}`)
    if (statusOf(state) !== 'PUBLISHED') return unpublish(ctx, detail)
    const content = await getReviewedContent(ctx, detail)
    const { title, summary, channelId, document, audience, audienceId, coverFileId } = content
    const readers = audience === 'SUBTREE' ? await getOrganisation(ctx, audienceId) : owner
    const audiencePath = audience === 'PUBLIC' ? '' : await getAudiencePath(ctx, owner, readers)
    const thumbnailId = coverFileId ?? documentFiles(document).find(({ kind }) => kind === 'image')?.fileId
    await publish(ctx, detail, owner, { audiencePath, channelId, title, summary, text: documentText(document), thumbnailId, content })
  })

async function syncDisclosure(ctx: Context, detail: CaseDetail): Promise<void> {
  const { shown } = detail.defined.states[getCaseState(detail.life)] ?? {}
  if (shown === undefined) return unpublish(ctx, detail)
  const owner = await getOrganisation(ctx, detail.organisationId)
  const answer = (key: string) => textAnswer(detail.life.answers, key)
  const audiencePath = shown === 'everybody' ? '' : owner.path
  await publish(ctx, detail, owner, { audiencePath, channelId: answer('kind'), title: answer('title'), summary: '', text: answer('text') })
}

export const articleHooks: Partial<StepHooks> = {
  async brings(ctx, detail, step) {
    if (step !== 'final' || detail.life.answers.publishAt === undefined) return {}
    const { publishAt } = await withArticle(ctx, detail, (own) => getReviewedContent(own, detail))
    return { isScheduled: publishAt !== null && new Date(publishAt) > ctx.now }
  },
  async moved(ctx, _services, detail) {
    await syncArticle(ctx, detail)
    if (['RETURNED', 'CLOSED'].includes(statusOf(getCaseState(detail.life)))) await releaseAssets(ctx, detail.id)
  },
}

export const disclosureHooks: Partial<StepHooks> = { moved: (ctx, _services, detail) => syncDisclosure(ctx, detail) }

const lockCase = (ctx: Context, services: Services, id: string): Promise<CaseDetail> =>
  readCaseDetail(ctx, services, sql`k.id = ${id}`, true)

/** Publishes the scheduled articles that are due. */
export const releaseJob = (services: Services): Job => ({
  name: 'news.releaseScheduled',
  cron: '* * * * *',
  async steps(within) {
    const due = await within((ctx) =>
      ctx.query(sql<{ id: string }>`
        select id from news.article where state = 'SCHEDULED' and (content ->> 'publishAt')::timestamptz <= ${ctx.now}`),
    )
    await forEachItem(within, due, ({ id }) =>
      within(async (ctx) => applyAutomaticStep(ctx, services, await lockCase(ctx, services, id), 'release')),
    )
  },
})

/** Copies the articles and disclosures of earlier releases. Their answers are encrypted, so the migration can only queue this job. */
export const backfillJob = (services: Services): Job => ({
  name: 'news.backfill',
  slow: true,
  async steps(within) {
    const missing = await within((ctx) =>
      ctx.query(sql<{ id: string }>`
        select id from cases.case k where key_sealed is not null
          and ((procedure = 'article' and not exists (select from news.article a where a.id = k.id))
            or (procedure = 'disclosure' and shown_below is not null and not exists (select from news.publication n where n.id = k.id)))
        order by shown_on desc nulls last`),
    )
    await forEachItem(within, missing, ({ id }) =>
      within(async (ctx) => {
        const detail = await lockCase(ctx, services, id)
        await (detail.procedure === 'article' ? syncArticle : syncDisclosure)(ctx, detail)
      }),
    )
  },
})

/** Repeats the lines that have subscripts, because readers type CO2 to find CO₂. */
function withPlainSubscripts(text: string): string[] {
  return text
    .split('\n')
    .filter((line) => /[₀-₉]/.test(line))
    .map((line) => line.replaceAll(/[₀-₉]/g, (digit) => digit.normalize('NFKC')))
}
