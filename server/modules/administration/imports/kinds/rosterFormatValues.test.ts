import { expect, test } from 'vitest'
import { agenciesFormat } from './agenciesFormat.ts'
import { readRosterRow } from './rosterFormat.ts'

const today = '2026-03-02'
const rowOf = (cells: Record<string, string>) => ({ sheet: 'a', line: 2, cells })

test.each([
  ['全日制中专，在职大学', '21', false],
  ['全日制大专在职本科', '21', false],
  ['中专（函授大专）', '31', false],
  ['全日制中专/在职大学', '21', false],
  ['大学（专科）', '31', false],
  ['大专（云南大学）', '31', false],
  ['中 专', '41', false],
  ['本科在读', '21', true],
  ['高中肄业', '61', true],
  ['大专，本科（在读）', '31', true],
  ['高中/中专', undefined, true],
])('the education %s is read as %s', (education, code, hasProblem) => {
  const { draft, problems } = readRosterRow(rowOf({ education }), today)
  expect([draft.education, problems.some(({ field }) => field === 'education')]).toEqual([code, hasProblem])
})

test.each(['139 8765 0005 0873-5221236', '0873- 5221236 139 8765 0005'])('%s is a mobile and a landline number', (phone) => {
  expect(readRosterRow(rowOf({ phone }), today).draft).toMatchObject({ phone: '13987650005', landline: '0873-5221236' })
})

test('an agency with two numbers gets the first, with a warning', () => {
  expect(agenciesFormat.parse(rowOf({ name: '甲局', phone: '13987650005 5221236' }), today)).toMatchObject({
    value: { phone: '13987650005' },
    problems: [{ severity: 'warning' }],
  })
})
