/**
 * `npm run bench -- downloads`: downloads the same content over loopback HTTP, encrypted and as a plain file stream, in turns. Prints
 * median times as Markdown. Client and server share this process, and there is no TLS. Both variants run the same query.
 */
import { randomBytes, randomUUID } from 'node:crypto'
import { get } from 'node:http'
import { readKeys, sessionCookie, transact } from '#platform'
import { createBenchEnvironment } from './environment.ts'
import { openApp } from './installation.ts'
import { describeMachine, formatMs, formatRatio, formatTable } from './table.ts'

const sizesInKibibytes = [30, 300, 2048, 16_384]
const millisecondsPerSize = 4000

const median = (values: number[]): number => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0

/** @returns milliseconds until the last byte */
function timeDownload(url: string, headers: Record<string, string>): Promise<number> {
  const start = performance.now()
  return new Promise((resolve, reject) => {
    get(url, { headers }, (response) => {
      if (response.statusCode !== 200) reject(new Error(`the download failed with ${response.statusCode}`))
      response
        .on('error', reject)
        .on('end', () => resolve(performance.now() - start))
        .resume()
    }).on('error', reject)
  })
}

const environment = await createBenchEnvironment()
readKeys(undefined, environment.dataDir)
const app = await openApp(environment)
try {
  const { files, identity } = app.services
  const [accountId, deviceId] = [randomUUID(), randomUUID()]
  const token = await transact(app.jobsPool, async (ctx) => {
    await identity.ensureAccount(ctx, { id: accountId, name: '王海燕', phone: '19900000001', subjectId: null })
    return identity.openSession(ctx, accountId, deviceId, 'bench')
  })
  const headers = { cookie: `${sessionCookie}=${token}`, 'x-device-id': deviceId }
  const origin = await app.http.listen({ host: '127.0.0.1', port: 0 })

  let isPlain = false
  const open = files.open.bind(files)
  files.open = async (ctx, id) => {
    const file = await open(ctx, id)
    return isPlain ? { ...file, read: (first?: number, last?: number) => files.disk.read('plain', first, last) } : file
  }

  const rows: string[][] = []
  for (const size of sizesInKibibytes) {
    const [id, content] = [randomUUID(), Buffer.concat([Buffer.from('%PDF-1.7\n'), randomBytes(size * 1024)])]
    const prepared = await files.prepare(content)
    await transact(app.jobsPool, (ctx) => files.put(ctx, id, 'a.pdf', prepared, accountId))
    await files.disk.write('plain', [content])
    const times = { plain: [] as number[], encrypted: [] as number[] }
    for (const end = performance.now() + millisecondsPerSize; performance.now() < end; isPlain = !isPlain)
      times[isPlain ? 'plain' : 'encrypted'].push(await timeDownload(`${origin}/api/files/${id}/content`, headers))
    const [plain, encrypted] = [median(times.plain), median(times.encrypted)]
    rows.push([`${size} KiB`, formatMs(plain), formatMs(encrypted), formatRatio(encrypted / plain)])
  }
  console.log(`${describeMachine()}\n\n${formatTable(['File', 'Plain', 'Encrypted', 'Ratio'], rows)}`)
} finally {
  await app.close()
  await environment.close()
}
