/** An office's own forms (自定义表单): designs, replies, approvals and totals. */
import { replyStates } from '#contract/administration/forms'
import { caseStepsHook } from '#modules/core/cases'
import { formRepliesHook } from '#modules/portal/privacy'
import { lazySeed, type Module, nodeHistory, nodeReference, sql, personHandledBy } from '#platform'
import { approvalHooks, listReturnedTasks } from './approvals.ts'
import { collectionHooks } from './collections.ts'
import { listNewFormTasks } from './newForms.ts'
import {
  erasePersonalReplies,
  listPersonalReplyFileIds,
  listPersonalReplyIds,
  listPersonalReplyRows,
  replyExistsSql,
} from './personalReplies.ts'
import { routes } from './routes.ts'
import { rerouteApprovalJob, senderNodeReference, withdrawApprovalJob, senderReference } from './reroute.ts'

export const forms: Module = {
  name: 'forms',
  tables: [
    {
      table: 'forms.form',
      placement: 'local',
      open: 'no persons; read by respondents outside their own scope',
      references: {
        node_id: nodeReference({
          on: ['merged', 'closed'],
          policy: 'follow',
          path: 'path',
          // The successor has another audience, so it decides whether to reopen the form.
          set: sql`closed_at = coalesce(closed_at, case when live_version is not null then platform.now() end)`,
          isLive: () => sql`t.design ->> 'audience' <> 'COLLECTION'`,
          what: { zh: '份表单（停止填写）', en: 'forms, which close' },
        }),
      },
    },
    { table: 'forms.version', placement: 'local', open: 'no persons' },
    {
      table: 'forms.reply',
      placement: 'local',
      values: { state: replyStates },
      sealed: [{ column: 'answers_sealed' }, { column: 'decision_sealed' }],
      open: 'ids and encrypted answers; read by senders and approvers in any of their posts',
      files: { held: ['answers_sealed'] },
      references: {
        sender_id: senderReference,
        sender_node_id: senderNodeReference,
        account_id: personHandledBy('the module erases a reply with its files and approval'),
      },
    },
    { table: 'forms.reminder', placement: 'local', open: 'no persons', references: { unit_id: nodeHistory } },
  ],
  handlers: routes,
  jobs: (services) => [rerouteApprovalJob(services), withdrawApprovalJob(services)],
  hooks: [
    ...collectionHooks,
    caseStepsHook.implement('form-approval', approvalHooks),
    formRepliesHook.implement({
      listIds: listPersonalReplyIds,
      existsSql: replyExistsSql,
      listRows: listPersonalReplyRows,
      listFileIds: listPersonalReplyFileIds,
      erase: erasePersonalReplies,
    }),
  ],
  tasks: async (ctx) => [...(await listReturnedTasks(ctx)), ...(await listNewFormTasks(ctx))],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
