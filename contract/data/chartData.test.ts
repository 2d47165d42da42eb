import { expect, test } from 'vitest'
import { toChartData, toTrendChart } from './chartData.ts'
import type { Answer, Figure } from './question.ts'

const words = (text: string) => ({ zh: text, en: text })
const answer: Answer = {
  title: words('会议'),
  trail: [],
  isScopeReplaced: false,
  period: { from: '2026-04', until: '2026-05' },
  isStock: false,
  isPartial: true,
  conditions: [],
  compare: [],
  dimensions: [{ key: 'month', label: words('月份'), values: ['4月', '5月'].map((key) => ({ key, label: words(key) })) }],
  metrics: [{ key: 'n', label: words('会议'), unit: words('场'), definition: words(''), format: 'count', isAdditive: true }],
  rows: [],
  isEmpty: true,
  asOf: '2026-05-02T00:00:00Z',
}

test.each([
  [{}, '5月至今'],
  [{ isPartial: false }, '5月'],
  [{ isStock: true }, '5月'],
])('with %o the last month of a chart is named %s', (changes, last) => {
  expect(toChartData({ ...answer, ...changes }, 'LINE', 'zh').categories).toEqual([{ name: '4月' }, { name: last }])
})

test('a unit without records is a gap, and one whose records count 0 is 0', () => {
  const dimensions = [{ key: 'unit', label: words('单位'), values: ['甲', '乙'].map((key) => ({ key, label: words(key) })) }]
  const rows = [
    { keys: ['甲'], figures: [{ value: 0 }], isEmpty: true as const },
    { keys: ['乙'], figures: [{ value: 0 }] },
  ]
  expect(toChartData({ ...answer, dimensions, rows }, 'MAP', 'zh').series[0]?.values).toEqual([null, 0])
})

test('a running month whose records count 0 has its point', () => {
  const rows = [
    { keys: ['4月'], figures: [{ value: 0 }], isEmpty: true as const },
    { keys: ['5月'], figures: [{ value: 0 }] },
  ]
  expect(toChartData({ ...answer, rows }, 'LINE', 'zh').series[0]?.values).toEqual([null, 0])
})

test('months before the first record and an empty running month are gaps, and an empty month between records is 0', () => {
  const months = ['2026-09', '2026-10', '2026-11', '2026-12', '2027-01']
  const chart = toTrendChart({ kind: 'count', months, series: [{ name: '会议', values: [0, 4, 0, 6, 0] }] }, '2027-01-03', 'zh')
  expect(chart.series[0]).toMatchObject({ values: [null, 4, 0, 6, null], texts: ['暂无数据', '4', '0', '6', '暂无数据'] })
  expect([chart.isLastRunning, chart.categories.at(-1)?.name]).toEqual([true, '2027年1月至今'])
})

function drawPie(figures: Record<string, Figure>, total?: Figure): Record<string, string | undefined> {
  const values = Object.keys(figures).map((key) => ({ key, label: words(key) }))
  const rows = [
    ...values.map(({ key }) => ({ keys: [key], figures: [figures[key] as Figure] })),
    ...(total ? [{ keys: [null], figures: [total] }] : []),
  ]
  const { categories, series } = toChartData(
    { ...answer, dimensions: [{ key: 'category', label: words('类别'), values }], rows },
    'PIE',
    'zh',
  )
  return Object.fromEntries(categories.map(({ name }, n) => [name, series[0]?.texts[n]]))
}

const hidden = { value: null, isHidden: true } as const

test('a pie gives hidden parts and the category 其他 one slice, so that it adds up to the total', () => {
  expect(drawPie({ 垃圾: { value: 11 }, 路灯: hidden, 井盖: hidden, 其他: { value: 8 } }, { value: 26 })).toEqual({
    垃圾: '11',
    其他: '15',
  })
})

test('a pie draws its seven largest parts and adds up the rest, also without a total', () => {
  const parts = Object.fromEntries(Array.from({ length: 10 }, (_, n) => [`类${n}`, { value: 10 + n }]))
  const slices = drawPie(parts)
  expect([Object.keys(slices).length, slices['其他']]).toEqual([8, '33'])
})

test('a pie has no slice 其他 for a difference that comes only from rounding', () => {
  const about = (value: number) => ({ value, isRounded: true }) as const
  expect(drawPie({ 男: about(60), 女: about(30) }, about(100))).toEqual({ 男: '≈60', 女: '≈30' })
})

test('a pie whose named parts are all hidden has no slice 其他', () => {
  expect(drawPie({ 路灯: hidden, 井盖: hidden, 垃圾: { value: 0 }, 其他: { value: 6 } }, { value: 12 })).toEqual({ 路灯: '*', 井盖: '*' })
})

test.each([
  [0, ['培训', '慰问']],
  [5, ['培训', '慰问', 'NONE']],
])('the category of records without a value is drawn only if it has a figure: %d', (value, names) => {
  const figures = Object.entries({ 培训: 300, 慰问: 0, NONE: value })
  const dimensions = [{ key: 'use', label: words('使用方向'), values: figures.map(([key]) => ({ key, label: words(key) })) }]
  const rows = figures.map(([key, each]) => ({ keys: [key], figures: [{ value: each }] }))
  expect(toChartData({ ...answer, dimensions, rows }, 'BAR', 'zh')).toMatchObject({
    categories: names.map((name) => ({ name })),
    omitted: 0,
  })
})
