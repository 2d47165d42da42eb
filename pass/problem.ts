/** `MALFORMED`: invalid format. `SIGNATURE`: untrusted signer or altered data. `TOO_LONG`: does not fit a version 13 QR code. */
export type ProblemCode = 'MALFORMED' | 'SIGNATURE' | 'TOO_LONG'

/** An error in signing, presenting or opening the trust bundle. `verify` does not throw it and returns a verdict instead. */
export class PassProblem extends Error {
  override readonly name = 'PassProblem'
  readonly code: ProblemCode

  constructor(code: ProblemCode, message: string) {
    super(message)
    this.code = code
  }
}
