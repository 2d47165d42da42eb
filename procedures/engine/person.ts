/** Finds people in form answers. Separate from form.ts because the phone app needs this on first load, and form validation only later. */
import type { Person } from './procedure.ts'

/** Checks that an object has exactly these keys and that all values are strings. */
export const consistsOf = (value: unknown, ...parts: string[]): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.keys(value).length === parts.length &&
  parts.every((part) => typeof (value as Record<string, unknown>)[part] === 'string')

export const isPerson = (value: unknown): value is Person => consistsOf(value, 'name', 'identityNumber', 'phone')

/** Returns the answers that identify a person. */
export const peopleIn = (answers: Readonly<Record<string, unknown>>): [field: string, person: Person][] =>
  Object.entries(answers).flatMap(([field, value]): [string, Person][] => (isPerson(value) ? [[field, value]] : []))

/**
 * Returns the child named in the answers. Forms have no identity number for a child, so the child is identified by name plus birth date, or
 * else by name plus the applicant's identity number.
 */
export function childIn({ childName: name, childBorn, applicant }: Readonly<Record<string, unknown>>): [field: string, person: Person][] {
  if (typeof name !== 'string' || !isPerson(applicant)) return []
  const known = typeof childBorn === 'string' ? childBorn : applicant.identityNumber
  return [['childName', { name, identityNumber: `${known} ${name.replaceAll(/[^\p{L}]/gu, '')}`, phone: '' }]]
}

/** Finds the person that a case is about: the deceased, else the child, else the applicant, else the first person named. */
export function subjectOf(answers: Readonly<Record<string, unknown>>): [field: string, person: Person] | undefined {
  const people = peopleIn(answers)
  return (
    people.find(([field]) => field === 'deceased') ?? childIn(answers)[0] ?? people.find(([field]) => field === 'applicant') ?? people[0]
  )
}
