import { demoId } from '#modules/directory/organisations'
import type { Answers, Chosen, Member } from '#procedures'

/** One case as it was lived so far. */
export interface Told {
  procedure: string
  /** Where it is: the id of an organisation or an agency. */
  at: string
  /** The code of the place it concerns, where it belongs to one: then `at` is who opened it there. */
  area?: string
  /** Its steps, the opening first: who took it on which side, how many days ago, and what was said. `name` is empty at offices, which speak as one. `members` are those of a branch. */
  steps: readonly (readonly [
    step: string,
    side: string,
    name: string,
    daysAgo: number,
    answers?: Answers | ((today: string, members: readonly Member[]) => Answers),
  ])[]
}

/** The id of a told case, for answers that name it. */
export const toldId = (procedure: string, at: string, n = 0): string => demoId('case', procedure, at, `${n}`)

/** An entry of a register of the demo, as it is chosen in an answer. @param n its place in the list of its kind (server/modules/directory/registers/demo/seed.ts) */
export const onRecord = (register: string, organisationId: string, n: number, name: string): Chosen => ({
  entryId: demoId('entry', register, organisationId, `${n}`),
  name,
  organisationId,
})
