/**
 * Checks that both languages have the same keys, that every key used by a page exists, and that no key is unused.
 *
 * The tests were confirmed to fail with a key missing from one language, a misspelt key, an unused key, and Chinese text in a page.
 */
import { globSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { operations } from '#contract'

const web = fileURLToPath(new URL('../..', import.meta.url))
/** The Chinese file of each namespace. The English one has `en` in place of `zh` in its path. */
const chineseFiles = globSync(['intranet/i18n/*.zh.json', 'shared/i18n/zh/*.json', 'shared/**/i18n/*.zh.json'], { cwd: web })
const namespaceOf = (path: string) => basename(path).replace(/\..*/, '')
const namespaces = [...new Set(chineseFiles.map(namespaceOf))]

/** Flattens translations into [key, text] pairs. Each array element gets its own key. */
function flatten(value: unknown, prefix: string): [string, string][] {
  if (typeof value === 'string') return [[prefix, value]]
  return Object.entries(value as object).flatMap(([key, inner]) => flatten(inner, `${prefix}.${key}`))
}

const read = (language: 'zh' | 'en', file: string) =>
  new Map(flatten(JSON.parse(readFileSync(join(web, file.replace(/\bzh\b/, language)), 'utf8')), namespaceOf(file)))

const sources = readdirSync(web, { recursive: true, encoding: 'utf8' })
  .filter((path) => /\.tsx?$/.test(path) && !/^(dist|e2e|test|intranet.dist)\b|\.test\./.test(path))
  .map((path) => ({ path, text: readFileSync(join(web, path), 'utf8') }))

const withoutComments = (text: string) => text.replaceAll(/\/\*[\s\S]*?\*\/|(?<![:'"`])\/\/.*$/gm, '')

/** Keys used in the source: full keys, and prefixes of keys built at run time. Any literal that starts with a namespace counts as a key. */
const usedKeys = new Set<string>()
const usedPrefixes = new Set<string>()
const operationIds = new Set(operations.map(({ id }) => id))
const isKey = (literal: string) => namespaces.some((namespace) => literal.startsWith(`${namespace}.`))
for (const { text } of sources) {
  const code = withoutComments(text)
  for (const [, key = ''] of code.matchAll(/['"`](\w+(?:\.\w+)+)['"`]/g)) if (isKey(key)) usedKeys.add(key)
  for (const [, prefix = ''] of code.matchAll(/`(\w+\.[\w.]*)\$\{/g)) if (isKey(prefix)) usedPrefixes.add(prefix)
}

const stripPluralSuffix = (key: string) => key.replace(/_(one|other|zero)$/, '')
const isUsed = (key: string) =>
  usedKeys.has(stripPluralSuffix(key)) ||
  [...usedPrefixes].some((prefix) => key.startsWith(prefix)) ||
  [...usedKeys].some((usedKey) => key.startsWith(`${usedKey}.`))

describe.each(chineseFiles)('translations of %s', (file) => {
  const zh = read('zh', file)
  const en = read('en', file)
  const keys = (words: Map<string, string>) => [...new Set([...words.keys()].map(stripPluralSuffix))].sort()

  test('exist in both languages with the same placeholders', () => {
    expect(zh.size).toBeGreaterThan(0)
    expect(keys(en)).toEqual(keys(zh))
    const placeholders = (text = '') => [...text.matchAll(/\{\{\s*(\w+)/g)].map((m) => m[1] ?? '').sort()
    const differ = [...zh].filter(([key, text]) => en.has(key) && placeholders(text).join() !== placeholders(en.get(key)).join())
    expect(differ).toEqual([])
  })

  test('have no placeholder in single braces, which would show as typed', () => {
    expect([...zh, ...en].filter(([, text]) => /(?<!\{)\{\w+\}(?!\})/.test(text))).toEqual([])
  })

  test('are not empty and are in the right language', () => {
    expect([...zh, ...en].filter(([, text]) => text.trim() === '')).toEqual([])
    const chineseInEnglish = [...en].filter(([key, text]) => /\p{Script=Han}/u.test(text) && !/[Nn]ame|language/i.test(key))
    expect(chineseInEnglish).toEqual([])
  })

  test('are all used', () => {
    expect([...zh.keys()].filter((key) => !isUsed(key))).toEqual([])
  })
})

test('every key that a page uses exists', () => {
  const all = new Set(chineseFiles.flatMap((file) => [...read('zh', file).keys()].map(stripPluralSuffix)))
  const branches = new Set([...all].flatMap((key) => key.split('.').map((_, n, parts) => parts.slice(0, n).join('.'))))
  expect([...usedKeys].filter((key) => !all.has(key) && !operationIds.has(key) && !branches.has(key))).toEqual([])
  expect([...usedPrefixes].filter((prefix) => ![...all].some((key) => key.startsWith(prefix)))).toEqual([])
})

test('no page contains hard-coded Chinese text', () => {
  const hardCoded = sources
    // The build inlines the text that is shown before any script runs.
    .filter(({ path }) => path !== 'vite.config.ts')
    .flatMap(({ path, text }) =>
      withoutComments(text)
        .split('\n')
        .map((line) => `${path}: ${line.trim()}`),
    )
    .filter((line) => /\p{Script=Han}/u.test(line) && !line.includes("'中文'"))
    // Menu titles are needed before a feature's translations load, so manifests hold them in both languages.
    .filter((line) => !/(manifest|areas|menuEntries)\.ts: .*\b(zh|keywords): /.test(line))
  expect(hardCoded).toEqual([])
})
