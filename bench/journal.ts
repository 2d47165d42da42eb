/**
 * The writes that the server acknowledged during the kill test. Afterwards each must be stored exactly once, and no other write may be
 * partial.
 */
export class Journal {
  /** Member id and gathering id of each acknowledged sign-in, separated by a space. */
  readonly signIns = new Set<string>()
  /** Names of acknowledged members, by id. */
  readonly members = new Map<string, string>()
  /** The last acknowledged state of each gathering, by id. */
  readonly gatherings = new Map<string, 'PLANNED' | 'IN_PROGRESS' | 'DRAFT_MINUTES' | 'CONFIRMED'>()
  /** Failures that must not occur, whichever process is killed. */
  readonly wrong: string[] = []
  acknowledged = 0
  retries = 0
}
