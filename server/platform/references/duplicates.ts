/** What a column does when two records of one person are merged, and the code that applies and undoes those declarations. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import type { LocalizedText } from '../runtime/errors.ts'
import { listKeyColumns } from './changedRows.ts'
import { valuesOf } from './consequences.ts'
import type { MergePhase, MergeRule, PersonMerge, PersonReference } from './personDeclarations.ts'
import { listReferences } from './runner.ts'

/** Adds what the column does when its person's record is merged into another. */
export const withMergeRules = (reference: PersonReference, ...onMerge: MergeRule[]): PersonReference => ({ ...reference, onMerge })

/** The rows stay with the duplicate. */
export const staysOnMerge = (reference: PersonReference, reason: string): PersonReference =>
  withMergeRules(reference, { policy: 'stay', reason })

interface Target<Rule> {
  table: string
  column: string
  rule: Rule
}
type RuleOf<Policy> = Extract<MergeRule, { policy: Policy }>

const listTargets = <Policy extends MergeRule['policy']>(ctx: Context, policy: Policy): Target<RuleOf<Policy>>[] =>
  listReferences(ctx).flatMap(({ table, column, reference }) =>
    ('onMerge' in reference ? (reference.onMerge ?? []) : [])
      .filter((rule): rule is RuleOf<Policy> => rule.policy === policy)
      .map((rule) => ({ table, column, rule })),
  )

/** Returns why the duplicate cannot be merged, with the way forward. The caller must be able to see all of its rows. */
export async function findMergeObstacle(ctx: Context, merge: PersonMerge): Promise<LocalizedText | undefined> {
  for (const { table, column, rule } of listTargets(ctx, 'block')) {
    const isFound = sql`select from ${sql.table(table)} t where ${sql.ref(`t.${column}`)} = ${merge.duplicateId} and ${rule.isLive(merge)} limit 1`
    if ((await ctx.find(isFound)) !== undefined) return rule.obstacle
  }
  return undefined
}

/** SQL: row `t` is the duplicate's, and the record that stays does not have the same. */
function isFollowing({ table, column, rule }: Target<RuleOf<'follow'>>, { keptId, duplicateId }: PersonMerge): RawBuilder<boolean> {
  const isOwn = sql<boolean>`${sql.ref(`t.${column}`)} = ${duplicateId}`
  if (rule.isSame === undefined) return isOwn
  return sql`${isOwn} and not exists (select from ${sql.table(table)} o where ${sql.ref(`o.${column}`)} = ${keptId} and ${rule.isSame})`
}

/** Says what a merge brings to the record that stays. The caller must be able to see the rows of both. */
export async function describeMerge(ctx: Context, merge: PersonMerge): Promise<LocalizedText[]> {
  const effects: LocalizedText[] = []
  for (const target of listTargets(ctx, 'follow')) {
    const { table, column, rule } = target
    const findLoss = (isLost: RawBuilder<boolean>) =>
      ctx.find(sql`
        select from ${sql.table(table)} t join ${sql.table(table)} o on ${rule.isSame ?? sql`false`} and ${isLost}
        where ${sql.ref(`t.${column}`)} = ${merge.duplicateId} and ${sql.ref(`o.${column}`)} = ${merge.keptId} limit 1`)
    if (rule.loss !== undefined && (await findLoss(rule.loss.isLost)) !== undefined) effects.push(rule.loss.warning)
    if (rule.describe === undefined) continue
    const { count } = await ctx.get(sql<{ count: number }>`
      select count(*)::int as count from ${sql.table(table)} t where ${isFollowing(target, merge)}`)
    if (count > 0) effects.push(rule.describe(count))
  }
  for (const { rule } of listTargets(ctx, 'custom')) effects.push(...(await rule.describe(ctx, merge)))
  return effects
}

/** Returns the SQL of row `t`'s primary key as JSON, without the column that changes. */
async function getKeySql(ctx: Context, { table, column }: Target<unknown>): Promise<RawBuilder<unknown>> {
  const key = (await listKeyColumns(ctx, table)).filter((name) => name !== column)
  return valuesOf('t', key)
}

const listFollowing = (ctx: Context, phase: MergePhase): Target<RuleOf<'follow'>>[] =>
  listTargets(ctx, 'follow').filter(({ rule }) => (rule.phase ?? 'job') === phase)
const listCustom = (ctx: Context, phase: MergePhase): RuleOf<'custom'>[] =>
  listTargets(ctx, 'custom').flatMap(({ rule }) => (rule.phase === phase ? [rule] : []))

/** Gives the duplicate's rows to the record that stays, and records each as a consequence of the merge. Idempotent in a job. */
export async function applyMerge(ctx: Context, merge: PersonMerge, phase: MergePhase): Promise<void> {
  for (const target of listFollowing(ctx, phase)) {
    const { table, column } = target
    await ctx.query(sql`
      with moved as (
        update ${sql.table(table)} t set ${sql.ref(column)} = ${merge.keptId} where ${isFollowing(target, merge)}
        returning ${await getKeySql(ctx, target)} as record)
      insert into platform.consequence (cause_id, kind, record, before, after)
      select ${merge.id}, ${`${table}.${column}`}, record, '{}', '{}' from moved`)
  }
  for (const rule of listCustom(ctx, phase)) await rule.run?.(ctx, merge)
}

/** Gives the rows that a merge moved back to the duplicate. Idempotent in a job. */
export async function undoMerge(ctx: Context, merge: PersonMerge, phase: MergePhase): Promise<void> {
  for (const target of listFollowing(ctx, phase)) {
    const { table, column } = target
    await ctx.query(sql`
      with undone as (
        update platform.consequence set undone_on = platform.today()
        where cause_id = ${merge.id} and kind = ${`${table}.${column}`} and undone_on is null returning record)
      update ${sql.table(table)} t set ${sql.ref(column)} = ${merge.duplicateId}
      where ${sql.ref(`t.${column}`)} = ${merge.keptId} and ${await getKeySql(ctx, target)} in (select record from undone)`)
  }
  for (const rule of listCustom(ctx, phase)) await rule.undo(ctx, merge)
}
