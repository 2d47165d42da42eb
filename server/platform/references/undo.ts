/** Undoes what the declared references did for a merger, split or dissolution that is voided, and previews that. */
import type { Context } from '../db/context.ts'
import { restoreChangedRows } from './changedRows.ts'
import { describeConsequences, listConsequences, markConsequencesUndone } from './consequences.ts'
import type { RecordedNodeChange, UndoPreview } from './declarations.ts'
import { consequenceKindOf, listRules, undoRuleOf } from './runner.ts'

/** Lists the rules of a change, each with the rows that it recorded. */
async function listRecorded(ctx: Context, change: RecordedNodeChange) {
  const consequences = await listConsequences(ctx, change.id, '-infinity', null)
  const byKind = Map.groupBy(consequences, ({ kind }) => kind)
  const rules = listRules(ctx, change.kind).map((target) => ({
    table: target.table,
    undo: undoRuleOf(target.rule),
    rows: byKind.get(consequenceKindOf(target)) ?? [],
  }))
  return { consequences, rules }
}

/** Says what an undo does to the records of all modules, and which of them prevent it. The caller must see both nodes. */
export async function previewUndo(ctx: Context, change: RecordedNodeChange): Promise<UndoPreview> {
  const { consequences, rules } = await listRecorded(ctx, change)
  const result: UndoPreview = { effects: [], blockers: [] }
  for (const { undo, rows } of rules) {
    const { effects = [], blockers = [] } = (await undo.preview?.(ctx, change, rows)) ?? {}
    result.effects.push(...effects, ...(undo.policy === 'keep' && undo.warning !== undefined && rows.length > 0 ? [undo.warning] : []))
    result.blockers.push(...blockers)
  }
  result.effects.push(...describeConsequences(ctx, consequences, 'officer'))
  return result
}

/** Undoes the rules of a change whose node is back in the tree. Idempotent. It needs the role of jobs. */
export async function undoChange(ctx: Context, change: RecordedNodeChange): Promise<void> {
  const { consequences, rules } = await listRecorded(ctx, change)
  for (const { table, undo, rows } of rules) {
    if (undo.policy === 'restore') await restoreChangedRows(ctx, table, rows)
    if (undo.policy !== 'keep') await undo.run?.(ctx, change, rows)
  }
  await markConsequencesUndone(
    ctx,
    consequences.map(({ id }) => id),
  )
}
