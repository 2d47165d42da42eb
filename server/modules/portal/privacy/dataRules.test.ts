/** Compares the export and erasure rules with the migrated schema and the table declarations. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { platformTables, sql } from '#platform'
import { createTestApp, runStatement, type TestApp } from '#test-app'
import { modules } from '../../../modules.ts'
import { type DataRule, dataRules } from './dataRules.ts'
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
const tablesOf = ({ deletes = {}, tables }: DataRule): string[] => [...Object.keys(deletes), ...split(tables)]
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

async function listUnclassified(): Promise<string[]> {
  const encrypted = new Set(declarations.flatMap(({ table, sealed }) => (sealed === undefined ? [] : [table])))
  return (await listTables())
    .filter(({ name, columns }) => encrypted.has(name) || columns.some((column) => personalColumn.test(column)))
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
  expect(promised.filter((name) => !name.startsWith('cases.'))).toEqual([
    'platform.account',
    'persons.person',
    'platform.session',
    'forms.reply',
  ])
})
