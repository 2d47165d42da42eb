/** Demo data: the province's eight courses. Their articles are the how-to answers, and their quizzes come from the question bank. */
import { documentText, type RichBlock } from '#contract/media/document'
import type { Part } from '#contract/party-life/study'
import { demoId, findNode } from '#modules/directory/organisations'
import { describeDownloads, holdAssets } from '#modules/media/library'
import { demoPictureId } from '#modules/media/news'
import { getQuizQuestions, listDemoQuestionIds } from '#modules/party-life/questionbank'
import { type Context, insert, type Node, type Services, sql, holdFiles } from '#platform'
import { addDays, dayOf, howTos } from '#rules'
import { preparePages } from '../documents/upload.ts'
import { assetIdsOf, countDownloadBytes, partDefaults } from '../parts.ts'
import { buildBookletPdf } from './booklet.ts'

interface DemoCourse {
  title: string
  /** In the how-to answers and the question bank. */
  subject: string
  topic: string
  summary: string
  picture: string
  minutes: number
  film?: [name: string, title: string]
  hasHandout?: true
}

export const demoCourses: readonly DemoCourse[] = [
  {
    title: '三会一课怎么开',
    subject: '组织生活',
    topic: '党务实务',
    summary: '多久开一次、多少人到会、记录写什么。',
    picture: 'meeting',
    minutes: 15,
    film: ['meeting', '开好一次支部党员大会'],
    hasHandout: true,
  },
  {
    title: '发展党员全流程',
    subject: '发展党员',
    topic: '党务实务',
    summary: '从递交申请书到转正，每一步的时限和要求。',
    picture: 'vote',
    minutes: 10,
  },
  { title: '党费怎么算、怎么交', subject: '党费交纳', topic: '应知应会', summary: '交纳标准、补交和减免。', picture: 'pay', minutes: 10 },
  {
    title: '外出务工党员须知',
    subject: '流动党员',
    topic: '应知应会',
    summary: '登记、报到、参加组织生活和转接组织关系。',
    picture: 'pass',
    minutes: 10,
  },
  {
    title: '支部换届选举实务',
    subject: '换届选举',
    topic: '党务实务',
    summary: '任期、到会人数、差额和计票。',
    picture: 'minutes',
    minutes: 10,
  },
  {
    title: '新任书记第一课',
    subject: '支部建设',
    topic: '书记课堂',
    summary: '支部怎么设，上任后先做哪几件事。',
    picture: 'village',
    minutes: 10,
  },
  {
    title: '党员教育和日常管理',
    subject: '教育管理',
    topic: '书记课堂',
    summary: '学时要求，以及联系不上的党员怎么办。',
    picture: 'classroom',
    minutes: 10,
  },
  {
    title: '汛期党员带头做什么',
    subject: '防汛',
    topic: '实用技能',
    summary: '预警来了先叫人，转移路上不回头。',
    picture: 'evacuate',
    minutes: 5,
    film: ['flood', '山洪来了怎么办'],
  },
]

const floodSections = [
  ['汛前走一遍', '入汛前，把沟口、坡脚的住户走一遍，记下独居老人和行动不便的人，说定由哪名党员负责。'],
  ['预警来了先叫人', '收到预警后，按分工上门叫人，不能只发消息。夜里带上手电和哨子。'],
  ['转移路上不回头', '往沟谷两侧的高处走，不顺沟跑，不回家取东西。到安置点后清点人数，向支部报告。'],
] as const

function sectionsOf({ subject }: DemoCourse): readonly (readonly [heading: string, text: string])[] {
  const answers = howTos.filter(({ topic }) => topic.zh === subject)
  return answers.length === 0 ? floodSections : answers.map(({ question, answer }) => [question.zh, answer.zh])
}

async function buildChapters(ctx: Context, services: Services, node: Node, course: DemoCourse): Promise<Part[]> {
  const chapter = (kind: Part['kind'], title: string, content: Partial<Part>): Part => {
    const id = demoId('part', course.title, kind)
    return { ...partDefaults, id, kind, title, text: '', fileId: null, mediaType: 'text/plain', bytes: 0, sha256: '', ...content }
  }
  const sections = sectionsOf(course)
  const picture = await ctx.get(sql<Part['attachments'][number]>`
    select id, media_type, bytes, encode(sha256, 'hex') as sha256, '' as text from platform.file where id = ${demoPictureId(course.picture)}`)
  const blocks = sections.flatMap(([heading, text]): RichBlock[] => [
    { type: 'heading', attrs: { level: 2 }, content: [{ type: 'text', text: heading }] },
    { type: 'paragraph', content: [{ type: 'text', text }] },
  ])
  const image: RichBlock = { type: 'image', attrs: { fileId: picture.id, name: `${course.picture}.jpg`, alt: course.title } }
  const document = { type: 'doc' as const, content: [image, ...blocks] }
  const text = documentText(document)
  const chapters = [
    chapter('ARTICLE', '要点讲解', { document, text, attachments: [picture], bytes: picture.bytes + Buffer.byteLength(text) }),
  ]
  if (course.film !== undefined) {
    const assetId = demoId('asset', course.film[0])
    chapters.push(chapter('VIDEO', course.film[1], { assetId, ...(await describeDownloads(ctx, [assetId])).get(assetId), captions: [] }))
  }
  if (course.hasHandout) {
    const pdf = await buildBookletPdf(course.title, sections.map((section) => section.join('\n')).join('\n\n'))
    const attachments = await (await preparePages(services, pdf))(ctx)
    const prepared = await services.files.prepare(pdf)
    const {
      id: fileId,
      mediaType,
      bytes,
      sha256,
    } = await services.files.put(ctx, demoId('file', course.title), `${course.title}.pdf`, prepared, demoId('account', '19900000031'))
    await ctx.query(insert('study.document', { fileId, pages: attachments }))
    chapters.push(chapter('BOOKLET', '课程讲义', { fileId, mediaType, bytes, sha256, attachments }))
  }
  const questionIds = listDemoQuestionIds('PRACTICE', { topic: course.subject }).filter((_, n) => n % 3 === 1)
  if (questionIds.length > 0)
    chapters.push(
      chapter('QUIZ', '课后测验', {
        mediaType: 'application/json',
        questions: await getQuizQuestions(ctx, node, questionIds.slice(0, 5), ''),
      }),
    )
  return chapters
}

export async function addCourses(ctx: Context, services: Services): Promise<void> {
  const node = await findNode(ctx, demoId('committee', '530000000000'))
  if (node === undefined) throw new Error('the organisations of the demo come before its courses')
  for (const [n, course] of demoCourses.entries()) {
    const { title, topic, minutes } = course
    const [id, parts] = [demoId('pack', title), await buildChapters(ctx, services, node, course)]
    const content = { title, topic, minutes, summary: `${course.summary}（演示内容）`, parts, bytes: countDownloadBytes(parts) }
    const publishedAt = `${addDays(dayOf(ctx.now), -14 - n * 5)}T09:00:00+08:00`
    await ctx.query(
      insert('study.pack', {
        county: node.county,
        id,
        organisationId: node.id,
        path: node.path,
        ...content,
        publishedAt,
        contentHash: Buffer.alloc(0),
      }),
    )
    await holdAssets(ctx, id, assetIdsOf(parts), '')
    await holdFiles(ctx, 'study.pack', id, parts)
  }
}
