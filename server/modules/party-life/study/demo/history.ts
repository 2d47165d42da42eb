/** Demo history: a study pack from each demo user's committee that has none, and assignments. */
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, insert } from '#platform'
import { addDays, addYears, dayOf } from '#rules'
import { addAssignments } from './assignments.ts'
import { article } from './seed.ts'

const packs: [organisationId: string, title: string, text: string][] = [
  [
    demoId('committee', '532500000000'),
    '怎样讲好一堂党课',
    '选题要小，讲身边的人和事。\n一次只讲一个问题，时间控制在四十分钟左右。\n留出时间讨论，请每名党员谈一条体会。',
  ],
  [
    demoId('highways', '530600000000'),
    '冬季除冰保通要点',
    '降温前备足防滑料，检修除雪设备。\n桥面、弯道和背阴路段先处置。\n作业时穿反光服，前后设置警示标志。',
  ],
  [
    demoId('committee', '530602104000'),
    '做好外出党员的联系服务',
    '党员外出前，支部要登记去向，指定一名联系人。\n联系时先问工作和生活，再通报支部近况，把学习材料发给本人。\n党员返乡期间，安排其参加一次组织生活。',
  ],
  [
    demoId('committee', '532301102000'),
    '网格走访怎么做',
    '走访前列出独居老人、残疾人和困难家庭名单。\n入户时说明来意，只记录需要解决的问题。\n当场不能解决的，告知办理单位和答复时间，办结后回访。',
  ],
  [
    demoId('village', '532301102006'),
    '开好居民议事会',
    '议题从居民反映最多的问题中产生，提前三天公布。\n会上先听相关住户的意见，再讨论方案。\n议定事项写明责任人和期限，办理结果向居民公开。',
  ],
  [
    demoId('highways'),
    '雨季公路巡查与保通',
    '雨前检查边沟和涵洞，雨中巡查易塌方路段，雨后复查桥梁。\n发现险情先设置警示标志，再报告位置和情况。\n抢通作业须安排专人观察边坡。',
  ],
  [
    demoId('floating', 'committee'),
    '流动党员报到须知',
    '到达流入地后，请凭电子活动证向就近的党组织报到。\n报到后可参加流入地的组织生活，记录同步给家乡支部。\n工作地点或电话变化的，请及时告知联系人。',
  ],
]

export async function seedHistory(ctx: Context): Promise<void> {
  await addAssignments(ctx)
  const today = dayOf(ctx.now)
  for (const [n, [organisationId, title, text]] of packs.entries()) {
    const node = await findNode(ctx, organisationId)
    if (node === undefined) continue
    const { county, path } = node
    const content = {
      title,
      summary: text.split('\n')[0],
      parts: [article(title, title, text)],
      bytes: Buffer.byteLength(text),
      minutes: 20,
    }
    const days = { expiresOn: addYears(today, 1), publishedAt: `${addDays(today, -9 - n * 6)}T09:00:00+08:00` }
    await ctx.query(insert('study.pack', { county, id: demoId('pack', title), organisationId, path, ...content, ...days, contentHash: '' }))
  }
}
