/** Audit log search by actor, action, date and post. Reading the log is itself audited. */
import type { z } from 'zod'
import * as contract from '#contract/portal/audit'
import type { QueryOf } from '#contract/operation'
import { type Role, roles } from '#contract/roles'
import { selectPastAndPresentSubtreeIds } from '#modules/directory/organisations'
import { memberNamesOf, findMembersByName } from '#modules/directory/members'
import {
  type Context,
  domainError,
  DomainError,
  findAccountsBySubject,
  listPage,
  type ListPage,
  type ListQuery,
  matchesSearch,
  type Node,
  type RawBuilder,
  type Services,
  sql,
  validationError,
} from '#platform'
import { auditActionLabel } from './auditActions.ts'

type Filters = QueryOf<typeof contract.exportEntries>
export type AuditLogEntry = z.output<typeof contract.AuditRecord>

interface AuditRow {
  id: string
  transaction: string
  at: string
  operation: string
  actorName: string
  accountId: string | null
  role: Role | null
  nodeId: string | null
  purpose: string | null
  rows: number
}

const columns = sql`
  a.id, a.transaction::text as transaction, a.at, a.operation, a.actor_name, a.account_id, a.post_role as role,
  coalesce(a.post_node_id, p.node_id) as "nodeId", a.purpose, a.row_count as rows`

/** Allowed gap between a transaction's id (assigned at its first write) and its audit row (written just before commit). */
const maxTransactionSeconds = 600

/**
 * SQL: the id of the first transaction that wrote at or after `moment`, accurate to `maxTransactionSeconds`. Uses a binary search over transaction
 * ids, because an index on the timestamp would slow down every write.
 */
const transactionAt = (moment: RawBuilder<unknown>) => sql`(
  with recursive halves (low, high) as (
    select (select a.transaction::text::numeric from platform.audit a order by a.transaction limit 1) - 1,
      (select a.transaction::text::numeric from platform.audit a order by a.transaction desc limit 1) + 1
    union all
    select case when first.at < ${moment} then middle else low end, case when first.at < ${moment} then high else middle end
    from halves cross join lateral (select div(low + high, 2) as middle) m cross join lateral (
      select a.at from platform.audit a where a.transaction >= middle::text::xid8 order by a.transaction limit 1) first
    where high - low > 1)
  select min(high)::text::xid8 from halves)`

const startOf = (day: string) => sql`(${day}::date::timestamp at time zone 'Asia/Shanghai')`

/** SQL: the entry's subject is a member with this name, or their account. Includes the county, the first column of the subject index. */
async function subjectNameCondition(ctx: Context, name: string): Promise<RawBuilder<unknown>> {
  const members = await findMembersByName(ctx, ctx.scope, name)
  const accounts = await findAccountsBySubject(
    ctx,
    members.map(({ id }) => id),
  )
  const subjects = [...members.map(({ id }) => id), ...accounts.values()]
  return sql`a.county = any(${[...new Set(members.map(({ county }) => county))]}::text[]) and a.subject_id = any(${subjects}::uuid[])`
}

const auditedForMembersToo = new Set([
  'identity.signIn',
  'identity.setPassword',
  'identity.removePassword',
  'integrations.startLinking',
  'integrations.unlink',
])

/** SQL: the entry matches the filters and is in the auditor's scope. */
async function filterCondition(ctx: Context, node: Node, filters: Filters): Promise<RawBuilder<unknown>> {
  const { person, concerned, operation, kind, role, from, until, purpose, subject, county, members } = filters
  const conditions = [sql`true`]
  // The top-level auditor has no scope filter, and so also sees entries without a post: system actions and sign-ins.
  if (node.parentId !== null) {
    const below = selectPastAndPresentSubtreeIds(node.id)
    conditions.push(sql`(a.post_node_id in (${below})
      or a.post_node_id is null and a.post_id in (select id from platform.post where node_id in (${below})))`)
  }
  // Staff can present or change a second factor while they act as members. Their sign-ins always carry a staff post.
  const staffOperations = contract.auditKinds.SIGN_INS.operations.filter((id) => !auditedForMembersToo.has(id))
  if (members === '0') conditions.push(sql`(a.post_role is distinct from 'MEMBER' or a.operation = any(${staffOperations}::text[]))`)
  if (person !== undefined && person.trim() !== '') conditions.push(sql`a.actor_name = ${person.trim()}`)
  if (concerned !== undefined && concerned.trim() !== '') conditions.push(await subjectNameCondition(ctx, concerned))
  if (operation !== undefined && operation !== '') conditions.push(sql`a.operation = ${operation}`)
  if (kind === 'REFUSED') conditions.push(sql`a.row_count = 0`)
  else if (kind !== undefined) conditions.push(sql`a.operation = any(${contract.auditKinds[kind].operations}::text[])`)
  if (role !== undefined) conditions.push(sql`a.post_role = ${role}`)
  if (purpose !== undefined && purpose.trim() !== '') conditions.push(matchesSearch({ texts: [sql`a.purpose`] }, purpose))
  // The county is the first column of the subject index.
  if (subject !== undefined) conditions.push(sql`a.subject_id = ${subject}`)
  if (county !== undefined) conditions.push(sql`a.county = ${county}`)
  if (from !== undefined) {
    const since = startOf(from)
    conditions.push(
      sql`a.at >= ${since} and a.transaction >= ${transactionAt(sql`${since} - make_interval(secs => ${maxTransactionSeconds})`)}`,
    )
  }
  if (until !== undefined) {
    const end = sql`(${startOf(until)} + interval '1 day')`
    conditions.push(sql`a.at < ${end} and a.transaction <= ${transactionAt(sql`${end} + make_interval(secs => ${maxTransactionSeconds})`)}`)
  }
  return sql.join(conditions, sql` and `)
}

