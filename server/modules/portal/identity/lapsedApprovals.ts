/** Ends the requests for approval that need an organisation or agency which has ended. Others, such as an export, can still be decided. */
import { closeAgency } from '#contract/directory/agencies'
import { putChange } from '#contract/directory/organisations'
import { grantPost } from '#contract/portal/posts'
import { nodeReference, type Reference, rejectApprovals, sql } from '#platform'

const isLapsing = sql<boolean>`t.state = 'ASKED' and t.operation = any(${[putChange.id, closeAgency.id, grantPost.id]}::text[])`

export const approvalNodeReference: Reference = nodeReference({
  on: ['merged', 'dissolved', 'closed'],
  policy: 'end',
  isLive: () => isLapsing,
  run: (ctx, { from }) => rejectApprovals(ctx, sql`t.node_id = ${from.id} and ${isLapsing}`, `${from.name}已合并或撤销，申请自动终止。`),
})
