import { createElement } from 'react'
import { expect, test } from 'vitest'
import { toCsv } from '#contract/csv'
import { dateText } from '../dates.ts'
import { listExportTitles, listExportValues, matchesKeyword } from './columnValues.ts'
import { moneyExport } from './moneyExport.ts'
import type { ListColumn } from './tableProps.ts'

interface Row {
  text: string
  day: string | null
  fen: number | null
  count: number | null
  isLate: boolean
}

const columns: ListColumn<Row>[] = [
  { key: 'text', title: '事项', cell: ({ text }) => createElement('i', null, text.slice(0, 2)), value: ({ text }) => text },
  { key: 'day', title: '日期', cell: ({ day }) => dateText(day) },
  { key: 'fen', title: '金额', cell: () => '1,234.50元', ...moneyExport({ type: 'money' }, ({ fen }: Row) => fen) },
  { key: 'count', title: '人数', cell: ({ count }) => count ?? '—' },
  { key: 'state', title: '状态', cell: () => '已办', tone: () => 'ok', tags: ({ isLate }) => [isLate && '补录'] },
  { key: 'action', title: '操作', cell: () => createElement('button'), exportAs: {} },
]
const row: Row = { text: '修缮村口的水渠', day: '2026-12-05', fen: 123_450, count: 0, isLate: true }

test('an export has whole texts, ISO dates, plain numbers and tags, but no buttons', () => {
  expect(listExportTitles(columns)).toEqual(['事项', '日期', '金额（元）', '人数', '状态'])
  expect(listExportValues(columns, row)).toEqual(['修缮村口的水渠', '2026-12-05', '1234.50', 0, '已办 补录'])
})

test('an unknown value is exported as an empty cell, not as 0', () => {
  expect(listExportValues(columns, { ...row, day: null, fen: null, count: null }).slice(1, 4)).toEqual([null, null, null])
})

test('a text like a formula stays a text, and a negative amount stays a number', () => {
  expect(toCsv([listExportValues(columns, { ...row, text: '=1+1', fen: -50 })])).toContain(`"'=1+1","2026-12-05","-0.50"`)
})

test('a keyword finds the whole text, a tag, and a date as the page shows it', () => {
  const keywords = ['', '水渠 补录', '12月5日', '水渠 道路']
  expect(keywords.map((keyword) => matchesKeyword(columns, row, keyword))).toEqual([true, true, true, false])
})

test('the compiler refuses an element without a value', () => {
  // @ts-expect-error -- it needs `value` or `exportAs`
  const column: ListColumn<Row> = { key: 'text', title: '事项', cell: () => createElement('i') }
  expect(listExportValues([column], row)).toEqual([null])
})
