/** Reading the news (资讯): channels, the feed, search, articles, favourites, RSS and shared links. Editing is in newsEditing.ts. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { County, Done, Id, idParams, line, Moment, page, PageQuery, Sentence } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { RichDocument } from './document.ts'

/** The channels that every organisation has. They are the options of `column` in the `article` procedure. */
export const builtInChannels = vocabulary({
  NEWS: { zh: '要闻', en: 'News' },
  NOTICE: { zh: '通知公告', en: 'Notices' },
  VILLAGES: { zh: '基层动态', en: 'Local news' },
  POLICY: { zh: '政策解读', en: 'Policy guides' },
  PEOPLE: { zh: '身边榜样', en: 'Role models' },
  DAILY: { zh: '便民提示', en: 'Service tips' },
})

/** The categories of the channel `DISCLOSURE` (三务公开). They are the options of `kind` in the `disclosure` procedure. */
export const disclosureCategories = vocabulary({
  PARTY: { zh: '党务', en: 'Party affairs' },
  VILLAGE: { zh: '村（居）务', en: 'Village or community affairs' },
  MONEY: { zh: '财务', en: 'Finances' },
})

const channelError = '请从栏目列表中选择 / choose a channel from the list'
/** A built-in channel's code, or the id of an organisation's own channel. */
export const ChannelId = z.union([z.enum(builtInChannels), Id], { error: channelError })
/** Readers can also choose `DISCLOSURE` or one of its categories. */
const ReaderChannelId = z.union([ChannelId, z.literal('DISCLOSURE'), z.enum(disclosureCategories)], { error: channelError })

export const Channel = z.object({ id: z.string(), name: Sentence })

/** A published article or disclosure in a list. Read a disclosure with `cases.getShown`. */
export const NewsItem = z.object({
  id: Id,
  kind: z.enum(['article', 'disclosure']),
  /** Rises with each correction. */
  revision: z.int(),
  title: z.string(),
  /** In search results: the passage around the first word. */
  summary: z.string(),
  /** Load it with `getArticleFile` and `size: 'small'`. */
  coverFileId: Id.nullable(),
  /** For a disclosure, its category. */
  channel: Channel,
  /** The author's organisation. */
  organisationName: z.string(),
  publishedAt: Moment,
  /** Only public items can be shared. */
  isPublic: z.boolean(),
  /** Why the item is at the top of the feed's first page, if it is. */
  feature: z.enum(['LEAD', 'PINNED', 'LOCAL']).nullable(),
})

export const Article = NewsItem.omit({ feature: true }).extend({
  document: RichDocument,
  source: z.string(),
  correctionNote: z.string(),
  /** Null unless the article is public. */
  shareUrl: z.string().nullable(),
})

/** Pictures are reduced to a JPEG 360 (`small`) or 1,080 (`medium`) pixels wide. Other files ignore the size. */
export const FileQuery = z.strictObject({ size: z.enum(['small', 'medium']).optional() })

/** Readers get the news of this county, its prefecture and the province. Default: the county of the caller's post, or else all counties. */
const ReaderQuery = z.strictObject({ county: County.optional() })

export const listChannels = operation({
  id: 'news.listChannels',
  method: 'GET',
  path: '/news/channels',
  summary: { zh: '查询资讯栏目', en: 'List a reader’s channels' },
  access: { public: true },
  query: ReaderQuery,
  /** The built-in channels, `DISCLOSURE`, then those of the reader's own organisations, nearest first. */
  returns: z.object({ items: z.array(Channel) }),
})

/**
 * Newest first. Without `q`, the first page starts with up to ten more items: the lead, the pinned articles and recent local news. Without
 * `channelId` and `q`, disclosures are left out.
 */
export const listFeed = operation({
  id: 'news.listFeed',
  method: 'GET',
  path: '/news/feed',
  summary: { zh: '查询或搜索资讯', en: 'List or search the news' },
  access: { public: true },
  /** `q`: words separated by spaces, each of which must occur in the title, summary or text. One character is enough. */
  query: PageQuery.extend({ ...ReaderQuery.shape, channelId: ReaderChannelId.optional(), q: line(60).optional() }),
  returns: page(NewsItem),
})

export const getArticle = operation({
  id: 'news.getArticle',
  method: 'GET',
  path: '/news/articles/:articleId',
  summary: { zh: '查询资讯正文', en: 'Get a published article' },
  access: { public: true },
  params: idParams('articleId'),
  returns: Article,
  fails: ['NOT_FOUND'],
})

export const getArticleFile = operation({
  id: 'news.getArticleFile',
  method: 'GET',
  path: '/news/articles/:articleId/files/:fileId',
  summary: { zh: '下载资讯的封面、图片或附件', en: 'Download the cover, a picture or an attachment of a published article' },
  access: { public: true },
  params: idParams('articleId', 'fileId'),
  query: FileQuery,
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const listFavourites = operation({
  id: 'news.listFavourites',
  method: 'GET',
  path: '/me/news/favourites',
  summary: { zh: '查询我的收藏', en: 'List my favourites that are still published, last added first' },
  access: { self: true },
  /** `itemId` asks whether one item is a favourite. */
  query: PageQuery.extend({ itemId: Id.optional() }),
  returns: page(NewsItem),
})

export const putFavourite = operation({
  id: 'news.putFavourite',
  method: 'PUT',
  path: '/me/news/favourites/:itemId',
  summary: { zh: '收藏或取消收藏', en: 'Add or remove a favourite' },
  access: { self: true },
  params: idParams('itemId'),
  body: z.strictObject({ isFavourite: z.boolean() }),
  returns: Done,
  fails: ['NOT_FOUND'],
})

export const getRssFeed = operation({
  id: 'news.getRssFeed',
  method: 'GET',
  path: '/feeds/news.xml',
  root: true,
  anySite: true,
  summary: { zh: '订阅公开资讯（RSS 2.0）', en: 'Get the 30 newest public items as RSS 2.0' },
  access: { public: true },
  query: ReaderQuery.extend({ channelId: ReaderChannelId.optional() }),
  returns: z.unknown(),
})

/** An HTML page with Open Graph tags, which leads on to the phone page `/news/:itemId`. Only for public items. */
export const getSharePage = operation({
  id: 'news.getSharePage',
  method: 'GET',
  path: '/feeds/news/:itemId',
  root: true,
  summary: { zh: '资讯分享页', en: 'Get the share page of a public item' },
  access: { public: true },
  params: idParams('itemId'),
  /** Chat apps append their own parameters. */
  query: z.object({}),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'news', description: '资讯 / News' }
