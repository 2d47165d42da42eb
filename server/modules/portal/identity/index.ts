/** The API for sign-in, posts, sessions, notifications and files. The underlying mechanisms are in server/platform. */
import { postBatchStates, postProposalStates } from '#contract/portal/postBatches'
import { assignPostsHook } from '#modules/directory/organisations'
import { staffedWorkflowsHook } from '#modules/core/staffing'
import {
  lazySeed,
  missingApproverHook,
  type Module,
  nodeHandledBy,
  nodeHistory,
  personHandledBy,
  personHistory,
  staysOnMerge,
} from '#platform'
import { registerOperationLabels } from './auditActions.ts'
import { approvalRoutes, approvalNotificationsProjection, approvalStaffing, findMissingApprover } from './approvals.ts'
import { auditRoutes } from './auditRoutes.ts'
import { approvalTasks, batchStaffing } from './batches/approvers.ts'
import { batchRoutes } from './batches/routes.ts'
import { smsJob } from './batches/sms.ts'
import { endedPostsHook, listRegrantTasks } from './endedByMistake.ts'
import { fileRoutes } from './files.ts'
import { postRoutes } from './currentPosts.ts'
import { handOverRoutes } from './handOver.ts'
import { listExpiryTasks } from './lastApprover.ts'
import { inboxRoutes } from './inbox.ts'
import { syncPostsWithOffices, gettingStartedProjection } from './offices.ts'
import { routes } from './routes.ts'
import { staffAccountRoutes } from './staff/accounts.ts'
import { disuseJob } from './staff/disuse.ts'
import { factorRoutes } from './staff/factorRoutes.ts'
import { phoneKeyRoutes } from './staff/phoneKeyRoutes.ts'
import { listSignInPolicyTasks, signInPolicyRoutes } from './staff/policy.ts'
import { seed, seedHistory } from './demo/seed.ts'
import { postHolderReference } from './deceasedHolders.ts'
import { approvalReferences, recheckApprovalsJob } from './lapsedApprovals.ts'

export { registerAuditActions } from './auditActions.ts'
export { type AuditedApprovalHooks, auditedApprovalsHook } from './approvals.ts'
export { parseDemoUsers } from './demo/data.ts'
export { findDemoPercent, findOldDemoDay } from './demo/progress.ts'
export { addDemoUsers } from './demo/seed.ts'
export type { PostProposal, ProposalResult } from './batches/check.ts'
export { addPostProposals, checkPostProposals, submitPostBatch } from './batches/propose.ts'
export { createAccountForPhone } from './phoneNumbers.ts'
export { replaceOfficeHolder } from './officeHolders.ts'
export { startSession } from './routes.ts'
export { displayNameHook } from './staff/displayName.ts'
export { listUnusedAccounts } from './staff/disuse.ts'
export { findPasswordOwner } from './staff/passwords.ts'
export { countPhoneKeys, isInPhoneKeyTier, mayBindPhoneKey } from './staff/phoneKeyOffer.ts'
export { preparePhoneKey } from './staff/newPhoneKey.ts'
export { bindPhoneKey, startPhoneKeySession } from './staff/phoneKeyRoutes.ts'
export { getSignInPolicyStatus } from './staff/policy.ts'
export { assertNotSuspended, auditAccountChange, auditFailedSignIn, auditThrottledSignIn } from './staff/signIn.ts'
export { postHandOverHook } from './handOver.ts'
export { findSeparationError, roleNameAt } from './posts.ts'
export { withdrawPostProposals } from './batches/withdraw.ts'

export const identity: Module = {
  name: 'identity',
  tables: [
    {
      table: 'identity.demo_person',
      placement: 'reference',
      values: { face: ['mobile', 'console', 'screen'] },
      open: 'invented people, shown on the sign-in page',
    },
    { table: 'identity.demo_history', placement: 'reference', open: 'module names only' },
    {
      table: 'identity.post_batch',
      placement: 'local',
      values: { state: postBatchStates },
      references: { node_id: nodeHistory, proposer_id: personHistory, decider_id: personHistory },
    },
    {
      table: 'identity.post_proposal',
      placement: 'local',
      values: { state: postProposalStates },
      sealed: [{ column: 'phone_sealed', hash: { column: 'phone_hash', kind: 'phone' } }],
      references: {
        node_id: nodeHandledBy('checked again on approval'),
        member_id: staysOnMerge(personHandledBy('checked again on approval'), 'a merge never moves a post or a sign-in'),
        account_id: personHandledBy('checked again on approval'),
      },
    },
  ],
  references: [
    { table: 'platform.post', references: { account_id: postHolderReference } },
    { table: 'platform.agreement', references: approvalReferences },
  ],
  handlers(services) {
    registerOperationLabels(services.operations)
    return [
      routes,
      postRoutes,
      handOverRoutes,
      batchRoutes,
      approvalRoutes,
      inboxRoutes,
      fileRoutes,
      auditRoutes,
      factorRoutes,
      phoneKeyRoutes,
      signInPolicyRoutes,
      staffAccountRoutes,
    ].flatMap((part) => part(services))
  },
  hooks: [
    assignPostsHook.implement(syncPostsWithOffices),
    missingApproverHook.implement(findMissingApprover),
    endedPostsHook,
    ...[approvalStaffing, batchStaffing].map((workflow) => staffedWorkflowsHook.implement(workflow.source, workflow)),
  ],
  projections: [approvalNotificationsProjection, gettingStartedProjection],
  tasks: async (ctx, keys) => [
    ...(await approvalTasks(ctx, keys)),
    ...(await listExpiryTasks(ctx, keys)),
    ...(await listRegrantTasks(ctx, keys)),
    ...(await listSignInPolicyTasks(ctx, keys)),
  ],
  jobs: (services) => [smsJob(services), disuseJob(services), recheckApprovalsJob(services)],
  seed,
  seedPart: lazySeed(async () => (await import('./demo/countyOfficers.ts')).seedPart),
  seedHistory,
}

export * from './deprecated.ts'
