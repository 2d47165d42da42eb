/** What an import has found out about the archive and this installation. */
import { pathUnder } from '#modules/directory/organisations'
import type { LocalizedText, Services } from '#platform'
import { type Archive, idPattern, type Row } from './format.ts'
import type { Organisation } from './subtree.ts'

export interface ImportPlan {
  archive: Archive
  services: Services
  top: Organisation
  /** The new superior of the archive's root. */
  parent: Organisation
  /** For each record that both sides have, its id here by its id in the archive. */
  ids: Map<string, string>
  /** Changed values by table and id here; null leaves the row out. */
  overrides: Map<`${string} ${string}`, Row | null>
  /** Each blocks the import, and gives its remedy. */
  conflicts: LocalizedText[]
  /** Differences that the import resolves itself. */
  notices: LocalizedText[]
}

const quotedPathPattern = /"((?:[0-9a-f]{8}\/)+)(gov\/[\w/-]*)?"/g

/** Returns a function that replaces ids and paths in a line of JSON, and so also inside answers and other nested values. */
export function createLineRewriter({ archive, top, parent, ids }: ImportPlan): (line: string) => string {
  const { root } = archive.manifest
  const rootSegment = pathUnder('', root.id)
  const segments = new Map([...ids].map(([from, to]) => [pathUnder('', from), pathUnder('', to)]))
  function movePath(path: string): string {
    if (path + rootSegment === root.path) return parent.path
    const start = path.indexOf(rootSegment)
    return start < 0 ? path : parent.path + path.slice(start).replaceAll(/\w+\//g, (segment) => segments.get(segment) ?? segment)
  }
  return (line) =>
    line
      .replaceAll(idPattern, (id) => ids.get(id) ?? id)
      .replaceAll(quotedPathPattern, (_, path: string, agency?: string) => `"${agency === undefined ? movePath(path) : top.path + agency}"`)
}
