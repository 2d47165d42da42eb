/** Demo public disclosures (党务村务财务公开) of three villages, with residents' questions. */
import { demoId } from '#modules/directory/organisations'
import { addDays } from '#rules'
import { type DemoCase, demoCaseId } from './demoCase.ts'

const border = demoId('branch', '隔界村')
const home = demoId('branch', '530602104206', '1')
const town = demoId('branch', '532301102006', '1')

const disclosure = (
  at: string,
  writer: string,
  head: string,
  daysAgo: number,
  content: { title: string; kind: string; text: string; income?: number; spent?: number; publisher?: string; reach?: string },
): DemoCase => ({
  procedure: 'disclosure',
  at,
  steps: [
    [
      'open',
      'writer',
      writer,
      daysAgo + 1,
      (today) => ({ ...(content.kind !== 'PARTY' && { overseen: '监督委员会三人都看过' }), ...content, until: addDays(today, 60) }),
    ],
    ...(head === '' ? [] : [['publish', 'head', head, daysAgo, { clean: true }] as const]),
  ],
})

/** Builds a question about the organisation's first disclosure, with an optional answer. */
const disclosureQuestion = (at: string, name: string, daysAgo: number, question: string, answer?: string): DemoCase => ({
  procedure: 'open-question',
  at,
  steps: [
    ['open', 'asker', '', daysAgo, { about: { entryId: demoCaseId('disclosure', at), name, organisationId: at }, question }],
    ...(answer === undefined ? [] : [['answer', 'answerer', '', daysAgo - 1, { answer, others: false }] as const]),
  ],
})

export const disclosureCases: readonly DemoCase[] = [
  disclosure(border, '白云芬', '李阿普', 6, {
    title: '三季度集体收入和支出',
    kind: 'MONEY',
    text: '收入：草果分红 8000 元，镇里补助 4800 元。支出：修水管 5200 元，护林误工 3000 元，老人节 1100 元。结余 3500 元。',
    income: 1_280_000,
    spent: 930_000,
    publisher: '隔界村村民委员会',
  }),
  disclosure(border, '白云芬', '', 0, {
    title: '护边员名单和补助标准',
    kind: 'VILLAGE',
    text: '今年护边员 11 人，每人每月补助按县里的标准发，名单贴在村委会。',
    publisher: '隔界村村民委员会',
  }),
  disclosure(home, '赵德明', '陈国安', 12, {
    title: '本季度发展党员情况',
    kind: 'PARTY',
    text: '今年确定入党积极分子 2 人，公示 5 个工作日，没有收到异议。',
    reach: 'EVERYBODY',
  }),
  disclosure(town, '杨秀兰', '李建平', 3, {
    title: '小区绿化改造怎么定的',
    kind: 'VILLAGE',
    text: '居民议事会 9 月开了两次会，38 户到会，31 户同意先改北区。材料在社区服务站可以看。',
    publisher: '东瓜社区居民委员会',
  }),
  disclosureQuestion(border, '三季度集体收入和支出', 4, '结余的3500元打算怎么用？', '留着开春修沟，用之前开村民代表会定。'),
  disclosureQuestion(home, '本季度发展党员情况', 2, '在外打工的人想入党，申请书交给谁？'),
  disclosureQuestion(town, '小区绿化改造怎么定的', 2, '南区什么时候改？', '北区完工后再开一次议事会，预计明年三月。'),
]
