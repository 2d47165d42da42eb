/** Demo history of articles (资讯), education films and disclosures (三务公开). */
import { randomUUID } from 'node:crypto'
import type { Node } from '#platform'
import { addDays, addMonths } from '#rules'
import { type CaseScript, cycle, parseTable, type ScriptStep, toWeekday } from './script.ts'

/** Column, title and paragraphs. */
const provincialArticles = parseTable(`
NEWS | 全省基层党建重点任务推进会在昆明召开 | 会议通报了基层党建重点任务进展情况，部分州（市）作交流发言。 | 会议要求，各级党组织要严格落实“三会一课”等组织生活制度，抓实流动党员教育管理，持续为基层减负，打通联系服务群众“最后一公里”。
POLICY | 政策解读：流动党员如何参加组织生活 | 党员外出前应向所在党支部报告，登记外出地点和联系方式，领取流动党员电子活动证。 | 到达流入地后，凭活动证向当地党组织报到，就近参加组织生活。参加情况将同步反馈流出地党支部。
VILLAGES | 党建引领边境村寨产业兴、群众富 | 沿边各县（市）推行“党支部＋合作社＋农户”模式，因地制宜发展草果、茶叶、咖啡等特色产业。 | 党员带头示范种植，合作社统一收购销售，集体收益经村民代表会议审议后用于村内公益事业。
NOTICE | 关于开展党支部书记集中轮训的通知 | 为提升基层党组织带头人履职能力，决定分级分批开展党支部书记集中轮训。 | 请各党支部通过平台报名，妥善安排工作。参训学时自动计入学习台账，无需另行报送。
NEWS | 高频政务服务事项实现村级就近办理 | 高龄津贴、医保参保登记、养老金领取资格认证等事项，均可在村（社区）便民服务站申请。 | 对行动不便的老年人、残疾人，代办员提供上门服务，办理结果可送达到户。
PEOPLE | 扎根深山二十载的乡村医生 | 二十年来，她背着药箱走遍全村十二个村民小组，为每一位老人建立健康档案。 | “群众需要，党员就要在。”如今，她培养的三名年轻村医已能独立开展随访服务。
DAILY | 防范电信网络诈骗温馨提示 | 办理惠民补贴不收取手续费，工作人员不会索要银行卡密码或短信验证码。 | 请勿点击陌生链接、向陌生账户转账。如遇可疑情况，请及时拨打110。
POLICY | 一问一答：党员组织关系网上转接 | 党员工作单位或经常居住地发生变动的，可通过手机提交组织关系转接申请。 | 转出、转入党组织在线审核，办理进度随时可查。党员应在规定期限内到转入党支部报到。
NEWS | “社区吹哨、部门报到”解决群众急难愁盼 | 各地健全社区党组织与驻区单位共建机制，建立需求、资源、项目三张清单。 | 停车、充电、适老化改造等一批民生问题得到解决，办理结果向居民公开并接受评议。
NOTICE | 关于进一步精简基层报表的通知 | 凡平台已有的数据，不得要求基层重复填报。确需新增的报表，须经单位负责人审核。 | 基层单位发现多头报送、重复报送问题的，可通过平台反映。`)

/** Column, and a title and text that follow the organisation's name. */
const localArticles = parseTable(`
NEWS | 开展“我为群众办实事”主题党日 | 组织党员走访群众，收集意见建议，逐项明确责任人和办理时限。
NEWS | 专题研究党员教育管理工作 | 召开专题会议，分析党员队伍状况，对集中学习和送学上门作出安排。
NEWS | 走访慰问老党员和生活困难党员 | 开展走访慰问，详细了解老党员的身体和生活状况，协调解决实际困难。
NOTICE | 公开征求党员群众意见建议 | 现就作风建设和服务群众工作征求意见，可当面或书面向党组织反映。
VILLAGES | 组织党员参与人居环境整治 | 划分党员责任区，带动群众清理沟渠、整治路域环境、建设美丽庭院。
NEWS | 举办党纪学习教育专题党课 | 围绕《中国共产党纪律处分条例》举办专题党课，引导党员学纪、知纪、明纪、守纪。
NEWS | 开展民族团结进步宣传活动 | 组织双语宣讲员深入一线，用群众身边的故事宣讲党的民族政策。`)

const films = parseTable(`
COURSE | 发展党员工作流程详解 | 讲解发展党员各阶段的程序要求和常见问题。
FILM | 峡谷深处党旗红 | 记录基层党员带领群众修路架桥、发展产业的历程。
CASE | 小网格托起大民生 | 介绍党建引领网格化服务管理的主要做法。
COURSE | 党费收缴使用管理实务 | 讲解党费计算基数、交纳比例和公示要求。
FILM | 茶山上的第一书记 | 讲述驻村第一书记帮助茶农增收的故事。
CASE | 把支部建在产业链上 | 介绍党组织领办合作社、壮大集体经济的经验。`)

const reviews = (day: number) => ['first', 'second', 'final'].map((step): ScriptStep => [step, day, { verdict: 'PASS' }])

