/** The kind `dues`: each member's monthly dues and 党费交至, from a dues list or from a roster with these columns. */
import { importOpenings, type OpeningKey, undoOpenings } from '#modules/membership/dues'
import type { Context } from '#platform'
import { formatFenAsYuan } from '#rules'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { rowError } from '../spreadsheet/cells.ts'
import { duesFormat, type DuesRow } from './duesFormat.ts'
import { findRowMembers } from './memberLookup.ts'

const repeatedMember = rowError(
  'name',
  '前面已有该党员的一行，请跳过其中一行。',
  'An earlier row is about the same member. Skip one of the two.',
)

async function importDues(ctx: Context, run: ImportRun, rows: readonly DuesRow[], writes: boolean): Promise<RowResult<OpeningKey>[]> {
  const found = await findRowMembers(
    ctx,
    run,
    rows.map(({ member }) => member),
  )
  // One row may name a member by number and another by name, which the format cannot see.
  const members = found.map((member, index) => ('severity' in member || found.indexOf(member) === index ? member : repeatedMember))
  const inputs = rows.flatMap(({ values }, index) => {
    const member = members[index]
    return member === undefined || 'severity' in member ? [] : { memberId: member.id, branch: member.branch, values }
  })
  const plans = await importOpenings(ctx, run.services.secrets, inputs, writes)
  return members.map((member, index) => {
    if ('severity' in member) return { outcome: 'failed', problems: [member] }
    const { outcome = 'failed', problems = [], row } = plans.get(member.id) ?? {}
    const { category = null, base = null } = rows[index]?.values ?? {}
    const isFromRow = category !== null && category !== 'FARMER' && base !== null
    // An earlier import's amount stays hidden: only the member and the dues clerk may read it.
    const monthly = outcome === 'added' || isFromRow ? (row?.monthly ?? null) : null
    const display = { branch: member.branch.name, ...(monthly !== null && { monthly: formatFenAsYuan(monthly) }) }
    return { outcome, problems, display, ...(row && { undo: { id: row.id, memberId: row.memberId } }) }
  })
}

export const duesImport: ImportDefinition<DuesRow, OpeningKey> = {
  format: () => duesFormat,
  preview: async (ctx, run, rows) => (await importDues(ctx, run, rows, false)).map(({ undo: _undo, ...result }) => result),
  apply: (ctx, run, rows) => importDues(ctx, run, rows, true),
  undo: (ctx, _run, keys) => undoOpenings(ctx, keys),
}
