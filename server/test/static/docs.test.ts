/** Checks the commands, page labels, links and paths in every Markdown file against the code. It reads the code as text and runs none of it. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, test } from 'vitest'
import { benchmarks } from '../../../bench/benchmarks.ts'

const root = join(import.meta.dirname, '../../..')
const exists = (path: string): boolean => existsSync(join(root, path))
const read = (path: string): string => readFileSync(join(root, path), 'utf8')
/** Returns each match's first group, or the whole match if it has none. */
const matches = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1] ?? match[0])
const withoutCodeBlocks = (markdown: string): string => markdown.replaceAll(/```[\s\S]*?```/g, '')
const readCode = (path: string): string => read(path).replaceAll(/^\s*\/\*[\s\S]*?\*\/|(?:^|\s)\/\/ .*/gm, '')

const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root, encoding: 'utf8' })
  .split('\0')
  .filter((path) => path !== '' && exists(path))
// The data dictionary is generated, and has its own test.
const docs = files.filter((path) => path.endsWith('.md') && path !== 'docs/data-dictionary.md')
const productCode = files
  .filter(
    (path) =>
      /^(contract|procedures|rules|search|server|web)\/.*\.(tsx?|json)$/.test(path) &&
      !/openapi|vectors|\.test\.|\/(test|e2e)\/|^rules\/articles\//.test(path),
  )
  .map(readCode)

