/** Reuses a visitor's answers across forms, so that the clerk asks each question only once. */
import { validateAnswer, type Answers, getVisibleFields, type CompiledCondition, type Form, isPerson, type Person } from '#procedures'

/**
 * Extracts the name and identity number from card reader output or pasted text, such as `李阿香 女 哈尼 5300…`. Returns undefined if there
 * is no number.
 */
export function parseIdCard(text: string): Partial<Person> | undefined {
  const [identityNumber] = /(?<!\d)\d{17}[\dX](?!\d)/i.exec(text) ?? []
  if (identityNumber === undefined) return undefined
  const [name] = /\p{L}[\p{L}·•]*/u.exec(text.replace(identityNumber, ' ').replaceAll(/\p{L}+[:：]/gu, ' ')) ?? []
  return { ...(name !== undefined && { name }), identityNumber: identityNumber.toUpperCase() }
}

/** The applicant is stored under this key, whichever key the form uses. */
const applicantKey = ''
export const findApplicantKey = (form: Form<CompiledCondition>) => Object.keys(form).find((key) => form[key]?.type === 'person')

export const isDifferentPerson = (one: unknown, other: unknown): boolean =>
  isPerson(one) && isPerson(other) && one.identityNumber !== other.identityNumber

/** Adds a form's answers to those of the current visit. The same key means the same question in every service item. */
export function mergeVisitAnswers(before: Answers, form: Form<CompiledCondition>, answers: Answers): Answers {
  const visitAnswers = isDifferentPerson(answers[findApplicantKey(form) ?? applicantKey], before[applicantKey]) ? {} : before
  const { [findApplicantKey(form) ?? applicantKey]: person = visitAnswers[applicantKey], ...others } = answers
  // Record blank answers too, so that these questions are not asked again.
  const blanks = Object.fromEntries(getVisibleFields(form, answers).map(([key]) => [key, undefined]))
  return { ...visitAnswers, ...blanks, ...others, [applicantKey]: person }
}

export const visitorOf = ({ [applicantKey]: person }: Answers): Person | undefined => (isPerson(person) ? person : undefined)

/** Returns the answers to prefill in the visitor's next form. Documents and declarations belong to one application and are never reused. */
export function reusableAnswers(form: Form<CompiledCondition>, visitAnswers: Answers): Answers {
  const known = Object.entries(form).flatMap(([key, field]): [string, unknown][] => {
    const name = key === findApplicantKey(form) ? applicantKey : key
    const value = visitAnswers[name]
    const isPerApplication = field.type === 'files' || (field.type === 'some of' && field.optional === true) || key === 'promise'
    return !(name in visitAnswers) || isPerApplication || validateAnswer(key, field, { ...visitAnswers, [key]: value }) !== undefined
      ? []
      : [[key, value]]
  })
  return Object.fromEntries(known)
}
