/** The three background steps of an import: check, apply and undo. Each call does one batch in the caller's transaction. */
import type { Words } from '#contract/vocabulary'
import { DomainError, advisoryLock } from '#platform'
import { type Chunk, listChunks, maxChunkRows, passedCheck, readChunk, type RowKey, type StoredResult, writeChunk } from './chunks.ts'
import type { CheckedRows, RowResult, RowReview } from './definition.ts'
import { runIsolated, Thrown } from './isolate.ts'
import { updateProgress } from './records.ts'
import { type Candidate, cellsOf, judgeRows, maskResult, parseStoredRow, wholeRowError, sheetAt, type Step } from './rows.ts'

/** Returns the first of these chunks that fit into one batch of the kind. A workbook with a sheet for each branch has many small chunks. */
function firstBatch({ definition }: Step, chunks: readonly Chunk[]): Chunk[] {
  let rows = 0
  return chunks.filter(({ rowCount }, index) => (rows += rowCount) <= (definition.batchSize ?? maxChunkRows) || index === 0)
}

/** One pass over the file. It is valid for one version of the import, and begins again after a correction or a restart. */
export class CheckPass {
  readonly version: number
  /** The first chunk that the pass has not seen. */
  nextSeq = 0
  readonly #firstRows = new Map<string, NonNullable<RowKey['duplicateOf']>>()

  constructor(version: number) {
    this.version = version
  }

  /** Notes a row's key. @returns the earlier row with the same key, or null */
  findDuplicate(key: string | null, sheet: number, line: number): RowKey['duplicateOf'] {
    if (key === null) return null
    const first = this.#firstRows.get(key)
    if (first === undefined) this.#firstRows.set(key, { sheet, line })
    return first === undefined || (first.sheet === sheet && first.line === line) ? null : first
  }
}

function duplicateMessage({ sheets, format: { duplicateHint } }: Step, sheet: number, first: NonNullable<RowKey['duplicateOf']>): Words {
  const { name } = sheetAt(sheets, first.sheet)
  const [zh, en] = first.sheet === sheet ? ['', ''] : [`工作表“${name}”`, ` of sheet “${name}”`]
  return {
    zh: `与${zh}第${first.line}行重复。${duplicateHint?.zh ?? '请修改本行，或跳过其中一行。'}`,
    en: `Duplicate of row ${first.line}${en}. ${duplicateHint?.en ?? 'Correct this row, or skip one of the two.'}`,
  }
}

/** Checks whether a chunk's preview still holds: none of its rows was corrected, and the same rows are duplicates as before. */
async function isCurrent({ ctx, services }: Step, pass: CheckPass, chunk: Chunk): Promise<boolean> {
  if (chunk.phase !== 'checked') return false
  const keys = await readChunk(ctx, services.secrets, chunk, 'keys')
  return keys.every(({ key, line, duplicateOf, isRevised }) => {
    const first = pass.findDuplicate(key, chunk.sheet, line)
    return isRevised !== true && first?.sheet === duplicateOf?.sheet && first?.line === duplicateOf?.line
  })
}

/** Replaces the previews of a chunk's rows where one is given. */
async function reviseChunk(step: Step, chunk: Chunk, previews: readonly (RowResult<never> | undefined)[]): Promise<void> {
  const { ctx, services, sheets } = step
  const rows = await readChunk(ctx, services.secrets, chunk, 'rows')
  const keys = (await readChunk(ctx, services.secrets, chunk, 'keys')).map((key, index) => ({
    ...key,
    isRevised: previews[index] !== undefined,
  }))
  const results = (await readChunk(ctx, services.secrets, chunk, 'results')).map((result, index) => {
    const [row, preview] = [rows[index], previews[index]]
    if (row === undefined || preview === undefined) return result
    const { display, problems } = parseStoredRow(step, sheetAt(sheets, chunk.sheet), row)
    return {
      ...result,
      outcome: preview.outcome,
      display: { ...display, ...preview.display },
      problems: [...problems, ...preview.problems],
    }
  })
  await writeChunk(ctx, services.secrets, chunk, 'checked', { keys, results })
}

