/** Reuses a visitor's answers across forms, so that the clerk asks each question only once. */
import { amissIn, type Answers, asked, type CompiledCondition, type Form, isPerson, type Person } from '#procedures'

/**
 * Extracts the name and identity number from card reader output or pasted text, such as `李阿香 女 哈尼 5300…`. Returns undefined if there
 * is no number.
 */
export function cardIn(text: string): Partial<Person> | undefined {
  const [identityNumber] = /(?<!\d)\d{17}[\dX](?!\d)/i.exec(text) ?? []
  if (identityNumber === undefined) return undefined
  const [name] = /\p{L}[\p{L}·•]*/u.exec(text.replace(identityNumber, ' ').replaceAll(/\p{L}+[:：]/gu, ' ')) ?? []
  return { ...(name !== undefined && { name }), identityNumber: identityNumber.toUpperCase() }
}

/** The applicant is stored under this key, whichever key the form uses. */
const applicant = ''
export const applicantIn = (form: Form<CompiledCondition>) => Object.keys(form).find((key) => form[key]?.type === 'person')

export const isOther = (one: unknown, other: unknown): boolean =>
  isPerson(one) && isPerson(other) && one.identityNumber !== other.identityNumber

/** Adds a form's answers to those of the current visit. The same key means the same question in every service item. */
export function remember(before: Answers, form: Form<CompiledCondition>, answers: Answers): Answers {
  const said = isOther(answers[applicantIn(form) ?? applicant], before[applicant]) ? {} : before
  const { [applicantIn(form) ?? applicant]: person = said[applicant], ...others } = answers
  // Record blank answers too, so that these questions are not asked again.
  const open = Object.fromEntries(asked(form, answers).map(([key]) => [key, undefined]))
  return { ...said, ...open, ...others, [applicant]: person }
}

export const whoSaid = ({ [applicant]: person }: Answers): Person | undefined => (isPerson(person) ? person : undefined)

/** Returns the answers to prefill in the visitor's next form. Documents and declarations belong to one application and are never reused. */
export function knownIn(form: Form<CompiledCondition>, said: Answers): Answers {
  const known = Object.entries(form).flatMap(([key, field]): [string, unknown][] => {
    const name = key === applicantIn(form) ? applicant : key
    const value = said[name]
    const isOfOne = field.type === 'files' || (field.type === 'some of' && field.optional === true) || key === 'promise'
    return !(name in said) || isOfOne || amissIn(key, field, { ...said, [key]: value }) !== undefined ? [] : [[key, value]]
  })
  return Object.fromEntries(known)
}
