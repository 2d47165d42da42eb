/** The checks that named and anonymous replies share. */
import { type Context, domainError, isId, sql, validationError } from '#platform'
import { type Answers, compileDesign, findViolation, type FormDesign, getAttachedFiles, pickVisibleAnswers } from '#procedures'
import { addDays, momentOn } from '#rules'
import type { FormWithVersions, StoredVersion } from './storage.ts'

/** How long a queued reply may take to arrive after its form closed or got a new version: 14 days. */
const graceMs = 14 * 86_400_000

/** Totals and exports decrypt many replies at once. */
const maxReplyCharacters = 50_000

/** @throws DomainError INVALID if respondents never got this version */
export function getReleasedVersion({ versions }: FormWithVersions, number: number): StoredVersion {
  const found = versions.find(({ version, releasedAt }) => version === number && releasedAt !== null)
  if (found !== undefined) return found
  throw validationError(
    'INVALID',
    'body.version',
    '该版本尚未发布，请重新打开表单。',
    'This version has not been released. Reopen the form.',
  )
}

/** Returns when the reply was written: the device's time, limited to the last 14 days. */
export const writtenAt = ({ now }: Context, deviceAt: string = now.toISOString()): Date =>
  new Date(Math.max(now.getTime() - graceMs, Math.min(now.getTime(), Date.parse(deviceAt))))

/** @throws DomainError WRONG_STATE if the form was closed at that moment, or its office no longer exists */
export function assertOpenAt({ closedAt, closesOn }: FormWithVersions, moment: Date, hasOwnerEnded = false): void {
  const ends = [closedAt, closesOn && momentOn(addDays(closesOn, 1), '00:00')]
  if (hasOwnerEnded || ends.some((end) => end !== null && new Date(end) <= moment))
    throw domainError(
      'WRONG_STATE',
      '该表单已停止收集，如需补报请联系发布单位。',
      'This form is closed. Contact the office that published it.',
    )
}

/** @throws DomainError WRONG_STATE if another version replaced this one more than 14 days ago */
export function assertRecentVersion({ now }: Context, { versions }: FormWithVersions, number: number): void {
  if (
    versions.some(({ version, releasedAt }) => version > number && releasedAt !== null && Date.parse(releasedAt) + graceMs < now.getTime())
  )
    throw domainError('WRONG_STATE', '表单已更新，请重新打开后填写。', 'This form has been updated. Reopen it and answer again.')
}

/**
 * Validates answers, and drops those to hidden fields and unknown table columns.
 * @throws DomainError INVALID naming the field
 */
export function parseAnswers(design: FormDesign, input: Answers): Answers {
  const form = compileDesign(design)
  const fault = findViolation(form, input)
  if (fault !== undefined) throw validationError('INVALID', `body.answers.${fault.key}`, fault.sentence.zh, fault.sentence.en)
  const answers = pickVisibleAnswers(form, input)
  for (const [key, { type, columns = {} }] of Object.entries(form)) {
    const value = answers[key]
    if (!Array.isArray(value)) continue
    if (type === 'some of') answers[key] = [...new Set(value)]
    if (type === 'table') answers[key] = value.map((row: Answers) => pickVisibleAnswers(columns, row))
  }
  if (JSON.stringify(answers).length <= maxReplyCharacters) return answers
  throw validationError(
    'INVALID',
    'body.answers',
    `填写内容合计最多${maxReplyCharacters}字，请精简。`,
    `A reply has at most ${maxReplyCharacters} characters. Shorten it.`,
  )
}

/**
 * @param before the stored answers, whose files a colleague may have uploaded
 * @throws DomainError INVALID unless each new file is the caller's, and a picture where the field asks for one
 */
export async function assertOwnAttachments(ctx: Context, { fields }: FormDesign, answers: Answers, before: Answers = {}): Promise<void> {
  for (const { key, type } of fields) {
    const idsIn = (source: Answers): string[] => getAttachedFiles({ files: source[key] }).map(({ fileId }) => fileId)
    const added = [...new Set(idsIn(answers))].filter((id) => !idsIn(before).includes(id))
    if (added.length === 0) continue
    const own = await ctx.query(sql<{ mediaType: string }>`
      select media_type from platform.file where id = any(${added.filter(isId)}::uuid[]) and account_id = ${ctx.account.id}`)
    const path = `body.answers.${key}`
    if (own.length < added.length)
      throw validationError(
        'INVALID',
        path,
        '有附件未能上传，可能已损坏或含有宏，请移除后重新添加。',
        'An attachment was not uploaded. It may be damaged or contain macros. Remove it and add it again.',
      )
    if (type === 'PHOTO' && !own.every(({ mediaType }) => mediaType.startsWith('image/')))
      throw validationError('INVALID', path, '请上传图片。', 'Upload pictures only.')
  }
}
