/** Starts a production installation on an empty database, with a local SMS gateway. */
import { execFile, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, inject, onTestFinished } from 'vitest'
import { databaseUrl, runStatement, createDatabase } from '../../../server/test/harness/database.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** A local gateway for SMS_URL. @returns its address and the texts it received, by number */
export async function startGateway() {
  const texts: { phone: string; text: string }[] = []
  const gateway = createServer((request, response) => {
    void json(request).then((message) => {
      texts.push(message as (typeof texts)[number])
      return response.end()
    })
  }).listen(0, '127.0.0.1')
  await once(gateway, 'listening')
  onTestFinished(() => void gateway.close())
  return { url: `http://127.0.0.1:${(gateway.address() as AddressInfo).port}/`, texts }
}

/** Runs the set-up command and starts the server. @returns its address, and the path of the set-up link */
export async function install(smsUrl: string) {
  const name = `live_${randomBytes(6).toString('hex')}`
  await createDatabase(inject('adminUrl'), name)
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-live-'))
  const env = {
    PATH: process.env['PATH'],
    NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
    NODE_ENV: 'production',
    DATABASE_URL: databaseUrl(inject('adminUrl'), name),
    DATA_DIR: dataDir,
    MEMORY_DIR: dataDir,
    WEB_DIST: inject('dist'),
    SMS_URL: smsUrl,
    PORT: '0',
    LOG_LEVEL: 'error',
  }
  const { stdout } = await promisify(execFile)(process.execPath, ['start.mjs', 'server/cli/setup.ts'], { cwd: root, env })
  const server = spawn(process.execPath, ['server/main.ts'], { cwd: root, env, stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(server, 'close')
  onTestFinished(async () => {
    server.kill('SIGKILL')
    await closed
    await runStatement(inject('adminUrl'), `drop database if exists ${name} with (force)`)
    await rm(dataDir, { recursive: true, force: true })
  })
  let output = ''
  server.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  await expect.poll(() => output).toContain('Ctrl-C')
  const origin = /http:\/\/localhost:\d+/.exec(output)?.[0] ?? ''
  return { origin, link: /\/console\/setup#\S+/.exec(stdout)?.[0] ?? '' }
}
