/** A case holds the attachments of all its entries, also those that a correction replaced. */
import { type Context, isId, type RawBuilder, type Services, sql, type RecordFiles } from '#platform'
import { getAttachedFiles } from '#procedures'
import { decryptCaseKey } from './answers.ts'
import { decryptTimelineRow, type EntryRow, timelineRows } from './packed.ts'

/** Lists the attachments of these entries of a case. */
export const toCaseFiles = (caseId: string, rows: readonly Pick<EntryRow, 'answers'>[]): RecordFiles => ({
  recordId: caseId,
  fileIds: rows.flatMap(({ answers }) => getAttachedFiles(answers).map(({ fileId }) => fileId)).filter(isId),
})

/** Decrypts cases, packed or not, to list their attachments. @param condition SQL condition on `cases.case` */
export async function readCaseFiles(ctx: Context, keys: Pick<Services, 'secrets'>, condition: RawBuilder<unknown>): Promise<RecordFiles[]> {
  const rows = await ctx.query(sql<{ caseId: string; keySealed: Buffer; id: string; step: string; sealed: Buffer | null }>`
    select k.id as case_id, k.key_sealed, e.id, e.step, e.answers as sealed
    from (select county, id, key_sealed from cases.case where ${condition} and key_sealed is not null) k
    cross join lateral (select * from ${timelineRows} e where e.county = k.county and e.case_id = k.id offset 0) e`)
  return [...Map.groupBy(rows, ({ caseId }) => caseId)].map(([caseId, own]) => {
    const key = decryptCaseKey(keys, own[0]?.keySealed ?? null)
    return toCaseFiles(
      caseId,
      own.flatMap((row) => decryptTimelineRow(key, row)),
    )
  })
}
