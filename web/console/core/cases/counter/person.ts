/** Whoever stands at the counter says everything once. */
import { amissIn, type Answers, asked, type CompiledCondition, type Form, isPerson, type Person } from '#procedures'

/** Name and number in what a card reader types or somebody pastes: `李阿香 女 哈尼 5300…`; undefined without a number. */
export function cardIn(text: string): Partial<Person> | undefined {
  const [identityNumber] = /(?<!\d)\d{17}[\dX](?!\d)/i.exec(text) ?? []
  if (identityNumber === undefined) return undefined
  const [name] = /\p{L}[\p{L}·•]*/u.exec(text.replace(identityNumber, ' ').replaceAll(/\p{L}+[:：]/gu, ' ')) ?? []
  return { ...(name !== undefined && { name }), identityNumber: identityNumber.toUpperCase() }
}

/** Under this the applicant is remembered, whatever a form calls them. */
const applicant = ''
export const applicantIn = (form: Form<CompiledCondition>) => Object.keys(form).find((key) => form[key]?.type === 'person')

export const isOther = (one: unknown, other: unknown): boolean =>
  isPerson(one) && isPerson(other) && one.identityNumber !== other.identityNumber

/** What somebody has said in this visit, with this form. Questions of the same key are the same question in every item. */
export function remember(before: Answers, form: Form<CompiledCondition>, answers: Answers): Answers {
  const said = isOther(answers[applicantIn(form) ?? applicant], before[applicant]) ? {} : before
  const { [applicantIn(form) ?? applicant]: person = said[applicant], ...others } = answers
  // What they left open was asked too.
  const open = Object.fromEntries(asked(form, answers).map(([key]) => [key, undefined]))
  return { ...said, ...open, ...others, [applicant]: person }
}

export const whoSaid = ({ [applicant]: person }: Answers): Person | undefined => (isPerson(person) ? person : undefined)

/** What need not be asked in their next form. Papers and promises belong to one application. */
export function knownIn(form: Form<CompiledCondition>, said: Answers): Answers {
  const known = Object.entries(form).flatMap(([key, field]): [string, unknown][] => {
    const name = key === applicantIn(form) ? applicant : key
    const value = said[name]
    const isOfOne = field.type === 'files' || (field.type === 'some of' && field.optional === true) || key === 'promise'
    return !(name in said) || isOfOne || amissIn(key, field, { ...said, [key]: value }) !== undefined ? [] : [[key, value]]
  })
  return Object.fromEntries(known)
}