/** Runs the kind's comparison of the whole file, if it has one. */
async function compareRows(step: Step): Promise<void> {
  const { ctx, services, record, definition, run } = step
  if (definition.comparison === undefined) return
  const checked: CheckedRows = { findings: [], unused: [] }
  const byChunk = new Map<Chunk, unknown[]>()
  for (const chunk of await listChunks(ctx, record.id)) {
    const findings = (await readChunk(ctx, services.secrets, chunk, 'results')).map(({ finding }) => finding)
    byChunk.set(chunk, findings)
    checked.findings.push(...findings.filter((finding) => finding !== undefined))
    if (!findings.includes(undefined)) continue
    const rows = await readChunk(ctx, services.secrets, chunk, 'rows')
    checked.unused.push(...rows.filter((_, index) => findings[index] === undefined).map(cellsOf))
  }
  const revised = await definition.comparison.compare(ctx, run, checked)
  for (const [chunk, findings] of byChunk) {
    const previews = findings.map((finding) => revised.get(finding))
    if (previews.some(Boolean)) await reviseChunk(step, chunk, previews)
  }
}

/** Previews the next batch, unless its preview is current. After the last one the import is READY. */
export async function checkBatch(step: Step, pass: CheckPass): Promise<void> {
  const { ctx, services, record, sheets, format } = step
  const unseen = (await listChunks(ctx, record.id)).filter(({ seq }) => seq >= pass.nextSeq)
  const batch = firstBatch(step, unseen)
  pass.nextSeq = (batch.at(-1)?.seq ?? 0) + 1
  let needsCheck = false
  for (const chunk of batch) needsCheck ||= !(await isCurrent(step, pass, chunk))
  const candidates: Candidate[] = []
  const checked: { chunk: Chunk; keys: RowKey[]; results: StoredResult[] }[] = []
  for (const chunk of needsCheck ? batch : []) {
    const sheet = sheetAt(sheets, chunk.sheet)
    const keys: RowKey[] = []
    const results = (await readChunk(ctx, services.secrets, chunk, 'rows')).map((row): StoredResult => {
      const { value, display, problems } = parseStoredRow(step, sheet, row)
      const key = value === undefined || row.skipped === true ? null : format.keyOf(value)
      const duplicateOf = pass.findDuplicate(key, chunk.sheet, row.line)
      keys.push({ key, line: row.line, duplicateOf })
      if (row.skipped === true) return { outcome: 'skipped', display, problems: [] }
      const result: StoredResult = { outcome: 'failed', display: { ...display }, problems: [...problems] }
      if (duplicateOf !== null) result.problems.push(wholeRowError(duplicateMessage(step, chunk.sheet, duplicateOf)))
      else if (value !== undefined) candidates.push({ value, result })
      return result
    })
    checked.push({ chunk, keys, results })
  }
  await judgeRows(step, 'preview', candidates)
  for (const { chunk, ...parts } of checked) await writeChunk(ctx, services.secrets, chunk, 'checked', parts)
  const isLast = batch.length === unseen.length
  if (isLast) await compareRows(step)
  await updateProgress(ctx, record, isLast ? { state: 'READY' } : {})
}

/** Locks the import kind for one batch, so that two concurrent imports of that kind each see the other's stored rows. */
const lockKind = ({ ctx, record }: Step): Promise<unknown> => advisoryLock(ctx, `import of ${record.kind}`)

type ApprovedCandidate = Candidate & { approved: RowReview | undefined }

const changedSincePreview = {
  zh: '预览之后相关记录已有变化，本行未导入。请下载失败行后重新导入。',
  en: 'The stored record changed after the preview, so this row was not imported. Download the failed rows and import them again.',
}

/** Fails the rows that now need an approval which the commit did not cover. @returns the other rows */
async function rejectUnapproved(step: Step, candidates: readonly ApprovedCandidate[]): Promise<readonly Candidate[]> {
  if (step.definition.requireApproval === undefined) return candidates
  const previews = candidates.map(({ value }): Candidate => ({ value, result: { outcome: 'failed', display: {}, problems: [] } }))
  await judgeRows(step, 'preview', previews)
  return candidates.filter(({ approved, result }, index) => {
    const needed = previews[index]?.result.review
    const isCovered = needed === undefined || needed.summary.zh === approved?.summary.zh
    if (!isCovered) result.problems.push(wholeRowError(changedSincePreview))
    return isCovered
  })
}

