/** Translations load with their feature. This test follows the imports to find code that can run before its texts have loaded. */
import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { filesBelow, importsOf } from './importGraph.ts'

const projectRoot = fileURLToPath(new URL('../../..', import.meta.url))
const read = (path: string) => readFileSync(join(projectRoot, path), 'utf8')
const files = filesBelow(projectRoot, 'web').filter((path) => !/\/(e2e|test)\/|\.test\./.test(path))
const imports = Map.groupBy(importsOf(projectRoot, files), ({ from, kind }) => `${kind} ${from}`)
const targets = (kind: 'static' | 'dynamic', file: string) => imports.get(`${kind} ${file}`)?.flatMap(({ to }) => to ?? []) ?? []
/** A tour names controls by their keys, and looks for each text only on the page that has loaded it. */
const isTourScript = (file: string) => file.startsWith('web/shared/demo/tours/scripts/')
/** The whole keys in each file, and the prefixes of keys that are completed at run time. */
const usages = files
  .filter((file) => !isTourScript(file))
  .flatMap((file) =>
    [...read(file).matchAll(/['"`](\w+\.[\w.]*)(\$\{|['"`])/g)].map(([, key = '', end]) => ({ file, key, isPrefix: end === '${' })),
  )

const closures = new Map<string, Set<string>>()
/** The file and everything that it imports statically. */
function closureOf(root: string) {
  if (closures.has(root)) return closures.get(root) as Set<string>
  const found = new Set([root])
  for (const file of found) for (const target of targets('static', file)) found.add(target)
  closures.set(root, found)
  return found
}

/** The files that an app can load without having loaded `json`. */
function loadedWithout(json: string) {
  const roots = new Set(files.filter((file) => file.endsWith('/main.tsx')))
  const found = new Set<string>()
  for (const root of roots) {
    if (closureOf(root).has(json)) continue
    for (const file of closureOf(root)) {
      if (found.has(file)) continue
      found.add(file)
      const lazy = targets('dynamic', file)
      const loadsIt = file.endsWith('/manifest.ts') && lazy.some((path) => path.endsWith('/translations.ts') && closureOf(path).has(json))
      if (!loadsIt) for (const path of lazy) roots.add(path)
    }
  }
  return found
}

const keysOf = (value: unknown, prefix: string): string[] =>
  typeof value === 'string'
    ? [prefix.replace(/_(one|other)$/, '')]
    : Object.entries(value as object).flatMap(([key, inner]) => keysOf(inner, `${prefix}.${key}`))

test('no file uses a text before the translations that hold it have loaded', () => {
  const jsonFiles = globSync('web/**/i18n/*.zh.json', { cwd: projectRoot }).map((path) => path.replaceAll('\\', '/'))
  expect(jsonFiles.length).toBeGreaterThan(40)
  const missing = jsonFiles.flatMap((json) => {
    const keys = keysOf(JSON.parse(read(json)), basename(json, '.zh.json'))
    const early = loadedWithout(json)
    return usages
      .filter(({ file, key, isPrefix }) => early.has(file) && keys.some((each) => (isPrefix ? each.startsWith(key) : each === key)))
      .map(({ file }) => `${file} needs ${json}`)
  })
  expect([...new Set(missing)], 'name translations.ts in the manifest, or import it in a file that other features use too').toEqual([])
})
