/**
 * Makes a POST safe to retry: a request with the same `Idempotency-Key` gets the first response and is not run again. A PUT needs no key,
 * because the client chooses the record's ID (../db/idempotency.ts).
 */
import { createCipheriv, createDecipheriv, hash, randomBytes } from 'node:crypto'
import type { Operation } from '#contract/operation'
import { sql } from '../db/database.ts'
import type { Call, RunInTransaction } from '../operations/handle.ts'
import { DomainError } from '../runtime/errors.ts'
import type { Secrets } from '../runtime/secrets.ts'

const unfinishedMessage = {
  zh: '上一次提交的结果尚未确认。请稍后重试，或刷新页面查看结果。',
  en: 'The result of the previous attempt is not known yet. Try again shortly, or reload the page to see it.',
}

interface KeyedRequest {
  key: string
  operation: Operation
  call: Call<Operation>
  /** Did the handler respond with JSON alone? Cookies and files are not stored, so such a request runs again. */
  isPlainJson: () => boolean
}

/**
 * Runs `work` unless the same caller has sent the same request with this key in the last hour. A request that failed runs again. If the
 * server stops during the first attempt, its result stays unknown, and retries are refused.
 * @throws DomainError BUSY while the first attempt has no result; whatever `work` throws
 */
export async function runOnce(
  { secrets, within }: { secrets: Secrets; within: RunInTransaction },
  { key, operation, call: { caller, params, query, body }, isPlainJson }: KeyedRequest,
  work: () => Promise<unknown>,
): Promise<unknown> {
  const content = Buffer.isBuffer(body) ? hash('sha256', body) : body
  const request = JSON.stringify([key, caller.account?.id, caller.post?.id, operation.id, params, query, content])
  const fingerprint = secrets.passing('request', request)
  // A response can hold activation codes. The database and the key file together must not reveal them.
  const cipherKey = secrets.passing('response', request).subarray(-32)
  const earlier = await within(async (ctx) => {
    const claim = await ctx.find(sql`
      insert into platform.idempotent_request as r (fingerprint, expires_at) values (${fingerprint}, platform.now() + interval '1 hour')
      on conflict (fingerprint) do update set response = null, expires_at = excluded.expires_at where r.expires_at <= platform.now()
      returning 1`)
    if (claim !== undefined) return undefined
    return ctx.get(sql<{ response: Buffer | null }>`select response from platform.idempotent_request where fingerprint = ${fingerprint}`)
  })
  if (earlier?.response === null) throw new DomainError('BUSY', { retryAfter: 5, sentence: unfinishedMessage })
  if (earlier !== undefined) return JSON.parse(decrypt(cipherKey, earlier.response))
  let response: Buffer | undefined
  try {
    const result = await work()
    if (isPlainJson()) response = encrypt(cipherKey, JSON.stringify(result))
    return result
  } finally {
    const statement =
      response === undefined
        ? sql`delete from platform.idempotent_request where fingerprint = ${fingerprint}`
        : sql`update platform.idempotent_request set response = ${response} where fingerprint = ${fingerprint}`
    // The caller must get the result of its work even if this fails.
    await within((ctx) => ctx.query(statement)).catch(() => {})
  }
}

/** AES-256-GCM: nonce(12) · text · tag(16). */
function encrypt(key: Buffer, text: string): Buffer {
  const nonce = randomBytes(12)
  const cipher = createCipheriv('aes-256-gcm', key, nonce)
  return Buffer.concat([nonce, cipher.update(text), cipher.final(), cipher.getAuthTag()])
}

function decrypt(key: Buffer, bytes: Buffer): string {
  const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, 12), { authTagLength: 16 }).setAuthTag(bytes.subarray(-16))
  return Buffer.concat([decipher.update(bytes.subarray(12, -16)), decipher.final()]).toString()
}
