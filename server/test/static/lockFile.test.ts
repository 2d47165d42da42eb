import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const read = (name: string) => JSON.parse(readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8'))

// `npm ci` skips a package that only the lock file names. start.mjs then finds it missing, and installs everything again on every start.
test.each(['dependencies', 'devDependencies', 'optionalDependencies'])('the lock file lists the same %s as package.json', (kind) => {
  expect(read('package-lock.json').packages[''][kind]).toEqual(read('package.json')[kind])
})

const { packages }: { packages: Record<string, { resolved?: string; link?: true }> } = read('package-lock.json')
const tools = Object.keys(read('tools/package.json').devDependencies)

test('the lock file lists the same test tools as tools/package.json', () => {
  expect(read('package-lock.json').packages.tools.devDependencies).toEqual(read('tools/package.json').devDependencies)
})

test('the test tools are in the top node_modules, where the tests can import them', () => {
  expect(Object.keys(packages).filter((folder) => folder.startsWith('tools/'))).toEqual([])
})

test('the lock file names no registry, so that any mirror can serve it', () => {
  expect(Object.entries(packages).filter(([, { resolved, link }]) => resolved !== undefined && link !== true)).toEqual([])
})

/** Lists the test tools that these files import, resolve or run. @param pathspecs as git takes them */
function listToolsUsedIn(pathspecs: string[]): string[] {
  const pattern = `(from '|import '|\\('|node_modules/)(${tools.join('|')})['/]`
  const args = ['grep', '--untracked', '-hoE', pattern, '--', ...pathspecs]
  const { stdout, stderr } = spawnSync('git', args, { cwd: new URL('../../..', import.meta.url), encoding: 'utf8' })
  expect(stderr).toBe('')
  const used = new Set(stdout.split('\n').map((match) => new RegExp(pattern).exec(match)?.[2]))
  return tools.filter((name) => used.has(name))
}

const sources = ['*.ts', '*.tsx', '*.mjs']

test('the product uses no test tool, because npm start does not install them', () => {
  const testCode = ['*.test.*', '*/test/*', 'web/e2e', 'bench', 'vitest.config.ts', 'deploy/cluster/testRender.ts', '*/demo/render.ts']
  expect(listToolsUsedIn([...sources, ...testCode.map((path) => `:(exclude)${path}`)])).toEqual([])
})

// knip does not match one workspace's imports with another's dependencies.
test('every test tool is used', () => {
  const used = [...listToolsUsedIn(sources), 'oxlint-tsgolint']
  expect(tools.filter((name) => !name.startsWith('@types/') && !used.includes(name))).toEqual([])
})
