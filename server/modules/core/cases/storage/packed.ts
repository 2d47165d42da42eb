/**
 * The packed format: all entries of a case in one row, compressed and then encrypted with the case key. Reads handle it transparently. Code
 * that changes a case must unpack it first. `pack.ts` decides which cases are packed, and when.
 */
import { randomUUID } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { type Context, sql } from '#platform'
import type { Answers } from '#procedures'
import { decryptAnswers, encryptForRow, encryptAnswers, decryptForRow } from './answers.ts'

export interface EntryRow {
  id: string
  step: string
  side: string
  nodeId: string | null
  accountId: string | null
  /** The name of the user who took the step. Recorded only within organisations, where members know each other. */
  byName: string | null
  on: string
  /** The time of the step in ISO 8601. Defaults to now. */
  at?: string
  state: string
  answers: Answers
  /** What a voided entry said. It is stored as the entry's answers, which are then empty in a loaded case. */
  voidedAnswers?: Answers
}

/** Preset compression dictionary of common strings. Never change it: existing rows can be decompressed only with this exact text. */
const dictionary = Buffer.from(
  '"WITHDRAWN""REFUSED""reason":"CORRECTING""fileId":"check","machine",null,null,null,"ISSUED""DELIVERED""DECIDING""GRANTED""ACCEPTED""accept","town",' +
    'true,false,"RECEIVED",{"applicant":{"person":{"name":"","identityNumber":"53","phone":"1"open","citizen",null,"202Z",{}],["',
)

/** A small window compresses half a kilobyte just as well, and setting up a large one takes longer than the compression. */
const options = { dictionary, windowBits: 12, memLevel: 4, chunkSize: 2048 }

const toTuple = ({ id, step, side, nodeId, accountId, byName, on, at, state, answers }: EntryRow) =>
  [id, step, side, nodeId, accountId, byName, on, at ?? '', state, answers] as const

/** Compresses and encrypts entries for `cases.packed`. */
export const packEntries = (key: Buffer, caseId: string, rows: readonly EntryRow[]): Buffer =>
  encryptForRow(key, caseId, deflateRawSync(JSON.stringify(rows.map(toTuple)), options))

/** @throws Error if the ciphertext was altered or belongs to another case */
function unpackEntries(key: Buffer, caseId: string, sealed: Buffer): EntryRow[] {
  const rows = JSON.parse(inflateRawSync(decryptForRow(key, caseId, sealed), options).toString('utf8')) as ReturnType<typeof toTuple>[]
  return rows.map(([id, step, side, nodeId, accountId, byName, on, at, state, answers]) => {
    return { id, step, side, nodeId, accountId, byName, on, at, state, answers }
  })
}

/**
 * SQL: all entries, plus one row per packed case with an empty step and the case's id. One statement reads both tables, so a case is never
 * missed while it is being packed.
 */
export const timelineRows = sql`(
  select county, case_id, place, id, step, side, node_id, account_id, by_name, on_day, at, state, answers from cases.entry
  union all select county, case_id, 0, case_id, '', '', null, null, null, null, null, '', entries from cases.packed)`

/** A row of `timelineRows` before decryption. */
export type EncryptedRow<Row> = Row & { sealed: Buffer | null }

/** Decrypts a row of `timelineRows` into one entry, or into all entries of a packed case. */
export function decryptTimelineRow<Row extends EncryptedRow<Pick<EntryRow, 'id' | 'step'>>>(
  key: Buffer | undefined,
  { sealed, ...row }: Row,
): (EntryRow | (Omit<Row, 'sealed'> & Pick<EntryRow, 'answers'>))[] {
  if (row.step !== '') return [{ ...row, answers: decryptAnswers(key, row.id, sealed) }]
  return key === undefined || sealed === null ? [] : unpackEntries(key, row.id, sealed)
}

/** Restores the entry rows of a packed case. Does nothing if the case is not packed. */
export async function unpackCase(
  ctx: Context,
  { county, id, key }: { county: string; id: string; key: Buffer | undefined },
): Promise<void> {
  if (key === undefined) return
  const packed = await ctx.find(
    sql<{ sealed: Buffer }>`delete from cases.packed where county = ${county} and case_id = ${id} returning entries as sealed`,
  )
  if (packed === undefined) return
  await ctx.query(sql`update cases.case set packed = false where county = ${county} and id = ${id}`)
  for (const [n, row] of unpackEntries(key, id, packed.sealed).entries()) {
    const put = (entryId: string) =>
      ctx.query(sql`
        insert into cases.entry (county, id, case_id, place, step, side, node_id, account_id, by_name, on_day, at, state, answers)
        values (${county}, ${entryId}, ${id}, ${n + 1}, ${row.step}, ${row.side}, ${row.nodeId}, ${row.accountId}, ${row.byName}, ${row.on}, ${row.at}, ${row.state},
          ${encryptAnswers(key, entryId, row.answers)}) on conflict (county, id) do nothing returning id`)
    // Clients choose entry ids. If another case has taken this id since packing, use a new one, so that erasure is not blocked.
    if ((await put(row.id)).length === 0) await put(randomUUID())
  }
}
