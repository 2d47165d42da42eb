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
    '选题要小，讲身边的人和事。\n一次只讲一个问题，时间控制在四十分钟左右。\n留出时间讨论，请每名党员谈一条体会。\n\n## 课前准备\n提前一周找几名党员聊一聊，记下他们最想弄明白的问题。提纲写一页就够：一个事例、一条道理、一项要求。引用的文件和数字要核对出处。\n\n## 课后落实\n把讨论中提出的问题记入会议记录，明确由谁答复。对因病、外出未能参加的党员，安排专人补课。\n\n## 讨论题\n本支部今年哪一件事最适合作为党课的事例？',
  ],
  [
    demoId('highways', '530600000000'),
    '冬季除冰保通要点',
    '降温前备足防滑料，检修除雪设备。\n桥面、弯道和背阴路段先处置。\n作业时穿反光服，前后设置警示标志。\n\n## 作业顺序\n先打通一条车道，再向两侧拓宽。积雪先铲后撒，薄冰直接撒布防滑料。清出的冰雪不得堵塞边沟和泄水孔，以免融化后再次结冰。\n\n## 滞留车辆\n发现车辆滞留，先向值班室报告桩号和车辆数，配合交警疏导。优先为老人、儿童和病人送去热水。\n\n## 讨论题\n本管养路段哪几处最先结冰？防滑料是否已就近存放？',
  ],
  [
    demoId('committee', '530602104000'),
    '做好外出党员的联系服务',
    '党员外出前，支部要登记去向，指定一名联系人。\n联系时先问工作和生活，再通报支部近况，把学习材料发给本人。\n党员返乡期间，安排其参加一次组织生活。\n\n## 联系方法\n避开上班时间，先约定方便通话的时段。电话打不通的，向家属和同行的乡亲了解情况，并如实记录。地址和电话有变化的，当天更新。\n\n## 照顾家里\n农忙和汛期，到留守的老人、儿童家中看一看。村里的重要事项，表决前先听取外出党员的意见。\n\n## 讨论题\n本支部的外出党员，眼下最需要家乡帮什么忙？',
  ],
  [
    demoId('committee', '532301102000'),
    '网格走访怎么做',
    '走访前列出独居老人、残疾人和困难家庭名单。\n入户时说明来意，只记录需要解决的问题。\n当场不能解决的，告知办理单位和答复时间，办结后回访。\n\n## 入户要点\n佩戴工作证，避开用餐和午休时间。征得同意后，查看燃气软管、电线和楼道堆物。居民不愿开门的，留下联系卡，改日再约。\n\n## 保护隐私\n不拍摄居民室内和证件，不在聊天群里谈论病情、收入等情况。已经登记过的信息，不再重复询问。\n\n## 讨论题\n白天家中无人的住户，用什么办法联系最合适？',
  ],
  [
    demoId('village', '532301102006'),
    '开好居民议事会',
    '议题从居民反映最多的问题中产生，提前三天公布。\n会上先听相关住户的意见，再讨论方案。\n议定事项写明责任人和期限，办理结果向居民公开。\n\n## 议事规则\n一次只议一件事，发言对事不对人。主持人不先表态，让赞成和反对的住户轮流发言。涉及物业或职能部门的，请其派人到会说明。\n\n## 意见不一致时\n先记下已经一致的部分，再到现场查看有分歧的地方。能试行的方案先试行一个月，下次会议再作评议。\n\n## 讨论题\n怎样让租户和上班的年轻人也能发表意见？',
  ],
  [
    demoId('highways'),
    '雨季公路巡查与保通',
    '雨前检查边沟和涵洞，雨中巡查易塌方路段，雨后复查桥梁。\n发现险情先设置警示标志，再报告位置和情况。\n抢通作业须安排专人观察边坡。\n\n## 险情征兆\n坡顶出现新裂缝、坡面持续掉块、渗水突然变浑、挡墙向外鼓出，都可能是塌方的前兆。此时应先撤离人员，不得在坡脚停留。\n\n## 报告内容\n说清路线、桩号、塌方规模、有无人员被困和可绕行的道路。恢复通行后继续巡查，直到边坡稳定。\n\n## 讨论题\n本班组的撤离信号是什么？每个人是否都清楚撤离路线？',
  ],
  [
    demoId('floating', 'committee'),
    '流动党员报到须知',
    '到达流入地后，请凭电子活动证向就近的党组织报到。\n报到后可参加流入地的组织生活，记录同步给家乡支部。\n工作地点或电话变化的，请及时告知联系人。\n\n## 参加活动\n在首页查看流入地党组织的活动安排，到场后出示电子活动证，没有网络也能核验。因加班不能参加的，请提前请假。\n\n## 遇到困难\n在工资、租房、子女入学等方面遇到困难，可向流入地党组织反映。工作和住处稳定后，请与家乡支部商量转接组织关系。\n\n## 讨论题\n活动安排在什么时间、什么地点，您最方便参加？',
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
      minutes: 5,
    }
    const days = { expiresOn: addYears(today, 1), publishedAt: `${addDays(today, -9 - n * 6)}T09:00:00+08:00` }
    await ctx.query(
      insert('study.pack', { county, id: demoId('pack', title), organisationId, path, ...content, ...days, contentHash: Buffer.alloc(0) }),
    )
  }
}
