/** The API for other modules. A stream is one type of key-value data, replicated from its master zone to the other zone. */
import type { z } from 'zod'
import type { Zone } from '#contract/core/exchange'
import { type Context, defineHook, put, type LocalizedText, type Services, sql } from '#platform'
import { tooLargeError } from '#platform/errors'
import { mayLeaveZone } from './protocol.ts'

export interface Stream<T> {
  name: string
  words: LocalizedText
  /** The master zone. A stream from the intranet must be listed in exportAllowlist.ts. */
  from: Zone
  /** A strict schema, checked on sending and on arrival. */
  schema: z.ZodType<T>
  /** Formats a value for the summary that the approver reads. */
  line(value: T): string
  /** Applies a value as the system, in its own transaction. An error rejects only this item, which is retried after every import. */
  receive(ctx: Context, services: Services, key: string, value: T | null): Promise<void>
}

/** The streams that the app sends or receives, keyed by stream name. */
export const streamsHook = defineHook<Stream<unknown>>('exchange.streams')

export const streamLabel = (ctx: Context, name: string): LocalizedText => ctx.hooks.find(streamsHook, name)?.words ?? { zh: name, en: name }

/** Formats an item for display. Returns null for a deletion, and an empty string for a value that this zone cannot parse. */
export function formatItem(ctx: Context, name: string, value: unknown): string | null {
  if (value === null) return null
  const stream = ctx.hooks.find(streamsHook, name)
  const parsed = stream?.schema.safeParse(value)
  return stream !== undefined && parsed?.success === true ? stream.line(parsed.data) : ''
}

/** SQL: true for rosters. They are packed and applied last, because there can be hundreds of thousands and none is urgent. */
export const isBulk = sql`stream = 'roster'`

/** The maximum size of one value. A package also takes no more items once it reaches this size. */
export const sizeLimitBytes = 4 * 1024 * 1024

export const isPaired = async (ctx: Context): Promise<boolean> =>
  (await ctx.find(sql`select from exchange.link where peer is not null`)) !== undefined

/**
 * Queues a key's new value for the next package, in the caller's transaction. A null value deletes the key.
 * @throws Error if the value may not leave this zone
 */
export async function sendToOtherZone<T>(
  ctx: Context,
  { zone, secrets }: Pick<Services, 'zone' | 'secrets'>,
  stream: Stream<T>,
  key: string,
  value: T | null,
): Promise<void> {
  if (stream.from !== zone) throw new Error(`${stream.name} is sent by the ${stream.from} only`)
  if (key.length > 200) throw new Error(`a key of ${stream.name} is too long`)
  const text = JSON.stringify(value === null ? null : stream.schema.parse(value))
  if (!mayLeaveZone(zone, { stream: stream.name, key, value: JSON.parse(text) }))
    throw new Error(`${stream.name}, a field of it or its key is not on the list of released things`)
  if (Buffer.byteLength(text) > sizeLimitBytes) throw tooLargeError(sizeLimitBytes)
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
