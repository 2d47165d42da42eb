/** RSS feeds and share pages. Both show only public items, even to a signed-in user. */
import type { getRssFeed } from '#contract/media/news'
import type { QueryOf } from '#contract/operation'
import { type Context, sql } from '#platform'
import { listReaderChannels } from './channels.ts'
import { listNewest, resolveReader } from './feed.ts'
import { isReadableAt, itemColumns, type ItemRow, shareUrlOf } from './items.ts'

const feedLength = 30

/** Escapes text for XML and HTML, also in attributes, and drops the characters that XML 1.0 forbids. */
const escape = (text: string): string =>
  text.replaceAll(/[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, '').replaceAll(/[&<>"']/g, (each) => `&#${each.charCodeAt(0)};`)

const element = (name: string, text: string): string => `<${name}>${escape(text)}</${name}>`

/** Writes the newest public items as RSS 2.0. */
export async function writeRssFeed(ctx: Context, origin: string, query: QueryOf<typeof getRssFeed>): Promise<string> {
  const reader = await resolveReader(ctx, null, query.county)
  const { items } = await listNewest(ctx, reader, { ...query, limit: feedLength })
  const area = await ctx.find(sql<{ name: string }>`select short_name as name from areas.area where code = ${`${query.county}000000`}`)
  const channels = [...(await listReaderChannels(ctx, reader.organisationIds)), ...items.map((item) => item.channel)]
  const title = `${area?.name ?? ''}${channels.find(({ id }) => id === query.channelId)?.name.zh ?? '资讯'}`
  const entries = items.map((item) =>
    [
      '<item>',
      element('title', item.title),
      element('link', shareUrlOf(origin, item.id)),
      element('guid', shareUrlOf(origin, item.id)),
      // Feed readers treat the description as HTML, so it is escaped twice.
      element('description', escape(item.summary)),
      element('category', item.channel.name.zh),
      element('pubDate', new Date(item.publishedAt).toUTCString()),
      '</item>',
    ].join(''),
  )
  const head = [element('title', title), element('link', `${origin}/news`), element('description', title), element('language', 'zh-CN')]
  return ['<?xml version="1.0" encoding="utf-8"?>', '<rss version="2.0"><channel>', ...head, ...entries, '</channel></rss>'].join('\n')
}

/**
 * Writes a page with Open Graph tags for crawlers, which run no script. Browsers go on to the phone page.
 * @throws DomainError NOT_FOUND unless the item is public
 */
export async function writeSharePage(ctx: Context, origin: string, id: string): Promise<string> {
  const { title, summary, coverFileId, organisationName } = await ctx.get(sql<ItemRow>`
    select ${itemColumns()} from news.publication n where n.id = ${id} and ${isReadableAt('')}`)
  const image = `${origin}${coverFileId === null ? '/icon-192.png' : `/api/news/articles/${id}/files/${coverFileId}?size=medium`}`
  const properties = { type: 'article', title, description: summary, image, url: shareUrlOf(origin, id), site_name: organisationName }
  return [
    '<!doctype html>',
    '<html lang="zh-CN"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">',
    element('title', title),
    ...Object.entries(properties).map(([name, value]) => `<meta property="og:${name}" content="${escape(value)}">`),
    `<meta http-equiv="refresh" content="0; url=/news/${id}">`,
    `</head><body>${element('h1', title)}${element('p', summary)}<a href="/news/${id}">阅读全文</a></body></html>`,
  ].join('\n')
}
