/**
 * Executes offline commands ("acts" in the API). Each runs as its author, in the post that it was written in, and in the same transaction
 * as its receipt. So a retry, a second tab or a relayed package never runs it twice. A rejected command also gets a receipt.
 */
import { operations } from '#contract'
import type { Operation } from '#contract/operation'
import { type Account, type Caller, type Context, DomainError, inLanguage, type Services } from '#platform'
import type { ActInput, Done } from './incomingCommand.ts'
import { onTime } from './clock.ts'
import { doIt } from './outcome.ts'
import { arrivedOf, type Executed, keepReceipts, receiptsOf } from './receipts.ts'

const notOffline = () =>
  new DomainError('INVALID', {
    fields: [{ path: 'body.operation', message: '这件事只能联网办理，请联网后再办 / this can only be done with a network' }],
  })

/** @throws DomainError INVALID if the operation is not allowed offline */
function operationOf({ operation: id }: ActInput): Operation {
  const operation = operations.find((o) => o.id === id)
  if (operation?.offline !== true) throw notOffline()
  return operation
}

/** Builds the caller for a command. If the author no longer holds its post, the post is null and the operation's access check decides. */
export const callerOf = (account: Account, { postId }: ActInput, language: Caller['language']): Caller => ({
  account,
  post: account.posts.find(({ id }) => id === postId) ?? null,
  purpose: null,
  language,
})

/** Checks whether an error is temporary. Such errors get no receipt, so the device sends the command again. */
const passes = (error: DomainError): boolean => error.status >= 500 || error.retryAfter !== undefined

/** Converts an error to a REFUSED result. */
function refused(error: DomainError): Done {
  const fields = error.fields.map(({ path, message }) => ({ path, message: inLanguage(message, 'zh') }))
  return {
    outcome: 'REFUSED',
    said: null,
    problem: { code: error.code, status: error.status, title: error.sentence, fields },
    answer: null,
  }
}

/**
 * Runs a command at most once and returns its receipt. The caller in `ctx` may be a carrier rather than the author.
 * @param account the author, with their current posts
 * @throws DomainError ID_TAKEN, and temporary errors: BUSY, DATABASE_AWAY
 */
export async function executeAct(
  { perform }: Pick<Services, 'perform'>,
  ctx: Context,
  account: Account,
  actId: string,
  act: ActInput,
  language: Caller['language'] = 'zh',
): Promise<Executed> {
  const arrived = arrivedOf(account, actId, act)
  const before = (await receiptsOf(ctx, [arrived])).get(arrived)
  if (before instanceof DomainError) throw before
  if (before !== undefined) return before
  const caller = callerOf(account, act, language)
  let done: Done
  try {
    const timely = onTime(act, ctx.now)
    done = await doIt(perform, ctx, { id: actId, operation: operationOf(act), caller, act: timely })
  } catch (error) {
    if (!(error instanceof DomainError) || passes(error)) throw error
    done = refused(error)
  }
  const [executed] = await keepReceipts(ctx, [[arrived, done]])
  if (executed === undefined) throw new Error('no receipt was saved for the command')
  return executed
}
