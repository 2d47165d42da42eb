/** Gives an open approval to the offices that would get it today, after its sender has moved or merged, and withdraws that of a dissolved one. */
import { randomUUID } from 'node:crypto'
import { applyAutomaticStep, handOverCase, readCaseDetail } from '#modules/core/cases'
import { findPlaces } from '#modules/directory/agencies'
import { findMergerSuccessor } from '#modules/directory/organisations'
import {
  addJob,
  type Context,
  type NodeChange,
  type Job,
  nodeReference,
  type Reference,
  type Services,
  sql,
  Scope,
  type Node,
  type RawBuilder,
} from '#platform'
import { resolveApprovers, toRoute } from './approvals.ts'
import { loadForm, selectReplies } from './storage.ts'
import { getReleasedVersion } from './validateReply.ts'
import { moveCase } from './moveCase.ts'

const isOpen = sql<boolean>`t.state in ('PENDING', 'RETURNED')`

const hasOpenApproval = sql<boolean>`${isOpen} and exists (select from cases.case k where k.id = t.id)`

/** SQL: the ids of the matching organisations, and of all that were merged into them. */
const selectWithPredecessors = (condition: RawBuilder<unknown>): RawBuilder<{ id: string }> => sql`
  with recursive line (id) as (select id from organisations.organisation where ${condition}
    union select c.organisation_id from organisations.change c join line on c.other_id = line.id and c.kind = 'MERGE')
  table line`

/** A former approver loses access. If a later level changes, the approval starts again; a returned one does so when it is resubmitted. */
export const rerouteApproval = (outer: Context, services: Services, id: string): Promise<void> =>
  outer.as({ ...outer.caller, record: id }, async (ctx) => {
    const read = () => readCaseDetail(ctx, services, sql`k.id = ${id}`, true)
    const { formId, version, senderNodeId } = await ctx.get(selectReplies(sql`r.id = ${id}`))
    const form = await loadForm(ctx, sql`f.id = ${formId}`)
    const [{ design }, [owner]] = [getReleasedVersion(form, version), await findPlaces(ctx, [form.nodeId])]
    if (design.approvals.length === 0 || owner === undefined || senderNodeId === null) return
    const detail = await read()
    const approvers = await resolveApprovers(ctx, design, owner, (await findMergerSuccessor(ctx, senderNodeId))?.id ?? senderNodeId)
    const [first = owner, ...later] = approvers
    const [formerFirstId, ...formerLaterIds] = [...detail.offices.values()].map((office) => office.id)
    const removedIds = formerLaterIds.filter((each) => !approvers.some((approver) => approver.id === each))
    for (const former of await findPlaces(ctx, [formerFirstId ?? first.id, ...removedIds]))
      if (former.id !== first.id) await handOverCase(ctx, detail, former, first)
    if (later.map((office) => office.id).join() !== formerLaterIds.join())
      await applyAutomaticStep(ctx, services, await read(), 'reroute', randomUUID(), toRoute(approvers))
  })

/** The case is encrypted, so a job does the work. */
async function queueRerouting(ctx: Context, { from }: NodeChange): Promise<void> {
  const open = await ctx.query(sql<{ id: string }>`
    select id from forms.reply t where ${isOpen} and sender_node_id in (${selectWithPredecessors(new Scope(from.path).covers(sql`path`))})`)
  for (const { id } of open) await addJob(ctx, 'forms.rerouteApproval', { id })
}

export const senderNodeReference: Reference = nodeReference({
  on: ['moved', 'merged'],
  policy: 'follow',
  isLive: () => isOpen,
  run: queueRerouting,
  undo: { policy: 'custom', run: queueRerouting },
})

/** SQL: reply `t` is this organisation's, or it took the reply over in a merger. */
const isSentBy = ({ id }: Node): RawBuilder<boolean> => sql`t.sender_id in (${selectWithPredecessors(sql`id = ${id}`)})`

export const senderReference: Reference = {
  ...nodeReference(
    {
      on: ['merged'],
      policy: 'history',
      isLive: () => sql`t.state not in ('WITHDRAWN', 'REJECTED')`,
      what: { zh: '份填写记录', en: 'form replies' },
    },
    {
      on: ['dissolved'],
      policy: 'end',
      isLive: () => hasOpenApproval,
      what: { zh: '份未办结的请示或申请', en: 'open requests' },
      undo: {
        policy: 'keep',
        warning: { zh: '因此撤回的请示或申请不恢复，请重新提交。', en: 'The requests that it withdrew stay withdrawn. Submit them again.' },
      },
      async run(ctx, { from }) {
        const open = await ctx.query(sql<{ id: string }>`select id from forms.reply t where ${isSentBy(from)} and ${hasOpenApproval}`)
        for (const { id } of open) await addJob(ctx, 'forms.withdrawApproval', { id })
      },
    },
  ),
  pointsAt: isSentBy,
}

export const withdrawApprovalJob = (services: Services): Job => ({
  name: 'forms.withdrawApproval',
  work: (ctx, { id }) => moveCase(ctx, services, String(id), 'withdraw'),
})

export const rerouteApprovalJob = (services: Services): Job => ({
  name: 'forms.rerouteApproval',
  async work(ctx, { id }) {
    const reply = await ctx.find(sql`select from forms.reply t where id = ${id} and ${isOpen}`)
    if (reply !== undefined) await rerouteApproval(ctx, services, String(id))
  },
})
