import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, test } from 'vitest'
import { assertPortFree, findFreePort } from './ports.ts'

const host = '127.0.0.1'

test('a port is refused or replaced while it is in use, and accepted afterwards', async () => {
  const server = createServer().listen(0, host)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await expect(assertPortFree(host, port)).rejects.toThrow(`Port ${port} is in use`)
  expect([0, port]).not.toContain(await findFreePort(host, port))
  await once(server.close(), 'close')
  await assertPortFree(host, port)
  expect(await findFreePort(host, port)).toBe(port)
})
