/**
 * Static check in `npm run check`: pages use only APIs that the oldest supported browsers have (web/browsers.ts). MDN's data gives the
 * first version with each API, and TypeScript tells whether an identifier refers to it. An API is also allowed if the page has a polyfill,
 * or if the file detects the feature (`'share' in navigator`, `navigator.vibrate?.()`). Packages are not checked; end-to-end tests in an
 * old browser cover them. cssSupport.ts checks the style sheets.
 */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import data from '@mdn/browser-compat-data' with { type: 'json' }
import type { Identifier } from '@mdn/browser-compat-data/types'
import { parseSync, Visitor } from 'oxc-parser'
import { API } from 'typescript/sync'
import { minBrowserNames } from '../../../web/browsers.ts'
import { findUnsupportedCss } from './cssSupport.ts'
import { importsOf } from './importGraph.ts'
import { formatSupportGaps } from './supportGaps.ts'

const projectRoot = fileURLToPath(new URL('../../..', import.meta.url))
const apps = ['mobile', 'console', 'screen', 'verify', 'tv', 'exhibition', 'portal', 'intranet']
const entryPoints = [...apps.map((app) => `web/${app}/main.tsx`), 'web/mobile/sw.ts', 'web/shared/sw.ts']

/** The support gaps of each API, such as `Array.toSorted` or `structuredClone`. */
const supportGaps = new Map<string, string>()
const { Intl: intl = {}, ...builtins } = data.javascript.builtins as Record<string, Identifier>
for (const [owner, members] of Object.entries({ ...data.api, ...builtins, ...intl })) {
  if (owner === '__compat') continue
  supportGaps.set(owner, formatSupportGaps(members as Identifier))
  for (const [name, member] of Object.entries(members as Identifier)) {
    if (name !== '__compat') supportGaps.set(`${owner}.${name.replace(/_static$/, '')}`, formatSupportGaps(member as Identifier))
  }
}
const harmlessApis = [
  // Hints, which a browser without them ignores.
  'CanvasRenderingContext2D.imageSmoothingQuality',
  'MediaStreamTrack.contentHint',
  // Every caller falls back to a download or to copying the address.
  'Navigator.share',
  // Reached only after a test for `Intl.Segmenter` or `navigator.wakeLock`.
  'Segmenter.segment',
  'SegmentData.segment',
  'WakeLock.request',
  'WakeLockSentinel.release',
  // MDN dates the new name of this interface, not its properties.
  'CSSStyleProperties.fontFamily',
]
for (const part of harmlessApis) supportGaps.set(part, '')
const nameOf = (part: string) => part.slice(part.indexOf('.') + 1)
const candidateNames = new Set([...supportGaps].flatMap(([part, where]) => (where === '' ? [] : nameOf(part))))

/** Looks up an API's support gaps. If TypeScript declares it on a shared interface, support on any owner is enough. */
function findSupportGaps(owner: string, name: string): string {
  const exact = supportGaps.get(owner === '' ? name : `${owner}.${name}`)
  if (exact !== undefined || owner === '') return exact ?? ''
  const others = [...supportGaps].filter(([part]) => part.endsWith(`.${name}`)).map(([, where]) => where)
  return others.includes('') ? '' : (others[0] ?? '')
}

/** Collects the files and polyfills that an entry point imports, directly or indirectly. */
function collectImports(start: string): { files: Set<string>; brought: Set<string> } {
  const files = new Set([start])
  const brought = new Set<string>()
  for (const file of files) {
    for (const { to, specifier } of importsOf(projectRoot, [file])) {
      if (to !== undefined && /\.tsx?$/.test(to)) files.add(to)
      const polyfill = /^core-js\/modules\/es\.([a-z]+)\.([a-z-]+)$/.exec(specifier)
      if (polyfill !== null) brought.add(`${polyfill[1]}.${polyfill[2]?.replaceAll('-', '')}`)
    }
  }
  return { files, brought }
}

const typescript = new API({ cwd: projectRoot })
const [project] = typescript.createSnapshot({ openProjects: [join(projectRoot, 'tsconfig.json')] }).getProjects()
if (project === undefined) throw new Error('tsconfig.json was not read')

/** Lists the unsupported APIs that a file uses without feature detection, with their lines and support gaps. */
function findUnsupportedApis(file: string): { part: string; line: number; where: string }[] {
  const path = join(projectRoot, file)
  const text = readFileSync(path, 'utf8')
  const found: { name: string; start: number }[] = []
  new Visitor({ Identifier: ({ name, start }) => void (candidateNames.has(name) && found.push({ name, start })) }).visit(
    parseSync(path, text).program,
  )
  const symbols =
    found.length === 0
      ? []
      : project?.checker.getSymbolAtPosition(
          path,
          found.map(({ start }) => start),
        )
  return found.flatMap(({ name, start }, n) => {
    const symbol = symbols?.[n]
    if (!/\/lib\.[^/]+\.d\.ts$/.test(symbol?.declarations[0]?.path ?? '')) return []
    if (text.includes(`'${name}' in `) || text.includes(`${name}?.`)) return []
    const owner = (symbol?.getParent()?.name ?? '').replace(/^Readonly(?=Array|Map|Set)|Constructor$/g, '')
    const where = findSupportGaps(owner, name)
    return where === '' ? [] : [{ part: `${owner}.${name}`, line: text.slice(0, start).split('\n').length, where }]
  })
}

const resultsByFile = new Map<string, ReturnType<typeof findUnsupportedApis>>()
const violations = new Set<string>()
for (const start of entryPoints) {
  const { files, brought } = collectImports(start)
  for (const file of files) {
    const parts = resultsByFile.get(file) ?? findUnsupportedApis(file)
    resultsByFile.set(file, parts)
    for (const { part, line, where } of parts) if (!brought.has(part.toLowerCase())) violations.add(`${file}:${line} ${part} (${where})`)
  }
}
typescript.close()
for (const file of globSync('web/**/*.css', { cwd: projectRoot, exclude: ['**/dist'] }))
  for (const { part, line, where } of findUnsupportedCss(readFileSync(join(projectRoot, file), 'utf8')))
    violations.add(`${file}:${line} ${part} (${where})`)
for (const file of ['README.md', 'README.zh-CN.md']) {
  const text = readFileSync(join(projectRoot, file), 'utf8')
  for (const name of minBrowserNames) if (!text.includes(name)) violations.add(`${file} does not name ${name}`)
}
if (violations.size > 0) {
  console.log([...violations].sort().join('\n'))
  console.log(
    'The oldest browsers (web/browsers.ts) lack these features. Avoid them. For an API, use feature detection or web/shared/polyfills.ts. ' +
      'For CSS, declare a fallback first, use @supports, or list the feature as harmless in server/test/static/cssSupport.ts.',
  )
  process.exitCode = 1
}
