/** Records what a subject's departure or death did to other records, and undoes it when that change is voided. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { defineHook, type HookImplementation } from '../hooks/hook.ts'
import type { Services } from '../module.ts'
import type { LocalizedText } from '../runtime/errors.ts'
import type { Consequence } from './consequenceRow.ts'

export interface ConsequenceKind {
  /** Says what an undo does to this many records, or what a person must do about them. */
  describe: (count: number) => LocalizedText
  /** Restores the record unless it has changed since. It runs in a job and must be idempotent. Absent if a person must decide. */
  undo?: (ctx: Context, consequence: Consequence, services: Services) => Promise<unknown>
  /** The new values depend on the day of the change, so correcting that day also undoes them. */
  dependsOnDay?: true
  /** Only the subject is told about it. */
  isPrivate?: true
}

/** Keyed by the affected table, with a suffix if it has several kinds. The key is stored, so it must never change. */
export const consequenceHook = defineHook<ConsequenceKind>('platform.consequences')

/** Records a consequence. Its values must be ids, days and flags, never names or text. One that is only counted needs no `record`. */
export const recordConsequence = (
  ctx: Context,
  { causeId, kind, record = {}, before = {}, after = {} }: Pick<Consequence, 'causeId' | 'kind'> & Partial<Consequence>,
): Promise<unknown> =>
  ctx.query(sql`
    insert into platform.consequence (cause_id, kind, record, before, after)
    values (${causeId}, ${kind}, ${JSON.stringify(record)}::jsonb, ${JSON.stringify(before)}::jsonb, ${JSON.stringify(after)}::jsonb)`)

const selectConsequences = (ctx: Context, condition: RawBuilder<unknown>): Promise<Consequence[]> =>
  ctx.query(sql<Consequence>`
    select id, cause_id, kind, record, before, after from platform.consequence where ${condition} order by recorded_at desc, id`)

/** Lists a subject's consequences that are not undone, newest first. @param until exclusive; null for no limit */
export const listConsequences = (ctx: Context, causeId: string, since: string, until: string | null): Promise<Consequence[]> =>
  selectConsequences(
    ctx,
    sql`cause_id = ${causeId} and undone_on is null and recorded_at >= ${since} and recorded_at < coalesce(${until}::timestamptz, 'infinity')`,
  )

/** Describes the undo of these consequences, one sentence for each kind. @param reader an officer does not get the private kinds */
export const describeConsequences = (ctx: Context, consequences: readonly Consequence[], reader: 'officer' | 'subject'): LocalizedText[] =>
  [...Map.groupBy(consequences, ({ kind }) => kind)]
    .toSorted(([one], [other]) => one.localeCompare(other))
    .flatMap(([name, { length }]) => {
      const kind = ctx.hooks.find(consequenceHook, name)
      return kind === undefined || (kind.isPrivate === true && reader === 'officer') ? [] : kind.describe(length)
    })

/** Marks consequences as undone. Queue a job that calls `undoConsequences` in the same transaction. */
export const markConsequencesUndone = (ctx: Context, ids: readonly string[]): Promise<unknown> =>
  ctx.query(sql`update platform.consequence set undone_on = platform.today() where id = any(${ids}::uuid[])`)

/** Restores the records of these consequences. It needs the role of jobs. */
export async function undoConsequences(ctx: Context, services: Services, ids: readonly string[]): Promise<void> {
  for (const consequence of await selectConsequences(ctx, sql`id = any(${ids}::uuid[])`))
    await ctx.hooks.find(consequenceHook, consequence.kind)?.undo?.(ctx, consequence, services)
}

/** A consequence that needs a decision stays in 待办事项 for this many days. */
const offerDays = 30

/** SQL: the recently undone consequences of one kind, for the tasks that offer their records back. */
export const selectOfferedConsequences = (kind: string): RawBuilder<unknown> => sql`(
  select id, cause_id, record, before, undone_on from platform.consequence where kind = ${kind} and undone_on >= platform.today() - ${offerDays}::int)`

interface UndoableUpdateOptions extends Pick<ConsequenceKind, 'describe' | 'dependsOnDay'> {
  table: string
  /** Distinguishes several kinds of one table. */
  suffix?: string
  /** Default: `county` and `id`. */
  key?: readonly string[]
  /** The columns whose earlier values are kept. */
  columns: readonly string[]
  /** SQL condition on row `t`: may it still be restored? Default: always. */
  isRestorable?: RawBuilder<boolean>
  /** SQL: further assignments of the undo. `earlier` is a row with the earlier values. */
  alsoSet?: RawBuilder<unknown>
}

export interface UndoableUpdate {
  /** For `Module.hooks`. */
  hook: HookImplementation
  /** Updates the rows `t`. Each part is SQL, and `causeId` names a column of `from`. */
  run: (ctx: Context, update: Record<'set' | 'from' | 'where' | 'causeId', RawBuilder<unknown>>) => Promise<unknown>
}

/** SQL: these columns of a row, as JSON. */
export const valuesOf = (row: string, columns: readonly string[]): RawBuilder<unknown> =>
  sql`jsonb_build_object(${sql.join(columns.map((column) => sql`${column}::text, ${sql.ref(`${row}.${column}`)}`))})`
/** SQL: does row `t` have this row's key? */
export const isSameRow = (row: string, key: readonly string[]): RawBuilder<unknown> =>
  sql`(${sql.join(key.map((column) => sql.ref(`t.${column}`)))}) = (${sql.join(key.map((column) => sql.ref(`${row}.${column}`)))})`

/** Defines an update that records the values that it replaces, and its undo. */
export function defineUndoableUpdate(options: UndoableUpdateOptions): UndoableUpdate {
  const { table: name, suffix, key = ['county', 'id'], columns, isRestorable = sql`true`, alsoSet, ...described } = options
  const [kind, table] = [suffix === undefined ? name : `${name}.${suffix}`, sql.table(name)]
  const assignments = columns.map((column) => sql`${sql.ref(column)} = ${sql.ref(`earlier.${column}`)}`)
  return {
    run: (ctx, { set, from, where, causeId }) =>
      ctx.query(sql`
        with changed as (
          update ${table} t set ${set} from ${table} earlier, ${from} where ${isSameRow('earlier', key)} and ${where}
          returning ${causeId} as cause_id, ${valuesOf('t', key)} as record, ${valuesOf('earlier', columns)} as before, ${valuesOf('t', columns)} as after)
        insert into platform.consequence (cause_id, kind, record, before, after)
        select cause_id, ${kind}, record, before, after from changed where before <> after`),
    hook: consequenceHook.implement(kind, {
      ...described,
      undo: (ctx, { id }) =>
        ctx.query(sql`
          update ${table} t set ${sql.join(alsoSet === undefined ? assignments : [...assignments, alsoSet])}
          from platform.consequence c, jsonb_populate_record(null::${table}, c.record || c.before) earlier
          where c.id = ${id} and ${isSameRow('earlier', key)} and ${valuesOf('t', columns)} = c.after and ${isRestorable}`),
    }),
  }
}
