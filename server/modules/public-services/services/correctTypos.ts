/** Typo correction (更正笔误): which changes count as a typo, and the effects of correcting one. */
import { type StepHooks, readCaseUnrestricted, type CaseDetail } from '#modules/core/cases'
import { findCertificate, reissueEdition } from '#modules/core/certificates'
import { type Context, validationError } from '#platform'
import { validateAnswer, type Answers, isChosen, isPerson, findCaseSubject } from '#procedures'
import { typoCorrectionSteps } from '#procedures/services'
import { dayOf } from '#rules'
import { findConflictingCases, listCasesForSameChild } from './conflicts.ts'

const fieldError = (key: string, zh: string, en: string) => validationError('INVALID', `body.answers.${key}`, zh, en)

const textOf = (answer: unknown): string => (isPerson(answer) ? answer.name : typeof answer === 'string' ? answer : '')

/** Extracts the numbers in a text. They must not change: 10 trees and 1000 trees differ by only two characters. */
const numeralsIn = (text: string): string =>
  text
    .normalize('NFKC')
    .match(/[\d.〇零一二两三四五六七八九十百千万亿壹贰叁肆伍陆柒捌玖拾佰仟]+/g)
    ?.join() ?? ''

/** Checks whether two strings differ by at most `maxEdits` edits: a wrong, missing or extra character, or two adjacent characters swapped. */
function isWithinEditDistance(one: readonly string[], other: readonly string[], maxEdits: number): boolean {
  const at = one.findIndex((character, n) => character !== other[n])
  if (at === -1) return other.length - one.length <= maxEdits
  const restIs = (a: number, b: number) => isWithinEditDistance(one.slice(at + a), other.slice(at + b), maxEdits - 1)
  const isSwapped = one[at] === other[at + 1] && one[at + 1] === other[at]
  return maxEdits > 0 && (restIs(1, 1) || restIs(1, 0) || restIs(0, 1) || (isSwapped && restIs(2, 2)))
}

/** Validates a typo correction and returns the new answer and the old text. @throws DomainError INVALID with the path of the field */
export async function applyTypoCorrection(ctx: Context, detail: CaseDetail, step: string, input: Answers): Promise<Answers> {
  const { defined, life } = detail
  const [key, text] = [textOf(input['slip']), textOf(input['mended']).trim()]
  const { applicant, childName, childBorn, [key]: before } = life.answers
  const field = defined.forms[defined.opens.form]?.[key]
  if (field === undefined || before === undefined)
    throw fieldError('slip', '申请中未填写该项，请重新选择。', 'This field is empty in the application. Select another.')
  if (text === textOf(before))
    throw fieldError('mended', '与原内容相同，请输入更正后的内容。', 'The value is unchanged. Enter the correct value.')
  if (field.type === 'text' && key !== 'childName' && numeralsIn(text) !== numeralsIn(textOf(before)))
    throw fieldError(
      'mended',
      '数值不能按笔误更正，请申请人补正或重新申请。',
      'Numbers cannot be corrected as typos. The applicant must submit corrections or reapply.',
    )
  const corrected = { [key]: isPerson(before) ? { ...before, name: text } : text }
  const fault = validateAnswer(key, field, { ...life.answers, ...corrected }, field.lies === 'back' ? { today: dayOf(ctx.now) } : {})
  if (fault !== undefined) throw fieldError('mended', fault.zh, fault.en)
  const isOfChild = key === 'childName' || key === 'childBorn'
  // Otherwise a duplicate application could be turned into one for a different child, and both would be granted.
  const [duplicateNumber] = isOfChild && step === 'mend' ? await listCasesForSameChild(ctx, detail) : []
  if (duplicateNumber !== undefined)
    throw fieldError(
      'slip',
      `办件（${duplicateNumber}）的子女姓名等信息与本件相同。如非同一人，请撤回有误的办件后重新申请。`,
      `Case ${duplicateNumber} may be for the same child. If not, withdraw the incorrect case and reapply.`,
    )
  // These fields together identify a child.
  const child = isOfChild ? { applicant, childName, ...(childBorn !== undefined && { childBorn }) } : {}
  return { miswritten: textOf(before), ...child, ...corrected }
}

/**
 * Allows one edit, or two in a text longer than four characters. It compares with the applicant's original answer, also across a life
 * event, so that repeated corrections cannot produce a different name.
 * @throws DomainError INVALID with the path of the field
 */
export const assertOnlyTypo: StepHooks['moved'] = async (ctx, keys, detail, [taken]) => {
  if (taken === undefined || !typoCorrectionSteps.includes(taken.step)) return
  const key = textOf(taken.answers['slip'])
  const { life } = detail.life.answers
  const { rows } = isChosen(life) ? await readCaseUnrestricted(ctx, keys, { county: detail.county, id: life.entryId }) : detail
  const original =
    detail.rows.findLast(({ step }) => step === 'correct') ?? rows.findLast(({ step }) => step === 'open' || step === 'correct')
  const applied = textOf(original?.answers[key])
  const maxEdits = applied.length > 4 ? 2 : 1
  if (isWithinEditDistance(Array.from(applied), Array.from(textOf(taken.answers[key])), maxEdits)) return
  throw fieldError(
    'mended',
    `原内容为“${applied}”，笔误更正不得超过${maxEdits}个字。超出范围或身份证号有误的，请重新申请。`,
    `The original is “${applied}” (character changes allowed: ${maxEdits}). Reapply for larger changes or a wrong ID number.`,
  )
}

/** Returns the corrected answers of a case by field. */
export const getCorrectedAnswers = ({ rows }: CaseDetail): Answers =>
  Object.fromEntries(
    rows
      .filter(({ step }) => typoCorrectionSteps.includes(step))
      .map(({ answers }) => [textOf(answers['slip']), answers[textOf(answers['slip'])]]),
  )

/**
 * Reissues the certificate after a correction, which voids the old one. A child has no identity number, so the new name must not match
 * another case, such as a twin's.
 * @throws DomainError INVALID, WRONG_STATE
 */
export const reissueCorrectedCertificate: StepHooks['moved'] = async (ctx, _keys, detail, [taken]) => {
  const certificate = taken?.step === 'mendIssued' ? await findCertificate(ctx, detail) : undefined
  if (taken === undefined || certificate === undefined) return
  const isOfChild = 'childName' in taken.answers && findCaseSubject(detail.life.answers)?.[0] === 'childName'
  const [duplicateNumber] = isOfChild ? (await findConflictingCases(ctx, detail)).twins : []
  if (duplicateNumber !== undefined)
    throw fieldError(
      'mended',
      `更正后的子女姓名等信息与办件（${duplicateNumber}）相同，请核对。`,
      `The corrected details match the child in case ${duplicateNumber}. Please check.`,
    )
  await reissueEdition(ctx, certificate, { actId: taken.id, reason: '更正笔误' }, true)
}
