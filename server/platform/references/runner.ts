/** Applies the declared references of all modules to a change of a node, and counts the same rows for its preview. */
import { type Node, Scope } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { platformTables } from '../db/tables.ts'
import { withChangedRowsRecorded } from './changedRows.ts'
import { recordConsequence } from './consequences.ts'
import type { ChangeKind, NodeChange, Reference, ReferenceRule, TableReferences, References, UndoRule } from './declarations.ts'
import { tablesHook } from '../hooks/registry.ts'
import type { LocalizedText } from '../runtime/errors.ts'

/** A rule with the column that declares it. */
export interface ColumnRule extends Pick<Reference, 'to' | 'pointsAt'> {
  table: string
  column: string
  rule: ReferenceRule
}

const listTables = ({ hooks }: Pick<Context, 'hooks'>): TableReferences[] => [...platformTables, ...hooks.all(tablesHook).flat()]

/** Lists every declaration, in the order of the modules and their tables. A column can have one in each module. */
export const listReferences = (ctx: Pick<Context, 'hooks'>): { table: string; column: string; reference: References[string] }[] =>
  listTables(ctx).flatMap(({ table, references = {} }) =>
    Object.entries(references).map(([column, reference]) => ({ table, column, reference })),
  )

const isOfNode = (reference: References[string]): reference is Reference => ['node', 'path', 'pastPath'].includes(reference.to)

/** Lists the rules for one kind of change. */
export const listRules = (ctx: Pick<Context, 'hooks'>, kind: ChangeKind): ColumnRule[] =>
  listReferences(ctx).flatMap(({ table, column, reference }) => {
    if (!isOfNode(reference)) return []
    const { rules, ...target } = reference
    return rules.filter(({ on }) => on.includes(kind)).map((rule) => ({ ...target, table, column, rule }))
  })

async function listPathColumns(ctx: Context): Promise<{ table: string; column: string }[]> {
  const tables = listTables(ctx)
  const declared = listReferences(ctx).map(({ table, column, reference }) => ({ table, column, to: reference.to }))
  const named = await ctx.query(sql<{ table: string; column: string }>`
    select name as table, 'path' as column from unnest(${[...new Set(tables.map(({ table }) => table))]}::text[]) with ordinality t (name, n)
    where exists (select from pg_attribute where attrelid = to_regclass(name) and attname = 'path') order by n`)
  return [
    ...named.filter(({ table }) => !declared.some((each) => each.table === table && each.column === 'path')),
    ...declared.filter(({ to }) => to === 'path'),
  ]
}

/** Rewrites the paths at and below `oldPath` in one column. Idempotent. */
export function movePathColumn(ctx: Context, table: string, column: string, oldPath: string, newPath: string): Promise<unknown> {
  const path = sql.ref(column)
  return ctx.query(sql`
    update ${sql.table(table)} set ${path} = ${newPath} || substr(${path}, ${oldPath.length + 1}) where ${new Scope(oldPath).covers(path)}`)
}

/** Rewrites the paths at and below `oldPath` in all tables. Idempotent. */
export async function applyMove(ctx: Context, oldPath: string, newPath: string): Promise<void> {
  if (oldPath === newPath) return
  for (const { table, column } of await listPathColumns(ctx)) await movePathColumn(ctx, table, column, oldPath, newPath)
}

/** SQL: is `t` one of the rule's rows at this node? @param into leaves out the rows that it already has */
function isAffectedSql({ table, column, to, pointsAt, rule }: ColumnRule, from: Node, into?: Node): RawBuilder<boolean> {
  const equals = (row: string, node: Node) => sql`${sql.ref(`${row}.${column}`)} = ${to === 'node' ? node.id : node.path}`
  const conditions = [pointsAt?.(from) ?? equals('t', from), sql`(${rule.isLive?.(from) ?? sql`true`})`]
  if (into !== undefined && 'uniqueBy' in rule) {
    const isEqual = (rule.uniqueBy ?? []).map((name) => sql`${sql.ref(`other.${name}`)} = ${sql.ref(`t.${name}`)}`)
    conditions.push(
      sql`not exists (select from ${sql.table(table)} other where ${sql.join([equals('other', into), ...isEqual], sql` and `)})`,
    )
  }
  return sql`${sql.join(conditions, sql` and `)}`
}

