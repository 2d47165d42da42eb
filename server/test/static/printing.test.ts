/** Pages print only through web/shared/print.ts, and a browser test reads the PDF of every print button. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync, Visitor } from 'oxc-parser'
import { expect, test } from 'vitest'

const webDir = fileURLToPath(new URL('../../../web', import.meta.url))

const readAll = (pattern: string, exclude: string[] = []): { file: string; text: string }[] =>
  globSync(pattern, { cwd: webDir, exclude: ['**/dist', ...exclude] }).map((file) => ({
    file: file.replaceAll('\\', '/'),
    text: readFileSync(join(webDir, file), 'utf8'),
  }))

const sources = readAll('**/*.{ts,tsx}', ['e2e', 'test', '**/*.test.{ts,tsx}', 'shared/print.ts'])

/** Whether the code names the browser's `print` function, command or events, or sets the marks of print.ts. */
function printsByItself(code: string): boolean {
  if (!/\b(on)?(before|after)?print\b/.test(code)) return false
  const names: unknown[] = []
  new Visitor({
    Identifier: ({ name }) => void names.push(name),
    JSXIdentifier: ({ name }) => void names.push(name),
    Literal: ({ value }) => void names.push(value),
  }).visit(parseSync('source.tsx', code).program)
  return names.some((name) => typeof name === 'string' && /^(data-|(on)?(before|after))?print$/.test(name))
}

/** Counts the calls and handlers that print. An area without a handler has no button of its own. */
const countButtons = (code: string): number =>
  code.replaceAll(/^import .*/gm, '').match(/\bprintView\b|, \w+\] = usePrintArea\(/g)?.length ?? 0

test.each([
  'window.print()',
  'const button = <Button onClick={print} />',
  "frame.contentWindow?.['print']()",
  "document.execCommand('print')",
  "addEventListener('beforeprint', hideMenu)",
])('%s counts as another way of printing', (code) => {
  expect(printsByItself(code)).toBe(true)
})

test('no page prints by itself', () => {
  const files = sources.filter(({ text }) => printsByItself(text)).map(({ file }) => file)
  // The kiosk replaces `print`, to block it.
  expect(files, 'use printView or usePrintArea of web/shared/print.ts').toEqual(['mobile/public-services/services/kiosk/Kiosk.tsx'])
})

test('no style sheet hides the page around a printout by itself', () => {
  const files = readAll('**/*.css', ['shared/print.css'])
    .filter(({ text }) => text.match(/@media print \{[^]*?\n\}/g)?.some((rules) => /(?<![\w-])body\b|#root|:has\(|visibility:/.test(rules)))
    .map(({ file }) => file)
  expect(files, 'use usePrintArea of web/shared/print.ts').toEqual([])
})

test('a rule for narrow windows hides nothing on paper, which Firefox counts as 673 pixels wide', () => {
  const files = readAll('{console,intranet,shared}/**/*.css')
    .filter(({ text }) => text.match(/^@media \((width <|max-width)[^]*?\n\}/gm)?.some((rules) => rules.includes('display: none')))
    .map(({ file }) => file)
  expect(files, 'write @media screen and (…)').toEqual([])
})

test('every print button has a test of its PDF, and every such test has a button', () => {
  const tested = readAll('e2e/**/*.ts').flatMap(({ text }) =>
    Array.from(text.matchAll(/expectPrintout\(\s*'([^']+)'/g), ([, file]) => file),
  )
  const buttons = new Map(sources.map(({ file, text }) => [file, countButtons(text)]))
  const untested = [...buttons].filter(([file, count]) => count > tested.filter((each) => each === file).length).map(([file]) => file)
  expect(untested, 'call expectPrintout of web/e2e/printout.ts in a browser test').toEqual([])
  expect(tested.filter((file = '') => !buttons.get(file))).toEqual([])
})
