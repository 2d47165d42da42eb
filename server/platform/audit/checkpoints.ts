/**
 * Ends of the journal as the witness signed them, kept on this side: each must still be in it. Those of an earlier witness too: what that one had seen,
 * the present one can only take as it finds it.
 */
import { Entry, isSigned } from '#witness'
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import type { JournalEnd, Witness } from './witnessClient.ts'

export interface KeptEnd extends JournalEnd {
  /** Of the witness that signed it. */
  publicKey: string
}

const isGenuine = ({ number, hash, at, signature, publicKey }: KeptEnd): boolean =>
  isSigned(Buffer.from(JSON.stringify({ number, hash, at })), publicKey, signature)

const columns = sql`e.public_key, e.number, encode(e.hash, 'hex') as hash, e.at, encode(e.signature, 'base64') as signature`

/** SQL: all ends of this witness, and the last one of each other. */
export const endsToHold = (publicKey: string): RawBuilder<KeptEnd> => sql<KeptEnd>`
  select ${columns} from platform.witness_end e where e.number > 0 and (e.public_key = ${publicKey}
    or not exists (select from platform.witness_end l where l.public_key = e.public_key and l.number > e.number))`

export const genuine = (ends: readonly KeptEnd[]): KeptEnd[] => ends.filter(isGenuine)

/** The newest end that any witness signed. */
export const findNewestEnd = async (ctx: Context): Promise<KeptEnd | undefined> =>
  (await ctx.query(sql<KeptEnd>`select ${columns} from platform.witness_end e order by e.at desc limit 100`)).find(isGenuine)

export const keepEnd = (ctx: Context, { publicKey, number, hash, at, signature }: KeptEnd): Promise<unknown> =>
  ctx.query(sql`
    insert into platform.witness_end (public_key, number, hash, at, signature)
    values (${publicKey}, ${number}, ${Buffer.from(hash, 'hex')}, ${at}, ${Buffer.from(signature, 'base64')}) on conflict do nothing`)

/** Is this end still in the journal? @throws WitnessProblem */
export async function isHeld(witness: Witness, { publicKey, number, hash }: KeptEnd): Promise<boolean> {
  if (number === 0) return true
  const entries = await witness.entries(number - 1)
  return publicKey === witness.publicKey && entries.length > 0 && new Entry(entries, 0).hash.toString('hex') === hash
}
