import { expect, test } from 'vitest'
import { type SubjectFigures, writeOpening } from './briefingOpening.ts'

const metrics = [{ key: 'meetings', label: { zh: '场次', en: 'Meetings' }, unit: { zh: '场', en: '' }, format: 'count' }]
const noComparison = '暂无可比的往期数据。'

test.each<[string, string, (number | null)[], boolean, string]>([
  ['follows a shorter one', '2026-12', [30, 36, 52], false, '2026年12月，开展组织生活52场，上月全月为36场。'],
  ['changed little', '2026-12', [30, 51, 52], false, '可比的主要指标没有明显变化。'],
  ['is running', '2026-12', [30, 36, 52], true, noComparison],
  ['follows the first with records', '2026-12', [0, 36, 52], false, noComparison],
  ['follows a hidden one', '2026-12', [30, null, 52], false, noComparison],
  ['follows one as long with incomplete records', '2027-01', [30, 36, 52], false, noComparison],
])('the changes of a month without 环比 that %s', (_, month, values, isPartial, paragraph) => {
  const rows = values.map((value) => ({ figures: [{ value }] }))
  const trend = { metrics, rows, isPartial, period: { from: month, until: month }, dimensions: [{ values: values.map(() => ({})) }] }
  const totals = { ...trend, dimensions: [], rows: rows.slice(-1) }
  const figures = { subject: { key: 'meetings' }, totals, yearToDate: totals, byUnit: totals, trend } as unknown as SubjectFigures
  expect(writeOpening([figures], {}, 'zh')[5]).toEqual({ paragraph })
})
