/** Uploads files during the cluster test, and downloads them afterwards. */
import { createHash, randomBytes, randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { withConnection } from '../../server/postgres.ts'
import type { ConsistencyResult } from '../consistencyChecks.ts'
import type { Journal } from '../journal.ts'
import type { Credentials, RetryingClient } from '../retryingClient.ts'

export interface Upload {
  id: string
  person: Credentials
  sha256: string
}

const checksumOf = (content: Uint8Array): string => createHash('sha256').update(content).digest('hex')

/** Uploads a PDF of up to 200 KB with random content. @returns undefined unless it was acknowledged */
export async function uploadFile(client: RetryingClient, person: Credentials, journal: Journal): Promise<Upload | undefined> {
  const [id, content] = [randomUUID(), Buffer.concat([Buffer.from('%PDF-1.4\n'), randomBytes(Math.ceil(Math.random() * 200_000))])]
  const response = await client.ask(person, 'PUT', `/files/${id}?name=scan.pdf`, content)
  if (response?.status === 200) return { id, person, sha256: checksumOf(content) }
  if (response !== undefined) journal.wrong.push(`upload: ${response.status} ${response.code ?? ''}`)
  return undefined
}

/** Uploads about five files a second until stopped, and adds the acknowledged ones to `uploads`. */
export async function runUploads(
  client: RetryingClient,
  people: readonly Credentials[],
  journal: Journal,
  uploads: Upload[],
  stopping: AbortSignal,
): Promise<void> {
  while (!stopping.aborted) {
    const upload = await uploadFile(client, people[uploads.length % people.length] as Credentials, journal)
    if (upload !== undefined) uploads.push(upload)
    await sleep(200)
  }
}

/** Whether the file comes back with the uploaded bytes. */
export async function isIntact(origin: string, { id, person, sha256 }: Upload): Promise<boolean> {
  const response = await fetch(`${origin}/api/files/${id}/content`, {
    headers: { cookie: `yigongli=${person.token}`, 'x-device-id': person.device },
  })
  return checksumOf(await response.bytes()) === sha256
}

export async function checkFiles(origin: string, url: string, uploads: readonly Upload[]): Promise<ConsistencyResult[]> {
  let damaged = 0
  for (const upload of uploads) if (!(await isIntact(origin, upload))) damaged += 1
  const doubled = await withConnection(url, (client) => client.query('select from platform.file group by sha256 having count(*) > 1'))
  return [
    { question: 'acknowledged files that are missing or differ', looked: uploads.length, wrong: damaged },
    { question: 'files stored twice', looked: uploads.length, wrong: doubled.rowCount ?? 0 },
  ]
}
