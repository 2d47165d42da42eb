/**
 * Limits the open cases per account, so that one account cannot use up a station's appointments or its agent's time. Cases opened at a
 * counter are not limited.
 */
import { type Context, advisoryLock, type LocalizedText, sql, validationError } from '#platform'

const maxOpenCases = 4

interface OpenCase {
  state: string
  aboutId: string | null
  dueOn: string | null
}

/** Lists the caller's open cases of a procedure. Takes a lock, so the second of two concurrent requests sees the first. */
export async function listOpenCasesOfCaller(ctx: Context, procedure: string): Promise<OpenCase[]> {
  const { personId } = ctx.account
  await advisoryLock(ctx, `${procedure} of ${personId}`)
  return ctx.query(sql<OpenCase>`
    select state, about_id, due_on from cases.case where applicant_id = ${personId} and procedure = ${procedure} and closed_on is null`)
}

/** @throws DomainError INVALID if the account has reached the limit of open cases */
export function assertBelowCaseLimit(openCases: readonly OpenCase[], message: (limit: number) => LocalizedText): void {
  if (openCases.length < maxOpenCases) return
  const { zh, en } = message(maxOpenCases)
  throw validationError('INVALID', 'body.procedure', zh, en)
}
