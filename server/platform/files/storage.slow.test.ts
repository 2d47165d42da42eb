/** The contract of `Storage`, on disk and on a real S3 server. */
import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer, type IncomingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer, text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { hasObjectStore, type ObjectStore, startObjectStore } from '../../test/services/objectStore.ts'
import { readConfig } from '../runtime/config.ts'
import { openBucket } from './bucket.ts'
import { DiskStorage } from './diskStorage.ts'
import { isMissingContent, type Storage } from './storage.ts'

let disk: DiskStorage
let store: ObjectStore

beforeAll(async () => {
  disk = new DiskStorage(await mkdtemp(join(tmpdir(), 'yigongli-storage-')))
  if (hasObjectStore) store = await startObjectStore()
})
afterAll(async () => {
  await rm(disk.locate(''), { recursive: true })
  if (hasObjectStore) await store.stop()
})

function testContract(open: () => Storage | Promise<Storage>): void {
  let storage: Storage
  beforeAll(async () => void (storage = await open()))

  test('content is read whole or by range, and a second write replaces it', async () => {
    await storage.write('a/b', [Buffer.from('old')])
    await storage.write('a/b', [Buffer.from('01234'), Buffer.from('56789')])
    const ranges = [[], [2, 4], [7], [8, 99], [0, 0], [10]]
    const read = await Promise.all(ranges.map(([first, last]) => text(storage.read('a/b', first, last))))
    expect(read).toEqual(['0123456789', '234', '789', '89', '0', ''])
    expect(await storage.stat('a/b')).toMatchObject({ bytes: 10 })
  })

  test('empty content and a file of several parts are stored', async () => {
    await storage.write('empty', [])
    expect([(await storage.stat('empty'))?.bytes, await text(storage.read('empty'))]).toEqual([0, ''])
    const large = randomBytes(17 * 1024 ** 2)
    await disk.withTemporaryFile([large], (path) => storage.writeFile('large', path))
    expect(large.equals(await buffer(storage.read('large')))).toBe(true)
    expect(await disk.list('tmp')).toEqual([])
  })

  test.each([10, 9 * 1024 ** 2])('a source that fails after %i bytes leaves the old content, and its error is passed on', async (bytes) => {
    await storage.write('kept', [Buffer.from('old')])
    async function* fail(): AsyncGenerator<Buffer> {
      yield Buffer.alloc(bytes)
      throw new Error('source failed')
    }
    await expect(storage.write('kept', fail())).rejects.toThrow('source failed')
    expect(await text(storage.read('kept'))).toBe('old')
  })

  test('a removed key is missing, and can be removed again', async () => {
    await storage.write('gone', [Buffer.from('x')])
    await storage.remove('gone')
    await storage.remove('gone')
    expect(await storage.stat('gone')).toBeUndefined()
    await expect(text(storage.read('gone'))).rejects.toSatisfy(isMissingContent)
  })
}

describe('on disk', () => {
  testContract(() => disk)
})

describe.skipIf(!hasObjectStore)('in S3', () => {
  testContract(() => openBucket({ ...store.settings, prefix: 'zone/' }))

  test('every key is below the prefix', async () => {
    await (await openBucket({ ...store.settings, prefix: 'other/' })).write('a', [Buffer.from('x')])
    expect(await store.list('other')).toEqual(['other/a'])
  })

  test.each([
    [{ bucket: 'absent' }, 'Check S3_BUCKET.'],
    [{ accessKeyId: 'wrong' }, 'Check S3_ACCESS_KEY_ID.'],
    [{ secretAccessKey: 'wrong' }, 'Check S3_SECRET_ACCESS_KEY'],
  ])('the settings check names the variable for %o', async (change, message) => {
    expect(await (await openBucket(store.settings)).check()).toBe(true)
    await expect((await openBucket({ ...store.settings, ...change })).check()).rejects.toThrow(message)
  })
})

const variables = {
  S3_ENDPOINT: 'http://127.0.0.1:8333/',
  S3_BUCKET: 'files',
  S3_REGION: 'r',
  S3_ACCESS_KEY_ID: 'a',
  S3_SECRET_ACCESS_KEY: 's',
}

test.each([
  [{ S3_REGION: '', S3_BUCKET: '' }, 'also set: S3_BUCKET, S3_REGION'],
  [{ S3_ENDPOINT: 'http://127.0.0.1:8333/files' }, 'S3_ENDPOINT: must be scheme, host and port only'],
  [{ S3_BUCKET: 's3://files' }, 'S3_BUCKET: must be'],
  [{ S3_PATH_STYLE: 'true' }, 'S3_PATH_STYLE: must be 0 or 1'],
  [{ S3_PREFIX: '/a' }, 'S3_PREFIX: must be'],
])('the settings %o are refused', (change, message) => {
  expect(() => readConfig({ ...variables, ...change })).toThrow(message)
})

test('a store that rejects checksum headers and ignores ranges works, and an unreachable one is not a settings error', async () => {
  const requests: { url?: string | undefined; headers: IncomingHttpHeaders }[] = []
  const server = createServer((request, response) => {
    requests.push(request)
    request.resume().on('end', () => response.end(request.method === 'GET' ? '0123456789' : ''))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const S3_ENDPOINT = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const { s3 } = readConfig({ ...variables, S3_ENDPOINT, S3_PATH_STYLE: '1', S3_PREFIX: 'zone' })
  if (s3 === undefined) throw new Error('the settings were not read')
  const bucket = await openBucket(s3)
  await bucket.write('a', [Buffer.from('abc')])
  expect(await text(bucket.read('a', 7, 99))).toBe('789')
  expect(requests[0]?.url).toMatch(/^\/files\/zone\/a\b/)
  expect(requests[0]?.headers['x-amz-content-sha256']).toBe(createHash('sha256').update('abc').digest('hex'))
  expect(requests.flatMap(({ headers }) => Object.keys(headers)).filter((name) => /checksum|trailer|encoding/.test(name))).toEqual([])
  await expect(bucket.check(), 'a server that answers every path').rejects.toThrow('S3_ENDPOINT is not an object store')
  server.closeAllConnections()
  server.on('connection', (socket) => socket.destroy())
  expect(await bucket.check()).toBe(false)
})
