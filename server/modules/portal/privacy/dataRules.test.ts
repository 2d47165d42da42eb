/** Compares the export and erasure rules with the migrated schema and the table declarations. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { platformTables, sql, listPersonRules, listReferences } from '#platform'
import { createTestApp, runStatement, type TestApp } from '#test-app'
import { modules } from '../../../modules.ts'
import { dataRules, tablesOf } from './dataRules.ts'
import { sheets } from './sheets.ts'

/** A reference to a person, a person's name or contact details, or encrypted content. */
const personalColumn =
  /(^|_)(account|member|person|applicant|subject|leader)_ids?$|_by$|(^|_)(by|author|sender|editor|teacher|proposer|contact)_name$|^(name|actor|speaker)$|(^|_)(phone|email|identity|address|contact|born|sealed)(_|$)/

/** Tables that look personal and are not, by reason. */
const notPersonal: Readonly<Record<string, string>> = {
  'keys and settings': `platform.blob platform.file_key maps.base reviews.box floating.issuer_key sms.setting integrations.setting
    payments.merchant payments.pending_keys site.settings integrations.verification_file`,
  'names of places and things': `platform.projection platform.backfill platform.rekeyed areas.area organisations.affiliation agencies.agency maps.boundary rooms.room
    library.rendition news.channel terminals.terminal incidents.plan warnings.rule boards.wall incidents.incident`,
  'invented people': 'identity.demo_person',
}

const split = (names = ''): string[] => names.split(/\s+/).filter(Boolean)
const classified = [...dataRules.flatMap(tablesOf), ...Object.values(notPersonal).flatMap((names) => split(names))]
const declarations = [...platformTables, ...modules.flatMap(({ tables }) => tables)]

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

const listTables = (): Promise<{ name: string; columns: string[] }[]> =>
  testApp.inside((ctx) =>
    ctx.query(sql<{ name: string; columns: string[] }>`
      select n.nspname || '.' || c.relname as name, array_agg(a.attname::text) as columns
      from pg_class c join pg_namespace n on n.oid = c.relnamespace join pg_attribute a on a.attrelid = c.oid and a.attnum > 0
      where c.relkind in ('r', 'p') and n.nspname = any(${['platform', ...modules.map(({ name }) => name)]}::text[]) group by 1`),
  )

const listPersonColumns = () => listReferences(testApp.app.services).filter(({ reference: { to } }) => to === 'person' || to === 'identity')

async function listUnclassified(): Promise<string[]> {
  const encrypted = declarations.flatMap(({ table, sealed }) => (sealed === undefined ? [] : [table]))
  const declared = new Set([...encrypted, ...listPersonColumns().map(({ table }) => table)])
  return (await listTables())
    .filter(({ name, columns }) => declared.has(name) || columns.some((column) => personalColumn.test(column)))
    .flatMap(({ name }) => (classified.includes(name) ? [] : [name]))
}

test('every table with personal data has an export and erasure rule', async () => {
  expect(await listUnclassified(), 'add the table to dataRules.ts').toEqual([])
})

test('a table that gains a personal column is reported', async () => {
  await runStatement(testApp.url, 'alter table holidays.schedule add column contact_phone text')
  const unclassified = await listUnclassified()
  await runStatement(testApp.url, 'alter table holidays.schedule drop column contact_phone')
  expect(unclassified).toContain('holidays.schedule')
})

test('every listed table exists and has one rule', async () => {
  const existing = new Set((await listTables()).map(({ name }) => name))
  expect(classified.filter((name, index) => !existing.has(name) || classified.indexOf(name) < index)).toEqual([])
})

test('every table is exported, or its rule says why not', () => {
  // Cases and form replies are exported by their own code.
  const exported = dataRules.filter(
    ({ omittedBecause, erasure }) => omittedBecause === undefined && erasure !== 'CASES' && erasure !== 'FORMS',
  )
  expect(exported.flatMap(tablesOf).filter((name) => !sheets.some(({ table }) => table === name))).toEqual([])
})

test('a rule that promises erasure deletes from every table for which erase.ts has no code', () => {
  const promised = dataRules.flatMap(({ erasure, tables }) => (typeof erasure === 'string' ? split(tables) : []))
  const deleted = listPersonRules(testApp.app.services, 'erased').map(({ table }) => table)
  expect(
    deleted.filter((name) => !promised.includes(name)),
    'declared as ownData, but kept',
  ).toEqual([])
  expect(promised.filter((name) => !name.startsWith('cases.') && !deleted.includes(name))).toEqual([
    'platform.account',
    'persons.person',
    'platform.session',
    'forms.reply',
  ])
})

test('a download finds its rows through columns that are declared to point at a person', () => {
  const declared = listPersonColumns().map(({ table, column }) => `${table}.${column}`)
  const owners = sheets.flatMap(({ table, owner: [column] }) => (column === 'id' ? [] : [`${table}.${column}`]))
  expect(owners.filter((column) => !declared.includes(column))).toEqual([])
})
