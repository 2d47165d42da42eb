/** A real S3 server for tests: SeaweedFS (`weed`, from conda-forge) on loopback, with credentials and one bucket. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { CreateBucketCommand, ListObjectsV2Command, PutObjectCommand, S3Client } from '@aws-sdk/client-s3'
import { vi } from 'vitest'
import type { S3Settings } from '#platform'

/** Tests that need the store are skipped without it. */
export const hasObjectStore = (process.env['PATH'] ?? '').split(delimiter).some((folder) => existsSync(join(folder, 'weed')))

export interface ObjectStore {
  settings: S3Settings
  /** The keys that begin with `prefix`. */
  list(prefix: string): Promise<string[]>
  stop(): Promise<void>
}

async function findFreePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}

/** Resolves once the bucket accepts writes. */
export async function startObjectStore(): Promise<ObjectStore> {
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-s3-'))
  const credentials = { accessKeyId: 'test-key', secretAccessKey: 'test-secret' }
  const identity = { name: 'test', credentials: [{ accessKey: 'test-key', secretKey: 'test-secret' }], actions: ['Admin'] }
  await writeFile(join(folder, 's3.json'), JSON.stringify({ identities: [identity] }))
  const portFlags = ['s3', 'master', 'volume', 'filer'].flatMap((part) => [`-${part}.port`, `-${part}.port.grpc`])
  const ports = await findFreePorts(portFlags.length)
  const flags = [
    ...portFlags.map((flag, n) => `${flag}=${ports[n]}`),
    ...'-ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -s3 -s3.port.iceberg=0 -s3.config=s3.json -dir=.'.split(' '),
    ...'-master.peers=none -master.volumeSizeLimitMB=64 -volume.max=20 -volume.minFreeSpace=0'.split(' '),
    ...['s3', 'filer'].map((part) => `-${part}.localSocket=${join(folder, `${part}.sock`)}`),
  ]
  // By default the first write creates seven volumes, and on a busy disk the next write waits for them.
  const env = { ...process.env, WEED_MASTER_VOLUME_GROWTH_COPY_1: '1' }
  const server = spawn('weed', ['-logtostderr', 'server', ...flags], { cwd: folder, env, stdio: 'ignore' })
  const closed = once(server, 'close')
  const [endpoint, region, Bucket] = [`http://127.0.0.1:${ports[0]}`, 'us-east-1', 'yigongli']
  const client = new S3Client({ endpoint, region, credentials, forcePathStyle: true, defaultsMode: 'standard', maxAttempts: 1 })
  async function stop(): Promise<void> {
    client.destroy()
    server.kill('SIGKILL')
    await closed
    await rm(folder, { recursive: true, force: true })
  }
  try {
    const patience = { timeout: 50_000, interval: 200 }
    await vi.waitFor(() => client.send(new CreateBucketCommand({ Bucket })), patience)
    for (const bytes of [5000, 6000, 7000])
      await vi.waitFor(() => client.send(new PutObjectCommand({ Bucket, Key: 'ready', Body: Buffer.alloc(bytes) })), patience)
  } catch (error) {
    await stop()
    throw error
  }
  return {
    settings: { endpoint, region, bucket: Bucket, ...credentials, isPathStyle: true, prefix: '' },
    list: async (Prefix) =>
      (await client.send(new ListObjectsV2Command({ Bucket, Prefix }))).Contents?.flatMap(({ Key }) => Key ?? []) ?? [],
    stop,
  }
}