const article = (at: Node, on: string, [column, title, ...paragraphs]: string[]): CaseScript => ({
  procedure: 'article',
  at,
  on,
  answers: { title, column, text: paragraphs.join('\n'), agreed: 'YES', reach: 'EVERYBODY' },
  steps: reviews(0),
})

const film = (at: Node, on: string, [kind, title = '', about]: string[], reach: string): CaseScript => ({
  procedure: 'film',
  at,
  on,
  answers: { title, kind, about, languages: ['zh'] },
  steps: [
    ['approve', 2, { readyOn: addDays(on, 35) }],
    ['deliver', 28, { minutes: 6 + title.length, where: `党员教育片库 ${on.replaceAll('-', '')}号`, reach }],
    ...reviews(30),
    ['release', 31, { owner: at.name, licence: '自有版权', ends: addDays(on, 1095), agreed: true }],
  ],
})

export const provincialPublicationScripts = (at: Node, today: string): CaseScript[] => [
  ...provincialArticles.map((row, n) => article(at, addDays(today, -n * n), row)),
  ...films.map((row, n) => film(at, toWeekday(addDays(today, -40 - n * 55)), row, 'EVERYBODY')),
]

export function localPublicationScripts(at: Node, n: number, today: string): CaseScript[] {
  const articles = [3 + n * 3, 95 + n * 9].map((daysAgo, i) => {
    const [column = '', title, text] = cycle(localArticles, n + i * 3)
    const outlook = '下一步，将坚持问题导向，健全长效机制，有关工作进展及时向党员群众通报。'
    return article(at, toWeekday(addDays(today, -daysAgo)), [column, `${at.name}${title}`, `近日，${at.name}${text}`, outlook])
  })
  const subject = cycle(['党建工作纪实', '党员先锋岗风采', '为民服务纪实'], n)
  const topic = ['CASE', `${at.name}${subject}`, '反映基层党组织和党员立足岗位、服务群众的做法与成效。']
  return [...articles, film(at, toWeekday(addDays(today, -12 - n * 11)), topic, 'BELOW')]
}

const partyAffairs = parseTable(`
组织生活制度落实情况 | “三会一课”和主题党日按计划开展，会议记录已归档。对因病、因事缺席的党员，已安排补学。
为民办实事进展情况 | 走访收集的意见建议已全部建立台账，明确责任人和完成时限，已办结事项均已回访。
党员教育培训计划 | 以党章党规和业务技能为重点，采取集中授课、现场教学和送学上门相结合的方式开展培训。`)

const villageAffairs = parseTable(`
公益性岗位选聘方案 | 拟选聘保洁员3名，优先安排就业困难人员。经个人申请、民主评议和公示后聘用。
道路硬化工程验收情况 | 工程经“四议两公开”程序决定实施，硬化道路860米，已由群众代表参与验收。
惠民补贴发放情况 | 高龄津贴和残疾人两项补贴已通过“一卡通”发放，明细可到便民服务站查询。`)

/** Party affairs with a question, or the affairs and accounts of a village if its name is given. */
export function disclosureScripts(at: Node, n: number, today: string, village?: string): CaseScript[] {
  const dayBefore = (days: number) => toWeekday(addDays(today, -days))
  const publish = (on: string, content: object): CaseScript => ({
    procedure: 'disclosure',
    at,
    on,
    answers: { ...content, reach: 'EVERYBODY', overseen: '已经监督委员会审核', until: addDays(on, 180) },
    steps: [['publish', 0, { clean: true }]],
  })
  const [subject, text] = cycle(village === undefined ? partyAffairs : villageAffairs, n)
  const title = `${village ?? at.name}${subject}`
  if (village === undefined) {
    const [id, on] = [randomUUID(), dayBefore(7 + n * 4)]
    const answers = { about: { entryId: id, name: title, organisationId: at.id }, question: '请问在哪里可以查阅详细材料？' }
    const answer = { answer: '可在工作日到党务公开栏或党组织办公室查阅。', others: false }
    return [
      { ...publish(on, { title, text, kind: 'PARTY' }), id },
      { procedure: 'open-question', at, on: addDays(on, 1), answers, steps: [['answer', 1, answer]] },
    ]
  }
  const publisher = `${village}${village.endsWith('社区') ? '居民' : '村民'}委员会`
  const accounts = [4 + n * 2, 100 + n * 12].map((daysAgo) => {
    const on = dayBefore(daysAgo)
    const [rent, grant, repairs, cleaning] = [8200 + daysAgo * 35, 3000 + n * 200, 4100 + daysAgo * 20, 2400 + n * 100]
    return publish(on, {
      title: `${village}${Number(addMonths(on, -1).slice(5, 7))}月财务收支情况`,
      kind: 'MONEY',
      publisher,
      text: `收入：集体经营收入${rent}元，上级补助${grant}元。\n支出：公共设施维修${repairs}元，环境保洁${cleaning}元。`,
      income: (rent + grant) * 100,
      spent: (repairs + cleaning) * 100,
    })
  })
  return [publish(dayBefore(5 + n * 5), { title, text, kind: 'VILLAGE', publisher }), ...accounts]
}
