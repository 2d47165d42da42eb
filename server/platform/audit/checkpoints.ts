/**
 * Checkpoints: journal ends signed by the witness and stored in the platform's database. The journal must still contain each one. This
 * includes those of a previous witness, because a new witness cannot know whether older rows were changed.
 */
import { Entry, isSigned } from '#witness'
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import type { JournalEnd, Witness } from './witnessClient.ts'

export interface SignedCheckpoint extends JournalEnd {
  /** Key of the witness that signed the checkpoint. */
  publicKey: string
}

const hasValidSignature = ({ number, hash, at, signature, publicKey }: SignedCheckpoint): boolean =>
  isSigned(Buffer.from(JSON.stringify({ number, hash, at })), publicKey, signature)

const columns = sql`e.public_key, e.number, encode(e.hash, 'hex') as hash, e.at, encode(e.signature, 'base64') as signature`

/** SQL: the checkpoints of this witness, and the latest one of every other witness, with numbers above `after` and up to `until`. */
export const requiredCheckpointsSql = (
  publicKey: string,
  after: number,
  until: number,
): RawBuilder<SignedCheckpoint> => sql<SignedCheckpoint>`
  select ${columns} from (
    select * from platform.witness_end where public_key = ${publicKey}
    union all (select distinct on (public_key) * from platform.witness_end
      where public_key < ${publicKey} or public_key > ${publicKey} order by public_key, number desc)) e
  where e.number > ${after} and e.number <= ${until}`

export const filterValidCheckpoints = (checkpoints: readonly SignedCheckpoint[]): SignedCheckpoint[] =>
  checkpoints.filter(hasValidSignature)

/** The newest checkpoint that any witness signed. */
export const findLatestCheckpoint = async (ctx: Context): Promise<SignedCheckpoint | undefined> =>
  (await ctx.query(sql<SignedCheckpoint>`select ${columns} from platform.witness_end e order by e.at desc limit 100`)).find(
    hasValidSignature,
  )

export const saveCheckpoint = (ctx: Context, { publicKey, number, hash, at, signature }: SignedCheckpoint): Promise<unknown> =>
  ctx.query(sql`
    insert into platform.witness_end (public_key, number, hash, at, signature)
    values (${publicKey}, ${number}, ${Buffer.from(hash, 'hex')}, ${at}, ${Buffer.from(signature, 'base64')}) on conflict do nothing`)

/** Does the journal still contain this checkpoint? @throws WitnessError */
export async function journalContains(witness: Witness, { publicKey, number, hash }: SignedCheckpoint): Promise<boolean> {
  if (number === 0) return true
  const entries = await witness.entries(number - 1)
  return publicKey === witness.publicKey && entries.length > 0 && new Entry(entries, 0).hash.toString('hex') === hash
}
