import { expect, test } from 'vitest'
import { ruleInteger, nationalDefault } from '#rules'
import { itemLevels, itemTypes, type ItemDefinition } from '../item.ts'
import { categories } from './categories.ts'
import { generateExampleItems } from './examples.ts'
import { builtInItems } from './index.ts'

const examples = generateExampleItems(builtInItems)
const allItems = [...builtInItems, ...examples]

/** Returns the keys that have more than one distinct value. */
function findAmbiguousKeys(pairs: readonly (readonly [key: string, thing: unknown])[]): string[] {
  return [...Map.groupBy(pairs, ([key]) => key)]
    .filter(([, same]) => new Set(same.map(([, thing]) => JSON.stringify(thing))).size > 1)
    .map(([key]) => key)
}

test('at least 150 built-in items cover every category, type and level', () => {
  const used = (field: 'category' | 'type' | 'level') => new Set(builtInItems.map((item) => item[field]))
  expect(builtInItems.length).toBeGreaterThanOrEqual(150)
  expect(categories).toHaveLength(ruleInteger('SVC-CATALOGUE-YN', 'categories', nationalDefault))
  expect(used('category')).toEqual(new Set(categories))
  expect(used('type')).toEqual(new Set(itemTypes))
  expect(used('level')).toEqual(new Set(itemLevels))
})

test("built-in and example items add up to the province's total, with unique codes and names", () => {
  const distinct = (of: (item: ItemDefinition) => string) => new Set(allItems.map(of)).size
  expect(allItems).toHaveLength(ruleInteger('SVC-CATALOGUE-YN', 'items', nationalDefault))
  expect([distinct(({ code }) => code), distinct(({ name }) => name.zh), distinct(({ name }) => name.en)]).toEqual(
    Array(3).fill(allItems.length),
  )
  expect(allItems.map(({ code }) => code).filter((code) => code.length > 40)).toEqual([])
})

test('example items and their results are labelled as examples', () => {
  const names = examples.flatMap(({ name, result }) => (result ? [name, result.name] : [name]))
  expect(names.filter(({ zh, en }) => !zh.includes('示例') || !en.includes('example'))).toEqual([])
})

test("an example's code refers to the same item after more items are added", () => {
  const earlier = generateExampleItems(builtInItems.slice(10))
  expect(findAmbiguousKeys([...earlier, ...examples].map(({ code, name }) => [code, name]))).toEqual([])
})

test('each key has one meaning across all items, and each document has one key', () => {
  const papers = builtInItems.flatMap((item) => item.papers)
  const named = [...papers, ...allItems.flatMap(({ result }) => result ?? [])]
  expect(findAmbiguousKeys(named.map(({ key, name }) => [key, name]))).toEqual([])
  expect(findAmbiguousKeys(named.map(({ key, name }) => [name.zh, key]))).toEqual([])
  expect(findAmbiguousKeys(papers.map(({ key, heldBy }) => [key, heldBy]))).toEqual([])
  expect(findAmbiguousKeys(builtInItems.flatMap(({ questions = {} }) => Object.entries(questions)))).toEqual([])
  expect(findAmbiguousKeys(builtInItems.flatMap(({ situations = {} }) => Object.entries(situations)))).toEqual([])
})
