/** The intranet's demo starts on request, as a process with its own database. */
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Fastify from 'fastify'
import { expect, onTestFinished, test, vi } from 'vitest'
import { intranetDemoFolder, serveIntranetDemo } from './secondDemo.ts'
import { removeDatabase } from './postgres.ts'

test('a failed start is reported, the next request starts the demo once, and it stops with the server', { timeout: 400_000 }, async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-intranet-demo-'))
  const folder = intranetDemoFolder(dataDir)
  // The extranet's own settings must not reach it.
  vi.stubEnv('DATABASE_URL', 'postgres://extranet.invalid/extranet')
  const http = Fastify()
  const lines: string[] = []
  const stop = serveIntranetDemo(http, { host: '127.0.0.1', port: 65_535, dataDir }, (line) => lines.push(line))
  onTestFinished(async () => {
    vi.unstubAllEnvs()
    await stop()
    if (existsSync(join(folder, 'postgres.password'))) await removeDatabase(folder)
    await rm(dataDir, { recursive: true, force: true })
  })
  const post = (headers = {}) => http.inject({ method: 'POST', url: '/demo/intranet', headers })
  const ask = async () => (await post({ 'x-requested-with': 'fetch' })).json<{ state: string; port: number }>()
  const waitFor = (state: string) => expect.poll(async () => (await ask()).state, { timeout: 170_000, interval: 200 }).toBe(state)
  expect((await post()).statusCode, 'a form on another site').toBe(404)

  await writeFile(folder, 'a file in place of the data folder')
  await waitFor('FAILED')
  await rm(folder)
  await mkdir(folder)
  await waitFor('READY')
  const address = `http://127.0.0.1:${(await ask()).port}`
  expect(await (await fetch(`${address}/api/demo-people`)).json()).toMatchObject({ zone: 'intranet' })
  expect(lines.filter((line) => line.includes('is ready'))).toHaveLength(1)
  await stop()
  await expect(fetch(address)).rejects.toThrow('fetch failed')
})
