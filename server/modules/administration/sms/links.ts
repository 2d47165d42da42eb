/** Providers forbid links in variables. A message names a fixed page and a six-character key, which opens the link together with the number. */
import { rateLimit, type Context, DomainError, put, assertWithinRateLimit, type Secrets, sql } from '#platform'
import { addDays, dayOf } from '#rules'

/** Without the characters that are easily confused. */
const alphabet = 'ABCDEFGHJKMNPQRSTUVWXYZ23456789'
/** As long as a reporter's details are kept after the report is closed. */
const validDays = 180

/** Stores the link and returns its key; every try of one message gets the same key. */
export async function shortenLink(ctx: Context, secrets: Secrets, phone: string, link: string): Promise<string> {
  const key = Array.from(secrets.passing('sms link', link).subarray(-6), (byte) => alphabet[byte % alphabet.length]).join('')
  const keyHash = secrets.lookup('sms link', `${phone} ${key}`)
  await ctx.query(put('sms.link', ['keyHash'], { keyHash, linkSealed: secrets.seal(link), expiresOn: addDays(dayOf(ctx.now), validDays) }))
  return key
}

/** @throws DomainError NOT_FOUND; TOO_MANY_ATTEMPTS after 10 wrong keys in an hour for one number, or 600 from one network */
export async function resolveLink(ctx: Context, secrets: Secrets, phone: string, key: string, network: string): Promise<string> {
  const limits = [
    { key: secrets.passing('phone', phone), most: 10 },
    { key: secrets.passing('network', network), most: 600 },
  ]
  for (const limit of limits) await assertWithinRateLimit(ctx, 'sms link', limit.key, limit.most, 3600)
  const row = await ctx.find(sql<{ linkSealed: Buffer }>`
    select link_sealed from sms.link
    where key_hash = any(${secrets.lookups('sms link', `${phone} ${key.toUpperCase()}`)}::bytea[]) and expires_on >= platform.today()`)
  if (row !== undefined) return secrets.open(row.linkSealed)
  for (const limit of limits) await rateLimit(ctx, 'sms link', limit.key, limit.most, 3600)
  throw new DomainError('NOT_FOUND', {
    sentence: {
      zh: '手机号或查询码不正确，或已过期。请对照短信重新填写。',
      en: 'The number or code is wrong or has expired. Compare them with the message.',
    },
  })
}