const listEntries = (ctx: Context, where: RawBuilder<unknown>, query: Pick<ListQuery, 'cursor' | 'limit'>): Promise<ListPage<AuditRow>> =>
  listPage(ctx, query, {
    columns: sql`${columns}`,
    from: sql`platform.audit a left join platform.post p on p.id = a.post_id`,
    where,
    order: [
      ['transaction', sql`a.transaction`, 'desc'],
      ['id', sql`a.id`, 'desc'],
    ],
  })

async function serializeEntries(ctx: Context, services: Services, rows: readonly AuditRow[]): Promise<AuditLogEntry[]> {
  const nodes = await services.hierarchy.findAll(ctx, new Set(rows.flatMap(({ nodeId }) => nodeId ?? [])))
  return rows.map(({ nodeId, ...row }) => ({
    ...row,
    what: auditActionLabel(row.operation),
    roleName: row.role === null ? null : { zh: roles[row.role].zh, en: roles[row.role].en },
    organisationName: (nodeId === null ? undefined : nodes.get(nodeId)?.name) ?? '',
  }))
}

/** Lists one page of audit entries, newest first. */
export async function listAuditEntries(
  ctx: Context,
  services: Services,
  node: Node,
  { cursor, limit, ...filters }: QueryOf<typeof contract.listEntries>,
) {
  const { items, next } = await listEntries(ctx, await filterCondition(ctx, node, filters), { cursor, limit })
  ctx.audit({ operation: 'audit.listEntries', county: node.county, subjectId: null, rows: items.length })
  return { items: await serializeEntries(ctx, services, items), next }
}

/** @throws DomainError TOO_MANY_RECORDS */
export async function listForExport(ctx: Context, services: Services, node: Node, filters: Filters): Promise<AuditLogEntry[]> {
  const { items: rows, next } = await listEntries(ctx, await filterCondition(ctx, node, filters), { limit: contract.mostExported })
  if (next !== null) throw tooManyRecordsError()
  ctx.audit({ operation: 'audit.exportEntries', county: node.county, subjectId: null, rows: rows.length })
  return serializeEntries(ctx, services, rows)
}

const tooManyRecordsError = () =>
  domainError(
    'TOO_MANY_RECORDS',
    `单次最多导出 ${contract.mostExported} 条，请缩短时间范围，或按姓名、操作筛选。`,
    `Exports are limited to ${contract.mostExported} entries. Narrow the date range, or filter by name or action.`,
  )

const isTransactionId = (text: string): boolean => /^\d{1,19}$/.test(text)

/**
 * Returns one entry with its subject and post details.
 * @throws DomainError NOT_FOUND, INVALID
 */
export async function getAuditEntry(ctx: Context, services: Services, node: Node, transaction: string, id: string) {
  if (!isTransactionId(transaction))
    throw validationError('INVALID', 'path.transaction', '请提供该记录的事务编号。', 'Provide the entry’s transaction ID.')
  const row = await ctx.get(sql<
    AuditRow & { county: string; subjectId: string | null; from: string | null; until: string | null; grantedByName: string | null }
  >`
    select ${columns}, a.county, a.subject_id, p.from_day as "from", p.until_day as "until", g.name as "grantedByName"
    from platform.audit a left join platform.post p on p.id = a.post_id left join platform.account g on g.id = p.granted_by
    where a.transaction = ${transaction}::xid8 and a.id = ${id} and ${await filterCondition(ctx, node, { members: '1' })}`)
  const { county, subjectId, from, until, grantedByName, ...rest } = row
  const [entry] = await serializeEntries(ctx, services, [rest])
  if (entry === undefined) throw new DomainError('NOT_FOUND')
  ctx.audit({ operation: 'audit.getEntry', county: node.county, subjectId: null, rows: 1 })
  const subjectName = subjectId === null ? undefined : (await memberNamesOf(ctx, [subjectId])).get(subjectId)
  const account = await ctx.find(
    sql<{ name: string }>`select name from platform.account where id = ${subjectId} and ${row.operation.startsWith('identity.')}`,
  )
  return {
    ...entry,
    county,
    subjectId,
    subjectName: subjectName ?? account?.name ?? null,
    post: from === null ? null : { from, until, grantedByName },
  }
}
