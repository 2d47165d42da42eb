/**
 * Checks that each column that points at an organisation, an agency, an area, a person or a file says what happens when its target changes.
 * Columns are found by name here; the demo's test and the check at the end of each API test find the others by their data.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { platformTables, type ReferenceRule } from '#platform'
import { procedures } from '#procedures/definitions'
import { modules } from '../../intranet.ts'

const dictionary = readFileSync(new URL('../../../docs/data-dictionary.md', import.meta.url), 'utf8').replaceAll('"', '')
const typedColumns = dictionary.split(/^## /m).flatMap((section) => {
  const table = section.split('\n', 1)[0]
  return [...section.matchAll(/^\| `(\w+)` \| (\w+)/gm)].map(([, column, type]) => ({ name: `${table}.${column}`, type }))
})
const columns = typedColumns.map(({ name }) => name)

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

test('every rule for a merger, split or dissolution that runs code or deletes rows says how it is undone', () => {
  const rules = [...tables, ...modules.flatMap((module) => module.references ?? [])].flatMap(({ table, references: own = {} }) =>
    Object.entries(own).flatMap(([column, reference]) =>
      (reference.rules as readonly ReferenceRule[]).flatMap((rule) =>
        [rule.on]
          .flat()
          .flatMap((kind) => (['merged', 'split', 'dissolved'].includes(kind) ? { name: `${table}.${column} ${kind}`, rule } : [])),
      ),
    ),
  )
  const needsUndo = rules.filter(({ rule }) => 'run' in rule || ('set' in rule && rule.set === 'delete'))
  expect(needsUndo.length).toBeGreaterThan(25)
  expect(needsUndo.filter(({ rule }) => rule.undo === undefined).map(({ name }) => name)).toEqual([])
  // The recorded rows are found by column, so two rules would get each other's.
  const recording = rules
    .filter(({ rule }) => ['follow', 'end'].includes(rule.policy))
    .map(({ name, rule }) => `${name} ${rule.undo?.policy === 'keep'}`)
  expect(recording.filter((name, n) => recording.indexOf(name) !== n)).toEqual([])
})

const personColumn = /[._](account|member|person|applicant|leader|contact)_ids?$|_by$|\.(by_account|concerns|hands)$/

test('every column that points at a member, a person or an account is declared', () => {
  const found = typedColumns.filter(({ name, type }) => (type === 'uuid' && personColumn.test(name)) || name.endsWith('identity_hash'))
  expect(found.length).toBeGreaterThan(130)
  expect(found.filter(({ name }) => !references.includes(name))).toEqual([])
})

test('every column that holds a member says what happens when two records of that member are merged', () => {
  const declared = [...tables, ...modules.flatMap((module) => module.references ?? [])].flatMap(({ table, references: own = {} }) =>
    'onMerge' in (own['member_id'] ?? {}) ? [`${table}.member_id`] : [],
  )
  const found = columns.filter((column) => column.endsWith('.member_id'))
  expect(found.length).toBeGreaterThan(35)
  expect(found.filter((column) => !declared.includes(column))).toEqual([])
})

test('every column that points at an area is declared', () => {
  const found = columns.filter((column) => column.endsWith('area_code'))
  expect(found.length).toBeGreaterThan(15)
  expect(found.filter((column) => !references.includes(column))).toEqual([])
})

/** The member fields of cases that need no step marked `onDeparture` or `replacesMembers`, and why. */
const unmarkedFields: Readonly<Record<string, string>> = {
  'admission.candidate': 'admission.follow ends or copies the case',
  'transfer.member': 'transfers.followOthers ends the transfer',
  'volunteer-hours.member': 'history',
}

test('every field of a case that names a member has a step for their departure, or a reason', () => {
  const found = procedures.flatMap(({ code, forms, steps }) => {
    const marked = Object.values(steps).flatMap(({ onDeparture, replacesMembers, form = '' }) =>
      replacesMembers === true ? Object.keys(forms[form] ?? {}) : [onDeparture],
    )
    const fields = Object.values(forms).flatMap((form) => Object.entries(form))
    return fields.flatMap(([key, { type }]) => (type === 'member' && !marked.includes(key) ? [`${code}.${key}`] : []))
  })
  expect(new Set(found)).toEqual(new Set(Object.keys(unmarkedFields)))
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
