/** Named replies: submitting, correcting, returning, withdrawing and reading one. */
import { isDeepStrictEqual } from 'node:util'
import type * as contract from '#contract/administration/forms'
import type * as followUp from '#contract/administration/formFollowUp'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { reaches } from '#contract/roles'
import { findPlaces } from '#modules/directory/agencies'
import {
  advisoryLock,
  type Context,
  domainError,
  DomainError,
  holdFiles,
  insert,
  listPage,
  type Node,
  type Services,
  sql,
  validationError,
} from '#platform'
import { dayOf } from '#rules'
import { getApproval, isApprover, openApproval, recordDecision } from './approvals.ts'
import { mayReadReplies } from './forms.ts'
import { moveCase } from './moveCase.ts'
import { findReplyPeriod } from './periods.ts'
import { deleteReminder } from './reminders.ts'
import { getRespondent, listOwnSenders, prefillAnswers } from './respondents.ts'
import type { Results } from './results.ts'
import {
  describeReply,
  findActiveReplyId,
  type FormWithVersions,
  type Keys,
  loadForm,
  openAnswers,
  openDecision,
  sealAnswers,
  replyRows,
  selectReplies,
  type StoredReply,
  type StoredVersion,
  toReplyRow,
} from './storage.ts'
import { assertOpenAt, assertOwnAttachments, assertRecentVersion, getReleasedVersion, parseAnswers, writtenAt } from './validateReply.ts'
import { rerouteApproval } from './reroute.ts'
import { listChangedKeys, listKeyedFields } from './meanings.ts'

type ReplyInput = BodyOf<typeof contract.putReply>

const isOwnReply = async (ctx: Context, { senderId }: StoredReply): Promise<boolean> =>
  senderId !== null && (await listOwnSenders(ctx)).has(senderId)
const isEditable = ({ state }: StoredReply, { isOpen }: FormWithVersions): boolean =>
  state === 'RETURNED' || (state === 'SUBMITTED' && isOpen)
const isWithdrawable = (reply: StoredReply, form: FormWithVersions): boolean => reply.state === 'PENDING' || isEditable(reply, form)

const approvalsOf = (form: FormWithVersions, version: number): readonly string[] => getReleasedVersion(form, version).design.approvals

/** A reply keeps the approvers that it started with, so it moves only to a version with the same approvals. */
const mayCorrectIn = (form: FormWithVersions, reply: StoredReply, version: number): boolean =>
  version >= reply.version && isDeepStrictEqual(approvalsOf(form, version), approvalsOf(form, reply.version))

async function findUpgrade(
  ctx: Context,
  keys: Keys,
  form: FormWithVersions,
  reply: StoredReply,
): Promise<ReturnsOf<typeof contract.getReply>['upgrade']> {
  const { live } = form
  if (live === undefined || live.version === reply.version || !mayCorrectIn(form, reply, live.version)) return null
  const known = getReleasedVersion(form, reply.version).design.fields.map(({ key }) => key)
  const fields = live.design.fields.filter(({ key }) => !known.includes(key))
  const post = ctx.account.posts.find(({ node }) => node.id === reply.senderNodeId) ?? null
  const keyed = listKeyedFields(form)
  const changedKeys = listChangedKeys(keyed.get(reply.version) ?? [], keyed.get(live.version) ?? [])
  return { version: live.version, design: live.design, changedKeys, prefilled: await prefillAnswers(ctx, keys, { fields }, post) }
}

async function getOwner(ctx: Context, { nodeId }: FormWithVersions): Promise<Node> {
  const [owner] = await findPlaces(ctx, [nodeId])
  if (owner === undefined) throw new DomainError('NOT_FOUND')
  return owner
}

/** Locks the case first, in the same order as an approver's step. */
async function lockReply(ctx: Context, id: string): Promise<StoredReply | undefined> {
  await advisoryLock(ctx, `case ${id}`)
  await ctx.query(sql`select from cases.case where id = ${id} for update`)
  return ctx.find(selectReplies(sql`r.id = ${id}`))
}

