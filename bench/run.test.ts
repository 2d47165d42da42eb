import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { benchmarks } from './benchmarks.ts'

const root = join(import.meta.dirname, '..')
const runBench = (...args: string[]) => spawnSync(process.execPath, ['bench/run.ts', ...args], { cwd: root, encoding: 'utf8' })

test('every bench:NAME script runs the same file as the benchmark of that name', () => {
  const { scripts }: { scripts: Record<string, string> } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  const aliases = Object.entries(scripts).filter(([script]) => script.startsWith('bench:'))
  const commands = Object.fromEntries(benchmarks.map(({ name, file }) => [`bench:${name}`, `node start.mjs bench/${file}`]))
  expect(commands).toMatchObject(Object.fromEntries(aliases))
})

test('the file of every benchmark exists', () => {
  expect(benchmarks.filter(({ file }) => !existsSync(join(root, 'bench', file)))).toEqual([])
})

test('--list prints one line for each benchmark', () => {
  const { status, stdout } = runBench('--list')
  const rows = stdout.trimEnd().split('\n')
  expect(rows.map((row) => row.split(/ {2,}/))).toEqual(benchmarks.map(({ name, summary }) => [name, summary]))
  expect(status).toBe(0)
})

test('an unknown name is refused with the list', () => {
  const { status, stderr } = runBench('missing')
  expect(stderr).toContain('Unknown benchmark "missing"')
  expect(stderr).toContain(runBench('--list').stdout)
  expect(status).toBe(2)
})
