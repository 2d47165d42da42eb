/** The stored forms, versions and replies, and the conditions that lists and figures share. */
import type { z } from 'zod'
import type { Collection } from '#contract/administration/formDesign'
import type { getReply, listMyReplies, replyStates } from '#contract/administration/forms'
import { cut } from '#contract/characters'
import type { ReturnsOf } from '#contract/operation'
import { placeName } from '#modules/directory/agencies'
import { type Context, type RawBuilder, type RowSource, selectFrom, type Services, sql, type TableRow } from '#platform'
import type { Answers, FormDesign } from '#procedures'

export type Keys = Pick<Services, 'secrets'>
export type CollectionInput = z.output<typeof Collection>
export type ReplyState = (typeof replyStates)[number]
export type StoredForm = TableRow<'forms.form'> & { design: FormDesign; isOpen: boolean }
export type StoredVersion = TableRow<'forms.version'> & {
  design: FormDesign
  collection: CollectionInput | null
  requestState: string | null
}
export type FormWithVersions = StoredForm & { versions: StoredVersion[]; live: StoredVersion | undefined }
export type StoredReply = TableRow<'forms.reply'> & {
  state: ReplyState
  title: string
  senderName: string | null
  organisationName: string | null
}

/** SQL: form `f` accepts replies today. */
export const isFormOpen = sql<boolean>`(f.live_version is not null and f.closed_at is null and (f.closes_on >= platform.today()) is not false)`

export const countedStates: readonly ReplyState[] = ['SUBMITTED', 'PENDING', 'APPROVED']
/** SQL: reply `r` is part of the totals. */
export const isCounted = sql<boolean>`r.state = any(${countedStates}::text[])`

/**
 * Loads a form with its versions, oldest first. The caller checks the access.
 * @param condition SQL condition on form `f`, optionally followed by a locking clause
 * @throws DomainError NOT_FOUND
 */
export async function loadForm(ctx: Context, condition: RawBuilder<unknown>): Promise<FormWithVersions> {
  const form = await ctx.get(sql<StoredForm>`select f.*, ${isFormOpen} as is_open from forms.form f where ${condition}`)
  const versions = await ctx.query(sql<StoredVersion>`
    select v.*, (select k.state from cases.case k where k.id = v.request_id) as request_state
    from forms.version v where v.form_id = ${form.id} order by v.version`)
  return { ...form, versions, live: versions.find(({ version }) => version === form.liveVersion) }
}

/** Lists the designs that respondents have seen, oldest first. */
export const releasedDesigns = ({ versions }: FormWithVersions): FormDesign[] =>
  versions.flatMap(({ releasedAt, design }) => (releasedAt === null ? [] : [design]))

export const replyRows: RowSource<StoredReply> = {
  columns: sql`r.*, v.design ->> 'title' as title, a.name as sender_name, ${placeName(sql`r.sender_node_id`)} as organisation_name`,
  from: sql`forms.reply r join forms.version v on v.form_id = r.form_id and v.version = r.version left join platform.account a on a.id = r.account_id`,
}

/** @param condition SQL condition on reply `r` and its account `a`, optionally followed by order and limit */
export const selectReplies = (condition: RawBuilder<unknown>): RawBuilder<StoredReply> => selectFrom(replyRows, condition)

/** Finds the sender's latest reply in a period, unless it was rejected or withdrawn. */
export async function findActiveReplyId(
  ctx: Context,
  formId: string,
  senderId: string,
  period: string | null,
): Promise<string | undefined> {
  const reply = await ctx.find(sql<{ id: string }>`
    select id from forms.reply r where form_id = ${formId} and sender_id = ${senderId} and period is not distinct from ${period}::date
      and (${isCounted} or state = 'RETURNED') order by submitted_at desc limit 1`)
  return reply?.id
}

export const sealAnswers = ({ secrets }: Keys, answers: Answers): Buffer => secrets.seal(JSON.stringify(answers))
export const openAnswers = ({ secrets }: Keys, { answersSealed }: Pick<StoredReply, 'answersSealed'>): Answers =>
  JSON.parse(secrets.open(answersSealed)) as Answers

export type Decision = NonNullable<ReturnsOf<typeof getReply>['decision']>
export const openDecision = ({ secrets }: Keys, { decisionSealed }: StoredReply): Decision | null =>
  decisionSealed === null ? null : (JSON.parse(secrets.open(decisionSealed)) as Decision)

/** Adds the first typed line to the title of a repeatable form, so that its replies differ in lists. Sensitive answers stay out. */
export function describeReply({ title, fields, repeatable, sensitive }: FormDesign, answers: Answers): string {
  const subject = answers[fields.find(({ type, prefill }) => type === 'TEXT' && prefill === undefined)?.key ?? '']
  return repeatable && !sensitive && typeof subject === 'string' ? `${title}：${cut(subject, 40)}` : title
}

export function toReplyRow(reply: StoredReply): ReturnsOf<typeof listMyReplies>['items'][number] {
  const { id, formId, title, version, state, senderId, senderNodeId, organisationName, senderName, submittedAt, period } = reply
  return {
    id,
    formId,
    title,
    version,
    state,
    organisationId: senderId === senderNodeId ? senderId : null,
    organisationName,
    senderName,
    submittedAt,
    period,
  }
}
