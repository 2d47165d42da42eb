/**
 * Checks that each column that points at an organisation, an agency or a file says what happens when its target changes. Columns are found
 * by name here; references.test.ts and the check at the end of each API test find the others by their data.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { platformTables } from '#platform'
import { modules } from '../../intranet.ts'

const rowTypes = readFileSync(new URL('../../rows.generated.d.ts', import.meta.url), 'utf8')
const toSnakeCase = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
const columns = [...rowTypes.matchAll(/^ {4}'(.+)': \{$([^]+?)^ {4}\}/gm)].flatMap(([, table, body = '']) =>
  [...body.matchAll(/^ {6}(\w+):/gm)].map(([, column = '']) => `${table}.${toSnakeCase(column)}`),
)

const tables = [...platformTables, ...modules.flatMap((module) => module.tables)]
const qualify = (table: string, names: readonly string[]): string[] => names.map((name) => `${table}.${name}`)
const references = [...tables, ...modules.flatMap((module) => module.references ?? [])].flatMap(({ table, references: own = {} }) =>
  qualify(table, Object.keys(own)),
)
const fileColumns = tables.flatMap(({ table, files }) => qualify(table, [...(files?.held ?? []), ...Object.keys(files?.unheld ?? {})]))

const nodeColumn =
  /[._](organisation|node|unit|agency|station|committee|group|branch|host|holder|superior|parent|successor|place)_ids?$|_path$/

/** Columns with such a name that point at something else. */
const otherTargets = /^cadres\.\w+\.unit_ids?$|^meetings\.gathering\.host_id$|^library\.hold\.holder_id$/

test('every column that points at an organisation or an agency is declared', () => {
  const found = columns.filter((column) => nodeColumn.test(column) && !otherTargets.test(column))
  expect(found.length).toBeGreaterThan(120)
  expect(found.filter((column) => !references.includes(column))).toEqual([])
})

test('every file column is held, or says why it is not', () => {
  const found = columns.filter((column) => /[._](file|photo|picture|thumbnail)(_ids?|s)$/.test(column))
  expect(found.length).toBeGreaterThan(15)
  expect(found.filter((column) => !fileColumns.includes(column))).toEqual([])
})

test('every declared column exists', () => {
  expect([...references, ...fileColumns].filter((column) => !columns.includes(column))).toEqual([])
})

/** The projections that hear of an ended organisation or agency without a declaration, and why they may. */
const listeners: Readonly<Record<string, string>> = {
  'cascades.followChanges': 'applies the declarations',
  'cases.tell': 'looks for another office when an agency or its matters change',
  'members.seekSecretaries': 'retracts its notification',
}

test('a projection that changes records does not listen for mergers or closures itself', () => {
  const ends = ['organisations.organisation.merged', 'organisations.organisation.dissolved', 'agencies.agency.closed']
  const found = modules
    .flatMap(({ projections = [] }) => projections)
    .filter(({ listens, refills }) => refills !== true && listens.some((type) => ends.some((end) => end.startsWith(type))))
  expect(found.map(({ name }) => name).toSorted()).toEqual(Object.keys(listeners).toSorted())
})
