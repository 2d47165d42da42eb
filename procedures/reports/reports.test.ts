import { expect, test } from 'vitest'
import { calculateDueTime, type TimeLimit } from '../engine/clock.ts'
import {
  type ReportRoutingRules,
  redactForPublic,
  allegesCorruption,
  isEmergency,
  mayBeAboutPerson,
  fallbackCategoryCode,
  suggestCategory,
  suggestHandlingUnit,
  defaultRoutingRules,
  redactPersonalNumbers,
} from './index.ts'

test.each<[string, TimeLimit, string]>([
  ['2026-03-02T09:00', { n: 4, unit: 'workingHours' }, '2026-03-02T15:00'],
  ['2026-03-02T23:45', { n: 4, unit: 'workingHours' }, '2026-03-03T12:00'],
  ['2026-03-06T17:30', { n: 1, unit: 'workingHours' }, '2026-03-09T08:30'],
  // Saturday the 14th is a make-up working day for Spring Festival, which lasts until the 23rd.
  ['2026-02-14T17:00', { n: 4, unit: 'workingHours' }, '2026-02-24T11:00'],
  ['2026-02-16T23:00', { n: 2, unit: 'hours' }, '2026-02-17T01:00'],
])('starting at %s, a limit of %o ends at %s', (since, time, end) => {
  expect(calculateDueTime(`${since}+08:00`, time, '530602')).toEqual(new Date(`${end}+08:00`))
})

test('keywords outweigh history, and the fallback category is suggested when neither matches', () => {
  expect(suggestCategory('工地门口倒了建筑垃圾').category).toBe('E0103')
  expect(suggestCategory('路灯坏了', { E0102: 50 }).category).toBe('C0102')
  const { category, confidence } = suggestCategory('', { E0102: 9 })
  expect([category, confidence < 0.5]).toEqual(['E0102', true])
  expect(suggestCategory('')).toEqual({ category: fallbackCategoryCode, confidence: 0 })
  expect(suggestCategory('路灯坏了', {}, ['C0102']).category).toBe(fallbackCategoryCode)
  expect([isEmergency('垃圾房着火了'), isEmergency('火塘广场有垃圾')]).toEqual([true, false])
})

test('the most specific route wins, and categories on the negative list never go to a village', () => {
  const routingRules: ReportRoutingRules = {
    ...defaultRoutingRules,
    routes: [...defaultRoutingRules.routes, { area: '532301102000', category: '', ownership: '', unit: 'VILLAGE' }],
  }
  const unitOf = (area: string, category: string, ownership = 'PUBLIC') => suggestHandlingUnit(routingRules, { area, category, ownership })
  expect(unitOf('532301101001', 'E0102')).toBe('URBAN')
  expect(unitOf('532301101001', 'E0102', 'ESTATE')).toBe('HOUSING')
  expect(unitOf('532301102006', 'E0102', 'ESTATE')).toBe('VILLAGE')
  expect(unitOf('532301102006', 'E0101')).toBe('URBAN')
})

test('public text has phone numbers, number plates, house numbers and insults masked', () => {
  expect(redactForPublic('3栋2单元的王八蛋，云E·12345，电话138 0000 1234')).toBe('***的***，***，电话***')
  expect(redactForPublic('2026-03-02起堆了3吨')).toBe('2026-03-02起堆了3吨')
})

test('detects accusations in everyday language, but not in a report about rotting rubbish', () => {
  const accusing = ['社区书记收了我家两千块钱才给办低保', '村主任把扶贫款拿去自己用了', '派出所民警不作为', '有人貪污']
  expect([...accusing, '剩菜腐败发臭', '消防栓被挪用浇花', '跟村主任说过路灯不亮'].filter(mayBeAboutPerson)).toEqual(accusing)
  expect(['村支书贪了扶贫款', '井盖没了，跟物业主任说了也不作为'].map(allegesCorruption)).toEqual([true, false])
})

test('text for offices keeps asset numbers and coordinates but masks personal numbers', () => {
  for (const thing of ['灯杆 0102-0345', '部件 5323010101000123', '25.0561234,101.5167312'])
    expect(redactPersonalNumbers(thing)).toBe(thing)
  const personalNumbers = [
    '139.8765.0001',
    '+86 139 8765 0001',
    '１３９８７６５０００１',
    '0878-3123456',
    '3123456',
    '53000019000101001X',
    '3 13987650001',
  ]
  for (const number of personalNumbers) expect(redactPersonalNumbers(number)).not.toMatch(/\p{Nd}/u)
})
