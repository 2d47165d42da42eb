/**
 * Checks that styles and pages match: no unused CSS class, no class without a style (parts.css lists the available ones), and no unused or
 * undefined CSS variable.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync, Visitor } from 'oxc-parser'
import { expect, test } from 'vitest'
import { tokensCss } from './tokens.ts'

const web = fileURLToPath(new URL('..', import.meta.url))
const files = readdirSync(web, { recursive: true, encoding: 'utf8' }).filter((file) => !/^(intranet.)?dist\b/.test(file))
const read = (ending: RegExp) =>
  files.filter((file) => ending.test(file)).map((file) => [file, readFileSync(join(web, file), 'utf8')] as const)
const styles = read(/\.css$/).map(([file, text]) => [file, text.replaceAll(/\/\*[^]*?\*\/|@import .*/g, '')] as const)

/** Collects the words in string literals, and the prefixes and suffixes of dynamic names such as `state-${state}` and `${tone}-edge`. */
function wordsInCode() {
  const [words, beginnings, endings] = [new Set<string>(), new Set<string>(), new Set<string>()]
  for (const [file, text] of read(/^(?!e2e\b).*(?<!\.test)\.tsx?$/)) {
    new Visitor({
      Literal: ({ value }) => void (typeof value === 'string' && value.split(/\s+/).forEach((word) => words.add(word))),
      TemplateLiteral({ quasis }) {
        quasis.forEach(({ value: { raw } }, n) => {
          const parts = raw.split(/\s+/)
          if (n > 0) endings.add(parts.shift() ?? '')
          if (n < quasis.length - 1) beginnings.add(parts.pop() ?? '')
          for (const part of parts) words.add(part)
        })
      },
    }).visit(parseSync(file, text).program)
  }
  return {
    words,
    beginnings: [...beginnings].filter((part) => part.endsWith('-')),
    endings: [...endings].filter((part) => part.startsWith('-')),
  }
}

test('every class in a style sheet is used by a page', () => {
  const { words, beginnings, endings } = wordsInCode()
  // The build inlines the markup that is shown before the app starts.
  const viteConfig = read(/vite\.config\.ts$/)
    .map(([, text]) => text)
    .join()
  const unknown = styles.flatMap(([file, text]) =>
    [...text.matchAll(/([^{}]+)\{/g)]
      .flatMap(([, selector = '']) => [...selector.matchAll(/\.([a-z][\w-]*)/gi)].map(([, name = '']) => name))
      .filter((name) => !/^(ant-|anticon$|ProseMirror-|selectedCell$)/.test(name) && !words.has(name) && !viteConfig.includes(`"${name}"`))
      .filter((name) => !beginnings.some((part) => name.startsWith(part)) && !endings.some((part) => name.endsWith(part)))
      .map((name) => `${file} .${name}`),
  )
  expect([...new Set(unknown)]).toEqual([])
})

test('every class on a page has a style or is used by an end-to-end test', () => {
  const known = [...styles, ...read(/^e2e\b.*\.ts$/)].map(([, text]) => text).join()
  const unknown = read(/\.tsx$/).flatMap(([file, text]) =>
    [...text.matchAll(/className=("[^"]*"|\{[^`}]*\})/g)]
      // In a conditional expression, take the results and not the condition.
      .flatMap(([, value = '']) => [...value.matchAll(/(?:^|[{?:] *)["']([^"']*)["']/g)])
      .flatMap(([, classes = '']) => classes.split(' '))
      .filter((name) => name !== '' && !name.startsWith('ant-') && !new RegExp(`[.]${name}(?![\\w-])`).test(known))
      .map((name) => `${file} ${name}`),
  )
  expect(unknown).toEqual([])
})

test('every CSS variable is both defined and used', () => {
  const all = [tokensCss(), ...styles.map(([, text]) => text)].join('\n')
  const code = read(/\.tsx?$/)
    .map(([, text]) => text)
    .join('\n')
  const set = new Set([...all.matchAll(/(--[\w-]+)\s*:/g)].map(([, name]) => name))
  const used = new Set([...`${all}\n${code}`.matchAll(/var\((--[\w-]+)/g)].map(([, name]) => name))
  expect([...used].filter((name) => !set.has(name))).toEqual([])
  expect([...set].filter((name) => !used.has(name) && !tokensCss().includes(`${name}:`))).toEqual([])
})

test('the console never draws the focus or a link in red, which would look like an error', () => {
  const red = styles
    .filter(([file]) => /^(console|intranet|shared)\b/.test(file))
    .flatMap(([file, text]) =>
      [...text.matchAll(/([^{}]+)\{([^{}]*)\}/g)]
        .filter(([, selector = '']) => /:focus|(\.link|\ssummary|\sa)\s*(,|$)/.test(selector))
        .filter(([, , declarations = '']) => /var\(--(accent|brand|bad)\)/.test(declarations))
        .map(([, selector = '']) => `${file} ${selector.trim()}`),
    )
  expect(red).toEqual([])
})

test.each([
  ['figure cards', /<Statistic\b/, 'console/ui/KeyFigures.tsx'],
  ['tab links', /<nav[^>]*["']tabs\b/, 'console/ui/TabLinks.tsx'],
])('the console has one component for %s', (_, pattern, component) => {
  const sources = read(/^(console|intranet)\b.*(?<!\.test)\.tsx$/)
  expect(sources.filter(([, text]) => pattern.test(text)).map(([file]) => file)).toEqual([component])
})

test('the cells of the console’s tables show dates with `dateText` or `dateTimeText`', () => {
  const otherFormat = /\bcell: .*=> (.*format(Timestamp|MonthDay|DateTime)\(\w|(row\.)?\w+(On|At|Until)( \?\? '—')?(,| \}))/
  const cells = read(/^console\b.*(?<!\.test)\.tsx?$/).flatMap(([file, text]) =>
    text.split('\n').flatMap((line) => (otherFormat.test(line) ? [`${file} ${line.trim()}`] : [])),
  )
  expect(cells).toEqual([])
})
