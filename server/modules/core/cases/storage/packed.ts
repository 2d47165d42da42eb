/**
 * The time line of a case as one row: its entries, compressed, then sealed with the key of the case. Readers take it in place of the entries and see no
 * difference; whatever changes the case makes rows of it again first. Which cases are packed, and when: `pack.ts`.
 */
import { randomUUID } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { type Context, sql } from '#platform'
import type { Answers } from '#procedures'
import { openAnswers, seal, sealAnswers, unseal } from './answers.ts'

export interface EntryRow {
  id: string
  step: string
  side: string
  nodeId: string | null
  accountId: string | null
  /** Who took it, where members know each other. */
  byName: string | null
  on: string
  /** The moment, where it was not now; ISO 8601. */
  at?: string
  state: string
  answers: Answers
}

/** Words that most cases hold, known to the compression beforehand. Never change it: what was packed opens only with this very text. */
const dictionary = Buffer.from(
  '"WITHDRAWN""REFUSED""reason":"CORRECTING""fileId":"check","machine",null,null,null,"ISSUED""DELIVERED""DECIDING""GRANTED""ACCEPTED""accept","town",' +
    'true,false,"RECEIVED",{"applicant":{"person":{"name":"","identityNumber":"53","phone":"1"open","citizen",null,"202Z",{}],["',
)

/** Half a kilobyte is compressed as well in a small window, and setting up a large one takes longer than the work. */
const options = { dictionary, windowBits: 12, memLevel: 4, chunkSize: 2048 }

const listed = ({ id, step, side, nodeId, accountId, byName, on, at, state, answers }: EntryRow) =>
  [id, step, side, nodeId, accountId, byName, on, at ?? '', state, answers] as const

/** What `cases.packed` holds of these entries. */
export const sealPacked = (key: Buffer, caseId: string, rows: readonly EntryRow[]): Buffer =>
  seal(key, caseId, deflateRawSync(JSON.stringify(rows.map(listed)), options))

/** @throws Error when it was altered or stands in the row of another case */
function openPacked(key: Buffer, caseId: string, sealed: Buffer): EntryRow[] {
  const rows = JSON.parse(inflateRawSync(unseal(key, caseId, sealed), options).toString('utf8')) as ReturnType<typeof listed>[]
  return rows.map(([id, step, side, nodeId, accountId, byName, on, at, state, answers]) => {
    return { id, step, side, nodeId, accountId, byName, on, at, state, answers }
  })
}

/** SQL: entries, and each packed case as one of them: without a step, under the id of the case. One statement reads both, so nobody finds a case between the two. */
export const timeLines = sql`(
  select county, case_id, place, id, step, side, node_id, account_id, by_name, on_day, at, state, answers from cases.entry
  union all select county, case_id, 0, case_id, '', '', null, null, null, null, null, '', entries from cases.packed)`

/** A row of `timeLines` as it is read. */
export type Kept<Row> = Row & { sealed: Buffer | null }

/** The entry in such a row, or all that are packed in it. */
export function openKept<Row extends Kept<Pick<EntryRow, 'id' | 'step'>>>(
  key: Buffer | undefined,
  { sealed, ...row }: Row,
): (EntryRow | (Omit<Row, 'sealed'> & Pick<EntryRow, 'answers'>))[] {
  if (row.step !== '') return [{ ...row, answers: openAnswers(key, row.id, sealed) }]
  return key === undefined || sealed === null ? [] : openPacked(key, row.id, sealed)
}

/** A packed case has its entries again; with any other nothing happens. */
export async function unpack(ctx: Context, { county, id, key }: { county: string; id: string; key: Buffer | undefined }): Promise<void> {
  if (key === undefined) return
  const packed = await ctx.find(
    sql<{ sealed: Buffer }>`delete from cases.packed where county = ${county} and case_id = ${id} returning entries as sealed`,
  )
  if (packed === undefined) return
  await ctx.query(sql`update cases.case set packed = false where county = ${county} and id = ${id}`)
  for (const [n, row] of openPacked(key, id, packed.sealed).entries()) {
    const put = (entryId: string) =>
      ctx.query(sql`
        insert into cases.entry (county, id, case_id, place, step, side, node_id, account_id, by_name, on_day, at, state, answers)
        values (${county}, ${entryId}, ${id}, ${n + 1}, ${row.step}, ${row.side}, ${row.nodeId}, ${row.accountId}, ${row.byName}, ${row.on}, ${row.at}, ${row.state},
          ${sealAnswers(key, entryId, row.answers)}) on conflict (county, id) do nothing returning id`)
    // Callers choose the ids of steps. One that another case was given meanwhile must not keep this case from being erased.
    if ((await put(row.id)).length === 0) await put(randomUUID())
  }
}
