/** Demo history of articles (资讯), education films and disclosures (三务公开). */
import { randomUUID } from 'node:crypto'
import type { Node } from '#platform'
import { addDays, addMonths } from '#rules'
import { type CaseScript, cycle, parseTable, type ScriptStep, toWeekday } from './script.ts'

/** Column, and a title and text that follow the organisation's name. */
const localArticles = parseTable(`
NEWS | 开展“我为群众办实事”主题党日 | 组织党员走访群众，收集意见建议，逐项明确责任人和办理时限。
NEWS | 专题研究党员教育管理工作 | 召开专题会议，分析党员队伍状况，对集中学习和送学上门作出安排。
NEWS | 走访慰问老党员和生活困难党员 | 开展走访慰问，详细了解老党员的身体和生活状况，协调解决实际困难。
NOTICE | 公开征求党员群众意见建议 | 现就作风建设和服务群众工作征求意见，可当面或书面向党组织反映。
VILLAGES | 组织党员参与人居环境整治 | 划分党员责任区，带动群众清理沟渠、整治路域环境、建设美丽庭院。
NEWS | 举办党纪学习教育专题党课 | 围绕《中国共产党纪律处分条例》举办专题党课，引导党员学纪、知纪、明纪、守纪。
NEWS | 开展民族团结进步宣传活动 | 组织双语宣讲员深入一线，用群众身边的故事宣讲党的民族政策。`)

const reviews = (day: number) => ['first', 'second', 'final'].map((step): ScriptStep => [step, day, { verdict: 'PASS' }])

/** Articles without pictures. They are for members only, so that they stay out of other readers' feeds. */
export const articleScripts = (at: Node, n: number, today: string): CaseScript[] =>
  [3 + n * 3, 95 + n * 9].map((daysAgo, i) => {
    const [column, title, text] = cycle(localArticles, n + i * 3)
    const outlook = '下一步，将坚持问题导向，健全长效机制，有关工作进展及时向党员群众通报。'
    return {
      procedure: 'article',
      at,
      on: toWeekday(addDays(today, -daysAgo)),
      answers: { title: `${at.name}${title}`, column, text: `近日，${at.name}${text}\n${outlook}`, reach: 'BELOW' },
      steps: reviews(0),
    }
  })

/** A film that is kept outside the media library. */
export function filmScripts(at: Node, n: number, today: string): CaseScript[] {
  const on = toWeekday(addDays(today, -60 - n * 9))
  const title = `${at.name}${cycle(['党建工作纪实', '党员先锋岗风采', '为民服务纪实'], n)}`
  const answers = { title, kind: 'CASE', about: '反映基层党组织和党员立足岗位、服务群众的做法与成效。', languages: ['zh'] }
  const steps: ScriptStep[] = [
    ['approve', 2, { readyOn: addDays(on, 35) }],
    ['deliver', 28, { minutes: 6 + title.length, where: `党员教育片库 ${on.replaceAll('-', '')}号`, reach: 'BELOW' }],
    ...reviews(30),
    ['release', 31, { owner: at.name, licence: '自有版权', ends: addDays(on, 1095), agreed: true }],
  ]
  return [{ procedure: 'film', at, on, answers, steps }]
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
