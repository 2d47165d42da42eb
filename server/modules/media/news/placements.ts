/** The articles in an organisation's channels, with its lead (头条) and pinned (置顶) articles. */
import type * as contract from '#contract/media/newsEditing'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import {
  advisoryLock,
  type Context,
  domainError,
  listPage,
  matchesSearch,
  newestFirst,
  type Node,
  selectFrom,
  sql,
  validationError,
} from '#platform'
import { itemColumns, type ItemRow, withChannel } from './items.ts'

const maxPinned = 3

type Row = ItemRow & { isOwn: boolean; isPinned: boolean; isLead: boolean }

export async function listPlacements(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof contract.listPlacements>,
): Promise<ReturnsOf<typeof contract.listPlacements>> {
  const placed = {
    columns: sql<Row>`${itemColumns({ channelId: sql`p.channel_id` })}, n.organisation_id = p.organisation_id as is_own, p.is_pinned, p.is_lead`,
    from: sql`news.placement p join news.publication n on n.id = p.item_id`,
  }
  const isMatch = sql`p.organisation_id = ${node.id} and n.kind = 'article' and ${matchesSearch({ texts: [sql`n.title`] }, query.q)}
    and ${query.channelId === undefined ? sql`true` : sql`p.channel_id = ${query.channelId}`}`
  const featured =
    query.cursor === undefined
      ? await ctx.query(selectFrom(placed, sql`${isMatch} and (p.is_pinned or p.is_lead) order by p.is_lead desc, n.published_at desc`))
      : []
  const { items, next } = await listPage(ctx, query, {
    ...placed,
    where: sql`${isMatch} and not (p.is_pinned or p.is_lead)`,
    order: newestFirst(sql`n.published_at`, sql`n.id`),
  })
  return { items: [...featured, ...items].map(withChannel), next }
}

const getPlacement = (ctx: Context, node: Node, articleId: string) =>
  ctx.get(sql<{ isOwn: boolean }>`
    select n.organisation_id = p.organisation_id as is_own from news.placement p join news.publication n on n.id = p.item_id
    where p.item_id = ${articleId} and p.organisation_id = ${node.id} and n.kind = 'article'`)

/** @throws DomainError NOT_FOUND, INVALID for a fourth pinned article */
export async function putPlacement(
  ctx: Context,
  node: Node,
  articleId: string,
  { isPinned, isLead }: BodyOf<typeof contract.putPlacement>,
): Promise<void> {
  await advisoryLock(ctx, `news placements ${node.id}`)
  await getPlacement(ctx, node, articleId)
  const others = sql`organisation_id = ${node.id} and item_id <> ${articleId}`
  if (isPinned && (await ctx.query(sql`select from news.placement where ${others} and is_pinned`)).length >= maxPinned)
    throw validationError(
      'INVALID',
      'body.isPinned',
      `最多置顶${maxPinned}篇，请先取消一篇。`,
      `At most ${maxPinned} articles can be pinned. Unpin one first.`,
    )
  if (isLead) await ctx.query(sql`update news.placement set is_lead = false where ${others} and is_lead`)
  await ctx.query(sql`
    update news.placement set is_pinned = coalesce(${isPinned ?? null}, is_pinned), is_lead = coalesce(${isLead ?? null}, is_lead)
    where organisation_id = ${node.id} and item_id = ${articleId}`)
  ctx.happened('news.placement.changed', node, articleId)
}

/** Removes an accepted article. Its submission then counts as declined. @throws DomainError NOT_FOUND, WRONG_STATE for an own article */
export async function deletePlacement(ctx: Context, node: Node, articleId: string): Promise<void> {
  if ((await getPlacement(ctx, node, articleId)).isOwn)
    throw domainError('WRONG_STATE', '本级发布的资讯请点击“撤下”。', 'This is your own article. Recall it instead.')
  await ctx.query(sql`delete from news.placement where organisation_id = ${node.id} and item_id = ${articleId}`)
  await ctx.query(sql`update news.submission set state = 'DECLINED' where superior_id = ${node.id} and article_id = ${articleId}`)
  ctx.happened('news.placement.changed', node, articleId)
}
