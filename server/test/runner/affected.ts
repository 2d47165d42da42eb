/**
 * Finds the test files that a change can affect. Imports alone do not tell: every API test imports the whole app, and a story imports no
 * page. So imports are followed only up to the lists of modules and pages, and the features reached on the way select the tests.
 */
import { existsSync, globSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { filesBelow, importsOf, listReachable } from '../static/importGraph.ts'
import { isStory } from './sequencer.ts'

const sourceFolders = ['rules', 'procedures', 'pass', 'docx', 'witness', 'contract', 'server', 'web', 'bench', 'deploy', 'bin']
/** Lists of all features. A change to one feature does not spread through them. */
const registries = /^(server\/(modules|intranet)|contract\/(index|intranet)|web\/\w+\/features)\.ts$/
const affectsEveryTest = /^(package(-lock)?\.json|tsconfig\.json|vitest\.config\.ts|start\.mjs|server\/test\/harness\/.*(?<!\.test)\.ts)$/
const affectsEveryStory = /^web\/(\w+\/(main\.tsx|index\.html|sw\.ts)|vite\.config\.ts|public\/.*|e2e\/\w+\.setup\.ts)$/
/** Tests of the whole server, such as access, upgrades and processes. */
const crossCuttingTests = /^server\/(?!modules\/|platform\/|video\/)/
/** A label that more features have, such as 保存, does not tell which of them a story uses. */
const maxFeaturesPerLabel = 2

const isTest = (path: string): boolean => /\.test\.tsx?$/.test(path)
const usesPages = (path: string): boolean => isStory(path) || path.endsWith('.test.tsx')

/** `<group>/<name>` for a file of a module, its contract or its pages. */
const featureOf = (path: string): string | undefined =>
  (/^(?:server\/modules|web\/(?:console|mobile|shared))\/([\w-]+\/\w+)\//.exec(path) ?? /^contract\/([\w-]+\/\w+)\.ts$/.exec(path))?.[1]

const chinesePhrases = (file: string): string[] => readFileSync(file, 'utf8').match(/\p{Script=Han}{2,}/gu) ?? []

/** Maps each distinctive Chinese label of the pages to its features. */
function readLabels(root: string): Map<string, string[]> {
  const labels = new Map<string, string[]>()
  for (const file of globSync('web/shared/*/*/i18n/*.zh.json', { cwd: root })) {
    const feature = featureOf(file.replaceAll('\\', '/')) ?? ''
    for (const label of chinesePhrases(join(root, file))) labels.set(label, [...new Set(labels.get(label)).add(feature)])
  }
  return new Map([...labels].filter(([, features]) => features.length <= maxFeaturesPerLabel))
}

/**
 * Reads the project's imports once.
 * @returns a function from changed files to test files; all paths are relative to `root`
 */
export function createTestSelector(root: string): (changed: readonly string[]) => string[] {
  const files = sourceFolders.flatMap((folder) => filesBelow(root, folder))
  const imports = importsOf(root, files).filter(({ kind }) => kind !== 'type')
  const [byTarget, bySource] = [Map.groupBy(imports, ({ to }) => to), Map.groupBy(imports, ({ from }) => from)]
  const importersOf = (file: string): string[] =>
    (byTarget.get(file) ?? []).map(({ from }) => from).filter((from) => !registries.test(from))
  const importedBy = (file: string): string[] => (bySource.get(file) ?? []).flatMap(({ to }) => to ?? [])
  const labels = readLabels(root)
  // Most changes are to imported code, and need no search.
  let sources: string[] | undefined
  const filesContaining = (text: string): string[] => {
    const texts = (sources ??= files.map((file) => readFileSync(join(root, file), 'utf8')))
    return files.filter((_, n) => texts[n]?.includes(text))
  }

  /** A test uses the features whose code it or its drivers import, and a test of pages also those whose labels it quotes. */
  const tests = files.filter(isTest).map((path) => {
    const used = listReachable([path], (file) =>
      file === path || /^(server\/test\/(drivers|fixtures)|web\/e2e)\//.test(file) ? importedBy(file) : [],
    )
    const quoted = used.filter(usesPages).flatMap((file) => chinesePhrases(join(root, file)).flatMap((label) => labels.get(label) ?? []))
    return { path, features: [...used.flatMap((file) => featureOf(file) ?? []), ...quoted] }
  })

  /** A file that nothing imports (a migration, a worker, a deleted file) counts as a change to the code that names it or is nearest to it. */
  function codeAround(path: string): string[] {
    if (path.startsWith('docs/manual/')) return ['server/helpPages.test.ts']
    if (path.endsWith('.md')) return path.startsWith('docs/') ? filesContaining(path).filter(isTest) : []
    if (/^contract\/openapi.*json$|\.d\.ts$|^server\/test\/migrations\.json$/.test(path)) return []
    if (isTest(path) || (byTarget.has(path) && existsSync(join(root, path)))) return [path]
    const readers = /\.tsx?$/.test(path) ? [] : filesContaining(`/${posix.basename(path)}'`)
    for (let folder = posix.dirname(path); folder !== '.'; folder = posix.dirname(folder)) {
      const siblings = files.filter((file) => posix.dirname(file) === folder)
      if (siblings.length > 0) return [path, ...readers, ...siblings]
    }
    return [path, ...readers]
  }

  /** Tests beside a file that name it without importing it, to run it in another process. */
  const testsNaming = (file: string): string[] =>
    tests
      .map(({ path }) => path)
      .filter(
        (path) =>
          posix.dirname(path) === posix.dirname(file) && readFileSync(join(root, path), 'utf8').includes(`'./${posix.basename(file)}'`),
      )

  function selectFor(changed: string): string[] {
    if (affectsEveryTest.test(changed)) return tests.map(({ path }) => path)
    const brokenImporters = existsSync(join(root, changed)) ? [] : importersOf('nowhere')
    const reached = listReachable([...codeAround(changed), ...testsNaming(changed), ...brokenImporters], importersOf)
    const code = reached.filter((path) => !isTest(path))
    const featuresIn = (folder: string) => new Set(code.filter((path) => path.startsWith(folder)).flatMap((path) => featureOf(path) ?? []))
    const [modules, pages] = [featuresIn('server/'), featuresIn('web/')]
    const stories = tests.filter(({ path }) => isStory(path))
    const hasPageChange = code.some((path) => path.startsWith('web/') && !isStory(path))
    const needsEveryStory =
      code.some((path) => affectsEveryStory.test(path)) ||
      (hasPageChange && !stories.some(({ features }) => features.some((feature) => pages.has(feature))))
    const hasServerChange = code.some((path) => /^(server\/(?!test\/)|bin\/|contract\/)/.test(path))
    const isAffected = ({ path, features }: (typeof tests)[number]): boolean => {
      if (reached.includes(path) || features.some((feature) => modules.has(feature))) return true
      if (!usesPages(path)) return hasServerChange && crossCuttingTests.test(path)
      // This story opens every page of the console without naming any.
      if (path.includes('/navigation.') && (modules.size > 0 || code.some((file) => file.startsWith('web/console/')))) return true
      return needsEveryStory || features.some((feature) => pages.has(feature))
    }
    return tests.filter(isAffected).map(({ path }) => path)
  }

  // File by file, because a page that no story names selects every story, whatever else has changed.
  return (changed) => {
    const selected = new Set<string>()
    for (const file of changed) if (selected.size < tests.length) for (const path of selectFor(file)) selected.add(path)
    return [...selected]
  }
}
