/** Starts an import from a table that the server has built from other files. Its columns are known, so the user skips the mapping. */
import { csvDialects, toCsv } from '#contract/csv'
import type { RunInTransaction, Services } from '#platform'
import { putMapping } from './mapping.ts'
import { openOwnImport } from './records.ts'
import { upload } from './upload.ts'

/**
 * Uploads the rows and starts their check.
 * @param rows the headings of the kind's fields, then the data
 * @throws DomainError as `upload` does
 */
export async function uploadGeneratedTable(
  within: RunInTransaction,
  services: Services,
  request: Parameters<typeof upload>[2],
  rows: readonly (readonly string[])[],
): Promise<void> {
  const csv = toCsv(rows, csvDialects.verbatim)
  const { id, state } = await upload(within, services, request, Buffer.from(csv), 'lrmx.csv')
  if (state !== 'MAPPING') return
  const proposed = await within((ctx) => openOwnImport(ctx, services, id))
  const sheets = proposed.sheets.map(({ columns }) => ({ used: true, fields: columns.map(({ field }) => field) }))
  await putMapping(within, services, id, { sheets, acknowledgeUnused: true })
}
