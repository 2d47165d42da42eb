/** Recognises Word, Excel and presentation files by their content. WPS writes .wps, .et and .dps files in Microsoft's formats. */
import { unzipSync } from 'fflate'

export type OfficeFormat = 'docx' | 'doc' | 'rtf' | 'xlsx' | 'xls' | 'pptx' | 'ppt' | 'odp'

/** The part that identifies each format, in lower case. */
const mainParts: [name: string, format: OfficeFormat][] = [
  ['word/document.xml', 'docx'],
  ['word/document2.xml', 'docx'],
  ['xl/workbook.xml', 'xlsx'],
  ['ppt/presentation.xml', 'pptx'],
  ['worddocument', 'doc'],
  ['workbook', 'xls'],
  ['book', 'xls'],
  ['powerpoint document', 'ppt'],
]
const macroParts = ['word/vbaproject.bin', 'xl/vbaproject.bin', 'macros', '_vba_project_cur']

/** The formats that can be stored, with the extensions under which Office or WPS opens them. The first is the default. */
export const attachmentFormats: Partial<Record<OfficeFormat, { mediaType: string; extensions: string[] }>> = {
  docx: { mediaType: 'application/vnd.openxmlformats-officedocument.wordprocessingml.document', extensions: ['.docx', '.doc', '.wps'] },
  doc: { mediaType: 'application/msword', extensions: ['.doc', '.wps'] },
  rtf: { mediaType: 'application/rtf', extensions: ['.doc', '.rtf', '.wps'] },
  xlsx: { mediaType: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet', extensions: ['.xlsx', '.et'] },
  xls: { mediaType: 'application/vnd.ms-excel', extensions: ['.xls', '.et'] },
}

/** Sector and entry numbers from here on mean "none". */
const none = 0xfffffffa

/** Lists only the root of a compound file, because an embedded workbook or document has streams too. Source: [MS-CFB] §2. */
function listRootEntries(file: Buffer): string[] {
  const size = file.readUInt16LE(30) === 12 ? 4096 : 512
  const sectorAt = (sector: number) => file.subarray((sector + 1) * size, (sector + 2) * size)
  const readChain = (first: number, next: (sector: number) => number): Buffer[] => {
    const chain = new Set<number>()
    for (let sector = first; !chain.has(sector) && sectorAt(sector).length > 0; sector = next(sector)) chain.add(sector)
    return [...chain].map(sectorAt)
  }
  const laterLists = readChain(file.readUInt32LE(68), (sector) => sectorAt(sector).readUInt32LE(size - 4))
  const tableSectors = Buffer.concat([file.subarray(76, 512), ...laterLists.map((list) => list.subarray(0, -4))])
  const successorOf = (sector: number) =>
    sectorAt(tableSectors.readUInt32LE(4 * Math.floor((4 * sector) / size))).readUInt32LE((4 * sector) % size)
  const directory = Buffer.concat(readChain(file.readUInt32LE(48), successorOf))
  const names: string[] = []
  const entries = new Set([directory.readUInt32LE(76)])
  for (const entry of entries) {
    if (entry >= none) continue
    const at = 128 * entry
    names.push(directory.toString('utf16le', at, at + Math.min(64, directory.readUInt16LE(at + 64)) - 2))
    entries.add(directory.readUInt32LE(at + 68)).add(directory.readUInt32LE(at + 72))
  }
  return names
}

const maxZipEntries = 20_000

/** Lists an archive's paths without unpacking anything. */
function listZipPaths(zip: Buffer): string[] {
  const paths: string[] = []
  unzipSync(zip, {
    filter({ name }) {
      if (paths.push(name.slice(0, 100).replaceAll('\\', '/')) > maxZipEntries || name.length > 1000) throw new RangeError('not a document')
      return false
    },
  })
  return paths
}

/** A damaged container has no parts. */
function listParts(content: Buffer): string[] {
  const signature = content.toString('hex', 0, 4)
  try {
    const names = signature === 'd0cf11e0' ? listRootEntries(content) : signature === '504b0304' ? listZipPaths(content) : []
    return names.map((name) => name.toLowerCase())
  } catch {
    return []
  }
}

/** Returns undefined for any other file, a damaged one, or a .docx, .xlsx or .pptx with a password. */
export function findOfficeFormat(content: Buffer): OfficeFormat | undefined {
  if (content.toString('latin1', 0, 5) === '{\\rtf') return 'rtf'
  const parts = listParts(content)
  if (parts.includes('content.xml') && content.includes('application/vnd.oasis.opendocument.presentation')) return 'odp'
  return mainParts.find(([name]) => parts.includes(name))?.[1]
}

/** Whether a Word or Excel file has a VBA project. */
export const hasMacros = (content: Buffer): boolean => listParts(content).some((name) => macroParts.includes(name))

/** The name under which a Word or Excel file is downloaded: its extension always fits its content. Undefined for other types. */
export function findOfficeDownloadName(name: string, mediaType: string): string | undefined {
  const extensions = Object.values(attachmentFormats).find((format) => format.mediaType === mediaType)?.extensions
  if (extensions === undefined) return undefined
  if (extensions.some((extension) => name.toLowerCase().endsWith(extension))) return name
  return `${name.replace(/\.(docx?|xlsx?)$/i, '')}${extensions[0]}`
}
