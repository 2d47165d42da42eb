/** Finds people in form answers. Separate from form.ts because the phone app needs this on first load, and form validation only later. */
import type { Person } from './procedure.ts'

/** Checks that an object has exactly these keys and that all values are strings. */
export const hasExactStringKeys = (value: unknown, ...keys: string[]): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.keys(value).length === keys.length &&
  keys.every((key) => typeof (value as Record<string, unknown>)[key] === 'string')

export const isPerson = (value: unknown): value is Person => hasExactStringKeys(value, 'name', 'identityNumber', 'phone')

/** Returns the answers that identify a person. */
export const getPersonAnswers = (answers: Readonly<Record<string, unknown>>): [field: string, person: Person][] =>
  Object.entries(answers).flatMap(([field, value]): [string, Person][] => (isPerson(value) ? [[field, value]] : []))

/**
 * Returns the child named in the answers. Forms have no identity number for a child, so the child is identified by name plus birth date, or
 * else by name plus the applicant's identity number.
 */
export function getChildAnswer({
  childName: name,
  childBorn,
  applicant,
}: Readonly<Record<string, unknown>>): [field: string, person: Person][] {
  if (typeof name !== 'string' || !isPerson(applicant)) return []
  const qualifier = typeof childBorn === 'string' ? childBorn : applicant.identityNumber
  return [['childName', { name, identityNumber: `${qualifier} ${name.replaceAll(/[^\p{L}]/gu, '')}`, phone: '' }]]
}

/** Finds the person that a case is about: the deceased, else the child, else the applicant, else the first person named. */
export function findCaseSubject(answers: Readonly<Record<string, unknown>>): [field: string, person: Person] | undefined {
  const people = getPersonAnswers(answers)
  return (
    people.find(([field]) => field === 'deceased') ??
    getChildAnswer(answers)[0] ??
    people.find(([field]) => field === 'applicant') ??
    people[0]
  )
}
