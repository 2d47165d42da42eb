/** The type checker makes most of these checks: `npm run check` fails if a line after `@ts-expect-error` compiles. */
import { expect, test } from 'vitest'
import { compileSql } from './database.ts'
import { insert, put, relation, save, update } from './rows.ts'

const id = '0194a3c2-7b1e-7000-8000-000000000001'
const key = { county: '530102', id }
const misspelled = { title: '提纲', titel: '提纲' }

test('the compiler accepts some of a table’s columns, undefined, a read-only array and a Date for a moment', () => {
  const hashes: readonly string[] = ['hash']
  const query = insert('platform.account', [{ id, name: undefined, closedAt: new Date(), acceptedPasswordHashes: hashes }])
  expect(compileSql(query).sql).toContain('("id", "closed_at", "accepted_password_hashes")')
})

test('the compiler refuses an unknown table, an unknown column and a value of the wrong type', () => {
  const either = [{ id }] as ({ id: string } | { id: string; titel: string })[]
  const numbered = [1, 2].map((title) => ({ id, title }))
  const foreign = { titel: '提纲' }
  const untyped: Record<string, unknown> = { id }
  const refused = [
    // @ts-expect-error: unknown table
    insert('plans.kitt', { id }),
    // @ts-expect-error: unknown column
    insert('plans.kit', { id, titel: '提纲' }),
    // @ts-expect-error: unknown column in a spread
    insert('plans.kit', { id, ...misspelled }),
    // @ts-expect-error: unknown column in one member of a union
    insert('plans.kit', either),
    // @ts-expect-error: columns that the compiler does not know
    insert('plans.kit', untyped),
    // @ts-expect-error: wrong type
    insert('plans.kit', { id, title: 1 }),
    // @ts-expect-error: wrong type in a list of rows
    insert('plans.kit', numbered),
    // @ts-expect-error: no known column at all
    update('plans.kit', key, foreign),
    // @ts-expect-error: no known column at all
    insert('plans.kit', foreign),
    // @ts-expect-error: a list of rows in an update
    update('plans.kit', key, [{ title: '提纲' }]),
    // @ts-expect-error: a moment in a date column
    insert('platform.account', { id, resumedOn: new Date() }),
    // @ts-expect-error: null in a column that is not nullable
    insert('plans.kit', { id, title: null }),
    // @ts-expect-error: unknown column
    relation('plans.kit', [misspelled]),
    // @ts-expect-error: unknown column
    put('plans.kit', ['county', 'id'], { ...key, ...misspelled }),
    // @ts-expect-error: unknown column
    update('plans.kit', key, misspelled),
    // @ts-expect-error: unknown column
    save('plans.kit', undefined, key, misspelled),
    // @ts-expect-error: unknown column among those that are set only on insert
    save('plans.kit', undefined, key, { title: '提纲' }, misspelled),
  ]
  expect(refused).not.toContain(undefined)
})

test('the compiler refuses a key that is not made of columns, and an update of a table without a version', () => {
  const refused = [
    // @ts-expect-error: unknown column in the key
    put('plans.kit', ['kitId'], key),
    // @ts-expect-error: unknown column in the key
    update('plans.kit', { kitId: id }, { title: '提纲' }),
    // @ts-expect-error: undefined in the key
    update('plans.kit', { id: undefined }, { title: '提纲' }),
    // @ts-expect-error: no version
    update('platform.account', { id }, { name: '张三' }),
    // @ts-expect-error: no version
    save('platform.account', undefined, { id }, { name: '张三' }),
  ]
  expect(refused).not.toContain(undefined)
})

test('a table name of the type string is not checked, so an outside program can write its own tables', () => {
  const table: string = 'outside.note'
  const row: Record<string, unknown> = { noteText: 'text' }
  const queries = [insert(table, row), put(table, ['id'], { id, ...row }), update(table, { id }, row), save(table, undefined, { id }, row)]
  for (const query of queries) expect(compileSql(query).sql).toMatch(/"outside"\."note".*"note_text"/)
})
