/** Checks entry points, dependency direction, import cycles, and that the platform uses no domain terms. See docs/architecture.md. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { platformTables } from '#platform'
import { modules } from '../../intranet.ts'
import { filesBelow, type Import, importsOf, findCycles } from './importGraph.ts'
import { migrationChecksums } from '../schema/migrationChecksums.ts'
import published from '../migrations.json' with { type: 'json' }

const projectRoot = fileURLToPath(new URL('../../..', import.meta.url))
const files = ['rules', 'procedures', 'search', 'pass', 'docx', 'witness', 'contract', 'server', 'web', 'bench'].flatMap((folder) =>
  filesBelow(projectRoot, folder),
)
const imports = importsOf(projectRoot, files)
const moduleOrder = modules.map((m) => m.name)
/** The groups of `server/modules`, lowest first. A module imports from its own group and from lower ones. */
const groups = [
  'directory',
  'core',
  'public-services',
  'media',
  'party-life',
  'portal',
  'membership',
  'appraisal',
  'education',
  'administration',
  'data',
  'command',
  'intranet',
]
const moduleFolders = files.flatMap((path) => /^(server\/modules\/[^/]+\/[^/]+)\/index\.ts$/.exec(path)?.[1] ?? [])
const folderOf = (name: string) => moduleFolders.find((folder) => folder.endsWith(`/${name}`))

/** Returns the component that a file belongs to: a top-level folder, `platform`, `video`, or `#name` for a module. */
function componentOf(path: string): string {
  const [top = '', second = '', , feature = ''] = path.split('/')
  if (top !== 'server') return top
  if (second === 'platform' || second === 'video') return second
  if (second === 'modules') return `#${feature}`
  return 'server'
}

/** Example passes, signed with published keys. */
const examplePasses = 'pass/example.ts'

/** The procedure definitions import the library that evaluates conditions, which must stay out of the mobile bundle. */
const definitions = 'procedures/definitions.ts'

/** May other components import this file? Every file of the contract is an entry point. */
function isEntryPoint(path: string, component: string): boolean {
  if (component === 'rules')
    return [
      'rules/index.ts',
      'rules/directory/branches.ts',
      'rules/intranet/appointment.ts',
      'rules/intranet/grades.ts',
      'rules/vectors.ts',
    ].includes(path)
  if (component === 'procedures')
    return [
      'procedures/index.ts',
      'procedures/reports/index.ts',
      'procedures/services/index.ts',
      'procedures/intranet/index.ts',
      definitions,
    ].includes(path)
  if (component === 'search') return path.endsWith('/index.ts')
  if (component === 'pass') return path === 'pass/index.ts' || path === examplePasses
  if (component === 'witness' || component === 'docx') return path === `${component}/index.ts`
  if (component === 'video') return path === 'server/video/index.ts'
  if (component === 'contract') return /^contract\/([a-z-]+\/)?\w+\.ts$/.test(path)
  // Worker threads import only the errors or PDFium: the whole platform takes them over a second and 100 MB to load.
  if (component === 'platform') return /^server\/platform\/(index|runtime\/(errors|clock)|files\/pdfium\/index)\.ts$/.test(path)
  // `npm run import:check` loads only this file of its module, to start without the platform.
  if (path === 'server/modules/administration/imports/fileCheck.ts') return true
  if (component.startsWith('#')) return path === `${folderOf(component.slice(1))}/index.ts`
  return true
}

const formatViolation = ({ from, line, specifier }: Import, reason: string) => `${from}:${line} imports ${specifier}: ${reason}`
const isTest = (path: string) => /\.test\.tsx?$/.test(path) || /^(web\/(e2e|test)|server\/test)\//.test(path)

/** Returns the rule that this import breaks, or undefined. */
function findViolation(i: Import): string | undefined {
  const from = componentOf(i.from)
  if (i.to === undefined) return undefined
  if (i.to === 'nowhere') return 'the import cannot be resolved; a new file or folder directly in contract/ needs an alias in package.json'
  if (i.to.startsWith('node:')) {
    return ['rules', 'procedures', 'search', 'pass', 'docx', 'contract'].includes(from) &&
      !isTest(i.from) &&
      i.from !== 'contract/openapi.ts'
      ? `${from} must not import Node built-ins, because it does no I/O`
      : undefined
  }
  const to = componentOf(i.to)
  if (from === to) return undefined
  if (i.to === examplePasses && from !== 'bench' && !isTest(i.from)) return 'only tests and benchmarks may use its published keys'
  if (!isEntryPoint(i.to, to)) return `not an entry point of ${to}; import from its index.ts`
  if (
    isEntryPoint(i.to, to) &&
    ['rules', 'procedures', 'search', 'pass', 'docx', 'witness', 'video', 'contract', 'platform'].includes(to) &&
    !i.specifier.startsWith('#')
  )
    return `import ${to} by its # alias from package.json`
  return findDirectionViolation(i, from, to)
}

