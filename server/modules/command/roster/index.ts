/** Duty roster 值班表: who is on duty, the calendar and its gaps, rotations, and the open items of a hand-over. */
import * as contract from '#contract/command/roster'
import { caseStepsHook } from '#modules/core/cases'
import { registerToKeep, removeEntry, versionsWrittenHook } from '#modules/directory/registers'
import { done, handle, type Module, postHolder } from '#platform'
import { followChangesJob, queueShiftChanges } from './changes.ts'
import { extendDemoRosters, seed, seedHistory } from './demo/seed.ts'
import { gapTasks } from './gaps.ts'
import { handoverHooks, listHandoverItems } from './handover.ts'
import { getCurrentDuty, getRoster } from './read.ts'
import { applyRotation } from './rotation.ts'
import { putShift, swapHooks } from './write.ts'

export { handoverItemsHook } from './handover.ts'
export { findOnDuty, findStaffedShifts } from './onDuty.ts'

export const roster: Module = {
  name: 'roster',
  tables: [
    {
      table: 'roster.assignee',
      placement: 'local',
      values: { duty: ['who', 'deputy', 'leader'] },
      open: 'work details only; dispatch reads the shifts of other units',
      references: { account_id: postHolder },
    },
  ],
  handlers: (services) => [
    handle(contract.getRoster, (ctx, { node, query }) => getRoster(ctx, node, query.month)),
    handle(contract.getCurrentDuty, (ctx, { node }) => getCurrentDuty(ctx, node)),
    handle(contract.putShift, (ctx, { node, params, body }) => done(putShift(ctx, services, node, params.shiftId, body))),
    handle(contract.deleteShift, (ctx, { node, params }) =>
      done(removeEntry(ctx, services, node, registerToKeep(ctx, node, 'shifts'), params.shiftId)),
    ),
    handle(contract.putRotation, async (ctx, { node, params, body }) => ({
      shifts: await applyRotation(ctx, services, node, params.batchId, body),
    })),
    handle(contract.listHandoverItems, async (ctx) => ({ items: await listHandoverItems(ctx, ctx.post.node) })),
  ],
  hooks: [
    caseStepsHook.implement('handover', handoverHooks),
    caseStepsHook.implement('shift-swap', swapHooks),
    versionsWrittenHook.implement('shifts', queueShiftChanges),
  ],
  tasks: gapTasks,
  jobs: (services) => [followChangesJob(services), ...(services.demo ? [extendDemoRosters(services)] : [])],
  seed,
  seedHistory,
}
