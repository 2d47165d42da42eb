/** One account does not take what is there for a whole village: places at a station, the time of its agent. A counter writes down as many as come. */
import { type Context, advisoryLock, type LocalizedText, sql, validationError } from '#platform'

const mostHeld = 4

interface Held {
  state: string
  aboutId: string | null
  dueOn: string | null
}

/** The caller's open cases of a procedure. Of two that are sent at once, the second sees the first. */
export async function listHeld(ctx: Context, procedure: string): Promise<Held[]> {
  const { personId } = ctx.account
  await advisoryLock(ctx, `${procedure} of ${personId}`)
  return ctx.query(sql<Held>`
    select state, about_id, due_on from cases.case where applicant_id = ${personId} and procedure = ${procedure} and closed_on is null`)
}

/** @throws DomainError INVALID when there is no room for one more */
export function refuseTooMany(held: readonly Held[], says: (most: number) => LocalizedText): void {
  if (held.length < mostHeld) return
  const { zh, en } = says(mostHeld)
  throw validationError('INVALID', 'body.procedure', zh, en)
}
