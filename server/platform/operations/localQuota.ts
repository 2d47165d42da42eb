/** The daily quota of release 0.2.0, kept for modules written against it. */
import type { Context } from '../db/context.ts'
import { hashOf } from '../runtime/hash.ts'

const [hourMilliseconds, dayMilliseconds] = [3_600_000, 86_400_000]
/** The day in Asia/Shanghai, as a number. */
let today = 0
let usageByAccount = new Map<string, { sum: number; requests: Set<string> }>()

/** Like `consumeDailyQuota`, but synchronous, so each process counts for itself. */
export function consumeLocalDailyQuota(ctx: Context, kind: string, request: unknown, rows: number, limit: number): boolean {
  const now = Math.floor((ctx.now.getTime() + 8 * hourMilliseconds) / dayMilliseconds)
  if (now !== today) [today, usageByAccount] = [now, new Map()]
  const key = `${kind} ${ctx.account.id}`
  const usage = usageByAccount.get(key) ?? { sum: 0, requests: new Set() }
  const requestHash = hashOf(request).toString('base64url')
  if (rows === 0 || usage.requests.has(requestHash)) return true
  if (usage.sum + rows > limit) return false
  usage.sum += rows
  usage.requests.add(requestHash)
  usageByAccount.set(key, usage)
  return true
}
