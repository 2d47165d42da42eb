/** Measures read latency during a burst of password sign-ins, which are slow by design (Argon2id). */
import { randomUUID } from 'node:crypto'
import { hash } from '@node-rs/argon2'
import { openPool, readSecrets, sql, transact } from '#platform'
import { callerColumns } from './callers.ts'
import { LoadGenerator, type LoadResult, buildRequest, type TemplateRows } from './load.ts'
import type { BenchEnvironment } from './environment.ts'
import type { RunningServer } from './server.ts'

const password = '一公里2026'
const accountCount = 2000
const readsPerSecond = 100
const seconds = 8

const readTemplate = buildRequest('GET', '/api/me/notifications', {
  cookie: `yigongli=${callerColumns.token}`,
  'x-device-id': callerColumns.member,
})
const signInHeaders = (length: number) =>
  `POST /api/sign-in HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: ${length}\r\n\r\n`
const signInBody = (phone: string, device: string) => JSON.stringify({ phone, password, deviceId: device, deviceName: '手机' })
/** Request template for rows of [phone number, device id]. */
export const passwordSignInTemplate = signInHeaders(Buffer.byteLength(signInBody('1'.repeat(11), randomUUID()))) + signInBody('{0}', '{1}')

/**
 * @param rows the callers who send the reads
 * @returns measurements of reads without other load, of reads during the burst, and of the burst
 */
export async function measureBurst(
  generator: LoadGenerator,
  environment: BenchEnvironment,
  server: RunningServer,
  rows: TemplateRows,
): Promise<{ quiet: LoadResult; during: LoadResult; burst: LoadResult }> {
  const phones = await addPasswordAccounts(environment)
  const burstGenerator = new LoadGenerator()
  await burstGenerator.give(phones.map((phone) => [phone, randomUUID()]))
  await generator.give(rows)
  const steady = { port: server.port, template: readTemplate, connections: 16, seconds, from: 0, round: 0, perSecond: readsPerSecond }
  await generator.run({ ...steady, seconds: 2 })
  const quiet = await generator.run(steady)
  const [during, burst] = await Promise.all([
    generator.run(steady),
    burstGenerator.run({ port: server.port, template: passwordSignInTemplate, connections: 48, seconds: seconds + 1, from: 0, round: 0 }),
  ])
  burstGenerator.stop()
  return { quiet, during, burst }
}

/** Creates accounts with a password. Returns their fictitious phone numbers, which begin with 1990. */
export async function addPasswordAccounts({ dataDir, url }: BenchEnvironment): Promise<string[]> {
  const secrets = readSecrets(undefined, dataDir)
  const phones = Array.from({ length: accountCount }, (_, i) => `1990${String(i).padStart(7, '0')}`)
  const hashed = await hash(password)
  const pool = openPool(url, 'owner', 1)
  await transact(pool, (ctx) =>
    ctx.query(sql`
      insert into platform.account (id, name, phone_hash, phone_sealed, password_hash)
      select gen_random_uuid(), '张三', phone_hash, '\\x00', ${hashed} from unnest(${phones.map((phone) => secrets.lookup('phone', phone))}::bytea[]) as t(phone_hash)
      on conflict do nothing`),
  )
  await pool.end()
  return phones
}
