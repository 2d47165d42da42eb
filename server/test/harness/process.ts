/** Runs the server as a separate process that a test can kill, and connects test clients to it. */
import type { App } from '#platform'
import { type RunningServer, startServer } from '../../../bench/server.ts'

export { type RunningServer, startServer }

interface Request {
  method: string
  url: string
  query: Record<string, string>
  headers: Record<string, string>
  payload?: Buffer | object
}

/** An adapter for `Person.on` that sends requests to the process over HTTP. A call throws when the process does not respond. */
export const connectToProcess = ({ port }: RunningServer): App['http'] => connectToUrl(`http://127.0.0.1:${port}`)

/** The same for any origin. */
export const connectToUrl = (origin: string): App['http'] => {
  const inject = async ({ method, url, query, headers, payload }: Request) => {
    const isJson = payload !== undefined && !Buffer.isBuffer(payload)
    const response = await fetch(`${origin}${url}?${new URLSearchParams(query).toString()}`, {
      method,
      headers: { ...headers, ...(isJson ? { 'content-type': 'application/json' } : {}) },
      body: payload === undefined ? null : isJson ? JSON.stringify(payload) : new Uint8Array(payload),
    })
    const bytes = Buffer.from(await response.arrayBuffer())
    const json = () => JSON.parse(bytes.toString('utf8')) as unknown
    return { statusCode: response.status, headers: Object.fromEntries(response.headers), rawPayload: bytes, json }
  }
  return { inject } as unknown as App['http']
}
