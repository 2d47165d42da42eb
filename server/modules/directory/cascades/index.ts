/** Cascades: carries the moves, mergers and ends of organisations and agencies to the records that point at them. */
import { openWorkHook } from '#modules/directory/organisations'
import { type Module, nodeHandledBy, pastPath } from '#platform'
import { applyAgainJob, changesProjection } from './changes.ts'
import { describeReferences } from './preview.ts'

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
  hooks: [openWorkHook.implement('cascades', describeReferences)],
  projections: [changesProjection],
  jobs: () => [applyAgainJob],
}
