/** Demo information requests (向下要材料) with submissions and objections, and disputed figures (数字不对), in three counties. */
import { agencyId } from '#modules/directory/agencies'
import { demoId } from '#modules/directory/organisations'
import { addDays } from '#rules'
import { matchExistingData } from '../reporting/duplicateRequests.ts'
import { type DemoCase, demoCaseId } from './demoCase.ts'

const civilAffairs = agencyId('532530000000', 'CIVIL_AFFAIRS')
const committee = (area: string) => demoId('committee', area)
const [zhaoyang, chuxiong] = [committee('530602000000'), committee('532301000000')]

interface RequestInput {
  rest: string
  why: string
  level?: string
  only?: string
  every?: string
  minutes: number
  /** The first due date and the end date, in days from today. */
  days: readonly [first: number, last: number]
}

const request = (
  at: string,
  name: string,
  daysAgo: number,
  { days: [first, last], ...input }: RequestInput,
  ...steps: DemoCase['steps']
): DemoCase => ({
  procedure: 'info-request',
  at,
  steps: [
    [
      'open',
      'writer',
      name,
      daysAgo,
      (today) => ({ level: 'TOWNSHIP', every: 'ONCE', ...input, firstOn: addDays(today, first), until: addDays(today, last) }),
    ],
    ['sort', 'machine', '', daysAgo, matchExistingData(input.rest)],
    ...steps,
  ],
})

/** Refers to the n-th demo request of an organisation. */
const requestRef = (at: string, n: number, name: string) => ({ entryId: demoCaseId('info-request', at, n), name, organisationId: at })
const stoves = requestRef(civilAffairs, 0, '独居老人用火安全：有几户、换了几个灶')
const beds = requestRef(civilAffairs, 1, '敬老院空床位')
const wishes = requestRef(zhaoyang, 0, '春节返乡党员想参加什么活动')
const houses = requestRef(chuxiong, 0, '各社区闲置房屋')

const answer = (to: typeof beds, at: string, name: string, daysAgo: number, text: string): DemoCase => ({
  procedure: 'info-answer',
  at,
  steps: [['open', 'unit', name, daysAgo, { request: to, text }]],
})

const objection = (to: typeof beds, daysAgo: number, kind: string, text: string, ...steps: DemoCase['steps']): DemoCase => ({
  procedure: 'info-objection',
  at: to.organisationId,
  steps: [['open', 'objector', '', daysAgo, { request: to, kind, text, own: false }], ...steps],
})

const figureDispute = (
  at: string,
  name: string,
  daysAgo: number,
  figure: string,
  should: string,
  ...steps: DemoCase['steps']
): DemoCase => ({
  procedure: 'figure',
  at,
  steps: [['open', 'asker', '', daysAgo, { place: { entryId: at, name, organisationId: at }, figure, should }], ...steps],
})

export const reportingCases: readonly DemoCase[] = [
  request(civilAffairs, '', 9, { rest: stoves.name, why: '县里冬季消防安全通知，用来排换灶的先后', minutes: 40, days: [10, 20] }, [
    'agree',
    'head',
    '',
    8,
  ]),
  request(
    civilAffairs,
    '',
    30,
    { rest: beds.name, why: '安排困难老人入住', only: '金河镇、金水河镇、勐拉镇', every: 'WEEK', minutes: 15, days: [-26, 300] },
    ['agree', 'head', '', 29],
  ),
  request(civilAffairs, '', 1, {
    rest: '临时救助发放情况，按人列表',
    why: '州里季度调度会用',
    every: 'QUARTER',
    minutes: 90,
    days: [15, 300],
  }),
  request(civilAffairs, '', 3, { rest: '本月办件量和办结率', why: '局务会用', every: 'MONTH', minutes: 30, days: [5, 300] }),
  request(zhaoyang, '王建', 12, { rest: wishes.name, why: '安排返乡活动', minutes: 10, days: [6, 10] }, ['agree', 'head', '赵学勤', 11]),
  request(chuxiong, '杨文', 6, { rest: houses.name, why: '找地方办老年食堂', only: '鹿城镇、东瓜镇', minutes: 30, days: [12, 25] }, [
    'agree',
    'head',
    '起云',
    5,
  ]),
  answer(stoves, agencyId('532530102000'), '罗小琴', 4, '23户，换了19个灶，4户等安装。'),
  answer(wishes, committee('530602104000'), '刘德芳', 5, '多数想听苹果冷藏和电商，腊月二十六以后人齐。'),
  answer(houses, committee('532301102000'), '起正荣', 2, '两处：老供销社门面120平方米，旧卫生室80平方米。'),
  objection(
    beds,
    6,
    'LONG',
    '床位一个月变不了一张，每周都报，不如变了再报。',
    ['answer', 'asker', '', 4, { answer: '入住前要知道当周还有没有床。' }],
    ['appeal', 'objector', '', 3],
  ),
  objection(wishes, 1, 'TWICE', '区人社局上周问过返乡的人想学什么。'),
  objection(houses, 3, 'NOT_OURS', '房屋底数在住建局。', ['answer', 'asker', '', 1, { answer: '住建局只有产权，不知道哪间空着。' }]),
  figureDispute(demoId('branch', '隔界村'), '隔界村党支部', 1, '这个月的主题党日，写着0场', '1场，镇里去参加了，可能记录还没确认'),
  figureDispute(demoId('branch', '530602104206', '1'), '头寨村第一党支部', 14, '流动党员，写着7名', '8名，上个月有一人去了昆明', [
    'correct',
    'keeper',
    '',
    12,
    { correction: '补登记了1名外出党员' },
  ]),
  figureDispute(demoId('branch', '532301102006', '1'), '彝人古镇商户党支部', 4, '上个月主题党日的到会人数', '多2人，那天有两位客人', [
    'explain',
    'keeper',
    '',
    2,
    { explanation: '列席的人不算在到会党员里' },
  ]),
]
