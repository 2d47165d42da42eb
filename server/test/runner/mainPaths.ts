/** The main path of a module is the tests with `@main` in their names. Plain `npm test` runs them, without the rest of their files. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

export const mainPathTag = /@main\b/

export interface MainPathFile {
  /** Relative to the project's folder. */
  path: string
  /** The module in whose folder the file is, and any others that it names as `@main:<module>`. */
  modules: string[]
}

/** Finds the server's test files that have a test with the tag. */
export function listMainPathFiles(): MainPathFile[] {
  const root = join(import.meta.dirname, '../../..')
  return globSync('server/**/*.test.ts', { cwd: root }).flatMap((file) => {
    const path = file.replaceAll('\\', '/')
    const tags = [...readFileSync(join(root, path), 'utf8').matchAll(/ @main(?::(\w+))?['"`],/g)]
    const modules = [/^server\/modules\/[\w-]+\/(\w+)\//.exec(path), ...tags].flatMap((match) => match?.[1] ?? [])
    return tags.length === 0 ? [] : [{ path, modules }]
  })
}
