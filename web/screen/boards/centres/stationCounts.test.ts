import { expect, test } from 'vitest'
import type { Board } from '#contract/command/boards'
import { listStationCounts } from './stationCounts.ts'

const figure = (key: string, value: number, part: number) => ({ metric: { key, isAdditive: true }, value, byRegion: [{ value: part }] })
const boardWith = (total: number, online: number) =>
  ({ regions: [{ name: '金水河村' }], figures: [figure('terminals', total, 8), figure('terminalsOnline', online, 6)] }) as Board

test('terminals outside the regions get a row of their own', () => {
  const village = { name: '金水河村', total: 8, online: 6 }
  expect(listStationCounts(boardWith(9, 7))).toMatchObject([village, { areaCode: null, total: 1, online: 1 }])
  expect(listStationCounts(boardWith(8, 6))).toEqual([village])
})