async function createReply(ctx: Context, services: Services, form: FormWithVersions, id: string, input: ReplyInput): Promise<void> {
  const released = getReleasedVersion(form, input.version)
  const { design, version } = released
  const respondent = await getRespondent(ctx, form, released, input.organisationId)
  if (design.anonymous)
    throw validationError('INVALID', 'body.formId', '该问卷须匿名提交，请重新打开表单。', 'Send this survey with forms.putAnonymousReply.')
  const written = writtenAt(ctx, input.deviceAt)
  assertOpenAt(form, written, respondent.owner.ended)
  assertRecentVersion(ctx, form, version)
  const answers = parseAnswers(design, input.answers)
  await assertOwnAttachments(ctx, design, answers)
  const senderId = respondent.organisationId ?? ctx.account.id
  const period = findReplyPeriod(form, version, dayOf(written))
  await advisoryLock(ctx, `form reply ${form.id} ${senderId}`)
  if (!design.repeatable && (await findActiveReplyId(ctx, form.id, senderId, period)) !== undefined)
    throw domainError(
      'WRONG_STATE',
      '该表单限填一次，您或本单位已提交。请在填写记录中查看或修改。',
      'You or your office have already answered. View or correct that reply.',
    )
  await ctx.query(
    insert('forms.reply', {
      id,
      formId: form.id,
      version,
      state: 'SUBMITTED',
      answersSealed: sealAnswers(services, answers),
      accountId: ctx.account.id,
      senderId,
      senderNodeId: respondent.post?.node.id,
      period,
      submittedAt: ctx.now,
    }),
  )
  await holdFiles(ctx, 'forms.reply', id, answers)
  if (design.approvals.length > 0) await openApproval(ctx, services, { id, design, answers }, respondent)
  if (design.audience === 'COLLECTION') await deleteReminder(ctx, form.id, senderId)
  ctx.happened('forms.reply.submitted', respondent.owner, id)
}

async function correctReply(
  ctx: Context,
  services: Services,
  form: FormWithVersions,
  reply: StoredReply,
  input: ReplyInput,
): Promise<void> {
  const { id, state } = reply
  if (!(await isOwnReply(ctx, reply)) || reply.formId !== form.id) throw new DomainError('ID_TAKEN')
  const { design, version } = getReleasedVersion(form, input.version)
  const [before, answers] = [openAnswers(services, reply), parseAnswers(design, input.answers)]
  if (reply.revision !== input.revision) {
    if (isDeepStrictEqual(before, answers)) return
    throw new DomainError(input.revision === 0 ? 'ID_TAKEN' : 'STALE_VERSION')
  }
  if (!mayCorrectIn(form, reply, version))
    throw validationError(
      'INVALID',
      'body.version',
      `请按原版本（第${reply.version}版）修改，或撤回后重新填写。`,
      `Correct it in version ${reply.version}, or withdraw it and answer again.`,
    )
  if (state === 'SUBMITTED') assertOpenAt(form, writtenAt(ctx, input.deviceAt))
  else if (state !== 'RETURNED')
    throw domainError(
      'WRONG_STATE',
      '审批中或已办结的记录不能修改，请查看最新状态。',
      'A reply that is awaiting approval or closed cannot be changed. Check its status.',
    )
  await assertOwnAttachments(ctx, design, answers, before)
  await ctx.query(sql`
    update forms.reply set answers_sealed = ${sealAnswers(services, answers)}, revision = revision + 1, account_id = ${ctx.account.id}, submitted_at = ${ctx.now},
      version = ${version}, state = 'SUBMITTED', decision_sealed = null
    where id = ${id}`)
  await holdFiles(ctx, 'forms.reply', id, answers)
  if (design.approvals.length > 0) {
    await moveCase(ctx, services, id, 'resubmit', { senderIds: [ctx.account.id] })
    await rerouteApproval(ctx, services, id)
  }
  if (state === 'RETURNED' && reply.senderId !== null) await deleteReminder(ctx, form.id, reply.senderId)
  ctx.happened('forms.reply.submitted', await getOwner(ctx, form), id)
}

/**
 * Submits or corrects a reply. A returned reply starts its approvals again, even after the form has closed.
 * @throws DomainError INVALID naming the field, NOT_FOUND, WRONG_STATE, ID_TAKEN, STALE_VERSION
 */
export async function putReply(ctx: Context, services: Services, id: string, input: ReplyInput): Promise<void> {
  const before = await lockReply(ctx, id)
  const form = await loadForm(ctx, sql`f.id = ${input.formId}`)
  await (before === undefined ? createReply(ctx, services, form, id, input) : correctReply(ctx, services, form, before, input))
}

