/** Spreadsheet export and import of registers, including typed input with other date formats and missing columns. */
import { expect, test } from 'vitest'
import { findViolation, parseSheetAnswers, answerToCell, getColumnHeader, splitRowsIntoBatches, versionHeader } from '../index.ts'
import { registers } from '../definitions.ts'

const equipment = registers.find(({ code }) => code === 'equipment')?.fields ?? {}
const headers = Object.values(equipment).map(getColumnHeader)

test('an exported row is imported unchanged', () => {
  const answers = { name: '应急广播', kind: 'SPEAKER', works: 'YES', serial: '0012', boughtOn: '2025-03-01' }
  const row = Object.entries(equipment).map(([key, field]) => answerToCell(field, answers[key as 'name']))
  expect(parseSheetAnswers(equipment, [headers, row])).toEqual({
    rows: [{ line: 2, answers, unit: '' }],
    asks: Object.keys(equipment),
    lacks: [],
    unknown: [],
  })
})

test("reads the entry's version from the version column", () => {
  const { rows, unknown } = parseSheetAnswers(equipment, [
    ['名称', versionHeader],
    ['广播', 3],
    ['音箱', null],
  ])
  expect(unknown).toEqual([])
  expect(rows.map(({ version }) => version)).toEqual([3, undefined])
})

test('reads an Excel date in 1899 as a time of day', () => {
  const opens = new Date('1899-12-30T08:30:00Z')
  expect(parseSheetAnswers(equipment, [['名称'], [opens]]).rows[0]?.answers).toEqual({ name: '08:30' })
})

test('accepts other date formats and option labels, and reports unknown and missing columns', () => {
  const sheet = [
    [null],
    ['所属单位', '名称', '类别', '状况', '启用日期', '备注'],
    ['甲村', ' 音箱 ', 'Other', '能用', '2025.3.1', '无'],
    [null, null],
    ['', '广播', '喇叭', '能用', '去年', null],
  ]
  const { rows, lacks, unknown } = parseSheetAnswers(equipment, sheet)
  expect(unknown).toEqual(['备注'])
  expect(lacks).toEqual([])
  expect(rows).toMatchObject([
    { line: 3, unit: '甲村', answers: { name: '音箱', kind: 'OTHER', works: 'YES', boughtOn: '2025-03-01' } },
    { line: 5, unit: '', answers: { kind: '喇叭', boughtOn: '去年' } },
  ])
  expect(rows.map(({ answers }) => findViolation(equipment, answers)?.key)).toEqual([undefined, 'kind'])
  expect(parseSheetAnswers(equipment, [['名称'], ['广播']]).lacks).toEqual(['类别', '状况'])
})

test('imports exported and typed coordinates exactly, and uses smaller batches for long outlines', () => {
  const fields = {
    spot: { type: 'spot', words: { zh: '位置', en: 'Spot' } },
    outline: { type: 'outline', words: { zh: '边界', en: 'Outline' } },
  } as const
  const answers = {
    spot: [101.52, 25.05],
    outline: Array.from({ length: 500 }, (_, n) => [101 + Math.cos(n / 80) / 10, 25 + Math.sin(n / 80) / 10]),
  }
  const outline = answerToCell(fields.outline, answers.outline)
  const { rows } = parseSheetAnswers(fields, [
    ['位置', '边界'],
    [answerToCell(fields.spot, answers.spot), outline],
    ['（１０１.52，25.05）', outline],
  ])
  expect(rows.map((row) => row.answers)).toEqual([answers, answers])
  expect(findViolation(fields, answers)).toBeUndefined()
  expect(splitRowsIntoBatches(Array.from({ length: 15 }, () => rows).flat(), 500).map((part) => part.length)).toEqual([19, 11])
  expect(splitRowsIntoBatches(rows, 1)).toHaveLength(2)
})

test('reads dates and amounts as the imports do', () => {
  const fields = {
    day: { type: 'day', words: { zh: '日期', en: 'Day' } },
    price: { type: 'money', words: { zh: '金额', en: 'Price' } },
  } as const
  const { rows } = parseSheetAnswers(fields, [
    ['日期', '金额'],
    ['二〇二五年三月一日', '¥1,200.50元'],
    ['19853', 1 / 3],
  ])
  expect(rows.map(({ answers }) => answers)).toEqual([
    { day: '2025-03-01', price: 120_050 },
    { day: '19853', price: 33 },
  ])
})
