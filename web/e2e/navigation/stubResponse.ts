/** Injects a fault into the test's server, where the browser and the replay both meet it. */
import type { RequestListener } from 'node:http'
import { onTestFinished } from 'vitest'
import { apiHeader, type Operation, placeOf } from '#contract/operation'
import type { TestSite } from '../testSite.ts'
import type { User } from './users.ts'

interface Stub {
  user: User
  /** Its path must have no parameters. */
  operation: Operation
  status: number
  body: object
}

/** Replaces one user's responses to one operation, until the test ends. */
export function stubResponse(site: TestSite, { user, operation, status, body }: Stub): void {
  const { server } = site.app.http
  const listeners = server.listeners('request') as RequestListener[]
  server.removeAllListeners('request')
  server.on('request', (request, response) => {
    if (request.headers['x-post'] === user.post.id && request.url?.split('?')[0] === placeOf(operation))
      response.writeHead(status, { 'content-type': 'application/json', [apiHeader]: 'same-origin' }).end(JSON.stringify(body))
    else for (const listener of listeners) listener(request, response)
  })
  onTestFinished(() => {
    server.removeAllListeners('request')
    for (const listener of listeners) server.on('request', listener)
  })
}
