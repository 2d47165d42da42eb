/** An office's own forms (自定义表单): designs, replies, approvals and totals. */
import { replyStates } from '#contract/administration/forms'
import { caseStepsHook } from '#modules/core/cases'
import { createMovePathsProjection } from '#modules/directory/organisations'
import { formRepliesHook } from '#modules/portal/privacy'
import { lazySeed, type Module } from '#platform'
import { approvalHooks, listReturnedTasks } from './approvals.ts'
import { collectionHooks } from './collections.ts'
import { listNewFormTasks } from './newForms.ts'
import { erasePersonalReplies, listPersonalReplyFileIds, listPersonalReplyRows } from './personalReplies.ts'
import { routes } from './routes.ts'

export const forms: Module = {
  name: 'forms',
  tables: [
    { table: 'forms.form', placement: 'local', open: 'no persons; read by respondents outside their own scope' },
    { table: 'forms.version', placement: 'local', open: 'no persons' },
    {
      table: 'forms.reply',
      placement: 'local',
      values: { state: replyStates },
      sealed: [{ column: 'answers_sealed' }, { column: 'decision_sealed' }],
      open: 'ids and encrypted answers; read by senders and approvers in any of their posts',
      files: { held: ['answers_sealed'] },
    },
    { table: 'forms.reminder', placement: 'local', open: 'no persons' },
  ],
  handlers: routes,
  hooks: [
    ...collectionHooks,
    caseStepsHook.implement('form-approval', approvalHooks),
    formRepliesHook.implement({ listRows: listPersonalReplyRows, listFileIds: listPersonalReplyFileIds, erase: erasePersonalReplies }),
  ],
  projections: [createMovePathsProjection('forms', ['forms.form'])],
  tasks: async (ctx) => [...(await listReturnedTasks(ctx)), ...(await listNewFormTasks(ctx))],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
