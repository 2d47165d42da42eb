/** Cascades: carries the moves, mergers and ends of organisations and agencies to the records that point at them. */
import { openWorkHook, undoPreviewHook } from '#modules/directory/organisations'
import { type Module, nodeHandledBy, pastPath } from '#platform'
import { closingWorkHook } from '#modules/directory/agencies'
import { applyAgainJob, changesProjection } from './changes.ts'
import { describeReferences } from './preview.ts'
import { previewVoiding } from './voiding.ts'

export const cascades: Module = {
  name: 'cascades',
  tables: [
    {
      table: 'cascades.pending',
      placement: 'local',
      open: 'no persons',
      references: { node_id: nodeHandledBy('names the change itself'), old_path: pastPath('names the change itself') },
    },
  ],
  hooks: [
    openWorkHook.implement('cascades', (ctx, { id }, isMerged) => describeReferences(ctx, id, isMerged ? 'merged' : 'dissolved')),
    closingWorkHook.implement((ctx, id) => describeReferences(ctx, id, 'closed')),
    undoPreviewHook.implement(previewVoiding),
  ],
  projections: [changesProjection],
  jobs: () => [applyAgainJob],
}
