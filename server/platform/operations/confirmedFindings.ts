/** Lets the module that declares a `QualityRule` read which of its findings an officer has confirmed as correct. */
import type { Context } from '../db/context.ts'
import { defineSingleHook } from '../hooks/hook.ts'

/** Lists the ids of a node's records whose finding under this rule is confirmed. The module that runs the rules implements it. */
export const confirmedFindingsHook =
  defineSingleHook<(ctx: Context, nodeId: string, ruleKey: string) => Promise<string[]>>('platform.confirmedFindings')
