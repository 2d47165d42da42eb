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
  /** Responses with status 503. */
  unavailable = 0
  /** The longest time between two acknowledgements, in milliseconds. Set it to 0 to start a new measurement. */
  longestPause = 0
  #acknowledgedAt: number | undefined

  acknowledge(): void {
    const now = performance.now()
    this.acknowledged += 1
    this.longestPause = Math.max(this.longestPause, now - (this.#acknowledgedAt ?? now))
    this.#acknowledgedAt = now
  }
}
