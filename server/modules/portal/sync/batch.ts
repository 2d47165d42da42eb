/**
 * Runs concurrent offline commands from many users in one transaction. Sign-ins arrive by the thousand when an area regains signal, so they
 * use three bulk steps: read receipts, write attendance, write receipts. Other commands and failed sign-ins run one by one.
 */
import { signInToGathering } from '#contract/party-life/attendance'
import type * as contract from '#contract/portal/sync'
import { type Call, type Caller, type Context, DomainError, type Services } from '#platform'
import { callerOf, executeCommand } from './commands.ts'
import type { CommandResult } from './incomingCommand.ts'
import { toServerTime } from './clock.ts'
import { type ReceivedCommand, toReceivedCommand, type ExecutedCommand, saveReceipts, keyOf, findReceipts } from './receipts.ts'

type BatchCommand = ReceivedCommand & { language: Caller['language'] }

/** @returns a receipt or an error for each call, in order */
export async function executeCommandBatch(
  services: Pick<Services, 'perform' | 'performTogether'>,
  ctx: Context,
  calls: readonly Call<typeof contract.putAct>[],
): Promise<(ExecutedCommand | DomainError)[]> {
  const commands = calls.map(({ params, body, caller }): BatchCommand => {
    if (caller.account === null) throw new DomainError('NOT_SIGNED_IN')
    return { ...toReceivedCommand(caller.account, params.actId, body), language: caller.language }
  })
  const done = await executeSignIns(services, ctx, commands)
  const outcomes: (ExecutedCommand | DomainError)[] = []
  for (const command of commands) outcomes.push(done.get(command) ?? (await executeSingle(services, ctx, command)))
  return outcomes
}

async function executeSingle(services: Pick<Services, 'perform'>, ctx: Context, { account, actId, act, language }: BatchCommand) {
  try {
    return await executeCommand(services, ctx, account, actId, act, language)
  } catch (error) {
    if (error instanceof DomainError) return error
    throw error
  }
}

/**
 * Handles the sign-ins that already have a receipt or succeed in bulk. A duplicate within the batch runs afterwards and finds the receipt.
 */
async function executeSignIns(
  { performTogether }: Pick<Services, 'performTogether'>,
  ctx: Context,
  commands: readonly BatchCommand[],
): Promise<Map<ReceivedCommand, ExecutedCommand | DomainError>> {
  const byKey = new Map<string, BatchCommand>()
  for (const command of commands)
    if (command.act.operation === signInToGathering.id && !byKey.has(keyOf(command))) byKey.set(keyOf(command), command)
  const unique = [...byKey.values()]
  if (unique.length === 0) return new Map()
  const outcomes = await findReceipts(ctx, unique)
  const newCommands = unique.filter((command) => !outcomes.has(command))
  const responses = await performTogether(
    ctx,
    signInToGathering,
    newCommands.map(({ account, act, language }) => {
      const { params, body } = toServerTime(act, ctx.now)
      return { caller: callerOf(account, act, language), params, body }
    }),
  )
  const done = newCommands.flatMap((command, n): [BatchCommand, CommandResult][] => {
    const answer = responses[n]
    return answer instanceof DomainError ? [] : [[command, { outcome: 'DONE', said: null, problem: null, answer }]]
  })
  const receipts = await saveReceipts(ctx, done)
  receipts.forEach((receipt, n) => {
    const [command] = done[n] ?? []
    if (command !== undefined) outcomes.set(command, receipt)
  })
  return outcomes
}
