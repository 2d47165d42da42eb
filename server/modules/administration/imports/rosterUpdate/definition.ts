/** The kind `roster-update`: compares a newer roster with the records, and applies the selected changes after one approval. */
import { submitPostBatch } from '#modules/portal/identity'
import type { ImportDefinition } from '../definition.ts'
import { applyAbsences, applyRows, undoRows, type UpdateUndo } from './apply.ts'
import { approveChanges } from './approval.ts'
import { compareFile } from './compare.ts'
import { loadComparison } from './comparison.ts'
import { updateFormat, type UpdateRow } from './format.ts'
import { previewRows } from './preview.ts'

export const rosterUpdateImport: ImportDefinition<UpdateRow, UpdateUndo> = {
  format: () => updateFormat,
  // The comparison holds a finding for every row in memory.
  maxRows: 80_000,
  preview: previewRows,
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