const { scripts }: { scripts: Record<string, string> } = JSON.parse(read('package.json'))
const subcommands = new Set(matches(read('bin/commands.mjs'), /\[\s*'([a-z][\w:]*)',\s*\[/g))
const projections = new Set(
  productCode.flatMap((code) =>
    matches(code, /: Projection = \{\s*name: ([^,]+),/g).flatMap((name) =>
      name.startsWith("'") ? name.slice(1, -1) : productCode.flatMap((other) => matches(other, new RegExp(`const ${name} = '(.+)'`, 'g'))),
    ),
  ),
)

/** Files that define a script's arguments, besides those in its command line. */
const argumentFiles: Record<string, RegExp> = {
  start: /^bin\//,
  keys: /^server\/platform\/.*\/key\w*\.ts$/,
}

/** Finds the file that a command runs. For `npm run bench`, that is the file of the named benchmark. */
function findEntry(script: string, words: string[]): string | undefined {
  if (script !== 'bench') return scripts[script]?.split(' ').findLast((word) => /\.(ts|mjs)$/.test(word))
  const firstArgument = words.find((word) => word !== '' && word !== '--') ?? ''
  if (firstArgument === '--list') return 'bench/run.ts'
  if (!/^[a-z]/.test(firstArgument)) return 'bench/main.ts'
  const benchmark = benchmarks.find(({ name }) => name === firstArgument)
  return benchmark === undefined ? undefined : `bench/${benchmark.file}`
}

function acceptsArguments(script: string, words: string[]): boolean {
  const entry = findEntry(script, words)
  if (script === 'bench' && entry === undefined) return false
  if (entry === undefined || entry.startsWith('node_modules/')) return script in scripts
  const code = [entry, ...files.filter((path) => argumentFiles[script]?.test(path) === true)].map(readCode).join('\n')
  const isDefined = (word: string): boolean => new RegExp(`'(--)?${word}'|\\b${word}:`).test(code)
  return words.every((word, index) => {
    const flag = /^--([a-z][\w-]*)/.exec(word)?.[1]
    if (flag !== undefined) return isDefined(flag)
    // Placeholders, numbers and the user's own paths.
    if (!/^[a-z][\w./,-]*$/.test(word)) return true
    if (script === 'rebuild') return projections.has(word)
    if (script === 'test') return words[index - 1] === '--changed' || files.some((path) => path.includes('.test.') && path.includes(word))
    return script === 'keys' || words[index - 1] === '--only' ? word.split(',').every(isDefined) : true
  })
}

function findUnknownCommands(markdown: string, doc: string): string[] {
  // The package is not published, so this works only after the steps of the install guide.
  if (!doc.startsWith('docs/install') && markdown.includes('npx yigongli')) return ['npx yigongli']
  const commands = markdown
    .replaceAll('\\\n', ' ')
    .matchAll(/(?:npm (?:run (?:--silent |-s )?|(?=start|test))|(?:npx |`|\/yigongli\/)(yigongli) )([a-z][\w:-]*)([^`#&|\n]*)/g)
  return [...commands]
    .filter(
      ([, program, name = '', rest = '']) =>
        // Without `--`, npm takes a flag for itself.
        (program === undefined ? /^ --[a-z]/.test(rest) : !subcommands.has(name)) ||
        !acceptsArguments(name, rest.replaceAll(/(["']).*?\1/g, '').split(/[\s[\]]+/)),
    )
    .map(([command]) => command)
    .concat(matches(markdown, /\bnode ((?:bench|bin|deploy|server|web)\/[\w./-]+)/g).filter((path) => !exists(path)))
}

const chinesePhrase = /\p{Script=Han}+/gu
const phrases = new Set(productCode.flatMap((code) => matches(code, chinesePhrase)))

/** Texts that a page completes with a name, such as `导入{{kind}}`. */
const prefixes = productCode.flatMap((code) => matches(code, /"(\p{Script=Han}+)\{\{\w+\}\}"/gu))
const isPhrase = (text: string): boolean =>
  phrases.has(text) || prefixes.some((prefix) => text.startsWith(prefix) && phrases.has(text.slice(prefix.length)))

const areasCode = read('web/console/ui/areas.ts') + read('web/console/ui/menuEntries.ts')
const manifests = files.filter((path) => /^web\/(console|intranet)\/.*manifest\.tsx?$/.test(path)).map(readCode)

/** In a menu path that starts with a work area of the console, the next part must come from a feature of that area. */
function isInMenu(label: string): boolean {
  const [, area, page] = /^(\p{Script=Han}+) › (\p{Script=Han}+)/u.exec(label) ?? []
  if (area === undefined || page === undefined) return true
  const key = new RegExp(`(\\w+): \\{ title: \\{ zh: '${area}'`).exec(areasCode)?.[1]
  return (
    key === undefined ||
    [areasCode, ...manifests.filter((code) => code.includes(`areas.${key}`))].some((code) => code.includes(`'${page}'`))
  )
}

/**
 * Labels are “quoted” texts, menu paths with ›, and all Chinese in the English guides. Write sample input and other products' terms as `code`.
 * The glossary, ADRs and module READMEs also name domain terms that no page shows.
 */
function findUnknownLabels(markdown: string, doc: string): string[] {
  const prose = withoutCodeBlocks(markdown).replaceAll(/^#.*|`.*?`|\[[^\]]*\]\(.*?\)/gm, ' ')
  const isEnglishGuide = /^(docs\/|README)/.test(doc) && !/manual\/|zh-CN|go-live|upgrade|glossary|adr\//.test(doc)
  const labels = [
    ...matches(prose, isEnglishGuide ? chinesePhrase : /“(.+?)”/g),
    ...matches(prose, /\p{Script=Han}+(?: › \p{Script=Han}+)+/gu),
  ]
  return labels.filter((label) => !matches(label, chinesePhrase).every(isPhrase) || !isInMenu(label))
}

/** Lists the anchors that GitHub gives to a page's headings. */
const listAnchors = (doc: string): string[] =>
  matches(withoutCodeBlocks(read(doc)), /^#+ (.*)/gm).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  )

const findBrokenLinks = (markdown: string, doc: string): string[] =>
  matches(withoutCodeBlocks(markdown), /\]\((?!\w+:|\/)([^)\s]+)\)/g).filter((link) => {
    const [path = '', anchor] = link.split('#')
    const target = path === '' ? doc : posix.join(posix.dirname(doc), path)
    return !exists(target) || (anchor !== undefined && !listAnchors(target).includes(anchor))
  })

const allPaths = [...files, 'web/dist'].map((path) => `/${path}\n`).join('')

/** A path may leave out its leading folders. */
const findUnknownPaths = (markdown: string): string[] =>
  matches(
    markdown,
    /`(\w[\w./-]*\.(?:tsx?|mjs|sql|md)|(?:bench|bin|compat|contract|deploy|docs|procedures|rules|search|server|web)\/[\w./-]+)`/g,
  ).filter((path) => !allPaths.includes(`/${path}`))

const checks: { kind: string; find: (markdown: string, doc: string) => string[]; mistakes: string[] }[] = [
  {
    kind: 'command',
    find: findUnknownCommands,
    mistakes: [
      'npm run missing',
      'npm run -s missing',
      'npm run backup-now',
      'npm test --changed',
      'npm test -- --others',
      'node server/cli/missing.ts',
      'npx yigongli',
      '`yigongli bench`',
      'npm run backup -- \\\n--missing',
      'npm run backup -- --missing',
      'npm run rebuild -- duties.states',
      'npm run bench -- --only lists,missing',
      'npm run bench -- missing',
      'npm run bench -- media --small',
    ],
  },
  { kind: 'page label', find: findUnknownLabels, mistakes: ['Open 其他窗口收的件.', 'Open 安全管理 › 短信设置.'] },
  { kind: 'link target', find: findBrokenLinks, mistakes: ['[a](missing.md)', '[a](backup.md#missing)'] },
  { kind: 'source path', find: findUnknownPaths, mistakes: ['`server/missing.ts`'] },
]

test.each(checks)('every $kind in the docs exists', ({ find }) => {
  expect(docs.flatMap((doc) => find(read(doc), doc).map((text) => `${doc}: ${text}`))).toEqual([])
})

test.each(checks)('a wrong $kind is reported', ({ find, mistakes }) => {
  expect(mistakes.filter((text) => find(text, 'docs/station.md').length === 0)).toEqual([])
})

test('the docs name the commit of a release only in the table of the upgrade guide', () => {
  const tableRow = /^\| \d+\.\d+\.\d+ \| ([0-9a-f]{7})[0-9a-f]* \|/gm
  const commits = matches(read('docs/upgrade.md'), tableRow)
  expect(commits).toHaveLength(files.filter((path) => /^server\/test\/compatibility\/.*\.json\.br$/.test(path)).length)
  const mentions = docs.flatMap((doc) => matches(read(doc), new RegExp(commits.join('|'), 'g')).map((commit) => `${doc}: ${commit}`))
  expect(mentions).toEqual(commits.map((commit) => `docs/upgrade.md: ${commit}`))
})

test('every doc that the product code names exists', () => {
  expect(productCode.flatMap((code) => matches(code, /\bdocs\/[\w./-]+\.md/g)).filter((path) => !exists(path))).toEqual([])
})
