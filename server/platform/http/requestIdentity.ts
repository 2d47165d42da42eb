/** Identifies a request's network, device, account and post. */
import { isIPv6 } from 'node:net'
import type { FastifyRequest } from 'fastify'
import { cut } from '#contract/characters'
import type { Operation } from '#contract/operation'
import { clean } from '../operations/body.ts'
import type { Account, Caller, Post } from '../db/caller.ts'
import { DomainError, type FieldProblem } from '../runtime/errors.ts'
import { KnownDevice, knownCookie } from '../auth/knownDevices.ts'
import type { Secrets } from '../runtime/secrets.ts'
import type { Sessions } from '../auth/sessions.ts'
import { isId } from '../runtime/inputPatterns.ts'
import type { Budget } from '../load/rateLimit.ts'

export const sessionCookie = 'yigongli'

interface Doorkeeper {
  sessions: Sessions
  budget: Budget
}

/**
 * The network key for rate limits. An IPv6 client controls many addresses, so only the /64 prefix counts.
 * @param address undefined when the client has already disconnected
 */
export function networkOf(address = ''): string {
  const plain = address.replace(/^::ffff:(?=\d+\.)/i, '')
  if (!isIPv6(plain)) return plain
  const [head = '', tail] = plain.split('::', 2)
  const groups = head.split(':').filter((group) => group !== '')
  const after = tail === undefined ? [] : tail.split(':').filter((group) => group !== '')
  return [...groups, ...Array.from({ length: 8 - groups.length - after.length }, () => '0'), ...after].slice(0, 4).join(':')
}

const cookieOf = (request: FastifyRequest, name: string): string | undefined =>
  new RegExp(`(?:^|;\\s*)${name}=([A-Za-z0-9_.-]{20,400})(?:;|$)`).exec(request.headers.cookie ?? '')?.[1]

/** The id that the device sent. EventSource cannot set headers, so streams pass device and post in the query. */
function deviceIdOf({ headers, query }: FastifyRequest): string | undefined {
  const id = (one(headers['x-device-id']) ?? one((query as Record<string, unknown>)['device']))?.toLowerCase()
  return isId(id) ? id : undefined
}

export const deviceOf = (secrets: Secrets, request: FastifyRequest): KnownDevice =>
  new KnownDevice(secrets, deviceIdOf(request), cookieOf(request, knownCookie))

const one = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined)

/** The query without the parameters that `identify` uses. */
export function queryOf(request: FastifyRequest): Record<string, unknown> {
  const { device: _device, post: _post, ...query } = request.query as Record<string, unknown>
  return query
}

/** Builds the caller from a request's session cookie and headers. Without a valid session the caller has no account. */
export async function identify(parts: Doorkeeper, operation: Operation, request: FastifyRequest, language: 'zh' | 'en'): Promise<Caller> {
  const [token, deviceId] = [cookieOf(request, sessionCookie), deviceIdOf(request)]
  const account = token === undefined || deviceId === undefined ? undefined : await parts.sessions.recognise(token, deviceId)
  // A forged token counts against its network's rate limit, like an anonymous request.
  if (account === undefined && token !== undefined && !parts.sessions.isOurs(token)) parts.budget.take(networkOf(request.ip))
  const wanted = one(request.headers['x-post']) ?? one((request.query as Record<string, unknown>)['post'])
  const secret = 'secret' in operation.access ? (one(request.headers['x-secret']) ?? null) : null
  return {
    account: account ?? null,
    post: postOf(account, wanted, 'may' in operation.access),
    purpose: purposeOf(request),
    language,
    secret,
  }
}

/** The requested post, or the first one. A post that is no longer held is rejected only if the operation needs a post. */
function postOf(account: Account | undefined, wanted: string | undefined, needed: boolean): Post | null {
  if (account === undefined) return null
  const post = account.posts.find((p) => p.id === wanted)
  if (post !== undefined) return post
  if (needed && wanted !== undefined && wanted !== '') throw new DomainError('NOT_ALLOWED')
  return account.posts[0] ?? null
}

/** Headers cannot contain Chinese, so the purpose is percent-encoded; at most 200 characters are kept. */
function purposeOf(request: FastifyRequest): string | null {
  const given = one(request.headers['x-purpose'])
  if (given === undefined) return null
  try {
    const found: FieldProblem[] = []
    const purpose = clean(decodeURIComponent(given), 'x-purpose', found).trim()
    return purpose === '' || found.length > 0 ? null : cut(purpose, 200)
  } catch {
    return null
  }
}
