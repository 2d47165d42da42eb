import { afterAll, beforeAll, expect, test } from 'vitest'
import { interpretText } from '#contract/data/analytics'
import { setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { seedOffices } from '../../../../test/fixtures/offices.ts'

const tree = [
  { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' },
  { name: '红河州委', kind: 'LOCAL_COMMITTEE', above: '省委', county: '532500' },
  { name: '昭通市委', kind: 'LOCAL_COMMITTEE', above: '省委', county: '530600' },
  { name: '红河县委', kind: 'LOCAL_COMMITTEE', above: '红河州委', county: '532529' },
  { name: '金平县委', kind: 'LOCAL_COMMITTEE', above: '红河州委', county: '532530' },
  { name: '金水河镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '金平县委', county: '532530', areaCode: '532530102000' },
] as const
let testApp: TestApp
let province: Person

beforeAll(async () => {
  setClock(new Date('2026-08-20T10:00:00+08:00'))
  testApp = await createTestApp(tree)
  await seedOffices(testApp)
  province = await testApp.signIn('ORG_DEPARTMENT', '省委')
})
afterAll(() => testApp.close())

const read = (text: string, person = province) => person.call(interpretText, { body: { text } })

test('a sentence fills the question, and each part is explained', async () => {
  const { question, understood, ignored } = await read('红河州今年各县主题党日次数')
  expect(question).toMatchObject({
    subject: 'meetings',
    metrics: ['themeDays'],
    dimensions: ['county'],
    period: 'THIS_YEAR',
    unitId: testApp.node('红河州委').id,
  })
  expect(understood.map(({ text, meaning }) => `${text} ${meaning.zh}`)).toEqual([
    '红河州 范围：红河州委',
    '今年 时间：本年',
    '各县 分组：县（市、区）',
    '主题党日次数 指标：主题党日次数',
  ])
  expect(ignored).toEqual([])
})

const months = (from: string, until = from) => ({ period: { from, until } })

test.each<[string, object]>([
  [
    'members under 35 by township, compared with last year',
    {
      metrics: ['members'],
      filters: [{ dimension: 'age', max: 34 }],
      dimensions: ['township'],
      compare: ['lastYear'],
      period: 'THIS_YEAR',
    },
  ],
  [
    '各乡镇３５岁以下党员，与去年相比',
    { subject: 'members', filters: [{ dimension: 'age', max: 35 }], dimensions: ['township'], compare: ['lastYear'] },
  ],
  ['30岁以上40岁以下的女党员有多少？', { metrics: ['women'], filters: [{ dimension: 'age', min: 30, max: 40 }] }],
  ['彝族和哈尼族党员按学历', { filters: [{ dimension: 'ethnicity', values: ['07', '16'] }], dimensions: ['education'] }],
  ['去年发展党员', { subject: 'admission', period: 'LAST_YEAR' }],
  ['2025年3月党费', { subject: 'dues', ...months('2025-03') }],
  ['去年第四季度参会率', { metrics: ['attendanceRate'], ...months('2025-10', '2025-12') }],
  ['一到六月办结件数环比', { subject: 'services', metrics: ['closed'], compare: ['previous'], ...months('2026-01', '2026-06') }],
  ['下半年随手拍', { subject: 'reports', ...months('2026-07', '2026-08') }],
  ['近三年历年党支部数', { subject: 'organisations', dimensions: ['year'], ...months('2024-01', '2026-08') }],
  ['少数民族预备党员', { metrics: ['probationary'], filters: [{ dimension: 'ethnicity' }] }],
  ['大专以上的女党员', { metrics: ['women'], filters: [{ dimension: 'education', values: ['1', '2', '3'] }] }],
  ['女党员、预备党员和正式党员', { metrics: ['women', 'probationary', 'full'], filters: [] }],
  ['本科以上党员数', { filters: [{ dimension: 'education', values: ['1', '2'] }] }],
  ['流出到广东的党员', { metrics: ['floating'], filters: [{ dimension: 'destination', values: ['to44'] }] }],
  ['随手拍办结率', { metrics: ['closedRate'] }],
  ['流动党员流向', { subject: 'floating', dimensions: ['destination'] }],
  ['三会一课趋势', { metrics: ['requiredMeetings'], dimensions: ['month'], period: 'LAST_12_MONTHS', display: 'LINE' }],
])('%s is understood whole', async (text, expected) => {
  expect(await read(text)).toMatchObject({ question: expected, ignored: [] })
})

test.each<[string, string[]]>([
  ['困难党员数', ['困难']],
  ['13月党费', ['13月']],
  ['2030年党员数', ['2030年']],
  ['全县党员数', ['全县']],
  ['各县各乡镇党员数', ['各乡镇']],
])('in %s, the words %j are reported, and there is no question', async (text, ignored) => {
  expect(await read(text)).toMatchObject({ question: null, ignored })
})

test('of nested units the lowest is meant, and a name may lack its ending', async () => {
  expect((await read('红河金平县金水河镇党员数')).question?.unitId).toBe(testApp.node('金水河镇党委').id)
  expect((await read('金平党员数')).question?.unitId).toBe(testApp.node('金平县委').id)
})

test('红河 is the prefecture, and 红河县 its county', async () => {
  expect((await read('红河党员数')).question?.unitId).toBe(testApp.node('红河州委').id)
  expect((await read('红河县党员数')).question?.unitId).toBe(testApp.node('红河县委').id)
})

test('the choice for a question about 红河 leads to the prefecture', async () => {
  expect((await read('红河困难党员数')).choices).toEqual([{ label: '红河党员数', q: '红河党员数' }])
})

test('a place with one wrong character is offered, but not assumed', async () => {
  expect(await read('金水合镇党员人数')).toMatchObject({ question: null, choices: [{ q: '金水河镇党员人数' }] })
})

test('a unit outside the scope is not recognised', async () => {
  expect(await read('昭通市党员数', await testApp.signIn('ORG_DEPARTMENT', '金平县委'))).toMatchObject({ ignored: ['昭通市'] })
})