/** Stores the next batch of rows that passed the check. When none is left, the import is IMPORTED. */
export async function applyBatch(step: Step): Promise<void> {
  const { ctx, services, record, node, sheets, format, definition, run } = step
  if (node.ended) throw new DomainError('ENDED')
  await lockKind(step)
  const waiting = (await listChunks(ctx, record.id)).filter(({ phase }) => phase === 'checked')
  if (waiting.length === 0) {
    if (await definition.comparison?.applyRemaining(ctx, run)) return
    const next = await definition.finish?.(ctx, run)
    const nextStep = next === undefined ? null : { message: { zh: next.message.zh, en: next.message.en }, href: next.href ?? null }
    await updateProgress(ctx, record, { state: 'IMPORTED', nextStep })
    return
  }
  const candidates: ApprovedCandidate[] = []
  const batch = []
  for (const chunk of firstBatch(step, waiting)) {
    const sheet = sheetAt(sheets, chunk.sheet)
    const previews = await readChunk(ctx, services.secrets, chunk, 'results')
    const rows = (await readChunk(ctx, services.secrets, chunk, 'rows')).map((row, index) => {
      const preview = previews[index]
      if (preview !== undefined && !passedCheck(preview.outcome)) return { row, result: preview }
      const { value, display, problems } = parseStoredRow(step, sheet, row)
      const result: StoredResult = { outcome: 'failed', display: { ...display }, problems: [...problems] }
      if (value !== undefined) candidates.push({ value, result, approved: preview?.review })
      return { row, result }
    })
    batch.push({ chunk, rows })
  }
  await judgeRows(step, 'apply', await rejectUnapproved(step, candidates))
  for (const { chunk, rows } of batch) {
    for (const { row, result } of rows) maskResult(result, format.fields, cellsOf(row))
    // Only failed rows keep their cells, for the workbook of failed rows.
    const kept = rows.map(({ row, result }) => (result.outcome === 'failed' ? row : { line: row.line, cells: {}, unmapped: [] }))
    await writeChunk(ctx, services.secrets, chunk, 'applied', { rows: kept, keys: [], results: rows.map(({ result }) => result) })
  }
  await updateProgress(ctx, record)
}

const noUndoData = { zh: '此行不支持撤销，请到对应页面修改。', en: 'This row cannot be undone. Change the record on its own page.' }

/** Reverts the last batch that is still applied. When none is left, the import is UNDONE. */
export async function undoBatch(step: Step): Promise<void> {
  const { ctx, services, record, definition, run } = step
  await lockKind(step)
  const waiting = (await listChunks(ctx, record.id)).filter(({ phase }) => phase === 'undoing')
  if (waiting.length === 0) {
    await updateProgress(ctx, record, { state: 'UNDONE', nextStep: null })
    return
  }
  const batch = []
  for (const chunk of firstBatch(step, waiting.toReversed()).toReversed())
    batch.push({ chunk, results: await readChunk(ctx, services.secrets, chunk, 'results') })
  const all = batch.flatMap(({ results }) => results)
  const undoable = all.filter(({ undo }) => undo !== undefined)
  for (const result of all) if (result.undo === undefined && ['added', 'changed'].includes(result.outcome)) keepRow(result, noUndoData)
  const reasons = await runIsolated(
    ctx,
    services,
    undoable.map(({ undo }) => undo),
    (part, rows) => definition.undo(part, run, rows),
  )
  for (const [index, result] of undoable.entries()) {
    const reason = reasons[index]
    if (reason === null) Object.assign(result, { outcome: 'undone', problems: [], undo: undefined })
    else keepRow(result, reason instanceof Thrown ? reason.reason : (reason ?? noUndoData))
  }
  for (const { chunk, results } of batch) await writeChunk(ctx, services.secrets, chunk, 'applied', { results })
  await updateProgress(ctx, record)
}

/** Marks a row that could not be undone. It keeps its undo data, so that the undo can be retried once the cause is fixed. */
function keepRow(result: StoredResult, { zh, en }: Words): void {
  result.outcome = 'kept'
  result.problems = [wholeRowError({ zh, en })]
}
