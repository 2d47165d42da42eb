import { expect, test } from 'vitest'
import { count, nationalDefault } from '#rules'
import { itemLevels, itemTypes, type Written } from '../item.ts'
import { categories } from './categories.ts'
import { examplesOf } from './examples.ts'
import { writtenItems } from './index.ts'

const examples = examplesOf(writtenItems)
const all = [...writtenItems, ...examples]

/** Returns the keys that have more than one distinct value. */
function ambiguous(pairs: readonly (readonly [key: string, thing: unknown])[]): string[] {
  return [...Map.groupBy(pairs, ([key]) => key)]
    .filter(([, same]) => new Set(same.map(([, thing]) => JSON.stringify(thing))).size > 1)
    .map(([key]) => key)
}

test('at least 150 built-in items cover every category, type and level', () => {
  const used = (field: 'category' | 'type' | 'level') => new Set(writtenItems.map((item) => item[field]))
  expect(writtenItems.length).toBeGreaterThanOrEqual(150)
  expect(categories).toHaveLength(count('SVC-CATALOGUE-YN', 'categories', nationalDefault))
  expect(used('category')).toEqual(new Set(categories))
  expect(used('type')).toEqual(new Set(itemTypes))
  expect(used('level')).toEqual(new Set(itemLevels))
})

test("built-in and example items add up to the province's total, with unique codes and names", () => {
  const distinct = (of: (item: Written) => string) => new Set(all.map(of)).size
  expect(all).toHaveLength(count('SVC-CATALOGUE-YN', 'items', nationalDefault))
  expect([distinct(({ code }) => code), distinct(({ name }) => name.zh), distinct(({ name }) => name.en)]).toEqual(
    Array(3).fill(all.length),
  )
  expect(all.map(({ code }) => code).filter((code) => code.length > 40)).toEqual([])
})

test('example items and their results are labelled as examples', () => {
  const names = examples.flatMap(({ name, result }) => (result ? [name, result.name] : [name]))
  expect(names.filter(({ zh, en }) => !zh.includes('示例') || !en.includes('example'))).toEqual([])
})

test("an example's code refers to the same item after more items are added", () => {
  const earlier = examplesOf(writtenItems.slice(10))
  expect(ambiguous([...earlier, ...examples].map(({ code, name }) => [code, name]))).toEqual([])
})

test('each key has one meaning across all items, and each document has one key', () => {
  const papers = writtenItems.flatMap((item) => item.papers)
  const named = [...papers, ...all.flatMap(({ result }) => result ?? [])]
  expect(ambiguous(named.map(({ key, name }) => [key, name]))).toEqual([])
  expect(ambiguous(named.map(({ key, name }) => [name.zh, key]))).toEqual([])
  expect(ambiguous(papers.map(({ key, heldBy }) => [key, heldBy]))).toEqual([])
  expect(ambiguous(writtenItems.flatMap(({ questions = {} }) => Object.entries(questions)))).toEqual([])
  expect(ambiguous(writtenItems.flatMap(({ situations = {} }) => Object.entries(situations)))).toEqual([])
})
