/**
 * The ledger of whom we trust: one entry for a key and a purpose, from when, until when, and what was taken back. A signature counts when its
 * moment lies inside. Taking back only moves the end earlier, and nothing that is put again undoes it.
 */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { DomainError, validationError } from '../runtime/errors.ts'

export interface TrustedKey {
  purpose: string
  kid: string
  /** A node of the hierarchy or a session; null for nobody of ours. */
  holderId: string | null
  name: string
  area: string
  key: { kty: 'EC'; crv: 'P-256'; x: string; y: string }
  from: string
  until: string | null
  /** What it signed from here on is refused; the earliest of all that was said. */
  withdrawnAsOf: string | null
  withdrawnBy: string
  reason: string
}

const columns = sql`k.purpose, k.kid, k.holder_id, k.name, k.area,
  jsonb_build_object('kty', 'EC', 'crv', 'P-256', 'x', k.public_x, 'y', k.public_y) as key, k.valid_from as from, k.valid_until as until,
  w.as_of as "withdrawnAsOf", coalesce(w.by_name, '') as "withdrawnBy", coalesce(w.reason, '') as reason`

/** Entries of the ledger. @param condition over rows `k` of platform.trusted_key */
export const trustedKeys = (ctx: Context, purpose: string, condition: RawBuilder<unknown> = sql`true`): Promise<TrustedKey[]> =>
  ctx.query(sql<TrustedKey>`
    select ${columns} from platform.trusted_key k left join lateral (
      select as_of, by_name, reason from platform.withdrawal w where w.purpose = k.purpose and w.kid = k.kid order by as_of limit 1) w on true
    where k.purpose = ${purpose} and ${condition} order by k.area, k.valid_from desc, k.kid`)

export type Standing = 'TRUSTED' | 'NOT_YET' | 'ENDED' | 'WITHDRAWN'

/** Did what this key signed at that moment count? */
export function standingAt({ from, until, withdrawnAsOf }: Pick<TrustedKey, 'from' | 'until' | 'withdrawnAsOf'>, at: Date): Standing {
  const moment = at.getTime()
  if (withdrawnAsOf !== null && moment >= Date.parse(withdrawnAsOf)) return 'WITHDRAWN'
  if (moment < Date.parse(from)) return 'NOT_YET'
  return until !== null && moment > Date.parse(until) ? 'ENDED' : 'TRUSTED'
}

/** Trusts a key. One that is in the ledger keeps its times, its holder and what was taken back; only its name may change. */
export async function trustKey(
  ctx: Context,
  { purpose, kid, holderId, name, area, key, from, until }: Omit<TrustedKey, 'withdrawnAsOf' | 'withdrawnBy' | 'reason'>,
): Promise<void> {
  await ctx.query(sql`
    insert into platform.trusted_key (purpose, kid, holder_id, name, area, public_x, public_y, valid_from, valid_until)
    values (${purpose}, ${kid}, ${holderId}, ${name}, ${area}, ${key.x}, ${key.y}, ${from}, ${until})
    on conflict (purpose, kid) do update set name = excluded.name where platform.trusted_key.name <> excluded.name`)
}

/** Clocks may differ by this much; nothing is withdrawn for a time to come. */
const clockMilliseconds = 60_000

/**
 * Takes trust back: what the key signed from `asOf` on is refused. For a key that got out that is the beginning of its time, since a thief writes
 * any date. @throws DomainError NOT_FOUND, DATES_DISAGREE for a moment to come, or later than what was said before
 */
export async function withdrawTrust(ctx: Context, purpose: string, kid: string, asOf: string, reason: string): Promise<void> {
  const [key] = await trustedKeys(ctx, purpose, sql`k.kid = ${kid}`)
  if (key === undefined) throw new DomainError('NOT_FOUND')
  const moment = new Date(Math.max(Date.parse(asOf), Date.parse(key.from)))
  if (moment.getTime() > ctx.now.getTime() + clockMilliseconds) {
    throw validationError('DATES_DISAGREE', 'body.since', '时间不能在将来。', 'The moment lies in the future.')
  }
  if (key.withdrawnAsOf !== null && moment.getTime() > Date.parse(key.withdrawnAsOf)) {
    throw validationError(
      'DATES_DISAGREE',
      'body.since',
      '这把密钥已经停用，停用的时间只能提前，不能推后。',
      'This key is withdrawn already; the moment can only be moved earlier.',
    )
  }
  await ctx.query(sql`
    insert into platform.withdrawal (purpose, kid, as_of, by_name, reason) values (${purpose}, ${kid}, ${moment}, ${ctx.account.name}, ${reason})
    on conflict do nothing`)
}
