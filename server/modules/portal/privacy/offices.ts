/** Chooses the organisation that answers a privacy request, and chooses again when the member or their branch has moved. */
import { rolesWith } from '#contract/roles'
import { findNode, getTopOrganisation } from '#modules/directory/organisations'
import {
  type Context,
  listPostHolders,
  type Node,
  nodeReference,
  personReference,
  type RawBuilder,
  type References,
  Scope,
  sql,
  isUsablePostSql,
} from '#platform'

/**
 * A member's correction goes to the nearest organisation with another handler, which keeps the record. All else goes to the top.
 * @param branch the member's branch, for a correction
 */
export async function chooseOffice(ctx: Context, accountId: string, branch: Node | undefined): Promise<Node> {
  let node = branch
  while (node !== undefined && node.parentId !== null) {
    if ((await listPostHolders(ctx, node.id, rolesWith('handle:privacy'))).some((id) => id !== accountId)) return node
    node = await findNode(ctx, node.parentId)
  }
  return getTopOrganisation(ctx)
}

/** SQL: the open corrections `r` of current members, with their account `a` and branch `branch`. */
const memberRequests = sql`privacy.request r join platform.account a on a.id = r.account_id
  join platform.post p on p.account_id = a.id and p.role = 'MEMBER' and ${isUsablePostSql} join organisations.organisation branch on branch.id = p.node_id
  where r.state = 'OPEN' and r.kind = 'CORRECT'`

/** Reroutes the corrections whose office is no longer the member's branch or above it. Deadlines stay. */
async function rerouteRequests(ctx: Context, condition: RawBuilder<unknown>): Promise<void> {
  const requests = await ctx.query(sql<{ id: string; accountId: string; branchId: string }>`
    select r.id, r.account_id, branch.id as branch_id from ${memberRequests} and ${condition}
      and not starts_with(branch.path, (select path from organisations.organisation where id = r.node_id))`)
  for (const { id, accountId, branchId } of requests) {
    const office = await chooseOffice(ctx, accountId, await findNode(ctx, branchId))
    await ctx.query(sql`update privacy.request set node_id = ${office.id} where id = ${id} and state = 'OPEN'`)
  }
}

export const requestReferences: References = {
  node_id: nodeReference(
    {
      on: ['merged', 'dissolved'],
      policy: 'follow',
      isLive: () => sql`t.state = 'OPEN'`,
      what: { zh: '项个人信息申请', en: 'privacy requests' },
    },
    { on: ['moved'], policy: 'follow', run: (ctx, { from }) => rerouteRequests(ctx, new Scope(from.path).covers(sql`branch.path`)) },
  ),
  account_id: personReference({
    on: 'left',
    policy: 'follow',
    run: (ctx, { subjectIds }) => rerouteRequests(ctx, sql`a.subject_id = any(${subjectIds}::uuid[])`),
  }),
}
