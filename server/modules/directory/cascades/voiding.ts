/** Takes back what a change of the tree did to the records of all modules, when its document is voided. */
import { findPlaces } from '#modules/directory/agencies'
import { type Context, previewUndo, type RecordedNodeChange, sql, undoChange, type UndoPreview } from '#platform'

/** Reads a document as the rules saw it. @returns undefined for a kind whose rules need no undo */
async function findChange(ctx: Context, id: string): Promise<RecordedNodeChange | undefined> {
  const document = await ctx.find(sql<
    Pick<RecordedNodeChange, 'kind' | 'on'> & Record<'fromId' | 'intoId', string> & { formerParentPath: string | null }
  >`
    select k.kind, c.effective_on as on, o.id as from_id, coalesce(c.other_id, o.parent_id) as into_id,
      (select path from organisations.organisation where id = (c.replaced ->> 'parentId')::uuid) as former_parent_path
    from organisations.change c join organisations.organisation o on o.id = c.organisation_id
    join (values ('MERGE', 'merged'), ('SPLIT', 'split'), ('MOVE', 'moved'), ('DISSOLVE', 'dissolved')) k (document, kind) on k.document = c.content ->> 'kind'
    where c.id = ${id}`)
  if (document === undefined) return undefined
  const [[from], [into]] = [await findPlaces(ctx, [document.fromId]), await findPlaces(ctx, [document.intoId])]
  return from && into && { id, kind: document.kind, on: document.on, from, into, details: { formerParentPath: document.formerParentPath } }
}

/** Says what voiding a document does to other records, and which of them prevent it. */
export async function previewVoiding(ctx: Context, changeId: string): Promise<UndoPreview> {
  const change = await findChange(ctx, changeId)
  return change === undefined ? { effects: [], blockers: [] } : previewUndo(ctx, change)
}

/** Undoes the rules of a voided document, then has the figures of both organisations recomputed. */
export async function applyVoiding(ctx: Context, changeId: string): Promise<void> {
  const change = await findChange(ctx, changeId)
  // The event of the move back applies the rules of a move.
  if (change === undefined || change.kind === 'moved') return
  await undoChange(ctx, change)
  for (const { id, county, path } of [change.from, change.into])
    ctx.emit({ type: 'organisations.organisation.restored', county, nodeId: id, path, subjectId: id })
}
