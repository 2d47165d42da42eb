/** Opens the ZIP archive of a .docx file and follows the relationships between its parts. */
import { unzipSync } from 'fflate'
import { DocxError } from './model.ts'
import { childrenOf, parseXml, type XmlElement } from './xml.ts'

export const maxDocxMegabytes = 50
/** Limits for the unpacked parts, so that a small file cannot exhaust the memory. */
const maxBytes = { xml: 40_000_000, pictures: 150_000_000 }

/** Files by their path in lower case. */
export type Archive = ReadonlyMap<string, Uint8Array>

export interface Part {
  root: XmlElement
  /** By id. `target` is a key of the archive or an outside address; `type` is a word such as `styles`. */
  relationships: Map<string, { type: string; target: string }>
}

/** Judges the file by its content, because users rename files and WPS saves both formats under either name. @throws DocxError */
export function openArchive(bytes: Uint8Array): Archive {
  if (bytes.length > maxDocxMegabytes * 1_000_000) throw new DocxError('tooLarge')
  const head = String.fromCharCode(...bytes.subarray(0, 4))
  // An OLE compound file holds either the binary format or a password-protected .docx.
  if (head === '\xd0\xcf\x11\xe0')
    throw new DocxError(new TextDecoder('utf-16le').decode(bytes).includes('EncryptedPackage') ? 'encrypted' : 'legacy')
  if (!head.startsWith('PK')) throw new DocxError(bytes.length === 0 ? 'damaged' : 'other')
  const remaining = { ...maxBytes }
  try {
    const files = unzipSync(bytes, {
      filter({ name, size, originalSize }) {
        if (/^(xl|ppt)\/|\/(embeddings|fonts)\/|\.(emf|wmf|tiff?)$/i.test(name)) return false
        const kind = /\.(xml|rels)$/i.test(name) ? 'xml' : 'pictures'
        remaining[kind] -= Math.max(size, originalSize)
        if (remaining[kind] < 0) throw new DocxError('tooLarge')
        return true
      },
    })
    return new Map(Object.entries(files).map(([name, file]) => [resolvePath('', name), file]))
  } catch (error) {
    throw error instanceof DocxError ? error : new DocxError('damaged')
  }
}

function resolvePath(folder: string, target: string): string {
  const path: string[] = []
  for (const name of (target.startsWith('/') ? target : folder + target).toLowerCase().split(/[\\/]/)) {
    if (name === '..') path.pop()
    else if (name !== '' && name !== '.') path.push(name)
  }
  return path.join('/')
}

/** Reads the relationships of a part, or with an empty path those of the archive. */
export function readRelationships(archive: Archive, path: string): Part['relationships'] {
  const folder = path.slice(0, path.lastIndexOf('/') + 1)
  const bytes = archive.get(`${folder}_rels/${path.slice(folder.length)}.rels`)
  return new Map(
    childrenOf(bytes && parseXml(bytes), 'Relationship').map(({ attributes: { Id = '', Type = '', Target = '', TargetMode } }) => [
      Id,
      { type: Type.slice(Type.lastIndexOf('/') + 1), target: TargetMode === 'External' ? Target : resolvePath(folder, Target) },
    ]),
  )
}

/** Lists the targets of one type, each once. */
export const targetsOf = (relationships: Part['relationships'], type: string): string[] => [
  ...new Set([...relationships.values()].filter((each) => each.type === type).map(({ target }) => target)),
]

/** Parses a part, if the archive has it. */
export function findPart(archive: Archive, path: string): Part | undefined {
  const bytes = archive.get(path)
  return bytes?.length ? { root: parseXml(bytes), relationships: readRelationships(archive, path) } : undefined
}