function findDirectionViolation(i: Import, from: string, to: string): string | undefined {
  if (from === 'rules' || from === 'pass' || from === 'witness') return `${from} must not import other components`
  if (from === 'procedures')
    return to === 'rules' ||
      [
        '#contract/roles',
        '#contract/directory/agencies',
        '#contract/public-services/standardKinds',
        '#contract/codes',
        '#contract/administration/collectionTerms',
        '#contract/appraisal/panels',
        '#contract/intranet/personnel',
        '#contract/public-services/ratings',
        '#contract/public-services/talents',
        '#contract/media/news',
        '#contract/command/alarms',
        '#contract/command/incidentTerms',
        '#contract/vocabulary',
      ].includes(i.specifier)
      ? undefined
      : 'procedures may import only rules and the contract files listed in this test'
  if (from === 'contract') return to === 'rules' || to === 'pass' ? undefined : 'the contract may import only rules and pass'
  if (from === 'search')
    return ['rules', 'procedures', 'contract'].includes(to) ? undefined : 'search may import only rules, procedures and the contract'
  if (from === 'docx') return i.specifier === '#contract/media/scriptText' || isTest(i.from) ? undefined : 'docx may import only scriptText'
  if (from === 'video') return i.specifier === '#contract/video' || isTest(i.from) ? undefined : 'video may import only #contract/video'
  if (from === 'platform') {
    if (isTest(i.from)) return undefined
    const contractFiles = ['operation', 'roles', 'characters', 'columnName', 'portal/pictureSize']
    const allowed = [...contractFiles.map((name) => `#contract/${name}`), '#search/text', '#witness', '#video']
    return allowed.includes(i.specifier) ? undefined : `the platform may import only ${allowed.join(', ')}`
  }
  if (from === 'web') {
    if (i.to === definitions && !isTest(i.from)) return 'web must get procedure definitions from the API, not bundle them'
    const allowed =
      ['contract', 'rules', 'procedures', 'search', 'pass', 'docx'].includes(to) ||
      (to !== 'bench' && /^web\/(e2e|test)\/|\.test\.tsx$/.test(i.from))
    return allowed ? undefined : 'web may import only contract, rules, procedures, search, pass, docx and web'
  }
  if (!from.startsWith('#')) return undefined
  if (to.startsWith('#')) {
    if (isTest(i.from)) return undefined
    return moduleOrder.indexOf(to.slice(1)) < moduleOrder.indexOf(from.slice(1))
      ? undefined
      : `${to} must be listed before ${from} in server/modules.ts`
  }
  if (['rules', 'procedures', 'search', 'pass', 'docx', 'contract', 'platform'].includes(to)) return undefined
  return isTest(i.from) && ['server', 'witness'].includes(to)
    ? undefined
    : 'a module may import only platform, rules, procedures, search, pass, docx, contract and modules listed before it'
}

