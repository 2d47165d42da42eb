import { isDeepStrictEqual } from 'node:util'
import type * as contract from '#contract/administration/forms'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, hashOf, insert, sql, uuidFromHash } from '#platform'
import { type Keys, loadForm, openAnswers, sealAnswers, selectReplies } from './storage.ts'
import { assertOpenAt, assertRecentVersion, getReleasedVersion, parseAnswers, writtenAt } from './validateReply.ts'

/**
 * Stores only the answers: no sender, time, event or audit row.
 * @throws DomainError NOT_FOUND for a wrong ticket, INVALID, WRONG_STATE, ID_TAKEN
 */
export async function putAnonymousReply(
  ctx: Context,
  keys: Keys,
  formId: string,
  input: BodyOf<typeof contract.putAnonymousReply>,
): Promise<void> {
  const form = await loadForm(ctx, sql`f.id = ${formId} and f.ticket = ${input.ticket}`)
  const { design, version } = getReleasedVersion(form, input.version)
  if (!design.anonymous) throw new DomainError('NOT_FOUND')
  const answers = parseAnswers(design, input.answers)
  // A UUIDv7 contains the time at which the device made it.
  const id = uuidFromHash(hashOf([formId, input.replyId]))
  const before = await ctx.find(selectReplies(sql`r.id = ${id}`))
  if (before !== undefined) {
    if (!isDeepStrictEqual(openAnswers(keys, before), answers)) throw new DomainError('ID_TAKEN')
    return
  }
  assertOpenAt(form, writtenAt(ctx, input.deviceAt))
  assertRecentVersion(ctx, form, version)
  await ctx.query(insert('forms.reply', { id, formId, version, state: 'SUBMITTED', answersSealed: sealAnswers(keys, answers) }))
}
