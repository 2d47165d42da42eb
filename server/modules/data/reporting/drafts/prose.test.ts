import { expect, test } from 'vitest'
import type { MetricInfo } from '#contract/data/question'
import { describeFigure, describeWithChange } from './prose.ts'

const label = { zh: '指标', en: 'Metric' }

test.each<[MetricInfo['format'], number, number | null, string]>([
  ['count', 12, 10, '指标12名，比上年同期增长20.0%'],
  ['count', 10, 10, '指标10名，与上年同期持平'],
  ['count', 10_001, 10_000, '指标10001名，与上年同期基本持平'],
  ['count', 0, 2, '指标0名，上年同期为2名'],
  ['count', 0, 2000, '指标0名，上年同期为2000名'],
  ['count', 3, 0, '指标3名'],
  ['count', 3, null, '指标3名'],
  ['percent', 0.9, 0.8, '指标90.0%，比上年同期提高10.0个百分点'],
  ['percent', 0.8, 0.9, '指标80.0%，比上年同期下降10.0个百分点'],
  ['percent', 0.8, 0.8, '指标80.0%，与上年同期持平'],
])('a %s of %s after %s reads %s', (format, value, lastYear, text) => {
  const metric = { key: 'a', label, definition: label, unit: { zh: '名', en: '' }, format, isAdditive: false }
  expect(describeWithChange({ key: 'a', metric, value, figure: { value, lastYear }, isStock: false, isEmpty: false }, 'lastYear').zh).toBe(
    text,
  )
})

test.each([
  [false, '指标12名，比上月同期增长20.0%'],
  [true, '指标12名，比上月增长20.0%'],
])('a change on the month before, of a stock: %s, reads %s', (isStock, text) => {
  const metric = { key: 'a', label, definition: label, unit: { zh: '名', en: '' }, format: 'count' as const, isAdditive: false }
  expect(
    describeWithChange({ key: 'a', metric, value: 12, figure: { value: 12, previous: 10 }, isStock, isEmpty: false }, 'previous').zh,
  ).toBe(text)
})

test.each<[string, string, MetricInfo['format'], number, number | null, string]>([
  ['学时', '学时', 'decimal', 0, null, '学时0.0'],
  ['参学人次', '人次', 'count', 12, 10, '参学人次12（同比+20.0%）'],
  ['党费收入', '元', 'money', 1974.5, null, '党费收入1974.50元'],
  ['预备党员数', '名', 'count', 0, 1, '预备党员数0名（上年同期为1名）'],
])('the key figure %s in %s, a %s of %s after %s, reads %s', (name, unit, format, value, lastYear, text) => {
  const metric = { key: 'a', label: { zh: name, en: '' }, definition: label, unit: { zh: unit, en: '' }, format, isAdditive: false }
  expect(describeFigure({ value, lastYear }, metric, false, 'zh')).toBe(text)
})
