/** What a column does when the node that it points at moves or ends. CONTRIBUTING.md shows how to declare one. */
import type { Node } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import type { RawBuilder } from '../db/database.ts'
import type { LocalizedText } from '../runtime/errors.ts'
import type { Consequence } from './consequenceRow.ts'
import type { PersonReference } from './personDeclarations.ts'

/** A node is `merged` or `closed` into a successor, and `dissolved` without one. Only a rule with `run`, or a `history`, can be for `moved`. */
export type ChangeKind = 'moved' | 'merged' | 'dissolved' | 'split' | 'closed'

export interface NodeChange {
  /** The document of a merger, split or dissolution. What the rules do is recorded under this id, so that it can be undone. */
  id?: string | undefined
  kind: ChangeKind
  from: Node
  /** The successor, the new part of a split, or the parent of a moved or dissolved node. It has its current path. */
  into: Node
  /** The day on which the change took effect, or today for a move. Asia/Shanghai. */
  on: string
  /** The data of the change's event; empty when the change is applied again. A move always has `oldPath`. */
  details: Readonly<Record<string, unknown>>
}

/** A change that is being voided. For a move, `into` is the wrong parent, `details` has `formerParentPath`, and only previews run. */
export type RecordedNodeChange = NodeChange & { id: string }

export type UndoPreview = Record<'effects' | 'blockers', LocalizedText[]>

/** @param rows the rows that the rule changed, each with its key and its earlier values */
type UndoStep<Result> = (ctx: Context, change: RecordedNodeChange, rows: readonly Consequence[]) => Promise<Result>

/** What happens to a rule's rows when its merger, split or dissolution is voided. */
export type UndoRule = { preview?: UndoStep<Partial<UndoPreview>> } & (
  | {
      /** `restore` gives the rows their earlier values unless they have changed since, and then calls `run`. `custom` only calls it. */
      policy: 'restore' | 'custom'
      /** SQL condition on row `t`: the rows that the rule may change. Default: its live rows. */
      rows?: (from: Node) => RawBuilder<boolean>
      run?: UndoStep<unknown>
    }
  /** The rows stay as the change left them. @param warning tells the user what to do again, if there were live rows */
  | { policy: 'keep'; warning?: LocalizedText }
)

/** @param kinds the counts by kind in brackets, or empty */
type Describe = (count: number, kinds: LocalizedText) => LocalizedText

interface RuleBase {
  on: readonly ChangeKind[]
  /** SQL condition on row `t`: the rows that the rule is about. Default: all. The other rows stay as they are. */
  isLive?: (from: Node) => RawBuilder<boolean>
  /** Names the rows in the preview of a change. The Chinese starts with its measure word: 份通知. */
  what?: LocalizedText
  /** A sentence of its own for the preview, instead of `what`. */
  describe?: Describe
  /** Default: `restore`. A rule that deletes rows or has `run` must declare it. */
  undo?: UndoRule
  /** The preview counts the distinct values of this column instead of rows. */
  countBy?: string
  /** The preview also counts the rows by kind. `value` is SQL on row `t`, and `name` returns undefined for a kind that it must not name. */
  kinds?: { value: RawBuilder<string>; name: (kind: string) => LocalizedText | undefined }
}

/** A change is applied again a minute later and after an upgrade, so `run` must be idempotent. */
type Run = { run: (ctx: Context, change: NodeChange) => Promise<unknown> }

export type ReferenceRule = RuleBase &
  (
    | {
        /** The rows point at `into`. */
        policy: 'follow'
        /** The column that holds the node's path. */
        path?: string
        /** SQL: further assignments, such as `version = version + 1`. */
        set?: RawBuilder<unknown>
        /** A row stays if `into` has one that is equal in these columns. */
        uniqueBy?: readonly string[]
      }
    /** The rows are closed by these assignments, or deleted. */
    | { policy: 'end'; set: RawBuilder<unknown> | 'delete' }
    | ({ policy: 'follow' | 'end' } & Run)
    /** The change is refused while there are such rows. */
    | { policy: 'block'; describe: Describe }
    /** The rows stay, and the module lets the successor use them. Only the preview needs such a rule. */
    | { policy: 'history' }
  )

export interface Reference {
  /** `node` is an id. A `path` is rewritten when its node or a superior moves, and a `pastPath` is not. */
  to: 'node' | 'path' | 'pastPath'
  rules: readonly ReferenceRule[]
  /** SQL: does row `t` point at this node? For JSON or an array, whose rules then need `run`. Default: the column equals it. */
  pointsAt?: (node: Node) => RawBuilder<boolean>
  /** Why it needs no rule. */
  reason?: string
}

/** An area's code is permanent, and a retired area names its successor, so no row needs a rule. Its office's closure moves the work. */
export interface AreaReference {
  to: 'area'
  rules: readonly never[]
  reason: string
}

/** By column. A column named `path` is a `nodePath` unless it is declared. */
export type References = Readonly<Record<string, Reference | PersonReference | AreaReference>>

/** A node's id, with what happens to the row when the node ends. */
export const nodeReference = (...rules: ReferenceRule[]): Reference => ({ to: 'node', rules })
/** A node's id that other code keeps right, or checks whenever it is used. */
export const nodeHandledBy = (reason: string): Reference => ({ to: 'node', rules: [], reason })
/** The row records a past fact, and stays with its node. */
export const nodeHistory: Reference = nodeHandledBy('history')
/** A projection or a job computes the row from other records. */
export const nodeDerived: Reference = nodeHandledBy('derived')
/** The current path of a node. */
export const nodePath: Reference = { to: 'path', rules: [] }
/** A path that a move must not rewrite. */
export const pastPath = (reason: string): Reference => ({ to: 'pastPath', rules: [], reason })
/** An area's code, with what happens to the row when the area is retired. */
export const areaHandledBy = (reason: string): AreaReference => ({ to: 'area', rules: [], reason })
/** The row stays with a retired area, so that totals stay. */
export const areaHistory: AreaReference = areaHandledBy('history')
/** A setting of the area. After a retirement, the successor's own applies. */
export const areaSetting: AreaReference = areaHandledBy('the successor has its own')

export interface TableReferences {
  table: string
  references?: References | undefined
}
