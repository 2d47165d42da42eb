/** Lints all catalogue items and their procedures, and checks that the item lint reports invalid items. */
import { expect, test } from 'vitest'
import { lintProcedure } from '../engine/lint.ts'
import { builtInItems } from './catalogue/index.ts'
import { findItem, itemsOn, lifeEventsOn } from './catalogueCache.ts'
import type { Item } from './item.ts'
import { findDepartmentDocuments, lintItem } from './itemLint.ts'
import { lifeEvents, buildLifeEventProcedure } from './lifeEvent.ts'
import { buildServiceProcedure } from './service.ts'

const day = '2026-01-01'
const allItems = itemsOn(day)
const departmentDocuments = findDepartmentDocuments(allItems)

test('the item list for a day is cached', () => {
  expect(itemsOn(day) === allItems).toBe(true)
})

test('all items pass the item lint', () => {
  expect(allItems.flatMap((item) => lintItem(item, departmentDocuments).map(({ says }) => `${item.code}: ${says.en}`))).toEqual([])
})

test('the procedures of all built-in items and life events pass the lint', () => {
  const procedures = [
    ...allItems.slice(0, builtInItems.length).map(buildServiceProcedure),
    ...lifeEventsOn(day).map(buildLifeEventProcedure),
  ]
  expect(procedures.flatMap((one) => lintProcedure(one).map(({ at, says }) => `${one.code} ${at}: ${says}`))).toEqual([])
  const statesWithoutRevocation = procedures.flatMap(({ code, states, steps }) =>
    Object.entries(states).flatMap(([name, { certificate, end }]) =>
      certificate !== undefined && end === undefined && steps['takeBack']?.from.includes(name) !== true ? [`${code} ${name}`] : [],
    ),
  )
  expect(statesWithoutRevocation, 'states that stay open after the certificate is revoked').toEqual([])
  expect(lifeEventsOn(day).map(({ parts }) => parts.length)).toEqual(lifeEvents.map(({ items }) => items.length))
}, 60_000)

const allowance = findItem('service.old-age-allowance') as Item
const law = allowance.basis[0] ?? ''
const withDocument = (zh: string, key = 'one') => ({ papers: [{ key, name: { zh, en: '' }, basis: law }], situations: {} })

test.each<[string, Partial<Item>, string]>([
  [
    'a condition without a law',
    { conditions: [{ says: { zh: '交清卫生费', en: '' }, basis: '村规民约' }] },
    '条件“交清卫生费”没有法律依据',
  ],
  ['a catch-all document', withDocument('其他相关材料'), '兜底条款'],
  [
    'a document a department already has',
    withDocument([...departmentDocuments].find((name) => /\p{Script=Han}/u.test(name)) ?? ''),
    '部门已经掌握',
  ],
  ['a fee without a law', { fee: { fen: 500, basis: '' } }, '收费要有金额和法律依据'],
  [
    'a promised limit that is too long',
    { promised: { n: 25, unit: 'workingDays' }, statutory: { n: 30, unit: 'days' } },
    '不能长于法定时限',
  ],
  ['a village that grants benefits', { level: 'VILLAGE' }, '村级只能办理公共服务事项'],
])('the item lint reports %s', (_what, change, says) => {
  expect(lintItem({ ...allowance, ...change }, departmentDocuments).map((finding) => finding.says.zh)).toEqual([
    expect.stringContaining(says),
  ])
})
