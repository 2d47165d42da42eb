/**
 * Stands in for Aliyun OSS's S3 API, as its documents describe it for an account opened after 20 March 2025. It has one bucket, `files`, and
 * checks signatures. While it runs, every host name resolves to it.
 */
import { createHash, createHmac } from 'node:crypto'
import dns from 'node:dns'
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { onTestFinished, vi } from 'vitest'
import { clockAhead } from '#platform'

export const ossHosts = {
  public: 's3.oss-cn-hangzhou.aliyun.test',
  internal: 's3.oss-cn-hangzhou-internal.aliyun.test',
  /** Bound to the bucket with a CNAME record. */
  own: 'storage.owner.test',
}
export const ossKey = { id: 'oss-key', secret: 'oss-secret' }

export interface AliyunOss {
  port: number
  objects: Map<string, Buffer>
  /** How far its clock is ahead of the real time, in milliseconds. */
  clockAhead: number
  /** False, as behind a proxy that removes the header. */
  sendsDate: boolean
  /** The status and code with which it answers every request. */
  refusal?: Refusal
}

type Refusal = readonly [status: number, code: string]

function sign({ method, headers }: IncomingMessage, url: URL, scope: string, signedHeaders: string): string {
  const query = [...url.searchParams].map(([name, value]) => `${name}=${encodeURIComponent(value)}`).sort()
  const lines = signedHeaders.split(';').map((name) => `${name}:${String(headers[name])}\n`)
  const request = [method, url.pathname, query.join('&'), lines.join(''), signedHeaders, headers['x-amz-content-sha256']].join('\n')
  const text = ['AWS4-HMAC-SHA256', headers['x-amz-date'], scope, createHash('sha256').update(request).digest('hex')].join('\n')
  const hmac = (key: Buffer, part: string) => createHmac('sha256', key).update(part).digest()
  return [...scope.split('/'), text].reduce(hmac, Buffer.from(`AWS4${ossKey.secret}`)).toString('hex')
}

function findRefusal(request: IncomingMessage, url: URL, now: number): Refusal | undefined {
  const { hostname } = url
  if (hostname === ossHosts.public || hostname === ossHosts.internal) return [403, 'SecondLevelDomainForbidden']
  if (hostname === `files.${ossHosts.public}`) return [400, 'PublicEndpointForbidden']
  if (hostname !== `files.${ossHosts.internal}` && hostname !== ossHosts.own) return [404, 'NoSuchBucket']
  const [, id, scope = '', signedHeaders = '', signature] =
    /Credential=([^/]+)\/(\S+), SignedHeaders=(\S+), Signature=(\w+)/.exec(request.headers.authorization ?? '') ?? []
  if (id !== ossKey.id) return [403, 'InvalidAccessKeyId']
  const signedAt = Date.parse(String(request.headers['x-amz-date']).replace(/^(....)(..)(..T..)(..)/, '$1-$2-$3:$4:'))
  if (Math.abs(signedAt - now) > 15 * 60_000) return [403, 'RequestTimeTooSkewed']
  return signature === sign(request, url, scope, signedHeaders) ? undefined : [403, 'SignatureDoesNotMatch']
}

/** Stops at the end of the test. */
export async function startAliyunOss(): Promise<AliyunOss> {
  const oss: AliyunOss = { port: 0, objects: new Map(), clockAhead: 0, sendsDate: true }
  const parts: Buffer[] = []
  /** @returns the body of a success */
  function respond(method: string | undefined, { pathname, searchParams }: URL, body: Buffer): Buffer | string | Refusal {
    const key = pathname.slice(1)
    if (searchParams.has('uploads')) return '<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>'
    if (searchParams.has('partNumber')) parts[Number(searchParams.get('partNumber')) - 1] = body
    else if (method === 'POST') oss.objects.set(key, Buffer.concat(parts.splice(0)))
    else if (method === 'PUT') oss.objects.set(key, body)
    else if (method === 'DELETE') oss.objects.delete(key)
    else return oss.objects.get(key) ?? [404, 'NoSuchKey']
    return method === 'POST' ? '<CompleteMultipartUploadResult></CompleteMultipartUploadResult>' : ''
  }
  const server = createServer((request, response) => {
    const chunks: Buffer[] = []
    request.on('data', (chunk: Buffer) => chunks.push(chunk))
    request.on('end', () => {
      const [url, now] = [new URL(`http://${request.headers.host}${request.url}`), Date.now() - clockAhead() + oss.clockAhead]
      const result = oss.refusal ?? findRefusal(request, url, now) ?? respond(request.method, url, Buffer.concat(chunks))
      response.sendDate = false
      if (oss.sendsDate) response.setHeader('date', new Date(now).toUTCString())
      // Node leaves out the body of a response to HEAD, and with it the error's code.
      if (typeof result === 'string' || Buffer.isBuffer(result))
        response.writeHead(200, { etag: '"1"', 'content-length': result.length }).end(result)
      else response.writeHead(result[0], { 'content-type': 'application/xml' }).end(`<Error><Code>${result[1]}</Code></Error>`)
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const lookup = dns.lookup as (...input: unknown[]) => void
  const resolver = vi.spyOn(dns, 'lookup').mockImplementation((_: string, ...rest: unknown[]) => lookup('127.0.0.1', ...rest))
  onTestFinished(() => {
    resolver.mockRestore()
    server.close().closeAllConnections()
  })
  return Object.assign(oss, { port: (server.address() as AddressInfo).port })
}
