/** What other modules use: a stream is one kind of thing that crosses, from the zone that is its master. */
import type { z } from 'zod'
import type { Zone } from '#contract/core/exchange'
import { type Context, defineHook, DomainError, put, type LocalizedText, type Services, sql } from '#platform'
import { mayLeave } from './protocol.ts'

export interface Stream<T> {
  name: string
  words: LocalizedText
  /** The master zone. A stream from the intranet must stand in exportAllowlist.ts. */
  from: Zone
  /** Strict. Asked when a value is sent and when it arrives. */
  schema: z.ZodType<T>
  /** For the summary that a person approves. */
  line(value: T): string
  /** As the system, in a transaction of its own. What it throws refuses this item alone, which is tried again after every import. */
  receive(ctx: Context, services: Services, key: string, value: T | null): Promise<void>
}

/** The streams that the app sends or receives, keyed by stream name. */
export const streamsHook = defineHook<Stream<unknown>>('exchange.streams')

export const wordsOf = (ctx: Context, name: string): LocalizedText => ctx.hooks.find(streamsHook, name)?.words ?? { zh: name, en: name }

/** Null for a deletion; empty for what this zone cannot read. */
export function lineOf(ctx: Context, name: string, value: unknown): string | null {
  if (value === null) return null
  const stream = ctx.hooks.find(streamsHook, name)
  const parsed = stream?.schema.safeParse(value)
  return stream !== undefined && parsed?.success === true ? stream.line(parsed.data) : ''
}

/** SQL: rosters come by the hundred thousand and nobody waits for a single one, so they are packed and entered last. */
export const isBulk = sql`stream = 'roster'`

/** Bytes of one value, and those after which a package takes no more. */
export const portionBytes = 4 * 1024 * 1024

export const isPaired = async (ctx: Context): Promise<boolean> =>
  (await ctx.find(sql`select from exchange.link where peer is not null`)) !== undefined

/**
 * In the transaction of the act: this key has this value from now on, or with null none. It waits for the next package.
 * @throws Error when it may not leave this zone
 */
export async function send<T>(
  ctx: Context,
  { zone, secrets }: Pick<Services, 'zone' | 'secrets'>,
  stream: Stream<T>,
  key: string,
  value: T | null,
): Promise<void> {
  if (stream.from !== zone) throw new Error(`${stream.name} is sent by the ${stream.from} only`)
  if (key.length > 200) throw new Error(`a key of ${stream.name} is too long`)
  const text = JSON.stringify(value === null ? null : stream.schema.parse(value))
  if (!mayLeave(zone, { stream: stream.name, key, value: JSON.parse(text) }))
    throw new Error(`${stream.name}, a field of it or its key is not on the list of released things`)
  if (Buffer.byteLength(text) > portionBytes) throw new DomainError('TOO_LARGE')
  await ctx.query(
    put('exchange.outgoing', ['stream', 'key'], {
      stream: stream.name,
      key,
      valueSealed: secrets.seal(text),
      packageId: null,
      keptBy: null,
    }),
  )
}
