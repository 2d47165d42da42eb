/** Finds the source files of a console page. */
import { registerHooks } from 'node:module'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { importsOf, listReachable } from '../../../server/test/static/importGraph.ts'
import { getPage, type PageId } from '../../console/ui/navigation.ts'

const root = join(import.meta.dirname, '../../..')

/** These define the session, the permission checks and the menu. They read all of a post, whichever page imports them. */
const frameFiles = /^web\/(shared\/session\w*|console\/ui\/(permissions|audience|navigation|menu|useMenu))\.tsx?$/

/** @returns the file that the manifest imports, without loading it; none for the workbench, which has no `load` */
async function findEntryFiles(id: PageId): Promise<string[]> {
  const files: string[] = []
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const resolved = next(specifier, context)
      // The test's server runs in this process, and may load a library meanwhile.
      if (context.parentURL?.endsWith('/manifest.ts') !== true) return resolved
      files.push(relative(root, fileURLToPath(resolved.url)))
      throw new Error('Node cannot load JSX')
    },
  })
  await Promise.allSettled([getPage(id).load?.()])
  hooks.deregister()
  return files
}

const importsByFile = new Map<string, string[]>()

function listImportedFiles(file: string): string[] {
  const imported =
    importsByFile.get(file) ??
    importsOf(root, [file]).flatMap(({ to = '', kind }) =>
      kind !== 'type' && /^web\/.*\.tsx?$/.test(to) && !frameFiles.test(to) ? to : [],
    )
  importsByFile.set(file, imported)
  return imported
}

/** Lists the page's file and the files below `web/` that it imports, directly or not. Call it for one page at a time. */
export const listPageFiles = async (id: PageId): Promise<string[]> =>
  listReachable(await findEntryFiles(id), listImportedFiles).map((file) => join(root, file))
