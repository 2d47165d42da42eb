/** Every item of the catalogue is lawful and gives a procedure without a finding; items with a mistake each are found out. */
import { expect, test } from 'vitest'
import { lint } from '../engine/lint.ts'
import { writtenItems } from './catalogue/index.ts'
import { findItem, itemsOn, livesOn } from './held.ts'
import type { Item } from './item.ts'
import { heldAmong, lintItem } from './itemLint.ts'
import { lives, procedureOfLife } from './life.ts'
import { procedureOf } from './service.ts'

const day = '2026-01-01'
const all = itemsOn(day)
const held = heldAmong(all)

test('the items of a day are gathered once', () => {
  expect(itemsOn(day) === all).toBe(true)
})

test('no item has a finding', () => {
  expect(all.flatMap((item) => lintItem(item, held).map(({ says }) => `${item.code}: ${says.en}`))).toEqual([])
})

test('nor has the procedure of any that is written out, or of one thing in life', () => {
  const procedures = [...all.slice(0, writtenItems.length).map(procedureOf), ...livesOn(day).map(procedureOfLife)]
  expect(procedures.flatMap((one) => lint(one).map(({ at, says }) => `${one.code} ${at}: ${says}`))).toEqual([])
  const undying = procedures.flatMap(({ code, states, steps }) =>
    Object.entries(states).flatMap(([name, { certificate, end }]) =>
      certificate !== undefined && end === undefined && steps['takeBack']?.from.includes(name) !== true ? [`${code} ${name}`] : [],
    ),
  )
  expect(undying, 'would go on though its certificate was taken back').toEqual([])
  expect(livesOn(day).map(({ parts }) => parts.length)).toEqual(lives.map(({ items }) => items.length))
}, 60_000)

const allowance = findItem('service.old-age-allowance') as Item
const law = allowance.basis[0] ?? ''
const paper = (zh: string, key = 'one') => ({ papers: [{ key, name: { zh, en: '' }, basis: law }], situations: {} })

test.each<[string, Partial<Item>, string]>([
  [
    'a condition without a law',
    { conditions: [{ says: { zh: '交清卫生费', en: '' }, basis: '村规民约' }] },
    '条件“交清卫生费”没有法律依据',
  ],
  ['other materials', paper('其他相关材料'), '兜底条款'],
  ['a paper that a department holds', paper([...held].find((name) => /\p{Script=Han}/u.test(name)) ?? ''), '部门已经掌握'],
  ['a fee without a law', { fee: { fen: 500, basis: '' } }, '收费要有金额和法律依据'],
  ['a promise longer than the law', { promised: { n: 25, unit: 'workingDays' }, statutory: { n: 30, unit: 'days' } }, '不能长于法定时限'],
  ['a village that grants benefits', { level: 'VILLAGE' }, '村级只能办理公共服务事项'],
])('%s is found', (_what, change, says) => {
  expect(lintItem({ ...allowance, ...change }, held).map((finding) => finding.says.zh)).toEqual([expect.stringContaining(says)])
})
