/** `npm start -- --station`: a station node (docs/adr/0031). It has no database and builds no pages, and may be switched off at any moment. */
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { createSecureServer } from 'node:http2'
import { resolve } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { relayParcels } from './relay.ts'
import { loadOrCreateCertificate } from './certificate.ts'
import { ClerkSessions } from './authentication.ts'
import { StationStore } from './disk.ts'
import { Upstream } from './upstream.ts'
import { createRequestHandler } from './serve.ts'
import { readSettings } from './settings.ts'

const relayIntervalMs = 2000

async function run(): Promise<never> {
  const settings = readSettings(process.env)
  const { platform, own, host, folder } = settings
  const [disk, upstream] = [new StationStore(folder), new Upstream(platform)]
  const sessions = new ClerkSessions(disk, upstream)
  const { cert, key, file } = loadOrCreateCertificate(folder, own.hostname)
  const port = Number(own.port || 443)
  // Use HTTP/2. With HTTP/1 a browser has six connections, and six requests stuck on a dead upstream would block access to the queue.
  const server = createSecureServer({ cert, key, allowHTTP1: true }, createRequestHandler(settings, disk, upstream, sessions))
  await once(server.listen(port, host), 'listening').catch((error: Error) => {
    throw new Error(
      `端口 ${port} 不可用：请检查站点主机是否已在运行，或在 PUBLIC_URL 中更换端口。\n` +
        `Port ${port} cannot be used: the node may be running already, or choose another in PUBLIC_URL. (${error.message})`,
    )
  })
  console.log(`站点主机已就绪 / the station node is ready: ${own.origin}/console`)
  console.log(`请先在各电脑安装此证书 / first install this certificate on each computer: ${resolve(file)}`)
  console.log(`  SHA-256 ${new X509Certificate(cert).fingerprint256}`)
  for (let lastStatus = ''; ; await pause(relayIntervalMs)) {
    await relayParcels(disk, upstream, sessions).catch((error: unknown) => console.error(error))
    const count = disk.state.parcels.filter(({ stands }) => stands === 'waiting' || stands === 'paused').length
    const state = upstream.trouble === undefined ? '已连接 / connected' : `未连接 / not connected (${upstream.trouble})`
    const status = `${platform.origin} ${state} · ${count} 项待同步 / waiting`
    if (status !== lastStatus) console.log((lastStatus = status))
  }
}

run().catch((error: unknown) => {
  console.error((error as Error).message)
  process.exit(1)
})
