/** IDs for records that a button creates directly, without a form that could keep the ID. */
import { newId } from './device.ts'

const unansweredIds = new Map<string, string>()

/**
 * Returns a new ID, or the same ID as before if the server has not answered that request. A retry then creates no second record.
 * @param content what the request creates, as values that JSON can hold. A file counts by its name and size.
 */
export function requestId(...content: unknown[]): string {
  const key = JSON.stringify(content, (_name, value: unknown) => (value instanceof Blob ? [(value as File).name, value.size] : value))
  const id = unansweredIds.get(key) ?? newId()
  unansweredIds.set(key, id)
  return id
}

/** Called with the path parameters of each request that the server has answered. */
export function releaseRequestIds(params: Record<string, string> = {}): void {
  for (const [key, id] of unansweredIds) if (Object.values(params).includes(id)) unansweredIds.delete(key)
}
