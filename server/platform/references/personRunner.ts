/** Applies the declared references of all modules to a departure or a death, and lists what an erasure deletes. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import type { Death, DeathRule, Departures, PersonReference, PersonRule } from './personDeclarations.ts'
import { listReferences } from './runner.ts'

/** A rule with the column that declares it. */
export interface PersonColumnRule<Rule extends PersonRule = PersonRule> extends Pick<PersonReference, 'to'> {
  table: string
  column: string
  rule: Rule
}

/** Lists the rules for one kind of change, in the order of the modules and their tables. */
export const listPersonRules = <Kind extends PersonRule['on']>(
  ctx: Pick<Context, 'hooks'>,
  kind: Kind,
): PersonColumnRule<Extract<PersonRule, { on: Kind }>>[] =>
  listReferences(ctx).flatMap(({ table, column, reference: { to, rules } }) =>
    to === 'person' || to === 'identity'
      ? rules.filter((rule): rule is Extract<PersonRule, { on: Kind }> => rule.on === kind).map((rule) => ({ table, column, to, rule }))
      : [],
  )

/** Applies every rule for departures. It needs the role of jobs, which sees all rows. */
export async function applyDepartures(ctx: Context, departures: Departures): Promise<void> {
  for (const { rule } of listPersonRules(ctx, 'left')) await rule.run(ctx, departures)
}

/** SQL: is `t` one of the rule's live rows, and this dead person's? */
export function isAffectedByDeathSql({ column, to, rule }: PersonColumnRule<DeathRule>, death: Death): RawBuilder<boolean> {
  const value = sql.ref(`t.${column}`)
  const isOwn =
    rule.pointsAt?.(death) ?? (to === 'identity' ? sql`${value} = ${death.identityHash}` : sql`${value} = any(${death.ids}::uuid[])`)
  return sql`(${isOwn}) and (${rule.isLive ?? sql`true`})`
}

/** Applies the `end` rules for a death. It needs the role of jobs. The persons module turns the `ask` rules into tasks. */
export async function endRecordsOfDeceased(ctx: Context, death: Death): Promise<void> {
  for (const target of listPersonRules(ctx, 'died')) {
    const { table, rule } = target
    if (rule.policy !== 'end') continue
    const isAffected = isAffectedByDeathSql(target, death)
    await ('run' in rule
      ? rule.run(ctx, isAffected, death)
      : ctx.query(sql`update ${sql.table(table)} t set ${rule.set} where ${isAffected}`))
  }
}
