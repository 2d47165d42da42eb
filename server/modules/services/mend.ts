/** 更正笔误: what makes a slip of the pen, and what follows when one is mended. */
import type { Consequences, Whole } from '#cases'
import { findCertificate, reissue } from '#certificates'
import { wrong } from '#platform'
import { amissIn, type Answers, isPerson, subjectOf } from '#procedures'
import { mendingSteps } from '#procedures/services'
import { against } from './earlier.ts'

const amiss = (key: string, zh: string, en: string) => wrong('INVALID', `body.answers.${key}`, zh, en)

const textOf = (answer: unknown): string => (isPerson(answer) ? answer.name : typeof answer === 'string' ? answer : '')

/** How many characters one has that the other lacks; two that changed places count for nothing. */
function lacking(one: string, other: string): number {
  const left = Array.from(other)
  return Array.from(one).filter((character) => !left.includes(character) || left.splice(left.indexOf(character), 1).length === 0).length
}

/**
 * The mended answer, and how it read. A slip is one character, or two in more than four. It is measured against what the applicant said, so that no row of
 * slips leads to another name.
 * @throws DomainError INVALID at the question
 */
export function mendedIn({ defined, rows, life }: Whole, said: Answers, today: string): Answers {
  const [key, text] = [textOf(said['slip']), textOf(said['mended']).trim()]
  const { applicant, childName, childBorn, [key]: before } = life.answers
  const field = defined.forms[defined.opens.form]?.[key]
  if (field === undefined || before === undefined)
    throw amiss('slip', '申请里没有填这一项，请另选。', 'The application does not answer this; choose another.')
  if (text === textOf(before)) throw amiss('mended', '和现在写的一样，请写正确的写法。', 'It reads so already; write what is right.')
  const applied = textOf(rows.findLast(({ step }) => step === 'open' || step === 'correct')?.answers[key])
  const most = applied.length > 4 ? 2 : 1
  if (Math.max(lacking(text, applied), lacking(applied, text)) > most)
    throw amiss(
      'mended',
      `申请时写的是“${applied}”，笔误最多差${most}个字。差得更多，或身份证号错了，请重新申请。`,
      `It was applied for as “${applied}”, and a slip differs by at most ${most}. For more, or for a wrong identity number, apply anew.`,
    )
  const now = { [key]: isPerson(before) ? { ...before, name: text } : text }
  const fault = amissIn(key, field, { ...life.answers, ...now }, field.lies === 'back' ? { today } : {})
  if (fault !== undefined) throw amiss('mended', fault.zh, fault.en)
  // A child is found by these together.
  const child = key === 'childName' || key === 'childBorn' ? { applicant, childName, ...(childBorn !== undefined && { childBorn }) } : {}
  return { miswritten: textOf(before), ...child, ...now }
}

/** What was mended in a case, by its questions. */
export const mendsIn = ({ rows }: Whole): Answers =>
  Object.fromEntries(
    rows
      .filter(({ step }) => mendingSteps.includes(step))
      .map(({ answers }) => [textOf(answers['slip']), answers[textOf(answers['slip'])]]),
  )

/** The certificate with the slip in it is void. A child has no number that would keep it apart from its twin. @throws DomainError INVALID, WRONG_STATE */
export const issueMended: Consequences['moved'] = async (ctx, _keys, whole, [taken]) => {
  const certificate = taken?.step === 'mendIssued' ? await findCertificate(ctx, whole) : undefined
  if (taken === undefined || certificate === undefined) return
  const isOfChild = 'childName' in taken.answers && subjectOf(whole.life.answers)?.[0] === 'childName'
  const [twin] = isOfChild ? (await against(ctx, whole)).twins : []
  if (twin !== undefined)
    throw amiss('mended', `这样写就是另一件（${twin}）里的孩子了，请核对。`, `That is the child of another case (${twin}); check it.`)
  await reissue(ctx, certificate, { actId: taken.id, reason: '更正笔误' }, true)
}