describe('the import graph', () => {
  test('covers every component and every module of server/modules.ts', () => {
    expect(moduleOrder.length).toBeGreaterThan(0)
    const seen = new Set(imports.map((i) => componentOf(i.from)))
    expect([...seen]).toEqual(
      expect.arrayContaining([
        'contract',
        'rules',
        'search',
        'pass',
        'docx',
        'platform',
        'server',
        'web',
        ...moduleOrder.map((name) => `#${name}`),
      ]),
    )
    const onDisk = groups.flatMap((group) => readdirSync(join(projectRoot, 'server/modules', group)))
    expect(readdirSync(join(projectRoot, 'server/modules')).sort()).toEqual(groups.toSorted())
    expect(onDisk.sort()).toEqual([...moduleOrder].sort())
    expect(imports.some((i) => i.to === 'server/platform/index.ts')).toBe(true)
  })

  test('uses only entry points and follows the dependency direction', () => {
    const violations = imports.flatMap((i) => {
      const reason = findViolation(i)
      return reason === undefined ? [] : [formatViolation(i, reason)]
    })
    expect(violations).toEqual([])
  })

  test('has no import from a higher module group, with one listed exception', () => {
    const rankOf = (path = '') => groups.findIndex((group) => path.startsWith(`server/modules/${group}/`))
    const upward = imports.filter(({ from, to }) => !isTest(from) && rankOf(from) >= 0 && rankOf(to) > rankOf(from))
    expect(upward.map(({ from, specifier }) => `${from} ${specifier}`)).toEqual([
      'server/modules/public-services/ratings/agencies.ts #modules/portal/overview',
    ])
  })

  test('has no imports between mobile, console and screen, or from web/shared into them', () => {
    const appOf = (path = '') => /^web\/(mobile|console|screen|shared)\//.exec(path)?.[1]
    const crossing = imports.filter(
      ({ from, to }) => !isTest(from) && appOf(from) !== undefined && ![undefined, 'shared', appOf(from)].includes(appOf(to)),
    )
    expect(crossing.map((i) => formatViolation(i, 'move it to web/shared'))).toEqual([])
  })

  test('has no import of an old name from compat/', () => {
    const outdated = [...imports, ...importsOf(projectRoot, filesBelow(projectRoot, 'deploy'))].filter(({ to }) =>
      to?.startsWith('compat/'),
    )
    expect(outdated.map((i) => formatViolation(i, `use the name that ${i.to} re-exports`))).toEqual([])
  })

  test('has an existing file for every import alias in package.json', () => {
    const { imports: aliases } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')) as { imports: Record<string, string> }
    const missing = Object.entries(aliases).filter(([name, path]) => !name.endsWith('*') && !files.includes(path.slice(2)))
    expect(missing).toEqual([])
  })

  test('has no cycles, including type imports', () => {
    expect(findCycles(imports).map((cycle) => cycle.join(' → '))).toEqual([])
  })
})

/** Packages that are CPU-heavy or wait for the network. */
const slowPackages = ['@node-rs/argon2', 'sharp', 'pdfkit', 'docx', 'yazl', 'web-push']

test('every server file that uses a slow package or fetch calls assertNoTransaction', () => {
  const importing = imports.filter(
    ({ from, to, specifier, kind }) =>
      from.startsWith('server/') && !isTest(from) && to !== 'nowhere' && kind !== 'type' && slowPackages.includes(specifier),
  )
  const calling = filesBelow(projectRoot, 'server').filter(
    (path) =>
      !isTest(path) &&
      /(?<!function )\b(fetch|load(Sharp|Pdfkit|WebPush)|loadHucre\(\)\.\w+Xlsx)\(/.test(readFileSync(join(projectRoot, path), 'utf8')),
  )
  const slowFiles = new Set([...importing.map(({ from }) => from), ...calling])
  // Scripts without a database.
  slowFiles.delete('server/modules/media/library/demo/render.ts')
  slowFiles.delete('server/doctor/useLibrary.ts')
  expect(slowFiles.size).toBeGreaterThan(5)
  expect([...slowFiles].filter((path) => !readFileSync(join(projectRoot, path), 'utf8').includes('assertNoTransaction('))).toEqual([])
})

test('SQL reads the time from platform.now(), platform.moment() or platform.today()', () => {
  const realTimeUses = filesBelow(projectRoot, 'server')
    .filter((path) => !isTest(path))
    .flatMap((path) =>
      readFileSync(join(projectRoot, path), 'utf8')
        .split('\n')
        .flatMap((line, i) =>
          /(?<![\w.])(now\(\)|(clock|statement)_timestamp\(\)|current_(date|time))/.test(line) ? [`${path}:${i + 1}`] : [],
        ),
    )
  // The migration runner records real time, because the platform's clock functions may not exist yet.
  expect(realTimeUses.filter((location) => !location.startsWith('server/platform/db/migrate.ts'))).toEqual([])
})

const domainWords = new Set(
  [
    'organisation',
    'organization',
    'member',
    'membership',
    'branch',
    'gathering',
    'meeting',
    'duty',
    'party',
    'committee',
    'attendance',
    'attendee',
    'roster',
    'quorum',
    'secretary',
    'cadre',
    'ballot',
    'dues',
    'lecture',
    'province',
    'township',
    'village',
    'prefecture',
  ].flatMap((word) => [word, `${word}s`, `${word}es`, word.replace(/y$/, 'ies')]),
)
const chineseDomainTerms = /党|支部|会议|党组|书记|组织生活|组织部|签到|民主评议|换届|应到|实到/

/** Splits a text into lower-case words, including the parts of `camelCase` and `SNAKE_CASE` names. */
function splitWords(text: string): string[] {
  return text
    .replace(/pg_has_role\([^)]*\)/g, '') // PostgreSQL's 'member' privilege
    .replace('onGatheringStateChange', '') // a WebRTC term
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .replace(/([A-Z]+)([A-Z][a-z])/g, '$1 $2')
    .split(/[^A-Za-z]+/)
    .map((word) => word.toLowerCase())
}