const countSql = ({ countBy }: ReferenceRule): RawBuilder<number> =>
  sql`count(${countBy === undefined ? sql`*` : sql`distinct ${sql.ref(`t.${countBy}`)}`})::int`

/** Counts a rule's rows at a node, as far as the caller may see them. @param into leaves out the rows that it already has */
export async function countAffected(ctx: Context, target: ColumnRule, from: Node, into?: Node): Promise<number> {
  const { count } = await ctx.get(sql<{ count: number }>`
    select ${countSql(target.rule)} as count from ${sql.table(target.table)} t where ${isAffectedSql(target, from, into)}`)
  return count
}

/** Counts a rule's rows at a node for each kind that it names, most first. */
export async function countAffectedKinds(ctx: Context, target: ColumnRule, from: Node): Promise<{ name: LocalizedText; count: number }[]> {
  const { kinds } = target.rule
  if (kinds === undefined) return []
  const rows = await ctx.query(sql<{ kind: string; count: number }>`
    select ${kinds.value} as kind, ${countSql(target.rule)} as count from ${sql.table(target.table)} t
    where ${isAffectedSql(target, from)} group by 1 order by 2 desc, 1`)
  return rows.flatMap(({ kind, count }) => {
    const name = kinds.name(kind)
    return name === undefined ? [] : { name, count }
  })
}

async function applyRule(ctx: Context, target: ColumnRule, change: NodeChange): Promise<unknown> {
  const { column, to, rule } = target
  if ('run' in rule) return rule.run(ctx, change)
  const { from, into } = change
  const [table, isAffected] = [sql.table(target.table), isAffectedSql(target, from, into)]
  if (rule.policy === 'end')
    return ctx.query(
      rule.set === 'delete' ? sql`delete from ${table} t where ${isAffected}` : sql`update ${table} t set ${rule.set} where ${isAffected}`,
    )
  if (rule.policy !== 'follow') return undefined
  const assignments = [
    sql`${sql.ref(column)} = ${to === 'node' ? into.id : into.path}`,
    ...(rule.path === undefined ? [] : [sql`${sql.ref(rule.path)} = ${into.path}`]),
    ...(rule.set === undefined ? [] : [rule.set]),
  ]
  return ctx.query(sql`update ${table} t set ${sql.join(assignments)} where ${isAffected}`)
}

/** Returns how a rule is undone. One that changes nothing keeps its rows. */
export const undoRuleOf = ({ policy, undo }: ReferenceRule): UndoRule =>
  undo ?? { policy: policy === 'follow' || policy === 'end' ? 'restore' : 'keep' }

/** Returns the kind of the consequences that a rule records. It is stored, so it must never change. */
export const consequenceKindOf = ({ table, column, rule }: ColumnRule): string =>
  `${table}.${column}${undoRuleOf(rule).policy === 'keep' ? '.kept' : ''}`

/** Applies a rule, and records what its undo needs. */
async function applyRecordedRule(ctx: Context, target: ColumnRule, change: NodeChange, causeId: string): Promise<unknown> {
  const { table, column, to, rule } = target
  const { from, into } = change
  const [undo, kind] = [undoRuleOf(rule), consequenceKindOf(target)]
  if (undo.policy === 'keep') {
    if (undo.warning !== undefined && (await countAffected(ctx, target, from)) > 0) await recordConsequence(ctx, { causeId, kind })
    return applyRule(ctx, target, change)
  }
  const where = undo.rows?.(from) ?? isAffectedSql(target, from, into)
  const newKey = rule.policy === 'follow' && !('run' in rule) ? { [column]: to === 'node' ? into.id : into.path } : {}
  return withChangedRowsRecorded(ctx, { causeId, kind, table, where, newKey }, () => applyRule(ctx, target, change))
}

/** Applies every rule for a change that has committed. It needs the role of jobs, which sees all rows. */
export async function applyChange(ctx: Context, change: NodeChange): Promise<void> {
  for (const target of listRules(ctx, change.kind))
    await (change.id === undefined ? applyRule(ctx, target, change) : applyRecordedRule(ctx, target, change, change.id))
}
