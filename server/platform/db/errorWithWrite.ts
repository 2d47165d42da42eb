import { DomainError } from '../runtime/errors.ts'
import type { Context } from './context.ts'

/**
 * An error whose `write` runs in a new transaction, after the error has rolled back the request. Unlike with `ctx.writeDespiteRollback`,
 * nothing is written if a caller catches the error or replaces it.
 */
export class ErrorWithWrite extends DomainError {
  readonly write: (ctx: Context) => Promise<unknown>

  constructor(code: string, options: ConstructorParameters<typeof DomainError>[1], write: ErrorWithWrite['write']) {
    super(code, options)
    this.write = write
  }
}
