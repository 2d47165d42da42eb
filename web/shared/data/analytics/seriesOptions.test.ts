import { expect, test } from 'vitest'
import type { Series } from '#contract/data/chartData'
import { scaleOfShares, toBars, toLinePoints } from './seriesOptions.ts'

const series: Series = { name: '会议', format: 'count', values: [null, 0, 3], texts: ['*', '0', '3'] }

test('the bar of a hidden month is labelled, that of a month with zero is not, and that of a running month is hollow', () => {
  expect(toBars(series, '#c8161d', true)).toEqual([
    { value: 0, label: { show: true } },
    0,
    { value: 3, itemStyle: expect.objectContaining({ borderType: 'dashed' }) },
  ])
})

test('a line ends at the last whole month, and the running month is a separate point', () => {
  expect(toLinePoints(series, true)).toEqual({ line: [null, 0, null], running: [null, null, 3] })
  expect(toLinePoints(series, false).line).toEqual(series.values)
})

test.each([
  [[null, 0], 1],
  [[0.92, 1], 1],
  [[0.02, 0.04], undefined],
  [[1.2], undefined],
])('the axis of the shares %j ends at %s', (values, max) => {
  expect(scaleOfShares(values).max).toBe(max)
})
