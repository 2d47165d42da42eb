import { Readable } from 'node:stream'
import fastify from 'fastify'
import { expect, test, vi } from 'vitest'
import { sendStoredFile } from './ranges.ts'

test('a HEAD request describes the file without reading it', async () => {
  const read = vi.fn<() => Readable>(() => Readable.from([Buffer.from('12345')]))
  const file = { path: '', bytes: 5, mediaType: 'video/mp4', sha256: 'ab', read }
  const app = fastify().get('/', (request, reply) => sendStoredFile(request, reply, file))
  expect((await app.inject({ method: 'HEAD', url: '/' })).headers).toMatchObject({ 'content-length': '5', etag: '"ab"' })
  expect(read).not.toHaveBeenCalled()
  expect((await app.inject({ url: '/' })).body).toBe('12345')
})
