import { randomBytes } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { loadWorkbook } from '../../../../test/readers/workbook.ts'
import { type SheetLayout, streamWorkbook } from '../ledgers.ts'

type Cell = string | number | Date | null

const layout: SheetLayout<Cell> = {
  sheetName: '名册',
  columns: [{ head: '值', width: 10, value: (cell) => cell }],
  about: (rows) => [`共 ${rows} 条`],
}

async function* batchesOf(...batches: Cell[][]): AsyncGenerator<Cell[]> {
  yield* batches
}

/** @returns the first column of each sheet, by sheet name */
async function readColumns(content: AsyncIterable<Buffer>): Promise<Record<string, unknown[]>> {
  const { sheets } = await loadWorkbook(await buffer(content))
  return Object.fromEntries(sheets.map(({ name, rows }) => [name, rows.map(([first]) => first)]))
}

test('rows beyond the limit of a sheet continue on further sheets, each with the header', async () => {
  expect(await readColumns(streamWorkbook(layout, batchesOf([1, 2], [], [3, 4, 5, 6, 7]), 3))).toEqual({
    名册: ['值', 1, 2, 3],
    '名册（2）': ['值', 4, 5, 6],
    '名册（3）': ['值', 7],
    说明: ['共 7 条'],
  })
  expect(await readColumns(streamWorkbook(layout, batchesOf([1, 2, 3], []), 3))).toEqual({ 名册: ['值', 1, 2, 3], 说明: ['共 3 条'] })
  expect(await readColumns(streamWorkbook(layout, batchesOf([])))).toEqual({ 名册: ['值'], 说明: ['共 0 条'] })
})

test('formulas, markup and digits stay text, and control characters are dropped', async () => {
  const texts = ['=1+1', '@SUM(A1)', '<b>&"', '530000190012011000', ' 𠮷\n二 ']
  const { 名册: cells } = await readColumns(streamWorkbook(layout, batchesOf([...texts, 'a\u0000b\u001B'])))
  expect(cells).toEqual(['值', ...texts, 'ab'])
})

test('a slow reader holds back the batches, and an error in them fails the stream', async () => {
  let produced = 0
  async function* batches(): AsyncGenerator<Cell[]> {
    for (; produced < 60; produced += 1) yield [randomBytes(100_000).toString('base64')]
    throw new Error('the database is gone')
  }
  const seen: number[] = []
  const read = async () => {
    for await (const chunk of streamWorkbook(layout, batches())) if (Buffer.isBuffer(chunk)) seen.push(produced)
  }
  await expect(read()).rejects.toThrow('the database is gone')
  expect(seen[0]).toBeLessThan(10)
})
