import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { computeCacheKey, FolderCache } from './serverCache.ts'
import { setClock } from '#platform'

let root: string
const write = (path: string, text = '') => {
  mkdirSync(dirname(join(root, path)), { recursive: true, mode: 0o700 })
  writeFileSync(join(root, path), text)
}
const emptyFolder = () => mkdtempSync(join(root, 'target-'))
const openCache = (key: string) => new FolderCache(join(root, 'cache'), key)

beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'yigongli-cache-'))))
afterEach(() => rmSync(root, { recursive: true }))

test('the key changes with a migration, a rule, a package or the test clock, but not with a page, a test or the hour', () => {
  for (const folder of ['server', 'contract', 'search', 'pass', 'docx', 'procedures', 'rules', 'witness', 'web/shared/illustrations'])
    write(`${folder}/a`)
  for (const file of ['package.json', 'package-lock.json']) write(file)
  const keyAt = (time = '15:00') => {
    setClock(`2026-12-31T${time}:00Z`)
    return computeCacheKey(root)
  }
  const changesKey = (path: string) => {
    const before = keyAt()
    write(path, 'changed')
    return keyAt() !== before
  }
  expect(['server/dues/0002.sql', 'rules/a', 'package-lock.json', 'server/test/harness/demoTemplates.ts'].filter(changesKey)).toHaveLength(
    4,
  )
  expect(['server/dues/dues.test.ts', 'web/console/Dues.tsx'].filter(changesKey)).toEqual([])
  expect(keyAt('15:59')).toBe(keyAt())
  expect(keyAt('16:00'), 'midnight in China').toBe(keyAt())
  expect(changesKey('server/test/harness/testClock.ts')).toBe(true)
})

test('only the newest entry is restored, with its modes', () => {
  write('source/cluster/table', 'rows')
  for (const key of ['old', 'new']) openCache(key).save({ data: join(root, 'source') })
  const data = emptyFolder()
  expect(openCache('old').restore({ data })).toBe(false)
  expect(openCache('new').restore({ data })).toBe(true)
  expect(readFileSync(join(data, 'cluster/table'), 'utf8')).toBe('rows')
  expect(statSync(join(data, 'cluster')).mode).toBe(statSync(join(root, 'source/cluster')).mode)
})

test('an incomplete entry restores nothing', () => {
  write('source/table')
  openCache('key').save({ data: join(root, 'source') })
  const targets = { data: emptyFolder(), missing: emptyFolder() }
  expect(openCache('key').restore(targets)).toBe(false)
  expect(readdirSync(targets.data)).toEqual([])
})

test.each([
  ['changed', () => write('cache/key/data/cluster/table', 'rubs')],
  ['deleted', () => rmSync(join(root, 'cache/key/data/cluster/table'))],
])('an entry with a %s file restores nothing', (_name, damage) => {
  write('source/cluster/table', 'rows')
  openCache('key').save({ data: join(root, 'source') })
  damage()
  const data = emptyFolder()
  expect([openCache('key').restore({ data }), readdirSync(data)]).toEqual([false, []])
})

test('a failure to save is printed and leaves no entry', () => {
  using printed = vi.spyOn(console, 'error').mockReturnValue()
  openCache('key').save({ data: join(root, 'missing') })
  expect(printed).toHaveBeenCalledWith(expect.stringContaining('not cached'))
  expect([existsSync(join(root, 'cache')), readdirSync(root)]).toEqual([false, []])
})
