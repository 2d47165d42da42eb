/**
 * Limits the open cases per account, so that one account cannot use up a station's appointments or its agent's time. Cases opened at a
 * counter are not limited.
 */
import { type Context, advisoryLock, type LocalizedText, sql, validationError } from '#platform'

const mostHeld = 4

interface Held {
  state: string
  aboutId: string | null
  dueOn: string | null
}

/** Lists the caller's open cases of a procedure. Takes a lock, so the second of two concurrent requests sees the first. */
export async function listHeld(ctx: Context, procedure: string): Promise<Held[]> {
  const { personId } = ctx.account
  await advisoryLock(ctx, `${procedure} of ${personId}`)
  return ctx.query(sql<Held>`
    select state, about_id, due_on from cases.case where applicant_id = ${personId} and procedure = ${procedure} and closed_on is null`)
}

/** @throws DomainError INVALID if the account has reached the limit of open cases */
export function refuseTooMany(held: readonly Held[], says: (most: number) => LocalizedText): void {
  if (held.length < mostHeld) return
  const { zh, en } = says(mostHeld)
  throw validationError('INVALID', 'body.procedure', zh, en)
}
