/** Chooses test files by parts of their paths. */
import { isAbsolute, relative } from 'node:path'

/** Stories, and the tests that need the whole demo or LibreOffice. */
const isLong = (path: string): boolean => /^web\/e2e\/(?!.*\.smoke\.)|\.(province|history|office)\.test\./.test(path)

/**
 * @param files relative to the current folder
 * @param prefersQuick leaves out long tests, unless the filter names a story or a file, or matches nothing else
 * @returns the files whose path contains the filter, in any case
 */
export function matchFilter(files: readonly string[], filter: string, prefersQuick = false): string[] {
  const normalize = (path: string): string => path.replaceAll('\\', '/').toLowerCase()
  const part = normalize(isAbsolute(filter) && filter.startsWith(process.cwd()) ? relative('.', filter) : filter).replace(/^\.\//, '')
  const matches = files.filter((path) => normalize(path).includes(part))
  const quick = matches.filter((path) => !isLong(normalize(path)))
  return prefersQuick && !/\.test\b|e2e/.test(filter) && quick.length > 0 ? quick : matches
}
