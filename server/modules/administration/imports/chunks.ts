/** Rows of an import are stored in sealed chunks, so that a step holds only one batch in memory. */
import type { RowFilter, RowOutcome, RowProblem } from '#contract/administration/imports'
import { type Context, type Secrets, sql } from '#platform'
import type { RowReview } from './definition.ts'
import { pack, unpack } from './pack.ts'

/** Maximum rows per chunk. The id of a row is `seq * maxChunkRows + index`. */
export const maxChunkRows = 500

/** `undoing`: applied, and waiting for the running undo. */
export const chunkPhases = ['unchecked', 'checked', 'applied', 'undoing'] as const
export type ChunkPhase = (typeof chunkPhases)[number]

export type Counts = Partial<Record<RowFilter, number>>

export interface Chunk {
  importId: string
  seq: number
  sheet: number
  rowCount: number
  phase: ChunkPhase
  edited: boolean
  counts: Counts
}

/** What the user changed in a row of the preview. */
export interface RowEdits {
  /** Text by field key; takes the place of the field's cell. */
  corrections?: Record<string, string> | undefined
  skipped?: boolean | undefined
  /** The user has compared the row with the file. */
  confirmed?: boolean | undefined
}

/** A data row after column mapping. */
export interface StoredRow extends RowEdits {
  line: number
  /** Text by field key. */
  cells: Readonly<Record<string, string>>
  /** The reader's doubts. */
  problems?: readonly RowProblem[] | undefined
  /** The text of the columns that are not imported, in their order, for the workbook of failed rows. */
  unmapped: string[]
}

/** `key` is null for a row that is skipped or cannot be parsed. `duplicateOf` is the first row with the same key. */
export interface RowKey {
  key: string | null
  line: number
  duplicateOf: { sheet: number; line: number } | null
  /** The preview depends on other rows, so every check repeats it. */
  isRevised?: boolean
}

export interface StoredResult {
  outcome: RowOutcome
  display: Record<string, string>
  problems: RowProblem[]
  undo?: unknown
  finding?: unknown
  review?: RowReview | undefined
}

/** The sealed columns of a chunk. Each has one element per row. */
interface ChunkParts {
  rows: StoredRow[]
  keys: RowKey[]
  results: StoredResult[]
}

export const sealJson = (secrets: Secrets, value: unknown): Buffer => secrets.seal(pack(value))
export const openJson = (secrets: Secrets, sealed: Buffer): unknown => unpack(secrets.open(sealed))

/** Lists the chunks of an import, in file order and without their rows. */
export const listChunks = (ctx: Context, importId: string): Promise<Chunk[]> =>
  ctx.query(sql<Chunk>`
    select import_id, seq, sheet, row_count, phase, edited, counts from imports.chunk where import_id = ${importId} order by seq`)

/** Decrypts one part of a chunk; empty when that part is not written yet. */
export async function readChunk<Part extends keyof ChunkParts>(
  ctx: Context,
  secrets: Secrets,
  { importId, seq }: Chunk,
  part: Part,
): Promise<ChunkParts[Part]> {
  const { sealed } = await ctx.get(sql<{ sealed: Buffer | null }>`
    select ${sql.ref(`${part}_sealed`)} as sealed from imports.chunk where import_id = ${importId} and seq = ${seq}`)
  return (sealed === null ? [] : openJson(secrets, sealed)) as ChunkParts[Part]
}

/** Sets the phase, `edited` and the given parts. New results also set the counts. */
export async function writeChunk(
  ctx: Context,
  secrets: Secrets,
  { importId, seq, edited }: Chunk,
  phase: ChunkPhase,
  parts: Partial<ChunkParts>,
): Promise<void> {
  const changes = Object.entries(parts).map(
    ([part, rows]) => sql`${sql.ref(`${part}_sealed`)} = ${rows.length === 0 ? null : sealJson(secrets, rows)}`,
  )
  if (parts.results !== undefined) changes.push(sql`counts = ${JSON.stringify(countResults(parts.results))}::jsonb`)
  await ctx.query(
    sql`update imports.chunk set phase = ${phase}, edited = ${edited}, ${sql.join(changes)} where import_id = ${importId} and seq = ${seq}`,
  )
}

export const hasWarning = ({ problems }: StoredResult): boolean => problems.some(({ severity }) => severity === 'warning')

function countResults(results: readonly StoredResult[]): Counts {
  const counts: Counts = { warned: results.filter(hasWarning).length }
  for (const { outcome } of results) counts[outcome] = (counts[outcome] ?? 0) + 1
  return counts
}

/** Checks whether a row with this outcome in the preview is handed to `apply`. */
export const passedCheck = (outcome: RowFilter): boolean => outcome === 'added' || outcome === 'changed' || outcome === 'unchanged'

/** Returns a row's current outcome. After the commit, a row that passed the check is `pending` until its chunk is applied. */
export const currentOutcome = <Outcome extends RowFilter>(outcome: Outcome, { phase }: Chunk, isCommitted: boolean): Outcome | 'pending' =>
  isCommitted && phase === 'checked' && passedCheck(outcome) ? 'pending' : outcome

export function sumCounts(chunks: readonly Chunk[], isCommitted: boolean): Counts {
  const sum: Counts = {}
  for (const chunk of chunks) {
    for (const [outcome, count] of Object.entries(chunk.counts) as [RowFilter, number][]) {
      const current = currentOutcome(outcome, chunk, isCommitted)
      sum[current] = (sum[current] ?? 0) + count
    }
  }
  return sum
}
