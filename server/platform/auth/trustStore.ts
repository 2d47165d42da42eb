/**
 * Trust store: one entry per key and purpose, with its validity period and revocations. A signature is accepted if its time is within the
 * period. Revocation can only shorten the period, and adding the key again does not undo it.
 */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { DomainError, validationError } from '../runtime/errors.ts'

export interface TrustedKey {
  purpose: string
  kid: string
  /** A node or session id; null for an external holder. */
  holderId: string | null
  name: string
  area: string
  key: { kty: 'EC'; crv: 'P-256'; x: string; y: string }
  from: string
  until: string | null
  /** The earliest revocation time. Signatures from this time on are rejected. */
  withdrawnAsOf: string | null
  withdrawnBy: string
  reason: string
}

const columns = sql`k.purpose, k.kid, k.holder_id, k.name, k.area,
  jsonb_build_object('kty', 'EC', 'crv', 'P-256', 'x', k.public_x, 'y', k.public_y) as key, k.valid_from as from, k.valid_until as until,
  w.as_of as "withdrawnAsOf", coalesce(w.by_name, '') as "withdrawnBy", coalesce(w.reason, '') as reason`

/** Lists trust store entries. @param condition over rows `k` of platform.trusted_key */
export const queryTrustedKeys = (ctx: Context, purpose: string, condition: RawBuilder<unknown> = sql`true`): Promise<TrustedKey[]> =>
  ctx.query(sql<TrustedKey>`
    select ${columns} from platform.trusted_key k left join lateral (
      select as_of, by_name, reason from platform.withdrawal w where w.purpose = k.purpose and w.kid = k.kid order by as_of limit 1) w on true
    where k.purpose = ${purpose} and ${condition} order by k.area, k.valid_from desc, k.kid`)

export type TrustStatus = 'TRUSTED' | 'NOT_YET' | 'ENDED' | 'WITHDRAWN'

/** The key's status for a signature made at this time. */
export function trustStatusAt({ from, until, withdrawnAsOf }: Pick<TrustedKey, 'from' | 'until' | 'withdrawnAsOf'>, at: Date): TrustStatus {
  const moment = at.getTime()
  if (withdrawnAsOf !== null && moment >= Date.parse(withdrawnAsOf)) return 'WITHDRAWN'
  if (moment < Date.parse(from)) return 'NOT_YET'
  return until !== null && moment > Date.parse(until) ? 'ENDED' : 'TRUSTED'
}

/** Adds a key. An existing entry keeps its validity period, holder and revocations; only its name may change. */
export async function trustKey(
  ctx: Context,
  { purpose, kid, holderId, name, area, key, from, until }: Omit<TrustedKey, 'withdrawnAsOf' | 'withdrawnBy' | 'reason'>,
): Promise<void> {
  await ctx.query(sql`
    insert into platform.trusted_key (purpose, kid, holder_id, name, area, public_x, public_y, valid_from, valid_until)
    values (${purpose}, ${kid}, ${holderId}, ${name}, ${area}, ${key.x}, ${key.y}, ${from}, ${until})
    on conflict (purpose, kid) do update set name = excluded.name where platform.trusted_key.name <> excluded.name`)
}

/** Tolerated clock skew; a revocation time cannot be in the future. */
const clockSkewMilliseconds = 60_000

/**
 * Revokes a key: signatures from `asOf` on are rejected. For a leaked key, pass the start of its validity, since an attacker can backdate.
 * @throws DomainError NOT_FOUND, or DATES_DISAGREE for a time in the future or after an existing revocation
 */
export async function withdrawTrust(ctx: Context, purpose: string, kid: string, asOf: string, reason: string): Promise<void> {
  const [key] = await queryTrustedKeys(ctx, purpose, sql`k.kid = ${kid}`)
  if (key === undefined) throw new DomainError('NOT_FOUND')
  const moment = new Date(Math.max(Date.parse(asOf), Date.parse(key.from)))
  if (moment.getTime() > ctx.now.getTime() + clockSkewMilliseconds) {
    throw validationError('DATES_DISAGREE', 'body.since', '时间不得晚于当前时间。', 'The time must not be in the future.')
  }
  if (key.withdrawnAsOf !== null && moment.getTime() > Date.parse(key.withdrawnAsOf)) {
    throw validationError(
      'DATES_DISAGREE',
      'body.since',
      '该密钥已停用，停用时间只能提前，不能推后。',
      'This key is already revoked. The revocation time can only be moved earlier.',
    )
  }
  await ctx.query(sql`
    insert into platform.withdrawal (purpose, kid, as_of, by_name, reason) values (${purpose}, ${kid}, ${moment}, ${ctx.account.name}, ${reason})
    on conflict do nothing`)
}
