import { demoId } from '#modules/directory/organisations'
import type { Answers, Chosen, Member } from '#procedures'

/** A demo case and the steps taken so far. */
export interface DemoCase {
  procedure: string
  /** The id of the case's organisation or agency. */
  at: string
  /** The area code, for a case that belongs to an area. `at` is then the office that opened it. */
  area?: string
  /**
   * The steps, starting with the opening. `name` is empty for offices, which act under the office's name. `members` is the roster, if the
   * case belongs to a branch.
   */
  steps: readonly (readonly [
    step: string,
    side: string,
    name: string,
    daysAgo: number,
    answers?: Answers | ((today: string, members: readonly Member[]) => Answers),
  ])[]
}

/** Returns the id of a demo case, for answers that refer to it. */
export const demoCaseId = (procedure: string, at: string, n = 0): string => demoId('case', procedure, at, `${n}`)

/**
 * Refers to a demo register entry, as the value of a choice field.
 * @param n its index in its register's list (server/modules/directory/registers/demo/seed.ts)
 */
export const demoRegisterChoice = (register: string, organisationId: string, n: number, name: string): Chosen => ({
  entryId: demoId('entry', register, organisationId, `${n}`),
  name,
  organisationId,
})
