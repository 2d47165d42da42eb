/** Calls the API as the pages do. */
import type { Operation, ReturnsOf } from '#contract/operation'
import { type AnyInput, buildApiUrl } from '../../shared/client.ts'

/** @returns the body of the response, or undefined for an error status */
export async function sendRequest<O extends Operation>(
  url: string,
  headers: Record<string, string>,
  operation: O,
  input: AnyInput,
): Promise<ReturnsOf<O> | undefined> {
  const { body, purpose } = input
  const response = await fetch(url + buildApiUrl(operation, input), {
    method: operation.method,
    headers: {
      ...headers,
      ...(purpose !== undefined && { 'x-purpose': encodeURIComponent(purpose) }),
      ...(body !== undefined && { 'content-type': 'application/json' }),
    },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  })
  const text = await response.text()
  return response.ok ? (JSON.parse(text) as ReturnsOf<O>) : undefined
}
