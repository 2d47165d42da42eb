/** Submissions (报送): an organisation offers a published article for a superior's channel. */
import type * as contract from '#contract/media/newsEditing'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { findNode, nameOf } from '#modules/directory/organisations'
import {
  checkIdempotency,
  type Context,
  domainError,
  insert,
  listPage,
  newestFirst,
  type Node,
  sql,
  type TaskSource,
  validationError,
} from '#platform'
import { dayOf } from '#rules'
import { getChannel, ownChannelName, toChannel } from './channels.ts'

type Submission = ReturnsOf<typeof contract.putSubmission>
type Row = Omit<Submission, 'channel'> & { channelId: string; channelName: string | null }

const columns = sql<Row>`s.id, s.article_id, n.title, ${nameOf(sql`s.organisation_id`)} as from_name, ${nameOf(sql`s.superior_id`)} as to_name,
  s.channel_id, ${ownChannelName(sql`s.channel_id`)} as channel_name, s.state, s.reason, s.submitted_at`
const submissions = sql`news.submission s join news.publication n on n.id = s.article_id`

const toSubmission = ({ channelId, channelName, ...row }: Row): Submission => ({ ...row, channel: toChannel(channelId, channelName) })

const getSubmission = async (ctx: Context, id: string): Promise<Submission> =>
  toSubmission(await ctx.get(sql<Row>`select ${columns} from ${submissions} where s.id = ${id}`))

export async function listSubmissions(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof contract.listSubmissions>,
): Promise<ReturnsOf<typeof contract.listSubmissions>> {
  const page = await listPage(ctx, query, {
    columns,
    from: submissions,
    where: sql`${query.direction === 'sent' ? sql`s.organisation_id` : sql`s.superior_id`} = ${node.id}`,
    filters: { state: sql`s.state` },
    search: { texts: [sql`n.title`] },
    order: newestFirst(sql`s.submitted_at`, sql`s.id`),
    sorts: { title: ['text', sql`n.title`], submittedAt: ['moment', sql`s.submitted_at`] },
  })
  return { ...page, items: page.items.map(toSubmission) }
}

/** @throws DomainError INVALID unless the article is the organisation's own, public, and new to this superior; ID_TAKEN */
export async function putSubmission(
  ctx: Context,
  node: Node,
  id: string,
  body: BodyOf<typeof contract.putSubmission>,
): Promise<Submission> {
  const { articleId, superiorId, channelId } = body
  const article = await ctx.find(sql`
    select from news.publication where id = ${articleId} and organisation_id = ${node.id} and kind = 'article' and audience_path = ''
    for update`)
  const before = await ctx.find(sql<{ organisationId: string; articleId: string; superiorId: string }>`
    select organisation_id, article_id, superior_id from news.submission where id = ${id}`)
  if (checkIdempotency(before, { organisationId: node.id }, { articleId, superiorId }) !== undefined) return getSubmission(ctx, id)
  if (article === undefined)
    throw validationError('INVALID', 'body.articleId', '只能报送本级已向所有人发布的资讯。', 'Choose one of your own public articles.')
  const superior = await findNode(ctx, superiorId)
  if (superior === undefined || superior.id === node.id || !node.path.startsWith(superior.path))
    throw validationError('INVALID', 'body.superiorId', '请选择上级党组织。', 'Choose a superior organisation.')
  await getChannel(ctx, superiorId, channelId, 'body.channelId')
  if (
    await ctx.find(sql`select from news.submission where article_id = ${articleId} and superior_id = ${superiorId} and state <> 'DECLINED'`)
  )
    throw validationError('INVALID', 'body.superiorId', '已向该上级报送，请勿重复。', 'This superior already has the article.')
  await ctx.query(insert('news.submission', { id, ...body, organisationId: node.id, path: node.path }))
  ctx.happened('news.submission.sent', node, id)
  return getSubmission(ctx, id)
}

/** Repeating a decision changes nothing. @throws DomainError NOT_FOUND, INVALID, WRONG_STATE after the opposite decision */
export async function decideSubmission(
  ctx: Context,
  node: Node,
  id: string,
  decision: BodyOf<typeof contract.decideSubmission>,
): Promise<Submission> {
  const before = await ctx.get(sql<Pick<Row, 'state' | 'articleId' | 'channelId'>>`
    select state, article_id, channel_id from news.submission where id = ${id} and superior_id = ${node.id} for update`)
  if (before.state === decision.state) return getSubmission(ctx, id)
  if (before.state !== 'PENDING') throw domainError('WRONG_STATE', '该报送已处理，请刷新。', 'This submission is decided. Reload the list.')
  if (decision.state === 'ACCEPTED') {
    const { id: channelId } = await getChannel(ctx, node.id, decision.channelId ?? before.channelId, 'body.channelId')
    await ctx.query(insert('news.placement', { itemId: before.articleId, organisationId: node.id, county: node.county, channelId }))
    await ctx.query(sql`update news.submission set state = 'ACCEPTED', channel_id = ${channelId} where id = ${id}`)
  } else await ctx.query(sql`update news.submission set state = 'DECLINED', reason = ${decision.reason} where id = ${id}`)
  ctx.happened('news.submission.decided', node, id)
  return getSubmission(ctx, id)
}

/** Gives the editors of an organisation one task for all its pending submissions. */
export const submissionTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'edit:content', true)) return []
  const oldest = await ctx.find(sql<{ title: string; submittedAt: string; count: number }>`
    select n.title, s.submitted_at, count(*) over ()::int as count from ${submissions}
    where s.superior_id = ${post.node.id} and s.state = 'PENDING' order by s.submitted_at limit 1`)
  if (oldest === undefined) return []
  const { title, submittedAt, count } = oldest
  return [
    {
      key: `news submissions ${post.node.id}`,
      kind: 'news.submissions',
      title: { zh: `下级报送的资讯：${count}篇待处理`, en: `Articles submitted by subordinates: ${count}` },
      note: { zh: title, en: title },
      act: { zh: '去处理', en: 'Decide' },
      href: '/console/making?tab=submissions',
      postId: post.id,
      since: dayOf(new Date(submittedAt)),
      due: null,
    },
  ]
}
