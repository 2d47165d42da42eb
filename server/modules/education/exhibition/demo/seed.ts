/** Demo data: three open halls. They reuse the pictures of the demo's news and the films of its library. */
import { Readable } from 'node:stream'
import type { Exhibit } from '#contract/education/exhibition'
import { demoId, findNode } from '#modules/directory/organisations'
import { holdAssets } from '#modules/media/library'
import { demoPictureId } from '#modules/media/news'
import { getQuizQuestions, listDemoQuestionIds } from '#modules/party-life/questionbank'
import { type Context, insert, type Services } from '#platform'
import { addDays, dayOf } from '#rules'
import { assetIdsOf } from '../content.ts'
import { drawPanorama } from './panorama.ts'

/** A quiz names its topic in the question bank. */
type DemoExhibit = Pick<Exhibit, 'kind' | 'title' | 'text'> & Partial<Exhibit> & { topic?: string }

const panoramaId = demoId('file', 'panorama')
const item = (picture: string, label: string, text = '') => ({ fileId: demoPictureId(picture), label, text })
const film = (name: string) => ({ kind: 'SCREENING', filmId: demoId('asset', name) }) as const
const figures = {
  kind: 'FIGURES',
  figures: ['MEMBER_COUNT', 'BRANCH_COUNT', 'MEETING_COUNT', 'THEME_DAY_COUNT'],
} satisfies Partial<Exhibit>
const panorama = { kind: 'PANORAMA', items: [{ fileId: panoramaId, label: '', text: '' }] } satisfies Partial<Exhibit>

/** `venue` is the hall's place in the demo's register of venues. */
const halls: readonly { area: string; venue: number; title: string; summary: string; exhibits: DemoExhibit[] }[] = [
  {
    area: '530000000000',
    venue: 0,
    title: '从村口到窗口：基层党建主题展',
    summary: '办一件事，以前要走多少路，现在要走多少路。（演示内容）',
    exhibits: [
      {
        kind: 'PICTURE_WALL',
        title: '支部就在身边',
        text: '开会议事、上门服务、田间地头的党课，都是一个党支部的日常。',
        items: [
          item('meeting', '支部党员大会', '每季度一次，大事在会上商量。'),
          item('classroom', '一堂党课', '讲身边的人和事。'),
          item('vote', '举手表决', '人数够了，表决才算数。'),
          item('counter', '村级服务站', '社保、医保、证明，在村里就能办。'),
          item('cleaning', '主题党日', '党员带头清扫村道。'),
          item('reading', '农家书屋', '放学后，孩子们有了去处。'),
        ],
      },
      {
        kind: 'TIMELINE',
        title: '办事路上的变化',
        text: '从翻山越岭到足不出村，这段路是一步一步缩短的。',
        items: [
          item('village', '1950年代', '乡里的文件靠人背马驮送到村里，一趟三天。'),
          item('minutes', '1978年', '手写的会议记录上，记着谁来了、说了什么、定了什么。'),
          item('road', '2005年', '公路通到村口，进城办事可以当天往返。'),
          item('counter', '2015年', '村里有了服务站，代办员替群众跑腿。'),
          item('pay', '今天', '常办的事在手机上就能办，没有信号也能先填好。'),
        ],
      },
      { ...film('meeting'), title: '开好一次支部党员大会', text: '从会前通知到会后记录，一部短片讲清楚。' },
      { ...figures, title: '今日全省', text: '数据来自平台记录，随时更新。' },
      { kind: 'VISITOR_QUIZ', title: '党建知识问答', text: '看完展览，试试您记住了多少。', topic: '支部建设' },
    ],
  },
  {
    area: '532530000000',
    venue: 1,
    title: '一溪之隔：边境村寨展',
    summary: '一条小溪，一座村寨，一群每天巡边的人。（演示内容）',
    exhibits: [
      { ...panorama, title: '站在村口看一圈', text: '北面是梯田，南面是界河。拖动画面，看看村寨四周。' },
      {
        kind: 'PICTURE_WALL',
        title: '守边人的一天',
        text: '天亮出门，沿溪走一遍，看界桩、看林子、看水情。',
        items: [
          item('patrol', '清晨巡边', '两人同行，出门前告诉家里走哪条线。'),
          item('stream', '界河', '旱季踩着石头能过，雨季一夜涨到腰。'),
          item('forest', '护林', '进山不带火。'),
          item('terraces', '梯田', '巡边回来，还要下田。'),
          item('firepit', '火塘会', '村里的事，围着火塘商量。'),
        ],
      },
      { ...film('fire'), title: '进山不带火', text: '护林员的三句叮嘱。' },
      { ...figures, title: '今日金平', text: '数据来自平台记录，随时更新。' },
    ],
  },
  {
    area: '530602000000',
    venue: 2,
    title: '务工路上：流动党员展',
    summary: '人在外地，组织就在身边。（演示内容）',
    exhibits: [
      {
        kind: 'TIMELINE',
        title: '一名流动党员的一年',
        text: '从离乡到返乡，家乡支部和流入地党组织都记挂着他。',
        items: [
          item('pass', '正月', '出门前在支部登记，领取电子活动证。'),
          item('city', '三月', '向务工地党组织报到，就近参加主题党日。'),
          item('hotline', '七月', '家乡联系人打来电话，问工作，也问生活。'),
          item('family', '腊月', '返乡过年，向支部汇报一年的情况。'),
        ],
      },
      {
        kind: 'PICTURE_WALL',
        title: '家乡的新模样',
        text: '学了技术的人回来了，村里的产业多了起来。',
        items: [item('harvest', '丰收'), item('bees', '林下养蜂'), item('parcel', '山货出村'), item('market', '赶集天')],
      },
      { kind: 'VISITOR_QUIZ', title: '外出前答一答', text: '这几条规定，外出务工的党员都用得上。', topic: '流动党员' },
    ],
  },
]

export async function seed(ctx: Context, { files }: Services): Promise<void> {
  const picture = { id: panoramaId, name: 'panorama.jpg', mediaType: 'image/jpeg' }
  await files.keepMade(ctx, await files.make(picture, Readable.from([await drawPanorama()])))
  for (const [n, { area, venue, title, summary, exhibits: sketches }] of halls.entries()) {
    const node = await findNode(ctx, demoId('committee', area))
    if (node === undefined) throw new Error('the organisations of the demo come before its halls')
    const exhibits: Exhibit[] = []
    for (const { topic, ...sketch } of sketches) {
      const questionIds = topic === undefined ? [] : listDemoQuestionIds('PRACTICE', { topic, type: 'SINGLE' }).slice(0, 4)
      const questions = topic === undefined ? [] : await getQuizQuestions(ctx, node, questionIds, '')
      exhibits.push({ id: demoId('exhibit', sketch.title), items: [], filmId: null, audioId: null, figures: [], questions, ...sketch })
    }
    const id = demoId('hall', area)
    const content = { title, summary, venueId: demoId('entry', 'halls', node.id, `${venue}`), exhibits }
    const createdAt = `${addDays(dayOf(ctx.now), -20 - n * 15)}T09:00:00+08:00`
    await ctx.query(
      insert('exhibition.hall', {
        id,
        organisationId: node.id,
        draft: content,
        published: content,
        contentHash: Buffer.alloc(0),
        createdAt,
      }),
    )
    await holdAssets(ctx, id, assetIdsOf(exhibits), '')
  }
}
