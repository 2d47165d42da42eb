/** People in answers. Apart from form.ts, because a phone needs this at its first visit and the checks of forms only later. */
import type { Person } from './procedure.ts'

/** These texts and nothing else. */
export const consistsOf = (value: unknown, ...parts: string[]): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.keys(value).length === parts.length &&
  parts.every((part) => typeof (value as Record<string, unknown>)[part] === 'string')

export const isPerson = (value: unknown): value is Person => consistsOf(value, 'name', 'identityNumber', 'phone')

/** Answers that name a person. */
export const peopleIn = (answers: Readonly<Record<string, unknown>>): [field: string, person: Person][] =>
  Object.entries(answers).flatMap(([field, value]): [string, Person][] => (isPerson(value) ? [[field, value]] : []))

/** A child has no identity number in a form: it is known by its name with its birthday, or else with the number of whoever asks for it. */
export function childIn({ childName: name, childBorn, applicant }: Readonly<Record<string, unknown>>): [field: string, person: Person][] {
  if (typeof name !== 'string' || !isPerson(applicant)) return []
  const known = typeof childBorn === 'string' ? childBorn : applicant.identityNumber
  return [['childName', { name, identityNumber: `${known} ${name.replaceAll(/[^\p{L}]/gu, '')}`, phone: '' }]]
}

/** Whom a case is for: who has died, else the child, else whoever asks. */
export function subjectOf(answers: Readonly<Record<string, unknown>>): [field: string, person: Person] | undefined {
  const people = peopleIn(answers)
  return (
    people.find(([field]) => field === 'deceased') ?? childIn(answers)[0] ?? people.find(([field]) => field === 'applicant') ?? people[0]
  )
}
