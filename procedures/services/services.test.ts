/** Lints all catalogue items and their procedures, and checks that the item lint reports invalid items. */
import { expect, test } from 'vitest'
import { lintProcedure } from '../engine/lint.ts'
import { builtInItems } from './catalogue/index.ts'
import { findItem, itemsOn, lifeEventsOn } from './catalogueCache.ts'
import { listUnmetConditions } from './eligibility.ts'
import type { Item } from './item.ts'
import { findDepartmentDocuments, lintItem } from './itemLint.ts'
import { lifeEvents, buildLifeEventProcedure, calculateLifeEventDays } from './lifeEvent.ts'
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
    '条件“交清卫生费”缺少法律依据',
  ],
  ['a catch-all document', withDocument('其他相关材料'), '兜底条款'],
  [
    'a document a department already has',
    withDocument([...departmentDocuments].find((name) => /\p{Script=Han}/u.test(name)) ?? ''),
    '可由部门共享',
  ],
  ['a fee without a law', { fee: { fen: 500, basis: '' } }, '收费事项须填写金额和法律依据'],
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

test('no question may use the key of a field in a standard form', () => {
  const items = allItems.slice(0, builtInItems.length)
  const questionKeys = new Set(items.flatMap(({ questions = {} }) => Object.keys(questions)))
  const procedures = [...items.map(buildServiceProcedure), ...lifeEventsOn(day).map(buildLifeEventProcedure)]
  const keys = new Set(procedures.flatMap(({ forms }) => Object.values(forms).flatMap((form) => Object.keys(form))))
  const question = { type: 'text', words: allowance.name, why: allowance.about } as const
  const isAllowed = (key: string) => lintItem({ ...allowance, questions: { [key]: question } }).length === 0
  expect([...keys].filter((key) => !questionKeys.has(key) && isAllowed(key))).toEqual([])
})

const man = (born: string) => ({ name: '甲', identityNumber: `530000${born}0010`, phone: '' })
const woman = (born: string) => ({ ...man(born), identityNumber: `530000${born}0020` })
const turning = (age: number, who = man) => [{ applicant: who(`${2026 - age}0101`) }, { applicant: who(`${2026 - age}0102`) }] as const
const child = (childBorn: string) => ({ applicant: man('19900101'), childName: '乙', childBorn })

test.each<[string, Record<string, unknown>, Record<string, unknown>]>([
  ['old-age-allowance', ...turning(80)],
  ['old-age-allowance', { applicant: man('19900231') }, { applicant: man('19900228') }],
  ['elder-check-up', ...turning(65)],
  ['home-adaptation', ...turning(60)],
  ['rural-family-award', ...turning(60)],
  ['rural-veteran-allowance', ...turning(60)],
  ['resident-pension-enrolment', ...turning(16)],
  ['training-enrolment', ...turning(16)],
  ['unemployment-registration', ...turning(16)],
  ['marriage-registration', ...turning(22)],
  ['marriage-registration', { spouse: woman('20060101') }, { spouse: woman('20060102') }],
  ['special-family-help', { applicant: man('19770102') }, turning(49, woman)[1]],
  ['adoption-registration', child('2025-01-01'), turning(30)[1]],
  ['childcare-subsidy', child('2023-01-02'), child('2023-01-01')],
  ['orphan-allowance', child('2008-01-02'), child('2008-01-01')],
  ['school-enrolment', child('2020-08-31'), child('2020-09-01')],
  ['work-injury-recognition', { happenedOn: '2025-01-01' }, { happenedOn: '2024-12-31' }],
])('%s warns only when the answers contradict a condition', (item, fitting, unfitting) => {
  const code = `service.${item}`
  const counts = [{}, fitting, unfitting].map(
    (answers) => listUnmetConditions(findItem(code)?.conditions ?? [], { code, answers, appliedOn: day, today: day }).length,
  )
  expect(counts).toEqual([0, 0, 1])
})

test.each([
  [10, 'workingDays', 10],
  [14, 'days', 10],
] as const)('a life event counts %i %s as %i working days', (n, unit, expected) => {
  const parts = allItems.slice(0, 1).map((item) => ({ item: { ...item, promised: { ...item.promised, n, unit } } as Item, after: [] }))
  expect(calculateLifeEventDays(parts, 'promised')).toBe(expected)
})
