/** Imports the cases that an office closed before it used the platform. */
import { cut } from '#contract/characters'
import { isAgency } from '#contract/roles'
import { type Context, DomainError } from '#platform'
import type { PastCaseRow } from '#procedures/services'
import { putPastCases, undoPastSheet } from '#modules/public-services/services'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { toProblem, pastCasesFormat } from './pastCasesFormat.ts'

const outcomes = { added: 'added', same: 'unchanged', wrong: 'failed' } as const

async function putRows(ctx: Context, run: ImportRun, values: readonly PastCaseRow[], trial: boolean): Promise<RowResult<never>[]> {
  const rows = values.map((answers, line) => ({ line, answers }))
  const verdicts = await putPastCases(ctx, run.services, run.node, run.id, { trial, name: cut(run.fileName, 100), rows })
  return verdicts.map(({ verdict, faults }) => ({ outcome: outcomes[verdict], problems: faults.map(toProblem) }))
}

/** Past cases cannot be changed, so an undo deletes all of them and needs only their number. */
export const pastCasesImport: ImportDefinition<PastCaseRow, true> = {
  format: () => pastCasesFormat,
  authorize(ctx, { node }) {
    // As in the operation `services.putPastCases`: a head keeps the files of their own office only.
    if (!isAgency(node) || node.id !== ctx.post.node.id) throw new DomainError('NOT_ALLOWED')
  },
  preview: (ctx, run, values) => putRows(ctx, run, values, true),
  apply: async (ctx, run, values) =>
    (await putRows(ctx, run, values, false)).map((result): RowResult<true> =>
      result.outcome === 'added' ? { ...result, undo: true } : result,
    ),
  async undo(ctx, { id, node }, rows) {
    await undoPastSheet(ctx, node, id, rows.length)
    return rows.map(() => null)
  },
}
