/**
 * Pages through every list of the contract on the demo, in every order that it offers. A new list is read without a change here, unless
 * it needs a record's id. `platform/db/listPage.test.ts` tests empty values of every type.
 */
import { expect, test } from 'vitest'
import { z } from 'zod'
import { operations } from '#contract'
import { findReader, type Item, type Read, readPage, useDemoLists } from './drivers/demoLists.ts'

const lists = operations.filter(({ query }) => query instanceof z.ZodObject && 'cursor' in query.shape && 'limit' in query.shape)

/** The demo has no two rows of these for any of its users, or they need a partner's key or a session's id. Their modules test them. */
const withoutRows = `assessments.listEvidenceRows assessments.listResultRows assessments.listSimulatedRows assessments.listUnitRows
  floating.listDoorChecks news.listFavourites partners.listDeliveries partners.listGiven partners.listGivenCases
  privacy.listMyFiles privacy.listMyPrivacyRequests statistics.listCounted statistics.listDifferences study.listQuestions`.split(/\s+/)

useDemoLists()

/** A long list is compared in its first rows only. */
const maxCompared = 9

/** Follows the cursors until the list ends or `max` rows are read. */
async function readRows(read: Read, query: object, max = Infinity): Promise<Item[]> {
  const rows: Item[] = []
  let cursor: string | undefined
  do {
    const { items, next } = await readPage(read, { ...query, cursor })
    rows.push(...items)
    cursor = next ?? undefined
  } while (cursor !== undefined && rows.length < max)
  return rows.slice(0, max)
}

/** A row without its signed links, which differ between requests. */
const keyOf = (item: Item): string => JSON.stringify(item, (name, value) => (name.endsWith('Url') ? undefined : value))

const pinyin = new Intl.Collator('zh')
const isEmpty = (value: unknown) => value === null || value === undefined || value === ''

/** Compares the first characters of texts only, because versions of ICU differ in the readings of rare ones. */
function compareValues(a: unknown, b: unknown, sign: number): number {
  if (isEmpty(a) || isEmpty(b)) return Number(isEmpty(a)) - Number(isEmpty(b))
  if (typeof a === 'number') return sign * (a - Number(b))
  const length = /^\d{4}-\d\d/.test(a as string) ? undefined : 1
  return sign * pinyin.compare((a as string).slice(0, length), (b as string).slice(0, length))
}

async function expectSorts(read: Read, sorts: readonly string[]): Promise<void> {
  const all = await readRows(read, { limit: 200 })
  expect((await readPage(read, { limit: 1, total: 'yes' })).total).toBe(all.length)
  for (const field of sorts)
    for (const sign of [1, -1]) {
      const sort = sign === 1 ? field : `-${field}`
      const rows = await readRows(read, { sort, limit: Math.ceil(all.length / 4) })
      expect(rows.map(keyOf).toSorted(), sort).toEqual(all.map(keyOf).toSorted())
      const values = rows.map((row) => row[field])
      expect(values, sort).toEqual(values.toSorted((a, b) => compareValues(a, b, sign)))
    }
  expect(await read({ sort: 'shoeSize' })).toMatchObject({
    status: 400,
    body: { fields: [{ path: 'query.sort', message: expect.stringMatching(`不能按“shoeSize”排序，可选：${sorts[0]}`) }] },
  })
}

test('the exceptions name existing lists, and none that can be sorted', () => {
  expect(lists.filter(({ id, sorts }) => withoutRows.includes(id) && sorts === undefined)).toHaveLength(withoutRows.length)
})

test.each(lists.filter(({ id }) => !withoutRows.includes(id)).map((list) => [list.id, list] as const))(
  '%s gives each row once, in every order',
  async (_id, list) => {
    const read = await findReader(list)
    const keys = (await readRows(read, { limit: maxCompared }, maxCompared)).map(keyOf)
    expect((await readRows(read, { limit: keys.length > 4 ? 2 : 1 }, maxCompared)).map(keyOf)).toEqual(keys)
    expect(await read({ cursor: '第2页~x' })).toMatchObject({ status: 400, body: { fields: [{ path: 'query.cursor' }] } })
    if (list.sorts !== undefined) await expectSorts(read, list.sorts)
  },
)
