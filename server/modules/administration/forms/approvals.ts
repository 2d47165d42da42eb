/** Runs a reply's approvals as a `form-approval` case, and keeps the sender informed. */
import { randomUUID } from 'node:crypto'
import { type getReply, replyStates } from '#contract/administration/forms'
import type { ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { createCaseWithHistory, readCaseDetail, resolveOffices, type StepHooks } from '#modules/core/cases'
import { findPlaces, placeName, successorOf } from '#modules/directory/agencies'
import {
  type Context,
  DomainError,
  listPostHolders,
  type Node,
  notifyAll,
  type RawBuilder,
  type Services,
  sql,
  type Task,
  validationError,
} from '#platform'
import { type Answers, type Chosen, type FormDesign, getCaseState } from '#procedures'
import { dayOf } from '#rules'
import { findMergerSuccessor } from '#modules/directory/organisations'
import { withPeriod } from './periods.ts'
import { officerRoles, listOwnSenders, type Respondent } from './respondents.ts'
import { type Decision, describeReply, type Keys, type ReplyState, selectReplies } from './storage.ts'

/** Lists the approving offices in order, each once. @param ownId the sender's office */
export async function resolveApprovers(ctx: Context, { approvals }: FormDesign, owner: Node, ownId = owner.id): Promise<Node[]> {
  const offices = await resolveOffices(
    ctx,
    { sides: { superior: { may: 'decide:case', above: true } } },
    { areaCode: '', organisationId: ownId },
    {},
  )
  const idOf = { OWN: ownId, SUPERIOR: offices.get('superior')?.id ?? owner.id, OWNER: owner.id }
  const ids = [...new Set(approvals.map((approver) => idOf[approver]))]
  const places = await findPlaces(ctx, ids)
  return ids.flatMap((id) => places.filter((place) => place.id === id))
}

const toChosen = ({ id, name }: Node): Chosen => ({ entryId: id, name, organisationId: id })

/** The answers that tell the case its later approvers. */
export const toRoute = (approvers: readonly Node[]): Answers => {
  const [, second, third] = approvers
  return { stages: approvers.length, ...(second && { second: toChosen(second) }), ...(third && { third: toChosen(third) }) }
}

/** @throws DomainError ID_TAKEN if another case has the id of the reply */
export async function openApproval(
  ctx: Context,
  services: Services,
  { id, design, answers: replyAnswers }: { id: string; design: FormDesign; answers: Answers },
  respondent: Respondent,
): Promise<void> {
  if ((await ctx.find(sql`select from cases.case where id = ${id}`)) !== undefined) throw new DomainError('ID_TAKEN')
  const approvers = await resolveApprovers(ctx, design, respondent.owner, respondent.post?.node.id)
  const [first = respondent.owner] = approvers
  const answers = {
    title: describeReply(design, replyAnswers),
    // Superiors see listed answers behind their statistics.
    ...(!design.sensitive && { sender: respondent.organisationId === null ? ctx.account.name : respondent.post?.node.name }),
    ...toRoute(approvers),
    senderIds: [ctx.account.id],
  }
  // Without an account on this entry, the engine sends the sender no link to the case, which only approvers can open.
  const opening = {
    id: randomUUID(),
    step: 'open',
    side: 'machine',
    nodeId: null,
    accountId: null,
    byName: ctx.account.name,
    on: dayOf(ctx.now),
    answers,
  }
  await ctx.as({ ...ctx.caller, record: id }, (caseCtx) =>
    createCaseWithHistory(caseCtx, services, { id, organisation: first, procedure: 'form-approval', rows: [opening] }),
  )
}

/** SQL: the caller heads an office that the approval of reply `r` has reached. */
function isApproverSql({ caller }: Context): RawBuilder<boolean> {
  const nodeIds = (caller.account?.posts ?? []).flatMap(({ role, node }) => (holds(role, 'decide:case', true) ? [node.id] : []))
  return sql`exists (select from cases.case k join cases.turn t on t.county = k.county and t.case_id = k.id
    where k.id = r.id and k.procedure = 'form-approval' and t.node_id = any(${nodeIds}::uuid[]))`
}

/** Checks whether the caller heads an office that the approval has reached. */
export const isApprover = async (ctx: Context, replyId: string): Promise<boolean> =>
  (await ctx.find(sql`select from forms.reply r where r.id = ${replyId} and ${isApproverSql(ctx)}`)) !== undefined

/** Returns the steps so far and the awaited office. The caller checks the access to the reply. */
export async function getApproval(ctx: Context, keys: Keys, id: string): Promise<ReturnsOf<typeof getReply>['approval']> {
  const { county, defined, rows } = await ctx.as({ ...ctx.caller, record: id }, (caseCtx) =>
    readCaseDetail(caseCtx, keys, sql`k.id = ${id}`),
  )
  const turns = await ctx.query(sql<{ nodeId: string; name: string; doneOn: string | null }>`
    select t.node_id, ${placeName(sql`t.node_id`)} as name, t.done_on from cases.turn t where t.county = ${county} and t.case_id = ${id}`)
  const awaited = turns.flatMap(({ name, doneOn }) => (doneOn === null ? [name] : []))
  return {
    waitsFor: awaited.join('、') || null,
    history: rows.map((row) => ({
      words: (defined.steps[row.step] ?? defined.opens).words ?? defined.words,
      ...toDecision(row, turns.find(({ nodeId }) => nodeId === row.nodeId)?.name),
    })),
  }
}

function toDecision(
  { byName, on, answers }: { byName: string | null; on: string; answers: Answers },
  office: string | undefined,
): Decision {
  const { opinion, reason } = answers as Partial<Record<string, string>>
  return { by: [office, byName].filter(Boolean).join(' '), on, opinion: opinion ?? reason ?? '' }
}

export const approvalHooks: Partial<StepHooks> = {
  isOffered: () => Promise.resolve(false),
  opens: () =>
    Promise.reject(
      validationError(
        'INVALID',
        'body.procedure',
        '请填写相应表单，提交后自动发起审批。',
        'Submit the form; its approval starts automatically.',
      ),
    ),
  getActorName: ({ caller }) => caller.account?.name,
  // The case of a sensitive reply does not store its sender among the listed answers.
  async loadRestrictedAnswers(ctx, ids) {
    const replies = await ctx.query(
      selectReplies(sql`r.id = any(${ids}::uuid[]) and (v.design -> 'sensitive')::boolean and ${isApproverSql(ctx)}`),
    )
    return replies.map(({ id, title, senderName, organisationName }) => [
      id,
      { title: `${title}：${senderName}`, sender: organisationName ?? senderName },
    ])
  },
  async moved(ctx, services, { id, life }, added) {
    const state = replyStates.find((each) => each === getCaseState(life)) ?? 'PENDING'
    const last = added.at(-1)
    if (state === 'PENDING' || state === 'WITHDRAWN')
      await ctx.query(sql`update forms.reply set state = ${state}, decision_sealed = null where id = ${id}`)
    else if (last !== undefined) {
      const [office] = await findPlaces(ctx, last.nodeId === null ? [] : [last.nodeId])
      await recordDecision(ctx, services, id, { state, ...toDecision(last, office?.name) })
    }
  },
}

/** Lists the officers of an office, or of its successor if it has ended. */
async function listOfficersFor(ctx: Context, officeId: string): Promise<string[]> {
  const [office] = await findPlaces(ctx, [officeId])
  const current = office && ((await findMergerSuccessor(ctx, officeId)) ?? (await successorOf(ctx, office)))
  return listPostHolders(ctx, current?.id ?? officeId, officerRoles)
}

/** Stores that a reply was returned, rejected or finally approved, and notifies its sender. */
export async function recordDecision(
  ctx: Context,
  { secrets }: Keys,
  id: string,
  { state, ...decision }: Decision & { state: ReplyState },
): Promise<void> {
  await ctx.query(
    sql`update forms.reply set state = ${state}, decision_sealed = ${secrets.seal(JSON.stringify(decision))} where id = ${id}`,
  )
  const { title, period, senderId, accountId, revision } = await ctx.get(selectReplies(sql`r.id = ${id}`))
  if (senderId === null) return
  const { zh, en } = replyStates.words[state]
  await notifyAll(ctx, senderId === accountId ? [senderId] : await listOfficersFor(ctx, senderId), {
    kind: 'cases.moved',
    title: { zh: `${withPeriod(title, period).zh}：${zh}`, en: `${withPeriod(title, period).en}: ${en}` },
    body: { zh: '请查看处理意见。', en: 'View the opinion.' },
    because: { zh: '您或您所在单位提交了该表单。', en: 'You or your office submitted this form.' },
    href: `/forms/replies/${id}`,
    once: `forms.decided:${id}:${revision}`,
    insteadOf: `forms.decided:${id}`,
  })
}

/** Asks the sender to correct each returned reply. */
export async function listReturnedTasks(ctx: Context): Promise<Task[]> {
  if (ctx.caller.post !== null) return []
  const senders = await listOwnSenders(ctx)
  const replies = await ctx.query(
    selectReplies(sql`r.sender_id = any(${[...senders.keys()]}::uuid[]) and r.state = 'RETURNED' order by r.submitted_at limit 50`),
  )
  if (replies.length === 0) return []
  const schedules = await ctx.query(sql<{ id: string; firstOn: string | null }>`
    select f.id, v.collection ->> 'firstOn' as first_on from forms.form f join forms.version v on v.form_id = f.id and v.version = f.live_version
    where f.id = any(${replies.map(({ formId }) => formId)}::uuid[])`)
  return replies.map(({ id, formId, title, period, senderId }) => ({
    key: `forms returned ${id}`,
    kind: 'forms.correct',
    title: { zh: `${withPeriod(title, period).zh}：已退回`, en: `${withPeriod(title, period).en}: returned` },
    note: { zh: '请按退回原因修改后重新提交，或撤回。', en: 'Correct and resubmit it, or withdraw it.' },
    act: { zh: '修改', en: 'Correct' },
    href: `/forms/replies/${id}`,
    postId: senders.get(senderId ?? '')?.id ?? null,
    since: null,
    due: period ?? schedules.find((form) => form.id === formId)?.firstOn ?? null,
  }))
}
