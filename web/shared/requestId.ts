/** Makes a button safe to press again after a lost response: a PUT keeps its record's ID, and a POST its `Idempotency-Key`. */
import { newId } from './device.ts'

const unansweredIds = new Map<string, string>()
const unansweredKeys = new Map<string, string>()

const fingerprintOf = (content: unknown[]): string =>
  JSON.stringify(content, (_name, value: unknown) => (value instanceof Blob ? [(value as File).name, value.size] : value))

/**
 * Returns a new ID, or the same ID as before if the server has not answered that request. A retry then creates no second record.
 * @param content what the request creates, as values that JSON can hold. A file counts by its name and size.
 */
export function requestId(...content: unknown[]): string {
  const key = fingerprintOf(content)
  const id = unansweredIds.get(key) ?? newId()
  unansweredIds.set(key, id)
  return id
}

/** Called with the path parameters of each request that the server has answered. */
export function releaseRequestIds(params: Record<string, string> = {}): void {
  for (const [key, id] of unansweredIds) if (Object.values(params).includes(id)) unansweredIds.delete(key)
}

/** Returns the key of the same POST if its result is unknown, or else a new one. */
export const idempotencyKeyOf = (url: string, body: unknown): string => unansweredKeys.get(fingerprintOf([url, body])) ?? newId()

export const keepIdempotencyKey = (url: string, body: unknown, key: string): void =>
  void unansweredKeys.set(fingerprintOf([url, body]), key)

/** Called after a successful write. The same POST is then a new action: 提交 after 撤回 must not get the first response. */
export const releaseIdempotencyKeys = (): void => unansweredKeys.clear()
