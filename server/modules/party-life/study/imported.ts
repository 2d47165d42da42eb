/** Study hours from a spreadsheet. A row can be a total of many days, so the daily limit does not apply. */
import { type Context, put, sql, type TableRow } from '#platform'

export type ImportedHours = TableRow<'study.imported_hours'>

/** Lists these members' imported hours of all years, latest first. */
export const listImportedHours = (ctx: Context, memberIds: readonly string[]): Promise<ImportedHours[]> =>
  ctx.query(sql<ImportedHours>`select * from study.imported_hours where member_id = any(${memberIds}::uuid[]) order by counted_on desc, id`)

/** Hours count for a member's current branch, so the event goes there. */
async function recordChange(ctx: Context, type: string, rows: readonly ImportedHours[]): Promise<void> {
  const branches = await ctx.query(sql<{ county: string; id: string; path: string }>`
    select distinct county, organisation_id as id, path from members.member where id = any(${rows.map(({ memberId }) => memberId)}::uuid[])`)
  for (const branch of branches) ctx.happened(type, branch, branch.id)
}

/** Inserts or replaces rows by their ids. */
export async function putImportedHours(ctx: Context, rows: readonly ImportedHours[]): Promise<void> {
  await ctx.query(put('study.imported_hours', ['county', 'id'], rows))
  await recordChange(ctx, 'study.credits.imported', rows)
}

/** A row as an import left it, and its earlier minutes; null if the import added it. */
export type HoursUndo = Pick<ImportedHours, 'county' | 'id' | 'minutes'> & { before: number | null }

/** Reverts rows. @returns per row false if a later import has changed it */
export async function revertImportedHours(ctx: Context, rows: readonly HoursUndo[]): Promise<boolean[]> {
  const reverted: ImportedHours[] = []
  for (const { county, id, minutes, before } of rows) {
    const change = before === null ? sql`delete from study.imported_hours` : sql`update study.imported_hours set minutes = ${before}`
    reverted.push(
      ...(await ctx.query(sql<ImportedHours>`${change} where county = ${county} and id = ${id} and minutes = ${minutes} returning *`)),
    )
  }
  await recordChange(ctx, 'study.credits.importUndone', reverted)
  return rows.map(({ id }) => reverted.some((row) => row.id === id))
}
