/** The audit as it is read: one row for each act, written in its transaction (../db/context.ts), secured afterwards by the witness (witnessWorker.ts). */
import type { Row } from '#witness'
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'

/** What somebody did to a subject in one day, however often. */
interface Look {
  /** The last one. */
  id: string
  at: string
  times: number
  operation: string
  actorName: string
  postRole: string | null
  purpose: string | null
}

/**
 * Who else looked at the caller's own record, newest first: one row for a person, an act and a day, so that a hundred harmless looks do not push out
 * the one that matters.
 */
export async function listAccessLog(ctx: Context, county: string, subjectId: string): Promise<Look[]> {
  return ctx.query(sql<Look>`
    select (array_agg(a.id order by a.at desc))[1] as id, max(a.at) as at, count(*)::int as times, a.operation, a.actor_name,
      a.post_role, left(string_agg(distinct a.purpose, '；'), 400) as purpose
    from platform.audit a
    where a.county = ${county} and a.subject_id = ${subjectId} and a.account_id is distinct from ${ctx.account.id}
    group by a.account_id, a.actor_name, a.post_role, a.operation, (a.at at time zone 'Asia/Shanghai')::date
    order by max(a.at) desc limit 500`)
}

/**
 * SQL: everything a row says, as PostgreSQL writes a row, without what is empty at its end: a column that is added later is covered too, and old rows,
 * where it is empty, still say the same. Texts are quoted there, so no two rows say the same; moments stand in the time zone of our connections.
 * Column by column: what the table's own row says as text can be given another meaning by whoever owns it.
 */
const said = sql`rtrim(row(a.*)::text, ',)')`

/** SQL: where a row stands in the order of commits and when it says it was written, as an entry of the journal begins. */
const head = sql`xid8send(a.transaction) || uuid_send(a.id) || int8send((extract(epoch from a.at) * 1000)::bigint)`

/** SQL: a row as an entry of the journal. The hash is made by the database, which had the row in its hands anyway. */
export const entryOfRow: RawBuilder<Buffer> = sql<Buffer>`${head} || sha256(convert_to(${said}, 'UTF8'))`

/** SQL: a row from which we make the entry ourselves: asked for the hash, a database that was tampered with could give the one we expect. */
export const rowToVerify: RawBuilder<Row> = sql<Row>`encode(${head}, 'hex') as head, ${said} as said`

/** Where a row stands in the order of commits. */
export interface Place {
  transaction: string
  id: string
}

export const beginning: Place = { transaction: '0', id: '00000000-0000-0000-0000-000000000000' }

/** SQL: does row `a` come after this place? */
export const comesAfterPlace = ({ transaction, id }: Place): RawBuilder<boolean> =>
  sql<boolean>`(a.transaction, a.id) > (${transaction}::xid8, ${id}::uuid)`
