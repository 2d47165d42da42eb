import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { majorVersion } from '../server/postgres/installation.ts'
import { writeCopyleftNotices } from './copyleft.ts'
import type { CondaPackage } from './runtime.ts'
import versions from './runtimeVersions.json' with { type: 'json' }

let folder: string
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'yigongli-copyleft-'))))
afterEach(() => rmSync(folder, { recursive: true }))

const readSources = () => readFileSync(join(folder, 'licenses/SOURCES.md'), 'utf8')

function createCondaPackage(name: string, license: string, recipe: string): CondaPackage {
  mkdirSync(join(folder, name, 'info/recipe'), { recursive: true })
  writeFileSync(join(folder, name, 'info/recipe/meta.yaml'), recipe)
  return { name, license, version: '1', build: '0', subdir: 'linux-64', sha256: '', extracted_package_dir: join(folder, name) }
}

test.runIf(process.platform === 'linux')('each LGPL library in sharp has its version and source', async () => {
  symlinkSync(join(import.meta.dirname, '../node_modules'), join(folder, 'node_modules'))
  const name = `@img/sharp-libvips-linux-${process.arch}`
  await writeCopyleftNotices(folder, [{ name, path: `node_modules/${name}`, version: '1', license: 'LGPL-3.0-or-later' }], [])
  expect(readSources()).toMatch(/\| libheif .* \| [\d.]+ \| LGPL.* \| https:/)
  expect(readSources()).not.toContain('|  |')
})

test('a GPL package from conda-forge comes with its source and recipe, unless it offers another licence', async () => {
  const readline = createCondaPackage('readline', 'GPL-3.0-only', 'source:\n  url: https://gnu.example/readline-1.tar.gz\n')
  await writeCopyleftNotices(folder, [], [readline, createCondaPackage('libev', 'BSD-2-Clause OR GPL-2.0-or-later', '')])
  expect(readSources()).toContain('| readline | 1 | GPL-3.0-only | https://gnu.example/readline-1.tar.gz |')
  expect(readdirSync(join(folder, 'licenses/recipes'))).toEqual(['readline'])
})

test('a GPL part without a source address stops the build', async () => {
  await expect(writeCopyleftNotices(folder, [], [createCondaPackage('unknown', 'GPL-2.0-only', '')])).rejects.toThrow('unknown 的源代码')
})

test('the pinned PostgreSQL has the major version of the data folder', () => {
  expect(versions.postgresql.split('.')[0]).toBe(majorVersion)
})
