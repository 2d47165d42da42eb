/** Typo correction (更正笔误): which changes count as a typo, and the effects of correcting one. */
import { type StepHooks, readShown, type CaseDetail } from '#modules/core/cases'
import { findCertificate, reissue } from '#modules/core/certificates'
import { type Context, validationError } from '#platform'
import { amissIn, type Answers, isChosen, isPerson, subjectOf } from '#procedures'
import { mendingSteps } from '#procedures/services'
import { dayOf } from '#rules'
import { against, forSameChild } from './earlier.ts'

const amiss = (key: string, zh: string, en: string) => validationError('INVALID', `body.answers.${key}`, zh, en)

const textOf = (answer: unknown): string => (isPerson(answer) ? answer.name : typeof answer === 'string' ? answer : '')

/** Extracts the numbers in a text. They must not change: 10 trees and 1000 trees differ by only two characters. */
const numeralsIn = (text: string): string =>
  text
    .normalize('NFKC')
    .match(/[\d.〇零一二两三四五六七八九十百千万亿壹贰叁肆伍陆柒捌玖拾佰仟]+/g)
    ?.join() ?? ''

/** Checks whether two strings differ by at most `most` edits: a wrong, missing or extra character, or two adjacent characters swapped. */
function isWithin(one: readonly string[], other: readonly string[], most: number): boolean {
  const at = one.findIndex((character, n) => character !== other[n])
  if (at === -1) return other.length - one.length <= most
  const restIs = (a: number, b: number) => isWithin(one.slice(at + a), other.slice(at + b), most - 1)
  const isTurned = one[at] === other[at + 1] && one[at + 1] === other[at]
  return most > 0 && (restIs(1, 1) || restIs(1, 0) || restIs(0, 1) || (isTurned && restIs(2, 2)))
}

/** Validates a typo correction and returns the new answer and the old text. @throws DomainError INVALID with the path of the field */
export async function mendedIn(ctx: Context, whole: CaseDetail, step: string, said: Answers): Promise<Answers> {
  const { defined, life } = whole
  const [key, text] = [textOf(said['slip']), textOf(said['mended']).trim()]
  const { applicant, childName, childBorn, [key]: before } = life.answers
  const field = defined.forms[defined.opens.form]?.[key]
  if (field === undefined || before === undefined)
    throw amiss('slip', '申请里没有填这一项，请另选。', 'The application does not answer this; choose another.')
  if (text === textOf(before)) throw amiss('mended', '和现在写的一样，请写正确的写法。', 'It reads so already; write what is right.')
  if (field.type === 'text' && key !== 'childName' && numeralsIn(text) !== numeralsIn(textOf(before)))
    throw amiss(
      'mended',
      '数目不能当笔误改。数目错了，请申请人补正或重新申请。',
      'A number is no slip of the pen; the applicant corrects it, or applies anew.',
    )
  const now = { [key]: isPerson(before) ? { ...before, name: text } : text }
  const fault = amissIn(key, field, { ...life.answers, ...now }, field.lies === 'back' ? { today: dayOf(ctx.now) } : {})
  if (fault !== undefined) throw amiss('mended', fault.zh, fault.en)
  const isOfChild = key === 'childName' || key === 'childBorn'
  // Otherwise a duplicate application could be turned into one for a different child, and both would be granted.
  const [twin] = isOfChild && step === 'mend' ? await forSameChild(ctx, whole) : []
  if (twin !== undefined)
    throw amiss(
      'slip',
      `另一件（${twin}）也是给这个孩子办的。如果是两个孩子，请撤回写错的那件，重新申请。`,
      `Another case (${twin}) is for this child too. If they are two, withdraw the one that is miswritten and apply anew.`,
    )
  // These fields together identify a child.
  const child = isOfChild ? { applicant, childName, ...(childBorn !== undefined && { childBorn }) } : {}
  return { miswritten: textOf(before), ...child, ...now }
}

/**
 * Allows one edit, or two in a text longer than four characters. It compares with the applicant's original answer, also across a life
 * event, so that repeated corrections cannot produce a different name.
 * @throws DomainError INVALID with the path of the field
 */
export const refuseMoreThanSlip: StepHooks['moved'] = async (ctx, keys, whole, [taken]) => {
  if (taken === undefined || !mendingSteps.includes(taken.step)) return
  const key = textOf(taken.answers['slip'])
  const { life } = whole.life.answers
  const { rows } = isChosen(life) ? await readShown(ctx, keys, { county: whole.county, id: life.entryId }) : whole
  const said = whole.rows.findLast(({ step }) => step === 'correct') ?? rows.findLast(({ step }) => step === 'open' || step === 'correct')
  const applied = textOf(said?.answers[key])
  const most = applied.length > 4 ? 2 : 1
  if (isWithin(Array.from(applied), Array.from(textOf(taken.answers[key])), most)) return
  throw amiss(
    'mended',
    `申请时写的是“${applied}”，笔误最多差${most}个字。差得更多，或身份证号错了，请重新申请。`,
    `It was applied for as “${applied}”, and a slip differs by at most ${most}. For more, or for a wrong identity number, apply anew.`,
  )
}

/** Returns the corrected answers of a case by field. */
export const mendsIn = ({ rows }: CaseDetail): Answers =>
  Object.fromEntries(
    rows
      .filter(({ step }) => mendingSteps.includes(step))
      .map(({ answers }) => [textOf(answers['slip']), answers[textOf(answers['slip'])]]),
  )

/**
 * Reissues the certificate after a correction, which voids the old one. A child has no identity number, so the new name must not match
 * another case, such as a twin's.
 * @throws DomainError INVALID, WRONG_STATE
 */
export const issueMended: StepHooks['moved'] = async (ctx, _keys, whole, [taken]) => {
  const certificate = taken?.step === 'mendIssued' ? await findCertificate(ctx, whole) : undefined
  if (taken === undefined || certificate === undefined) return
  const isOfChild = 'childName' in taken.answers && subjectOf(whole.life.answers)?.[0] === 'childName'
  const [twin] = isOfChild ? (await against(ctx, whole)).twins : []
  if (twin !== undefined)
    throw amiss('mended', `这样写就是另一件（${twin}）里的孩子了，请核对。`, `That is the child of another case (${twin}); check it.`)
  await reissue(ctx, certificate, { actId: taken.id, reason: '更正笔误' }, true)
}
