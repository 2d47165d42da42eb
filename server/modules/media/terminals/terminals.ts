/** The terminals as officers see them: their states, names, repairs and unpairing. */
import { type countTerminals, heartbeatSeconds, type listTerminals, type renameTerminal, terminalStates } from '#contract/media/terminals'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import {
  assertUnchanged,
  type Context,
  listPage,
  matchesSearch,
  type Node,
  type RawBuilder,
  type RowSource,
  Scope,
  selectFrom,
  sql,
  versionOf,
} from '#platform'

export type Terminal = ReturnsOf<typeof listTerminals>['items'][number]

/** Three missed reports. */
const offlineSeconds = 3 * heartbeatSeconds

/** SQL: when the silence of terminal `t` becomes a fault. Televisions are off on most days, so a short silence is normal. */
export const silentFromSql = sql`(greatest(t.seen_at, t.repaired_at) + interval '7 days')`

/** SQL: the fault of terminal `t`, or null. */
export const faultSql = sql`coalesce(t.fault, case when ${silentFromSql} < platform.now() then 'SILENT' end)`

/** SQL: the state of terminal `t`. */
export const stateSql = sql`case
  when ${faultSql} is not null then 'FAILING'
  when t.seen_at < platform.now() - make_interval(secs => ${offlineSeconds}) then 'OFFLINE'
  when not t.is_current then 'OUTDATED' else 'ONLINE' end`

/** SQL: terminal `t` is paired at or below the node. */
export const isPairedWithin = (node: Pick<Node, 'path'>): RawBuilder<boolean> =>
  sql<boolean>`${new Scope(node.path).covers(sql`t.path`)} and t.unpaired_at is null`

/** SQL: the name of terminal `t` or of its organisation `o` contains the text. */
export const matchesTerminal = (q: string | undefined): RawBuilder<boolean> => matchesSearch({ names: [sql`o.short_name`, sql`t.name`] }, q)

/** The order of a list of terminals `t`: that of the tree. */
export const inTreeOrder = {
  order: [
    ['path', sql`t.path`],
    ['id', sql`t.id`],
  ],
  cursorRow: (id: string) => sql`terminals.terminal t where t.id = ${id}`,
} as const

const terminalRows: RowSource<TerminalRow> = {
  columns: sql`t.id, t.name, t.organisation_id, o.short_name as organisation_name, ${stateSql} as state, ${faultSql} as fault, t.is_current,
    t.used_bytes, t.free_bytes, t.paired_at, t.seen_at, t.repaired_at, t.repair_note`,
  from: sql`terminals.terminal t join organisations.organisation o on o.id = t.organisation_id`,
}

type TerminalRow = Omit<Terminal, 'nameVersion'>

const serialize = (row: TerminalRow): Terminal => ({ ...row, nameVersion: versionOf(row.name) })

/** Finds a terminal that is paired at or below the node. */
export async function findTerminal(ctx: Context, node: Node, id: string): Promise<Terminal | undefined> {
  const row = await ctx.find(selectFrom(terminalRows, sql`t.id = ${id} and ${isPairedWithin(node)}`))
  return row && serialize(row)
}

/** @throws DomainError NOT_FOUND */
export const getTerminal = async (ctx: Context, node: Node, id: string): Promise<Terminal> =>
  serialize(await ctx.get(selectFrom(terminalRows, sql`t.id = ${id} and ${isPairedWithin(node)}`)))

/** Lists in the order of the organisation tree. */
export async function list(ctx: Context, node: Node, query: QueryOf<typeof listTerminals>): Promise<ReturnsOf<typeof listTerminals>> {
  const page = await listPage(ctx, query, {
    ...terminalRows,
    ...inTreeOrder,
    where: isPairedWithin(node),
    filters: { state: stateSql, q: matchesTerminal },
    sorts: {
      organisationName: ['text', sql`o.short_name`],
      name: ['text', sql`t.name`],
      seenAt: ['moment', sql`t.seen_at`],
      usedBytes: ['integer', sql`t.used_bytes`],
    },
  })
  return { ...page, items: page.items.map(serialize) }
}

export async function countByState(ctx: Context, node: Node): Promise<ReturnsOf<typeof countTerminals>> {
  const rows = await ctx.query(sql<{ state: string; count: number }>`
    select ${stateSql} as state, count(*)::int as count from terminals.terminal t where ${isPairedWithin(node)} group by 1`)
  const counts = terminalStates.map((state) => [state, rows.find((row) => row.state === state)?.count ?? 0])
  return Object.fromEntries(counts) as ReturnsOf<typeof countTerminals>
}

/** @throws DomainError NOT_FOUND, STALE_VERSION */
export async function rename(ctx: Context, node: Node, id: string, { name, version }: BodyOf<typeof renameTerminal>): Promise<Terminal> {
  await assertUnchanged(ctx, { key: `terminal ${id}`, version, read: async () => (await getTerminal(ctx, node, id)).name, next: name })
  await ctx.get(sql`update terminals.terminal t set name = ${name} where id = ${id} and ${isPairedWithin(node)} returning id`)
  ctx.happened('terminals.terminal.renamed', node, id)
  return getTerminal(ctx, node, id)
}

/**
 * Clears the fault. A terminal without one stays as it is, so a repeated request is harmless.
 * @throws DomainError NOT_FOUND
 */
export async function repair(ctx: Context, node: Node, id: string, note: string): Promise<Terminal> {
  const repaired = await ctx.find(sql`
    update terminals.terminal t set fault = null, fault_since = null, repaired_at = ${ctx.now}, repair_note = ${note}
    where id = ${id} and ${isPairedWithin(node)} and ${faultSql} is not null returning id`)
  if (repaired !== undefined) ctx.happened('terminals.terminal.repaired', node, id, { data: { note } })
  return getTerminal(ctx, node, id)
}

/** @throws DomainError NOT_FOUND */
export async function unpair(ctx: Context, node: Node, id: string): Promise<void> {
  await ctx.get(sql`update terminals.terminal t set unpaired_at = ${ctx.now} where id = ${id} and ${isPairedWithin(node)} returning id`)
  ctx.happened('terminals.terminal.unpaired', node, id)
}
