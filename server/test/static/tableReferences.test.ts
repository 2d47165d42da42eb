/**
 * Checks that SQL follows the module order, as imports do: code names only the tables, views and functions of the platform, of its own
 * module and of earlier modules. The intranet's modules come last, so no code of the extranet may name theirs, which do not exist there.
 *
 * It searches every string and template, so it also sees a name that reaches `sql.table` through a variable, but not a name that is put
 * together from parts. Tests are exempt, and so are migrations, which cannot change once they are committed.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync, Visitor } from 'oxc-parser'
import { expect, test } from 'vitest'
import { intranetModules, modules } from '../../intranet.ts'
import { filesBelow } from './importGraph.ts'

/** The later names that a file below `server/` may use. `all` allows any name of the extranet. */
const exceptions: Readonly<Record<string, { names: readonly string[] | 'all'; reason: string }>> = {
  'modules/portal/privacy/dataRules.ts': {
    names: 'all',
    reason: 'the one list of all tables with personal data',
  },
  'modules/portal/privacy/sheets.ts': {
    names: ['knowledge.question', 'training.attempt', 'training.attendance', 'training.exam', 'training.lesson'],
    reason: 'the columns of a person’s download, for the tables in dataRules.ts',
  },
  'modules/portal/identity/staff/alerts.ts': {
    names: ['jurisdictions.emergency'],
    reason: 'no SQL: a kind of notification has the same name as the table',
  },
  'modules/appraisal/assessments/demo/panels.ts': { names: ['identity.demo_person'], reason: 'demo history avoids the demo’s users' },
  'modules/membership/dues/demo/history.ts': { names: ['identity.demo_person'], reason: 'demo history avoids the demo’s users' },
  'modules/membership/standing/demo/history.ts': { names: ['identity.demo_person'], reason: 'demo history avoids the demo’s users' },
}

const serverRoot = fileURLToPath(new URL('../..', import.meta.url))
const read = (file: string): string => readFileSync(join(serverRoot, file), 'utf8')

/** Schemas in the order of their modules. */
const schemas = ['platform', ...modules.map(({ name }) => name)]
const lastExtranetRank = schemas.length - intranetModules.length - 1
const rankOfName = (name: string): number => schemas.indexOf(name.split('.')[0] ?? '')

/** The rank of the last schema that a file may name. Code outside the platform and the modules runs in both zones. */
function rankOfFile(file: string): number {
  const [folder, , module = ''] = file.split('/')
  if (folder === 'modules') return schemas.indexOf(module)
  return folder === 'platform' || folder === 'video' ? 0 : lastExtranetRank
}

const createPattern = /^create (?:or replace )?(?:unlogged |materialized )?(?:table|view|function|procedure|sequence) ([\w."]+)/gm
const createdNames = new Set(
  filesBelow(serverRoot, 'modules', new Set(['.sql'])).flatMap((file) =>
    [...read(file).matchAll(createPattern)].map(([, name = '']) => name.replaceAll('"', '')),
  ),
)

/** Finds `schema.name` in a text, but not the start of an event type such as `members.member.changed`. */
const findNames = (text: string): string[] =>
  (text.replaceAll('"', '').match(/(?<![\w.])[a-z]+\.\w+(?![\w.])/g) ?? []).filter((name) => createdNames.has(name))

/** Lists the names in a file's strings and templates that belong to a module after its own. */
function listLaterNames(file: string, source: string): string[] {
  const isLater = (name: string) => rankOfName(name) > rankOfFile(file)
  // Building the syntax tree is slow, and few files need it.
  if (!findNames(source).some(isLater)) return []
  const texts: string[] = []
  new Visitor({
    Literal: ({ value }) => void (typeof value === 'string' && texts.push(value)),
    TemplateElement: ({ value }) => void texts.push(value.raw),
  }).visit(parseSync(file, source).program)
  return [...new Set(texts.flatMap(findNames).filter(isLater))]
}

const files = filesBelow(serverRoot, '.').filter((file) => !/\.(test|d)\.ts$|^test\//.test(file))
const references = files.flatMap((file) => listLaterNames(file, read(file)).map((name) => ({ file, name })))

function isAllowed(file: string, name: string): boolean {
  const { names = [] } = exceptions[file] ?? {}
  return names === 'all' ? rankOfName(name) <= lastExtranetRank : names.includes(name)
}

test('SQL names no table, view or function of a later module, apart from the listed exceptions', () => {
  const violations = references.flatMap(({ file, name }) => (isAllowed(file, name) ? [] : `${file} names ${name}`))
  expect(violations, 'move the query to the module that owns the table, and call it through a hook').toEqual([])
})

test('every listed exception is still needed', () => {
  const stale = Object.entries(exceptions).flatMap(([file, { names }]) => {
    const used = references.flatMap((reference) => (reference.file === file ? reference.name : []))
    if (names === 'all') return used.length === 0 ? file : []
    return names.filter((name) => !used.includes(name)).map((name) => `${file} ${name}`)
  })
  expect(stale, 'remove it from the list').toEqual([])
})

test('every declared table is searched for', () => {
  const declared = modules.flatMap(({ tables }) => tables.map(({ table }) => table.replaceAll('"', '')))
  expect(declared.filter((table) => !createdNames.has(table))).toEqual([])
})

test('the search finds later names in SQL and row builders, but not in comments, event types or properties', () => {
  const source = `
    // dues.book
    sql\`select dues.recount_reversal(\${dues.entry}) from areas.area, members.member, cases."case" join incidents.visible using (id)\`
    insert('plans.kit', row)
    ctx.happened('reviews.review.closed')`
  expect(listLaterNames('modules/directory/members/read.ts', source)).toEqual([
    'dues.recount_reversal',
    'cases.case',
    'incidents.visible',
    'plans.kit',
  ])
})

test('the platform may name no module’s table, and the rest of the server none of the intranet’s', () => {
  const source = 'sql`select from areas.area, cadres.file`'
  expect(listLaterNames('platform/app.ts', source)).toEqual(['areas.area', 'cadres.file'])
  expect(listLaterNames('cli/doctor.ts', source)).toEqual(['cadres.file'])
})
