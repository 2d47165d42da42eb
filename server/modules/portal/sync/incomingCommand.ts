/** Types for an offline command and its result. */
import type { z } from 'zod'
import type { Operation } from '#contract/operation'
import type { Act, outcomes } from '#contract/portal/sync'
import type { Caller, LocalizedText } from '#platform'

export type CommandInput = z.output<typeof Act>

/** A command that is ready to run, with its timestamps in server time. */
export interface IncomingCommand {
  id: string
  operation: Operation
  caller: Caller
  act: CommandInput
}

export interface CommandResult {
  outcome: (typeof outcomes)[number]
  said: LocalizedText | null
  problem: { code: string; status: number; title: LocalizedText; fields: { path: string; message: string }[] } | null
  answer: unknown
}
