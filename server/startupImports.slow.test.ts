/** Lists the files that a start and the quick commands load, each in a new process. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { importKinds } from '#contract/administration/imports'
import manifest from '../package.json' with { type: 'json' }

const projectRoot = new URL('..', import.meta.url)

/** Load these with platform/runtime/libraries.ts or `await import()`. */
const heavyLibraries = [
  '@aws-sdk',
  '@duckdb',
  '@hyzyla/pdfium',
  'docx',
  'exceljs',
  'fontkit',
  'hucre',
  'mediabunny',
  'node-datachannel',
  'openid-client',
  'pdfkit',
  'pinyin-pro',
  'qrcode',
  'sharp',
  'wawoff2',
  'web-push',
]

/** Passed in NODE_OPTIONS, so that it also records the process that the launcher starts. */
const recorder = `
  import { appendFileSync } from 'node:fs'
  import { registerHooks } from 'node:module'
  let urls = ''
  registerHooks({ load(url, context, next) { urls += url + ' '; return next(url, context) } })
  process.on('exit', () => appendFileSync(process.env.LOADED_FILES, urls))`

function makeFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'yigongli-imports-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

/** Runs Node without the caller's settings, so that a command cannot reach real data. `files` are relative to the project. */
function runNode(...args: string[]): { status: number | null; stdout: string; stderr: string; files: string[] } {
  const folder = makeFolder()
  const env = {
    DATA_DIR: join(folder, 'data'),
    LOADED_FILES: join(folder, 'loaded.txt'),
    NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(recorder)}`,
  }
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: projectRoot, env, encoding: 'utf8', timeout: 60_000 })
  const urls = readFileSync(env.LOADED_FILES, 'utf8').split(' ')
  return { status, stdout, stderr, files: urls.filter((url) => url.startsWith('file:')).map((url) => url.replace(projectRoot.href, '')) }
}

const heavyLibrariesIn = (files: string[]): string[] =>
  heavyLibraries.filter((name) => files.some((file) => file.includes(`node_modules/${name}/`)))

test('importing the app and the modules of both zones loads no heavy library', () => {
  const { status, stderr, files } = runNode('--import=./server/open.ts', 'server/intranet.ts')
  expect(status, stderr).toBe(0)
  expect(files).toEqual(expect.arrayContaining(['server/modules.ts', expect.stringContaining('node_modules/fastify/')]))
  expect(heavyLibrariesIn(files)).toEqual([])
})

test.each(importKinds.map((kind) => [kind]))('import:check of %s does not load the whole platform', (kind) => {
  const file = join(makeFolder(), 'table.csv')
  writeFileSync(file, '姓名,手机号\n张三,19900000001\n')
  const { stdout, stderr, files } = runNode('server/cli/check-import.ts', kind, file, 'equipment')
  expect(stdout, stderr).toContain('"problems"')
  expect(heavyLibrariesIn(files)).toEqual([])
  // These two formats call the module that owns their data, which imports the platform.
  const needsModule = kind === 'questions' || kind === 'registers'
  expect(files).not.toContain(needsModule ? 'server/modules/portal/identity/index.ts' : 'server/platform/index.ts')
})

const operatorCommands = Object.values(manifest.scripts).filter((script) => / (server\/cli\/(?!dev\.|openapi\.)|witness\/)/.test(script))

test.each([
  'node start.mjs --help',
  'node start.mjs --zones --help',
  'node start.mjs --station -h',
  ...operatorCommands.map((script) => `${script} --help`),
])('%s prints its usage and loads only the launcher', (command) => {
  const { status, stdout, stderr, files } = runNode(...command.split(' ').slice(1))
  expect(status, stderr).toBe(0)
  expect(stdout).toMatch(/npm run |yigongli /)
  expect(files.filter((file) => !file.startsWith('bin/'))).toEqual(['start.mjs'])
})
