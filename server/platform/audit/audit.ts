/**
 * Reads the audit log. Each action writes one row in its own transaction (../db/context.ts); the row is later uploaded to the external
 * audit witness (witnessWorker.ts).
 */
import type { Row } from '#witness'
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'

/** All accesses to a subject by one person, with one operation, on one day. */
interface AccessLogEntry {
  /** Id of the latest audit row. */
  id: string
  at: string
  times: number
  operation: string
  actorName: string
  postRole: string | null
  purpose: string | null
}

/**
 * Other people's accesses to the caller's record, newest first. Grouped by person, operation and day, so that many harmless reads cannot
 * push an important one off the list.
 */
export async function listAccessLog(ctx: Context, county: string, subjectId: string): Promise<AccessLogEntry[]> {
  return ctx.query(sql<AccessLogEntry>`
    select (array_agg(a.id order by a.at desc))[1] as id, max(a.at) as at, count(*)::int as times, a.operation, a.actor_name,
      a.post_role, left(string_agg(distinct a.purpose, '；'), 400) as purpose
    from platform.audit a
    where a.county = ${county} and a.subject_id = ${subjectId} and a.account_id is distinct from ${ctx.account.id}
    group by a.account_id, a.actor_name, a.post_role, a.operation, (a.at at time zone 'Asia/Shanghai')::date
    order by max(a.at) desc limit 500`)
}

/**
 * SQL: an audit row in PostgreSQL's row text format, without trailing nulls. A column added later is covered, while old rows keep their
 * text. Strings are quoted, so the text is unambiguous; timestamps use the connection's time zone. It is built column by column because the
 * table's owner could redefine the cast from the table's row type to text.
 */
const rowTextSql = sql`rtrim(row(a.*)::text, ',)')`

/** SQL: the header of a journal entry: the row's position in commit order and its timestamp. */
const entryHeaderSql = sql`xid8send(a.transaction) || uuid_send(a.id) || int8send((extract(epoch from a.at) * 1000)::bigint)`

/** SQL: a row as a journal entry. The database computes the hash, since it controls the row until the upload anyway. */
export const journalEntrySql: RawBuilder<Buffer> = sql<Buffer>`${entryHeaderSql} || sha256(convert_to(${rowTextSql}, 'UTF8'))`

/** SQL: a row for the verifier to hash itself, because a compromised database could return the expected hash. */
export const rowToVerifySql: RawBuilder<Row> = sql<Row>`encode(${entryHeaderSql}, 'hex') as head, ${rowTextSql} as said`

/** A row's position in commit order. */
export interface AuditPosition {
  transaction: string
  id: string
}

export const startPosition: AuditPosition = { transaction: '0', id: '00000000-0000-0000-0000-000000000000' }

/**
 * SQL: does row `a` come after this position? The first condition skips old partitions, which a row comparison does not. The sub-select
 * keeps the planner from counting the same bound twice, expecting few rows and sorting all that remain.
 */
export const afterPositionSql = ({ transaction, id }: AuditPosition): RawBuilder<boolean> =>
  sql<boolean>`a.transaction >= ${transaction}::xid8 and (a.transaction, a.id) > ((select ${transaction}::xid8), ${id}::uuid)`
