/** Demo data: illustrated articles from the province down to 隔界村. All events and people in them are invented. */
import { createReadStream } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { RichBlock } from '#contract/media/document'
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, type Node, type Services, streamXlsx } from '#platform'
import { decideSubmission, putOwnChannels, putSubmission, seedArticle } from '../seeding.ts'
import { countyArticles } from './county.ts'
import { borderChannel, type DemoArticle, pictureId, toDocument } from './demoArticle.ts'
import { prefectureArticles } from './prefecture.ts'
import { provinceArticles } from './province.ts'
import { townshipArticles } from './township.ts'
import { villageArticles } from './village.ts'

/** From the top down. The names are those of the author and the three reviewers. */
const levels: [organisationId: string, articles: readonly DemoArticle[], names: string[]][] = [
  [demoId('committee', '530000000000'), provinceArticles, ['段晓梅', '沈国强', '唐雅琴', '郑维民']],
  [demoId('committee', '532500000000'), prefectureArticles, ['普春燕', '苏婉玲', '马建东', '许文涛']],
  [demoId('committee', '532530000000'), countyArticles, ['李志宏', '曹瑞芳', '白玉珍', '杨志强']],
  [demoId('committee', '532530102000'), townshipArticles, ['罗正刚', '何丽', '黄启明', '曹瑞芳']],
  [demoId('branch', '隔界村'), villageArticles, ['白云芬', '李阿普', '周丽萍', '杨志强']],
]

async function storePictures(ctx: Context, { files }: Services): Promise<void> {
  const folder = join(import.meta.dirname, 'pictures')
  const store = (name: string) =>
    files.make({ id: pictureId(basename(name, '.jpg')), name, mediaType: 'image/jpeg' }, createReadStream(join(folder, name)))
  for (const file of await Promise.all((await readdir(folder)).map(store))) await files.keepMade(ctx, file)
}

async function storeAttachment(
  ctx: Context,
  { files }: Services,
  { name, headings }: Required<DemoArticle>['attachment'],
): Promise<RichBlock> {
  const content = streamXlsx([{ name: '登记表', columns: headings.map((heading) => ({ heading, width: 18 })), rows: [] }])
  const file = { id: demoId('file', 'news', name), name, mediaType: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet' }
  await files.keepMade(ctx, await files.make(file, content))
  return { type: 'attachment', attrs: { fileId: file.id, name } }
}

async function addArticle(ctx: Context, services: Services, node: Node, article: DemoArticle, names: string[]): Promise<string> {
  const { title, channelId, picture, audience = 'PUBLIC', correctionNote = '', reviews = 3 } = article
  const [id, coverFileId] = [demoId('article', title), pictureId(picture)]
  const content = { title, channelId, coverFileId, audience, correctionNote, hasConsent: true, document: toDocument(article) }
  if (article.attachment !== undefined) content.document.content.push(await storeAttachment(ctx, services, article.attachment))
  await seedArticle(ctx, services, { ...article, id, node, content, people: names.slice(0, reviews + 1).map((name) => ({ name })) })
  return id
}

export async function seed(ctx: Context, services: Services): Promise<void> {
  await storePictures(ctx, services)
  let superior: Node | undefined
  for (const [organisationId, articles, names] of levels) {
    const node = await findNode(ctx, organisationId)
    if (node === undefined) throw new Error('the organisations of the demo come before its news')
    if (articles === countyArticles) await putOwnChannels(ctx, node, [borderChannel])
    for (const article of articles) {
      const articleId = await addArticle(ctx, services, node, article, names)
      if (article.submission === undefined || superior === undefined) continue
      const id = demoId('submission', articleId)
      await putSubmission(ctx, node, id, { articleId, superiorId: superior.id, channelId: 'VILLAGES' })
      if (article.submission === 'ACCEPTED') await decideSubmission(ctx, superior, id, { state: 'ACCEPTED' })
    }
    superior = node
  }
}
