/** An HTTP server on the loopback interface that stands in for an outside service. */
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text as readText } from 'node:stream/consumers'

export interface MockRequest {
  method: string
  url: URL
  headers: Record<string, string>
  body: string
}

export interface MockReply {
  status?: number
  headers?: Record<string, string>
  /** An object is sent as JSON. */
  body?: string | object
}

export interface MockServer {
  origin: string
  requests: MockRequest[]
  /** While set, it answers in place of the protocol. A function that does nothing is a service that hangs. */
  override: ((response: ServerResponse) => void) | undefined
  close(): Promise<void>
}

export async function startMockServer(reply: (request: MockRequest) => MockReply | Promise<MockReply>): Promise<MockServer> {
  const server = createServer(async (incoming, response) => {
    const headers = incoming.headers as Record<string, string>
    const request = {
      method: incoming.method ?? '',
      url: new URL(incoming.url ?? '', mock.origin),
      headers,
      body: await readText(incoming),
    }
    mock.requests.push(request)
    if (mock.override !== undefined) return mock.override(response)
    const { status = 200, headers: sent, body = '' } = await reply(request)
    response.writeHead(status, { 'content-type': 'application/json', ...sent }).end(typeof body === 'string' ? body : JSON.stringify(body))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const mock: MockServer = {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests: [],
    override: undefined,
    async close() {
      server.close().closeAllConnections()
      await once(server, 'close')
    },
  }
  return mock
}
