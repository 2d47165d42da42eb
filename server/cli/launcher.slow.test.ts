/** The `yigongli` command's arguments. `npm run test:package` tests the installed package. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readOpenapi } from '#contract/openapi'
import manifest from '../../package.json' with { type: 'json' }

function makeFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'yigongli-cli-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

const runIn = (cwd: string, env: Record<string, string>, ...args: string[]) =>
  spawnSync(process.execPath, [join(import.meta.dirname, '../../bin/yigongli.mjs'), ...args], { cwd, env, encoding: 'utf8' })
const run = (...args: string[]) => runIn(makeFolder(), {}, ...args)

test('the command and the API description have the package’s version', () => {
  expect(run('--version').stdout).toBe(`${manifest.version}\n`)
  expect(readOpenapi()).toMatchObject({ info: { version: manifest.version } })
})

test('every command in the help is also an npm script', () => {
  const commands = Array.from(run('--help').stdout.matchAll(/^ {2}yigongli ([a-z:]+)/gm), ([, name]) => name)
  expect(commands).toEqual(expect.arrayContaining(['setup', 'backup', 'restore', 'doctor']))
  expect(Object.keys(manifest.scripts)).toEqual(expect.arrayContaining(commands))
})

test('a command with --help only describes itself', () => {
  expect(run('reset', '--help')).toMatchObject({ status: 0, stdout: expect.stringContaining('delete the demo') })
})

test.each([['stat'], ['start', '--prot'], ['setup', 'now'], ['constructor']])('an unknown argument is named: %s', (...args) => {
  expect(run(...args)).toMatchObject({ status: 2, stderr: expect.stringContaining(`unknown argument ${args.at(-1)}`) })
})

test.runIf(process.getuid?.() === 0)('root is refused before it writes into another user’s folder', () => {
  const home = makeFolder()
  chownSync(home, 65_534, 65_534)
  const env = { NODE_ENV: 'production', DATA_DIR: join(home, 'data') }
  expect(runIn(home, env, 'setup')).toMatchObject({ status: 1, stderr: expect.stringContaining('belongs to another user') })
  expect(readdirSync(home)).toEqual([])
})

test.each(['password', 'audit:verify', 'rebuild'])('%s in the wrong folder creates no database', (command) => {
  const folder = makeFolder()
  expect(runIn(folder, {}, command)).toMatchObject({ status: 1, stderr: expect.stringContaining('holds no database') })
  expect(readdirSync(folder)).toEqual([])
})

test.runIf(process.platform === 'linux').each([
  ['the launcher', process.execPath, ['start.mjs']],
  ['npm start', 'npm', ['start', '--silent', '--']],
])('kill -9 of %s lets its script shut down', { timeout: 120_000 }, async (_, program, args) => {
  const script = join(makeFolder(), 'server.mjs')
  const onSignal = `process.on('SIGTERM', () => (console.log('stopped'), process.exit()))`
  writeFileSync(script, `${onSignal}; console.log('ready'); setTimeout(() => console.log('left behind'), 30_000)`)
  const launcher = spawn(program, [...args, script], { cwd: join(import.meta.dirname, '../..'), stdio: ['ignore', 'pipe', 'ignore'] })
  await once(launcher.stdout, 'data')
  launcher.kill('SIGKILL')
  expect(String(await once(launcher.stdout, 'data'))).toBe('stopped\n')
})
