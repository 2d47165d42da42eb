/** Worker thread that applies a column mapping to the stored workbook, and returns the packed chunks. */
import { parentPort } from 'node:worker_threads'
import type { RowEdits, StoredRow } from './chunks.ts'
import type { ImportField } from './definition.ts'
import { inSlices, pack } from './pack.ts'
import { unpackSheets } from './sourceParts.ts'
import { applyMapping, type Notice, type SheetMapping } from './spreadsheet/tables.ts'

export interface MapInput {
  /** Packed `SourcePart`s, in order. */
  parts: string[]
  fields: ImportField[]
  /**
   * Results of `TitleField.fromTitle` so far, by field key, because a function cannot be sent to a thread. Null if a title has no
   * value.
   */
  titles: Map<string, Map<string, string | null>>
  mapping: SheetMapping[]
  /** Corrections of an earlier preview, by `${sheet} ${line}`. */
  edits: Map<string, RowEdits>
  chunkRows: number
}

export interface MappedChunk {
  sheet: number
  rowCount: number
  edited: boolean
  /** Packed `StoredRow[]`. */
  packed: string
}

/** With `unknownTitles`, the caller must add their values to `titles` and run the worker again. */
export type MapOutput = { chunks: MappedChunk[]; notices: Notice[] } | { unknownTitles: string[] }

function map({ parts, fields, titles, mapping, edits, chunkRows }: MapInput): MapOutput {
  const unknownTitles = new Set<string>()
  const withTitles = fields.map((field) => {
    const known = titles.get(field.key)
    function fromTitle(title: string): string | undefined {
      if (known?.has(title) !== true) unknownTitles.add(title)
      return known?.get(title) ?? undefined
    }
    return known === undefined ? field : { ...field, fromTitle }
  })
  const chunks: MappedChunk[] = []
  const notices: Notice[] = []
  for (const [index, sheet] of unpackSheets(parts).entries()) {
    const mapped = applyMapping({ sheets: [sheet] }, withTitles, mapping.slice(index, index + 1))
    // The notice that there are no rows is about the whole file, so it is left to the caller.
    notices.push(...mapped.notices.filter((notice) => notice.sheet !== null))
    const originals = new Map(sheet.rows.map(({ line, cells }) => [line, cells]))
    const columns = mapping[index]?.columns ?? []
    for (const slice of inSlices(mapped.rows, chunkRows)) {
      const rows = slice.map(({ line, cells, problems }): StoredRow => {
        const unmapped = (originals.get(line) ?? []).filter((_, column) => columns[column] === null)
        return { line, cells, problems, unmapped, ...edits.get(`${index} ${line}`) }
      })
      const edited = slice.some(({ line }) => edits.has(`${index} ${line}`))
      chunks.push({ sheet: index, rowCount: rows.length, edited, packed: pack(rows) })
    }
  }
  return unknownTitles.size > 0 ? { unknownTitles: [...unknownTitles] } : { chunks, notices }
}

parentPort?.on('message', (input: MapInput) => parentPort?.postMessage(map(input), []))