/** @throws DomainError NOT_FOUND; WRONG_STATE once it is decided, or its form has closed */
export async function withdrawReply(ctx: Context, services: Services, id: string): Promise<void> {
  const reply = await lockReply(ctx, id)
  if (reply === undefined || !(await isOwnReply(ctx, reply))) throw new DomainError('NOT_FOUND')
  if (reply.state === 'WITHDRAWN') return
  const form = await loadForm(ctx, sql`f.id = ${reply.formId}`)
  if (!isWithdrawable(reply, form))
    throw domainError(
      'WRONG_STATE',
      '已办结或已停止收集，不能撤回。请联系发布单位。',
      'The reply is decided or the form is closed. Contact the office that published it.',
    )
  if (approvalsOf(form, reply.version).length === 0)
    await ctx.query(sql`update forms.reply set state = 'WITHDRAWN', decision_sealed = null where id = ${id}`)
  else await moveCase(ctx, services, id, 'withdraw')
  ctx.happened('forms.reply.withdrawn', await getOwner(ctx, form), id)
}

/**
 * Returns a reply to its sender on behalf of the publishing office. It is not counted until it is corrected.
 * @throws DomainError NOT_FOUND; STALE_VERSION if it was corrected meanwhile; WRONG_STATE if it is anonymous, withdrawn or has approvals
 */
export async function returnReply(
  ctx: Context,
  keys: Keys,
  { form }: Results,
  id: string,
  { reason, revision }: BodyOf<typeof followUp.returnReply>,
): Promise<void> {
  const reply = await lockReply(ctx, id)
  if (reply === undefined || reply.formId !== form.id) throw new DomainError('NOT_FOUND')
  if (reply.revision !== revision) throw new DomainError('STALE_VERSION')
  if (reply.state === 'RETURNED') return
  if (reply.state !== 'SUBMITTED' || reply.senderId === null)
    throw domainError(
      'WRONG_STATE',
      '仅可退回已提交的实名记录；须审批的请在审批时退回。',
      'Only a submitted, named reply can be returned. Return one with approvals in its approval.',
    )
  await recordDecision(ctx, keys, id, {
    state: 'RETURNED',
    by: `${ctx.post.node.name} ${ctx.account.name}`,
    on: dayOf(ctx.now),
    opinion: reason,
  })
  ctx.happened('forms.reply.returned', await getOwner(ctx, form), id)
}

/** Reads a reply as its sender or, with an audit row, as an approver or the publishing office. @throws DomainError NOT_FOUND */
export async function getReply(ctx: Context, keys: Keys, id: string): Promise<ReturnsOf<typeof contract.getReply>> {
  const reply = await ctx.get(selectReplies(sql`r.id = ${id}`))
  const form = await loadForm(ctx, sql`f.id = ${reply.formId}`)
  const isOwn = await isOwnReply(ctx, reply)
  if (!isOwn) {
    const owner = await getOwner(ctx, form)
    const isPublisher = ctx.account.posts.some((post) => reaches(post, owner) && mayReadReplies(post, form))
    if (!isPublisher && !(await isApprover(ctx, id))) throw new DomainError('NOT_FOUND')
    if (reply.accountId !== null) ctx.audit({ operation: 'forms.getReply', county: owner.county, subjectId: id, rows: 1 })
  }
  const { design } = getReleasedVersion(form, reply.version)
  return {
    ...toReplyRow(reply),
    design,
    answers: openAnswers(keys, reply),
    revision: reply.revision,
    mayEdit: isOwn && isEditable(reply, form),
    mayWithdraw: isOwn && isWithdrawable(reply, form),
    upgrade: isOwn && isEditable(reply, form) ? await findUpgrade(ctx, keys, form, reply) : null,
    decision: openDecision(keys, reply),
    approval: design.approvals.length === 0 ? null : await getApproval(ctx, keys, id),
  }
}

/** Lists the replies of the caller and their offices, newest first. */
export async function listMyReplies(
  ctx: Context,
  keys: Keys,
  query: QueryOf<typeof contract.listMyReplies>,
): Promise<ReturnsOf<typeof contract.listMyReplies>> {
  const { items: replies, next } = await listPage(ctx, query, {
    ...replyRows,
    where: sql`r.sender_id = any(${[...(await listOwnSenders(ctx)).keys()]}::uuid[])`,
    order: sql`r.submitted_at desc, r.id`,
  })
  const versions = await ctx.query(sql<Pick<StoredVersion, 'formId' | 'version' | 'design'>>`
    select form_id, version, design from forms.version
    where (form_id, version) in (select form_id, version from forms.reply where id = any(${replies.map(({ id }) => id)}::uuid[]))`)
  const items = replies.map((reply) => {
    const { design } = versions.find(({ formId, version }) => formId === reply.formId && version === reply.version) ?? {}
    return { ...toReplyRow(reply), ...(design && { title: describeReply(design, openAnswers(keys, reply)) }) }
  })
  return { items, next }
}
