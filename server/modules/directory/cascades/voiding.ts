/** Takes back what a merger, split or dissolution did to the records of all modules, when its document is voided. */
import { findPlaces } from '#modules/directory/agencies'
import { type Context, previewUndo, type RecordedNodeChange, sql, undoChange, type UndoPreview } from '#platform'

/** Reads a document as the rules saw it. @returns undefined for a kind whose rules need no undo */
async function findChange(ctx: Context, id: string): Promise<RecordedNodeChange | undefined> {
  const document = await ctx.find(sql<Pick<RecordedNodeChange, 'kind' | 'on'> & Record<'fromId' | 'intoId', string>>`
    select k.kind, c.effective_on as on, o.id as from_id, coalesce(c.other_id, o.parent_id) as into_id
    from organisations.change c join organisations.organisation o on o.id = c.organisation_id
    join (values ('MERGE', 'merged'), ('SPLIT', 'split'), ('DISSOLVE', 'dissolved')) k (document, kind) on k.document = c.content ->> 'kind'
    where c.id = ${id}`)
  if (document === undefined) return undefined
  const [[from], [into]] = [await findPlaces(ctx, [document.fromId]), await findPlaces(ctx, [document.intoId])]
  return from && into && { id, kind: document.kind, on: document.on, from, into, details: {} }
}

/** Says what voiding a document does to other records, and which of them prevent it. */
export async function previewVoiding(ctx: Context, changeId: string): Promise<UndoPreview> {
  const change = await findChange(ctx, changeId)
  return change === undefined ? { effects: [], blockers: [] } : previewUndo(ctx, change)
}

/** Undoes the rules of a voided document, then has the figures of both organisations recomputed. */
export async function applyVoiding(ctx: Context, changeId: string): Promise<void> {
  const change = await findChange(ctx, changeId)
  if (change === undefined) return
  await undoChange(ctx, change)
  for (const { id, county, path } of [change.from, change.into])
    ctx.emit({ type: 'organisations.organisation.restored', county, nodeId: id, path, subjectId: id })
}
