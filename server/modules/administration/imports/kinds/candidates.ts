/** The kind `candidates`: applicants, activists and development targets, whose admission continues from their stage. */
import type { RowProblem } from '#contract/administration/imports'
import type { Words } from '#contract/vocabulary'
import { findRegisteredElsewhere, holdsMembers } from '#modules/directory/members'
import { type CandidateUndo, importCandidate, undoCandidate } from '#modules/membership/admission'
import type { Context, Node } from '#platform'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { rowError } from '../spreadsheet/cells.ts'
import { type CandidateRow, candidatesFormat } from './candidatesFormat.ts'
import { findRowMembers } from './memberLookup.ts'
import { loadDirectory } from './postsPlaces.ts'

const noBranch = rowError('branch', '请填写所在党支部。', 'Enter the branch.')
const numberTaken = rowError(
  'identityNumber',
  '该身份证号已在导入范围以外登记，或曾是党员。请核对号码；重新申请入党的，请由支部在“发展党员”中登记。',
  'This number is registered outside this import, or belongs to a former member. Check it. The branch enters a new application under “Admissions”.',
)
export const tooManyTaken = rowError(
  'identityNumber',
  '今天已有过多身份证号与其他党组织的记录重复，请核对文件后明天再导入。',
  'Too many numbers matched the records of other organisations today. Check the file and import it tomorrow.',
)

/** Finds each row's branch, and the person's record if they have one. */
async function locateRows(ctx: Context, run: ImportRun, rows: readonly CandidateRow[]) {
  const directory = await loadDirectory(ctx, run.node)
  const found = await findRowMembers(
    ctx,
    run,
    rows.map(({ person }) => person),
  )
  const isNew = found.map((member) => 'severity' in member && member.field === 'identityNumber')
  const newNumbers = rows.filter((_, index) => isNew[index]).map(({ person }) => person.identityNumber)
  const taken = await findRegisteredElsewhere(ctx, run.services.secrets, newNumbers)
  const ownBranch = holdsMembers(run.node.kind) ? run.node : noBranch
  return rows.map((row, index): { row: CandidateRow; branch: Node; memberId: string | undefined } | RowProblem => {
    const member = isNew[index] ? undefined : found[index]
    if (member !== undefined && 'severity' in member) return member
    if (member === undefined && taken === undefined) return tooManyTaken
    if (taken?.has(row.person.identityNumber)) return numberTaken
    const branch =
      row.branch === undefined ? (member?.branch ?? ownBranch) : directory.find(row.branch, 'branch', ({ kind }) => holdsMembers(kind))
    return 'severity' in branch ? branch : { row, branch, memberId: member?.id }
  })
}

async function importRows(
  ctx: Context,
  run: ImportRun,
  rows: readonly CandidateRow[],
  writes: boolean,
): Promise<RowResult<CandidateUndo>[]> {
  const results: RowResult<CandidateUndo>[] = []
  for (const located of await locateRows(ctx, run, rows)) {
    if ('severity' in located) results.push({ outcome: 'failed', problems: [located] })
    else results.push({ ...(await importCandidate(ctx, run.services, located, writes)), display: { branch: located.branch.name } })
  }
  return results
}

export const candidatesImport: ImportDefinition<CandidateRow, CandidateUndo> = {
  format: () => candidatesFormat,
  preview: async (ctx, run, rows) => (await importRows(ctx, run, rows, false)).map(({ undo: _undo, ...result }) => result),
  apply: (ctx, run, rows) => importRows(ctx, run, rows, true),
  async undo(ctx, run, rows) {
    const reasons: (Words | null)[] = []
    for (const row of rows) reasons.push(await undoCandidate(ctx, run.services, row))
    return reasons
  },
}