describe('the platform', () => {
  // Platform tests may use domain terms, because they run the whole app.
  const platformFiles = ['server/platform', 'server/video']
    .flatMap((folder) => filesBelow(projectRoot, folder, new Set(['.ts', '.sql', '.md', '.json', '.html', '.css'])))
    .filter((path) => !isTest(path))

  test('contains no domain term, even in comments', () => {
    expect(platformFiles.length).toBeGreaterThan(10)
    const violations = platformFiles.flatMap((path) =>
      readFileSync(join(projectRoot, path), 'utf8')
        .split('\n')
        .flatMap((line, i) => {
          const word = chineseDomainTerms.exec(line)?.[0] ?? splitWords(line).find((w) => domainWords.has(w))
          return word === undefined ? [] : [`${path}:${i + 1} contains the domain term “${word}”`]
        }),
    )
    expect(violations).toEqual([])
  })

  test('is searched for domain terms by whole words only', () => {
    const findDomainWords = (text: string) => splitWords(text).filter((w) => domainWords.has(w))
    expect(findDomainWords('remember, RememberedHierarchy, thirdParty, listMembers, DUTIES, theBranchOf')).toEqual([
      'party',
      'members',
      'duties',
      'branch',
    ])
  })
})

/** Migrations by their path, in the order in which they are applied. */
const migrations = ['server/platform', ...moduleOrder.map(folderOf)].flatMap((owner) => {
  const folder = `${owner}/migrations`
  const all = existsSync(join(projectRoot, folder)) ? readdirSync(join(projectRoot, folder)) : []
  return all.toSorted().map((file) => `${folder}/${file}`)
})

test('every table in the migrations is declared, and a table declared as distributed has its key column in the primary key', () => {
  const text = migrations.map((file) => readFileSync(join(projectRoot, file), 'utf8').replaceAll(/--.*$/gm, '')).join('\n')
  const dropped = new Set([...text.matchAll(/^drop table (?:if exists )?([\w.]+)/gm)].map(([, name]) => name))
  const created = [...text.matchAll(/^create (?:unlogged )?table ([\w.]+) \(\n([\s\S]*?)^\)/gm)].filter(([, name]) => !dropped.has(name))
  const declared = new Map([...platformTables, ...modules.flatMap((module) => module.tables)].map((table) => [table.table, table]))
  expect(created.length).toBeGreaterThan(30)
  const violations = created.flatMap(([, name = '', columns = '']) => {
    const table = declared.get(name)
    if (table === undefined) return [`${name} is not declared in any tables.ts`]
    const key = /primary key \(([^)]*)\)/.exec(columns)?.[1] ?? /^\s*(\w+).*\bprimary key/m.exec(columns)?.[1] ?? ''
    return table.placement === 'distributed' && !key.split(/,\s*/).includes(table.by)
      ? [`the primary key of ${name} does not include ${table.by}`]
      : []
  })
  expect(violations).toEqual([])
})

// An installation refuses to start if a migration that it has applied is edited.
test('published migrations are unchanged, and new ones are listed in migrations.json', () => {
  const current = migrationChecksums(projectRoot)
  expect(
    published.filter((one) => !current.includes(one)),
    'restore the file and add a new migration; if it was never committed, run npm run generate',
  ).toEqual([])
  expect(
    current.filter((one) => !published.includes(one)),
    'run npm run generate',
  ).toEqual([])
})
