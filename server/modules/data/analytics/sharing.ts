/** API keys, and the published analyses that other systems and the public read. */
import { randomBytes } from 'node:crypto'
import type { Question } from '#contract/data/question'
import type { ApiKey, listOpenDatasets, putApiKey as putOperation } from '#contract/data/sharing'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { findPlaces, placeName } from '#modules/directory/agencies'
import { hashOfSecret } from '#modules/public-services/reports'
import { type Context, domainError, DomainError, type Node, type RawBuilder, sql, validationError } from '#platform'
import { addYears, dayOf } from '#rules'
import { selectUnits } from './units.ts'

const maxKeys = 20
const maxYears = 3

export const listApiKeys = (ctx: Context, node: Node): Promise<ApiKey[]> =>
  ctx.query(sql<ApiKey>`
    select id, name, valid_until, key_hash is null as is_revoked, created_by, last_used_at from analytics.api_key
    where node_id = ${node.id} order by key_hash is null, valid_until desc, id limit 200`)

/** Creates a key and returns it. Only its hash is stored. @throws DomainError INVALID, ID_TAKEN, QUOTA_FULL */
export async function putApiKey(ctx: Context, node: Node, id: string, { name, validUntil }: BodyOf<typeof putOperation>): Promise<string> {
  const today = dayOf(ctx.now)
  if (validUntil < today || validUntil > addYears(today, maxYears))
    throw validationError(
      'INVALID',
      'body.validUntil',
      `有效期应在今天至 ${maxYears} 年之内。`,
      `Choose a day from today to ${maxYears} years ahead.`,
    )
  const active = (await listApiKeys(ctx, node)).filter((each) => !each.isRevoked && each.validUntil >= today && each.id !== id)
  if (active.length >= maxKeys)
    throw domainError(
      'QUOTA_FULL',
      `最多同时使用 ${maxKeys} 个密钥，请先停用其他的。`,
      `A unit can have ${maxKeys} keys. Revoke one first.`,
    )
  const key = randomBytes(32).toString('base64url')
  const saved = await ctx.find(sql`
    insert into analytics.api_key as k values (${id}, ${node.id}, ${name}, ${hashOfSecret(key)}, ${validUntil}, ${ctx.account.name})
    on conflict (id) do update set name = excluded.name, key_hash = excluded.key_hash, valid_until = excluded.valid_until
    where k.node_id = excluded.node_id and k.key_hash is not null returning 1`)
  if (saved === undefined) throw new DomainError('ID_TAKEN')
  ctx.happened('analytics.apiKey.created', node, id, { person: null })
  return key
}

export async function revokeApiKey(ctx: Context, node: Node, id: string): Promise<void> {
  const revoked = await ctx.find(
    sql`update analytics.api_key set key_hash = null where id = ${id} and node_id = ${node.id} and key_hash is not null returning 1`,
  )
  if (revoked !== undefined) ctx.happened('analytics.apiKey.revoked', node, id, { person: null })
}

/** SQL: the publisher of analysis `a` still exists. */
const hasPublisher = sql`exists (select from (${selectUnits}) u where u.id = a.node_id and u.dissolved_on is null)`

/** SQL: analysis `a` is open data. */
export const isOpenData: RawBuilder<unknown> = sql`a.audience = 'PUBLIC'`

/**
 * Checks the caller's API key. It has 256 random bits, so failed attempts need no rate limit.
 * @returns the key's id, and the SQL condition for the analyses `a` that it can read
 * @throws DomainError KEY_REFUSED
 */
export async function authenticateKey(ctx: Context): Promise<{ keyId: string; readable: RawBuilder<unknown> }> {
  const key = await ctx.find(sql<{ id: string; nodeId: string }>`
    update analytics.api_key set last_used_at = ${ctx.now} where key_hash = ${hashOfSecret(ctx.caller.secret ?? '')} and valid_until >= ${dayOf(ctx.now)}
    returning id, node_id`)
  if (key === undefined)
    throw new DomainError('KEY_REFUSED', {
      status: 403,
      sentence: {
        zh: '密钥无效、已过期或已停用，请联系数据提供单位。',
        en: 'The key is wrong, expired or revoked. Ask the unit that issued it.',
      },
    })
  return { keyId: key.id, readable: sql`a.node_id = ${key.nodeId} and a.audience in ('API', 'PUBLIC')` }
}

export const listPublished = (ctx: Context, which: RawBuilder<unknown>): Promise<ReturnsOf<typeof listOpenDatasets>['items']> =>
  ctx.query(sql`
    select a.id, a.title, ${placeName(sql`a.node_id`)} as publisher, a.question -> 'period' as period from analytics.analysis a
    where ${which} and ${hasPublisher} order by a.saved_at desc, a.id limit 1000`)

/** @throws DomainError NOT_FOUND */
export async function getPublished(
  ctx: Context,
  which: RawBuilder<unknown>,
  id: string,
): Promise<{ title: string; question: Question; node: Node }> {
  const { nodeId, ...analysis } = await ctx.get(sql<{ title: string; question: Question; nodeId: string }>`
    select title, question, node_id from analytics.analysis a where id = ${id} and ${which} and ${hasPublisher}`)
  const [node] = await findPlaces(ctx, [nodeId])
  if (node === undefined) throw new DomainError('NOT_FOUND')
  return { ...analysis, node }
}
