/** Video segments through the supplied nginx settings, with the real program. */
import { randomBytes, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { get } from 'node:https'
import type { IncomingMessage } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { insert, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { freePort } from '../../bench/server.ts'
import { hasNginx, startNginx } from '../../deploy/localNginx.ts'

describe.skipIf(!hasNginx)('behind nginx', () => {
  const assetId = randomUUID()
  const requests: string[] = []
  let testApp: TestApp
  let editor: Person
  let folder: string
  let port: number
  let stopNginx: () => Promise<void>

  beforeAll(async () => {
    testApp = await createTestApp()
    editor = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
    const { id: organisationId, path } = testApp.node('甲县委')
    const asset = { id: assetId, organisationId, path, title: '防汛', fileName: 'a.mp4', bytes: 1, state: 'READY' }
    await testApp.inside((ctx) => ctx.query(insert('library.asset', asset)))
    const platform = await freePort()
    testApp.app.http.server.on('request', ({ method }) => requests.push(method ?? ''))
    await testApp.app.http.listen({ port: platform, host: '127.0.0.1' })
    folder = await mkdtemp(join(tmpdir(), 'yigongli-nginx-'))
    port = await freePort()
    stopNginx = await startNginx(folder, { ports: { platform, https: port, http: await freePort() } })
  })
  afterAll(async () => {
    await stopNginx()
    await Promise.all([testApp.close(), rm(folder, { recursive: true })])
  })

  /** Gives the asset a new rendition of 2.5 MB. */
  async function storeRendition(): Promise<Buffer> {
    const content = randomBytes(2_500_000)
    const { files } = testApp.app.services
    const file = await files.make({ id: randomUUID(), name: '720p.mp4', mediaType: 'video/mp4' }, Readable.from([content]))
    await testApp.inside(async (ctx) => {
      await files.keepMade(ctx, file)
      await ctx.query(sql`delete from library.rendition`)
      await ctx.query(insert('library.rendition', { assetId, name: '720p', fileId: file.id, bandwidth: 1, playlist: '' }))
    })
    return content
  }

  async function fetchVideo(person: Person, range?: string) {
    const options = { host: '127.0.0.1', servername: 'localhost', port, ca: await readFile(join(folder, 'fullchain.pem')) }
    const headers = { ...person.headers, ...(range !== undefined && { range: `bytes=${range}` }) }
    const [response] = (await once(get({ ...options, headers, path: `/api/media/${assetId}/files/720p.mp4` }), 'response')) as [
      IncomingMessage,
    ]
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) }
  }

  test('a second viewer gets the segment from the cache, after the platform has checked their access', async () => {
    const content = await storeRendition()
    expect((await fetchVideo(editor, '900000-1599999')).body.equals(content.subarray(900_000, 1_600_000))).toBe(true)
    const colleague = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
    requests.length = 0
    const { status, headers, body } = await fetchVideo(colleague, '1000000-1099999')
    expect(requests).toEqual(['HEAD'])
    expect([status, body.equals(content.subarray(1_000_000, 1_100_000))]).toEqual([206, true])
    expect(headers).toMatchObject({ 'content-range': 'bytes 1000000-1099999/2500000', 'cache-control': 'no-store' })
    expect(headers['strict-transport-security']).toBeDefined()
    expect((await fetchVideo(colleague)).body.equals(content)).toBe(true)
    expect((await fetchVideo(colleague, '3000000-')).status).toBe(416)
  })

  test('a cached segment is refused to others with the platform’s own error', async () => {
    await storeRendition()
    expect((await fetchVideo(editor, '0-999')).status).toBe(206)
    for (const person of [testApp.stranger, await testApp.signIn('ORG_DEPARTMENT', '乙县委')]) {
      const { status, body } = await fetchVideo(person, '0-999')
      expect([status, JSON.parse(String(body)).code]).toEqual([404, 'NOT_FOUND'])
    }
  })

  test('a video that was transcoded again is not served from the old cache', async () => {
    for (let version = 0; version < 2; version++) {
      const content = await storeRendition()
      expect((await fetchVideo(editor, '0-999')).body).toEqual(content.subarray(0, 1000))
    }
  })
})
