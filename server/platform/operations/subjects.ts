/** What a module declares for analysis (`Module.subjects`) and for data quality checks (`Module.qualityRules`). */
import type { Node } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import type { RawBuilder } from '../db/database.ts'
import type { Event } from '../events/projections.ts'
import type { LocalizedText } from '../runtime/errors.ts'
import type { Secrets } from '../runtime/secrets.ts'

interface Named {
  label: LocalizedText
  /** Other names that users type for it, in either language. */
  aliases?: readonly string[]
}

/** A text column of the facts, named like its key. For `age` and `standing`, the facts give the dates `born` and `standing`. */
export interface Dimension extends Named {
  /** Labels by value, in display order. Not needed for `age` and `standing`. */
  values?: Readonly<Record<string, LocalizedText>> | ((ctx: Context) => Promise<Readonly<Record<string, LocalizedText>>>)
  /** Other names of values, such as an abbreviation. Several values can share one. */
  valueAliases?: Readonly<Record<string, readonly string[]>>
  /** Words that mark a name as a value of this dimension, as 到 does for a destination. */
  valuePrefixes?: readonly string[]
  /** A question that names only a value asks for the subject's first metric. */
  namesSubject?: true
}

/** Keeps the facts with one of these values, or with an age in this range (completed years, both ends included). */
export interface FactFilter {
  dimension: string
  values?: readonly string[] | undefined
  min?: number | undefined
  max?: number | undefined
}

/** The units and months whose amounts an answer is about to show. */
export interface WithholdingQuery {
  /** The top of the viewer's scope. */
  node: Node
  /** The figures go to people other than the caller. */
  isPublic: boolean
  paths: readonly string[]
  /** YYYY-MM. */
  months: readonly string[]
}

export type Metric = Named & {
  unit: LocalizedText
  /** One sentence that says what is counted and what is not. */
  definition: LocalizedText
  /** Default: `count`. A `percent` is a share from 0 to 1; `money` is summed in 分 and shown in yuan. */
  format?: 'count' | 'decimal' | 'money' | 'percent'
  /** The two metrics whose names together mean this one, such as a type and a rate. The question builder offers it once the first is chosen. */
  combines?: readonly [string, string]
  /** The ratio that this metric only serves to calculate. The question builder offers it once that is chosen. */
  detailOf?: string
} & (
    | ({
        where?: FactFilter
        /** Multiplies each summed fact by its age. */
        isWeightedByAge?: true
        /** The metric that says how many people a figure describes, for small-cell suppression. Default: this one. */
        people?: string
        /** The sum never gets noise and is never rounded, and neither is a ratio that divides it. */
        isExact?: true
        /**
         * For an exact amount that depends on incomes. It applies while `preventsSubtraction` holds, to viewers who may not read the records.
         * The facts need the column `earner`: the `person` if the amount depends on their income, or else null.
         */
        incomes?: {
          /** A figure is hidden if it has some earners, but fewer than this. */
          minEarners(ctx: Context, county: string): number
          /** @returns whether the sum of a unit over these months is withheld */
          loadCheck(ctx: Context, query: WithholdingQuery): Promise<(path: string, months: readonly string[]) => boolean>
        }
      } & ({ sum: string } | { distinct: 'node' | 'person' | 'earner' }))
    /** Keys of two other metrics. */
    | { ratio: readonly [numerator: string, denominator: string] }
  )

/** A node whose facts an event has changed. @property since the first affected day; default: all days */
export interface ChangedNode {
  nodeId: string
  since?: string
}

/** One figure, for which the user wants to see the records. */
export interface RecordSelection {
  nodeId: string
  areaCode: string
  /** For a ratio, its numerator. */
  metric: string
  /** The first and last month, as `2026-03`. */
  from: string
  until: string
  /** The last day of `until`; undefined if that is the current month. */
  pastDay: string | undefined
  /** The allowed values by dimension. */
  values: Readonly<Record<string, readonly string[] | undefined>>
  /** The birth dates that give the selected ages, both included. */
  born: { from?: string | undefined; until?: string | undefined }
}

/** A table of facts with its dimensions and metrics. Facts must hold no names, identity numbers or free text. */
export interface Subject extends Named {
  key: string
  /** The tables that the facts are read from. */
  sources: readonly string[]
  /** The facts belong to nodes of the agency tree. */
  ofAgencies?: true
  /** A fact holds from `day` until the day before `until_day`, and is counted at the end of a period. Otherwise it happens on `day`. */
  isStock?: true
  /** It adds detail to another subject, and is left out of the overview and the briefing. */
  isSecondary?: true
  /** Small figures are hidden from viewers who may not read the records. */
  countsPeople?: true
  /** Types of the events that change the facts; `module.` matches a prefix. */
  listens: readonly string[]
  /** Default: each event's node. */
  changedNodes?(ctx: Context, events: readonly Event[]): Promise<ChangedNode[]>
  /**
   * SQL: rows of `node_id`, `day`, and the columns that the dimensions and metrics name. `person` is a uuid, and is stored as a hash.
   * @param nodes a relation (county, id) of nodes in one county
   * @param options.since the first day needed. Earlier rows may be left out, except from a stock
   */
  facts(
    nodes: RawBuilder<unknown>,
    options: { ctx: Context; county: string; since: string; secrets: Secrets },
  ): RawBuilder<unknown> | Promise<RawBuilder<unknown>>
  /** The most nodes in one call of `facts`, if the default is too many. */
  batchSize?: number
  dimensions: Readonly<Record<string, Dimension>>
  /** The first is the default. */
  metrics: Readonly<Record<string, Metric>>
  /** The metric that 人数 asks for, where the first one counts something else. */
  headcount?: string
  /** The key figures and the charts of the subject's dashboard. A chart compares a dimension's values, or several metrics. */
  dashboard: { metrics: readonly string[]; charts: readonly { title?: LocalizedText; dimension?: string; metrics?: readonly string[] }[] }
  records: {
    /** Checks whether the caller's post can list the records behind the figures of its scope. */
    mayRead(ctx: Context): boolean | Promise<boolean>
    /** Returns the console path of the list, and the conditions that it applies: dimension keys, `unit`, `period` and `metric`. */
    link(selection: RecordSelection): { path: string; query?: Record<string, string | undefined>; applies: readonly (string | false)[] }
  }
}

/** A check for faulty records. Its findings become one task for the node that holds them. */
export interface QualityRule {
  key: string
  kind: 'MISSING' | 'CONTRADICTORY' | 'DUPLICATE' | 'STALE'
  label: LocalizedText
  /** How to fix a finding. */
  remedy: LocalizedText
  /** Types of the events after which the event's node is checked again. */
  listens: readonly string[]
  /** Also checks the superiors of the event's node, for findings that they hold about the records below them. */
  checksSuperiors?: boolean
  /** SQL: rows of `node_id`, `record_id` and `name`. @param nodes a relation (county, id) */
  findings(nodes: RawBuilder<unknown>): RawBuilder<unknown>
  /** Returns the console path of the page that edits the record. */
  link(nodeId: string, recordId: string): string
}
