/** One HTTP request to a provider. It connects first and writes afterwards, so it knows whether a failed request can have arrived. */
import { lookup } from 'node:dns'
import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { connect, isIP, type LookupFunction, type Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { assertNoTransaction } from '#platform'
import { hostOf, isForbiddenAddress } from './endpoint.ts'
import type { Reason } from './reasons.ts'

export interface ProviderRequest {
  url: URL
  headers: Record<string, string>
  body: string
}

export interface ProviderResponse {
  status: number
  body: string
}

/** No response arrived. */
export class TransportError extends Error {
  readonly reason: Reason
  constructor(reason: Reason) {
    super(reason)
    this.reason = reason
  }
}

const maxResponseBytes = 256 * 1024

const checkedLookup: LookupFunction = (host, options, done) =>
  lookup(host, options, (error, found, family) => {
    const addresses = error === null ? [found].flat().map((each) => (typeof each === 'string' ? each : each.address)) : []
    done(addresses.some(isForbiddenAddress) ? new TransportError('endpoint') : error, found, family)
  })

async function openSocket(url: URL, certificateSha256: string, signal: AbortSignal): Promise<Socket> {
  const [host, isTls] = [hostOf(url), url.protocol === 'https:']
  const target = { host, port: Number(url.port || (isTls ? 443 : 80)), lookup: checkedLookup }
  // The certificate is checked below, before anything is written: against the pin if there is one, else against the trusted authorities.
  const tls = isTls ? connectTls({ ...target, ...(isIP(host) === 0 ? { servername: host } : {}), rejectUnauthorized: false }) : undefined
  const socket = (tls ?? connect(target)).on('error', () => {})
  try {
    await once(socket, isTls ? 'secureConnect' : 'connect', { signal })
    const pin = certificateSha256.replaceAll(':', '').toUpperCase()
    if (tls !== undefined && !(pin === '' ? tls.authorized : tls.getPeerCertificate().fingerprint256.replaceAll(':', '') === pin))
      throw new TransportError('certificate')
    return socket
  } catch (error) {
    socket.destroy()
    throw error instanceof TransportError ? error : new TransportError('unreachable')
  }
}

/**
 * POSTs and reads the response. Redirects are not followed.
 * @param timeoutMs for the connection, and again for the response
 * @throws TransportError `noAnswer` once the request may have arrived; `unreachable`, `certificate` or `endpoint` before that
 */
export async function post(
  { url, headers, body }: ProviderRequest,
  certificateSha256: string,
  timeoutMs: number,
): Promise<ProviderResponse> {
  assertNoTransaction('a request to the SMS provider')
  const socket = await openSocket(url, certificateSha256, AbortSignal.timeout(timeoutMs))
  try {
    const sent = request({
      method: 'POST',
      path: `${url.pathname}${url.search}`,
      headers: { ...headers, host: url.host, 'content-length': Buffer.byteLength(body) },
      createConnection: () => socket,
      signal: AbortSignal.timeout(timeoutMs),
    })
    const [response] = (await once(sent.on('error', () => {}).end(body), 'response')) as [IncomingMessage]
    const chunks: Buffer[] = []
    let size = 0
    for await (const chunk of response as AsyncIterable<Buffer>) {
      chunks.push(chunk)
      size += chunk.length
      if (size > maxResponseBytes) break
    }
    return { status: response.statusCode ?? 0, body: Buffer.concat(chunks).toString() }
  } catch {
    throw new TransportError('noAnswer')
  } finally {
    socket.destroy()
  }
}
