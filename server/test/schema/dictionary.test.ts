/** The data dictionary matches the database, and every table and non-obvious column has a comment. */
import { readFile } from 'node:fs/promises'
import pg from 'pg'
import { expect, test } from 'vitest'
import { createTestDatabase } from '#test-app'
import { dictionaryFile, readTables, type Table, renderDictionary } from './dictionary.ts'
import { renderRowTypes, rowTypesFile } from './rowTypes.ts'

async function loadTables(): Promise<Table[]> {
  const database = await createTestDatabase('intranet')
  const client = new pg.Client({ connectionString: database.url })
  await client.connect()
  try {
    return await readTables(client)
  } finally {
    await client.end()
    await database.close()
  }
}

/** Column names that mean the same in every table (see the glossary). Any other column needs a comment. */
const obviousColumns =
  /^(id|county|path|name|title|kind|state|mode|place|at|note|reason|version|comment|seq|sector|units|minutes|agenda|speeches|resolutions|body|href|count|type|role|gender|ethnicity|born_on|education|work|landline|address|stage|membership|contact|mobility|capacity|data|hash|bytes|story|post|present|expected|members|branches|period|what|number|county|eligible|need|sentence|digest|muted|purpose|operation)$|_(id|ids|name|at|on|day|hash|start|end|reason|note|masked|sealed|by|type|version|from|to|kind|code|until|situation|no|phone|role)$|^(valid_from|valid_to|short_name|pinyin|initials|children|below|level|full_members|full_name)$|meetings$|reviews$|lectures$|days$|^duties_|^counts?_/

test('every table and every non-obvious column has a comment', async () => {
  const all = await loadTables()
  expect(all.length).toBeGreaterThan(30)
  expect(all.filter((table) => table.comment === null).map((table) => table.name)).toEqual([])
  const uncommented = all.flatMap((table) =>
    table.columns.filter(({ name, comment }) => comment === null && !obviousColumns.test(name)).map(({ name }) => `${table.name}.${name}`),
  )
  expect(uncommented).toEqual([])
})

test('docs/data-dictionary.md is up to date', async () => {
  expect(await readFile(dictionaryFile, 'utf8')).toBe(renderDictionary(await loadTables()))
})

test('the generated row types match the schema; otherwise run npm run generate', async () => {
  expect(await readFile(rowTypesFile, 'utf8')).toBe(renderRowTypes(await loadTables()))
})
