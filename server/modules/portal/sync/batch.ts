/**
 * Runs concurrent offline commands from many users in one transaction. Sign-ins arrive by the thousand when an area regains signal, so they
 * use three bulk steps: read receipts, write attendance, write receipts. Other commands and failed sign-ins run one by one.
 */
import { signInToGathering } from '#contract/party-life/attendance'
import type * as contract from '#contract/portal/sync'
import { type Call, type Caller, type Context, DomainError, type Services } from '#platform'
import { callerOf, executeAct } from './commands.ts'
import type { Done } from './incomingCommand.ts'
import { onTime } from './clock.ts'
import { type Arrived, arrivedOf, type Executed, keepReceipts, keyOf, receiptsOf } from './receipts.ts'

type Asked = Arrived & { language: Caller['language'] }

/** @returns a receipt or an error for each call, in order */
export async function executeTogether(
  services: Pick<Services, 'perform' | 'performTogether'>,
  ctx: Context,
  calls: readonly Call<typeof contract.putAct>[],
): Promise<(Executed | DomainError)[]> {
  const asked = calls.map(({ params, body, caller }): Asked => {
    if (caller.account === null) throw new DomainError('NOT_SIGNED_IN')
    return { ...arrivedOf(caller.account, params.actId, body), language: caller.language }
  })
  const done = await signInTogether(services, ctx, asked)
  const outcomes: (Executed | DomainError)[] = []
  for (const one of asked) outcomes.push(done.get(one) ?? (await alone(services, ctx, one)))
  return outcomes
}

async function alone(services: Pick<Services, 'perform'>, ctx: Context, { account, actId, act, language }: Asked) {
  try {
    return await executeAct(services, ctx, account, actId, act, language)
  } catch (error) {
    if (error instanceof DomainError) return error
    throw error
  }
}

/**
 * Handles the sign-ins that already have a receipt or succeed in bulk. A duplicate within the batch runs afterwards and finds the receipt.
 */
async function signInTogether(
  { performTogether }: Pick<Services, 'performTogether'>,
  ctx: Context,
  asked: readonly Asked[],
): Promise<Map<Arrived, Executed | DomainError>> {
  const byKey = new Map<string, Asked>()
  for (const one of asked) if (one.act.operation === signInToGathering.id && !byKey.has(keyOf(one))) byKey.set(keyOf(one), one)
  const unique = [...byKey.values()]
  if (unique.length === 0) return new Map()
  const outcomes = await receiptsOf(ctx, unique)
  const fresh = unique.filter((one) => !outcomes.has(one))
  const answers = await performTogether(
    ctx,
    signInToGathering,
    fresh.map(({ account, act, language }) => {
      const { params, body } = onTime(act, ctx.now)
      return { caller: callerOf(account, act, language), params, body }
    }),
  )
  const done = fresh.flatMap((one, n): [Asked, Done][] => {
    const answer = answers[n]
    return answer instanceof DomainError ? [] : [[one, { outcome: 'DONE', said: null, problem: null, answer }]]
  })
  const receipts = await keepReceipts(ctx, done)
  receipts.forEach((receipt, n) => {
    const [one] = done[n] ?? []
    if (one !== undefined) outcomes.set(one, receipt)
  })
  return outcomes
}
