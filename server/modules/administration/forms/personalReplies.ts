/** Exports and erases the replies that a person sent in their own name. An organisation's replies belong to the organisation. */
import { type CellValue, type Context, sql, eraseFiles, type RawBuilder } from '#platform'
import { type Answers, type DesignField, type FormDesign, getAttachedFiles } from '#procedures'
import { dayOf } from '#rules'
import { type Keys, openAnswers } from './storage.ts'
import { toCell } from './workbook.ts'

function formatField(field: DesignField, answers: Answers): string {
  if (field.type === 'TABLE') {
    const formatRow = (row: Answers): string =>
      (field.columns ?? []).map((column) => `${column.label}：${formatField(column, row)}`).join('，')
    return ((answers[field.key] ?? []) as Answers[]).map(formatRow).join('\n')
  }
  const cell = toCell(field, answers)
  return cell instanceof Date ? dayOf(cell) : String(cell ?? '')
}

/** Returns one row for each field: the date, the form's title, the label and the answer. */
export async function listPersonalReplyRows(ctx: Context, keys: Keys, accountId: string): Promise<CellValue[][]> {
  const replies = await ctx.query(sql<{ answersSealed: Buffer; submittedAt: string; design: FormDesign }>`
    select r.answers_sealed, r.submitted_at, v.design from forms.reply r join forms.version v using (form_id, version)
    where r.sender_id = ${accountId} order by r.submitted_at`)
  return replies.flatMap(({ design, submittedAt, ...reply }) => {
    const answers = openAnswers(keys, reply)
    return design.fields.map((field) => [dayOf(new Date(submittedAt)), design.title, field.label, formatField(field, answers)])
  })
}

const listFileIds = (keys: Keys, replies: readonly { answersSealed: Buffer }[]): string[] =>
  replies.flatMap((reply) => getAttachedFiles(openAnswers(keys, reply)).map(({ fileId }) => fileId))

export const listPersonalReplyFileIds = async (ctx: Context, keys: Keys, accountId: string): Promise<string[]> =>
  listFileIds(keys, await ctx.query(sql<{ answersSealed: Buffer }>`select answers_sealed from forms.reply where sender_id = ${accountId}`))

export async function listPersonalReplyIds(ctx: Context, accountId: string): Promise<string[]> {
  const replies = await ctx.query(sql<{ id: string }>`select id from forms.reply where sender_id = ${accountId}`)
  return replies.map(({ id }) => id)
}

/** SQL: a reply with this id exists. */
export const replyExistsSql = (id: RawBuilder<unknown>): RawBuilder<boolean> => sql`exists (select from forms.reply where id = ${id})`

/**
 * Deletes the replies, and the attachments that no other record holds. A reply with an approval stays until that case has been erased.
 * @param replyId erases only this reply
 */
export async function erasePersonalReplies(ctx: Context, keys: Keys, accountId: string, replyId?: string): Promise<void> {
  const deleted = await ctx.query(sql<{ id: string; answersSealed: Buffer }>`
    delete from forms.reply r where sender_id = ${accountId} and id = coalesce(${replyId ?? null}::uuid, id)
      and not exists (select from cases.case k where k.id = r.id and k.key_sealed is not null) returning id, answers_sealed`)
  await eraseFiles(
    ctx,
    'forms.reply',
    deleted.map((reply) => ({ recordId: reply.id, fileIds: listFileIds(keys, [reply]) })),
  )
}
