/** The kind `roster-update`: compares a newer roster with the records, and applies the selected changes after one approval. */
import { submitPostBatch } from '#modules/portal/identity'
import type { Context } from '#platform'
import { dayOf } from '#rules'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { importPlanned, planRows } from '../kinds/roster.ts'
import { applyAbsences, applyRows, undoRows, type UpdateUndo } from './apply.ts'
import { approveChanges } from './approval.ts'
import { compareFile } from './compare.ts'
import { type Change, loadComparison, rowKeyOf } from './comparison.ts'
import { findDifferences } from './findings.ts'
import { updateFormat, type UpdateRow } from './format.ts'

/** The fields that a change sets. The plain import's warning that it leaves them alone does not apply. */
const fieldsOfKind: Partial<Record<Change['kind'], string[]>> = {
  NEWCOMER: ['stage', 'joinedOn', 'membership'],
  FULL: ['stage', 'fullMemberOn'],
  MOVE: ['branch', 'partyPost'],
  DEPARTURE: ['stage', 'membership'],
}

async function preview(ctx: Context, run: ImportRun, values: readonly UpdateRow[]): Promise<RowResult<never>[]> {
  const today = dayOf(ctx.now)
  const batch = await planRows(
    ctx,
    run,
    values.map(({ row }) => row),
    false,
  )
  const results = await importPlanned(ctx, run, batch, { writes: false, isUpdate: true })
  return results.map(({ outcome, problems, display = {} }, index) => {
    const [value, planned] = [values[index], batch.planned[index]]
    const finding = value && planned && findDifferences(rowKeyOf(run.id, value), value, planned, batch.directory, today)
    const changes = finding?.changes ?? []
    const branch = planned?.entry.branch
    if (branch && 'severity' in branch) return { outcome: 'failed', problems: [branch] }
    if (outcome === 'added') return { outcome: changes.length > 0 ? outcome : 'unchanged', problems, display, finding }
    const covered = new Set(changes.flatMap(({ kind }) => fieldsOfKind[kind] ?? []))
    return {
      outcome: changes.length > 0 ? 'changed' : outcome,
      problems: problems.filter(({ field }) => !covered.has(field ?? '')),
      display: Object.fromEntries(Object.entries(display).filter(([field]) => !covered.has(field))),
      finding,
    }
  })
}

export const rosterUpdateImport: ImportDefinition<UpdateRow, UpdateUndo> = {
  format: () => updateFormat,
  // The comparison holds a finding for every row in memory.
  maxRows: 80_000,
  preview,
  comparison: { compare: compareFile, approve: approveChanges, applyRemaining: applyAbsences },
  apply: applyRows,
  async finish(ctx, run) {
    const posts = await submitPostBatch(ctx, run.id)
    const failed = (await loadComparison(ctx, run.services, run.id)).changes.filter(({ outcome }) => outcome === 'failed').length
    if (failed === 0) return posts
    const zh = `${failed}项人员变动未能办理，请按下表的原因处理后重新上传。${posts?.message.zh ?? ''}`
    const en = `Failed changes: ${failed}. Fix the causes listed below and upload the file again. ${posts?.message.en ?? ''}`.trim()
    return { ...posts, message: { zh, en } }
  },
  undo: undoRows,
}
