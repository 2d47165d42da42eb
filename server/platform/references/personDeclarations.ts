/** What a column does when the person whom it points at leaves a node, dies, is erased or is merged. CONTRIBUTING.md shows how to declare one. */
import type { Permission } from '#contract/roles'
import type { Context } from '../db/context.ts'
import type { RawBuilder } from '../db/database.ts'
import type { Task } from '../operations/tasks.ts'
import type { LocalizedText } from '../runtime/errors.ts'

/** Subjects whose records have changed. Not all of them have left. */
export interface Departures {
  subjectIds: readonly string[]
  /** SQL: a subquery with a row for each node that one of them has left. `selectDepartures` describes its columns. */
  rows: RawBuilder<unknown>
}

export interface Death {
  /** The record that states the death. */
  id: string
  /** The person's ids as a subject, as a person record and as an account. */
  ids: readonly string[]
  identityHash: Buffer
  /** The day on which the platform learnt of it, Asia/Shanghai. */
  recordedOn: string
}

/** Updates the open records of subjects who have left. It must be idempotent. */
export interface DepartureRule {
  on: 'left'
  policy: 'end' | 'follow'
  run: (ctx: Context, departures: Departures) => Promise<unknown>
}

interface DeathRuleBase {
  on: 'died'
  /** SQL condition on row `t`: the rows that the rule is about. Default: all. */
  isLive?: RawBuilder<boolean>
  /** SQL: is row `t` this person's? Default: the column holds one of their ids, or the hash of their identity number. */
  pointsAt?: (death: Death) => RawBuilder<boolean>
}

/** Keeps the rows, and gives their handler a task for as long as they are live. The table needs the column `id`. */
export interface AskRule extends DeathRuleBase {
  policy: 'ask'
  /** SQL on row `t`: an array of the nodes that handle it. */
  handlerIds: RawBuilder<string[]>
  /** The posts at those nodes that get the task. */
  may: Permission
  /** SQL on row `t`: what the task calls it. It is read with the handler's rights. */
  name: RawBuilder<string>
  /** SQL on row `t`: the node that the task's link needs, if it is not always the handler. */
  nodeId?: RawBuilder<string>
  task: (row: { id: string; name: string; nodeId: string }) => Pick<Task, 'title' | 'note' | 'act' | 'href'>
}

export type DeathRule =
  | AskRule
  | (DeathRuleBase & { policy: 'end'; set: RawBuilder<unknown> })
  /** @param isAffected SQL condition on row `t`. A death can be applied twice, so `run` must be idempotent. */
  | (DeathRuleBase & {
      policy: 'end'
      run: (ctx: Context, isAffected: RawBuilder<boolean>, death: Death) => Promise<unknown>
    })

/** Deletes the rows when the person has their table's data erased. The table's rule in the privacy module says with which request. */
export interface ErasureRule {
  on: 'erased'
  policy: 'end'
}

export type PersonRule = DepartureRule | DeathRule | ErasureRule

/** Two records of one person. */
export interface PersonMerge {
  county: string
  id: string
  keptId: string
  duplicateId: string
}

/** A request cannot write most of a person's rows, so a job moves them. Rows that other work reads at once move in the request. */
export type MergePhase = 'request' | 'job'

export type MergeRule =
  | {
      policy: 'follow'
      /** SQL: does row `o` of the record that stays say the same as the duplicate's row `t`? Such a row stays, so that it counts once. */
      isSame?: RawBuilder<boolean>
      /** Words the number of rows for the preview. A request must be able to read them. */
      describe?: (count: number) => LocalizedText
      /** Warns in the preview if a row `t` that stays says more than `o`, such as a later month. A request must be able to read both. */
      loss?: { isLost: RawBuilder<boolean>; warning: LocalizedText }
      /** Default: `job`. */
      phase?: MergePhase
    }
  /** @param isLive SQL condition on the duplicate's row `t` */
  | { policy: 'block'; isLive: (merge: PersonMerge) => RawBuilder<boolean>; obstacle: LocalizedText }
  | {
      policy: 'custom'
      phase: MergePhase
      describe: (ctx: Context, merge: PersonMerge) => Promise<LocalizedText[]>
      run?: (ctx: Context, merge: PersonMerge) => Promise<unknown>
      undo: (ctx: Context, merge: PersonMerge) => Promise<unknown>
    }
  | { policy: 'stay'; reason: string }

export interface PersonReference {
  /** `person` is the id of a subject, a person record or an account. `identity` is the keyed hash of an identity number. */
  to: 'person' | 'identity'
  rules: readonly PersonRule[]
  /** Why it needs no rule. */
  reason?: string
  /** Required of every column that holds a subject. */
  onMerge?: readonly MergeRule[]
}

/** The id of a subject, person record or account, with what happens to the row. */
export const personReference = (...rules: PersonRule[]): PersonReference => ({ to: 'person', rules })
/** The hash of an identity number, with what happens to the row when its holder dies. */
export const identityReference = (...rules: DeathRule[]): PersonReference => ({ to: 'identity', rules })
/** A person whom other code keeps right, or checks whenever the row is used. */
export const personHandledBy = (reason: string): PersonReference => ({ to: 'person', rules: [], reason })
/** The row records a past fact, such as who acted. */
export const personHistory: PersonReference = personHandledBy('history')
/** The person acts through a post, which is checked at each use. */
export const postHolder: PersonReference = personHandledBy('acts through a post')
/** The row belongs to this person alone, and an erasure deletes it. */
export const ownData: PersonReference = personReference({ on: 'erased', policy: 'end' })
