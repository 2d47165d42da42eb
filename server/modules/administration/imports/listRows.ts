/** Reads the rows of a preview or a result. Every read is audited. */
import { createMatcher } from '#platform'
import type { ImportRow, listImportRows } from '#contract/administration/imports'
import type { QueryOf } from '#contract/operation'
import type { Context, Services } from '#platform'
import { currentOutcome, hasWarning, listChunks, maxChunkRows, readChunk, type StoredResult, sumCounts } from './chunks.ts'
import { definitions } from './kinds/index.ts'
import { openOwnImport } from './records.ts'
import { cellsOf, maskResult, sheetAt } from './rows.ts'

const toSearched = ({ display, problems }: StoredResult) => ({
  names: Object.values(display),
  texts: problems.flatMap(({ message }) => [message.zh, message.en]),
})

/** Loads one page of rows. Without a search, only the chunks of that page are decrypted. */
export async function listRows(ctx: Context, services: Services, id: string, query: QueryOf<typeof listImportRows>) {
  const { filter, offset, limit } = query
  const search = (query.q ?? '').trim()
  const matches = createMatcher(search)
  const { record, node, sheets } = await openOwnImport(ctx, services, id)
  const { fields } = definitions[record.kind].format(record.variant)
  const isCommitted = record.committedAt !== null
  const items: ImportRow[] = []
  let total = 0
  for (const chunk of await listChunks(ctx, record.id)) {
    const { warned = 0, ...outcomes } = sumCounts([chunk], isCommitted)
    const all = Object.values(outcomes).reduce((sum, count) => sum + count, 0)
    const count = filter === undefined ? all : filter === 'warned' ? warned : (outcomes[filter] ?? 0)
    if (count === 0) continue
    if (search === '' && (total + count <= offset || items.length === limit)) {
      total += count
      continue
    }
    const results = await readChunk(ctx, services.secrets, chunk, 'results')
    const onPage: [index: number, result: StoredResult][] = []
    for (const [index, result] of results.entries()) {
      result.outcome = currentOutcome(result.outcome, chunk, isCommitted)
      const passesFilter = filter === undefined || (filter === 'warned' ? hasWarning(result) : result.outcome === filter)
      if (!passesFilter || (search !== '' && !matches(toSearched(result)))) continue
      if (total >= offset && total < offset + limit) onPage.push([index, result])
      total += 1
    }
    if (onPage.length === 0) continue
    const sheet = sheetAt(sheets, chunk.sheet)
    const rows = await readChunk(ctx, services.secrets, chunk, 'rows')
    for (const [index, result] of onPage) {
      const row = rows[index] ?? { line: 0, cells: {}, unmapped: [] }
      const cells = cellsOf(row)
      if (isCommitted && chunk.phase === 'checked') maskResult(result, fields, cells)
      items.push({
        id: chunk.seq * maxChunkRows + index,
        sheet: sheet.name,
        line: row.line,
        outcome: result.outcome,
        display: result.display,
        cells: isCommitted ? {} : cells,
        corrected: row.corrections !== undefined,
        problems: result.problems,
      })
    }
  }
  ctx.audit({ operation: 'imports.listRows', county: node.county, subjectId: record.id, rows: items.length })
  return { items, total }
}
