/** Lists, copies and verifies the files of a backup. */
import { createHash } from 'node:crypto'
import { createReadStream, createWriteStream, existsSync, statSync, type WriteStream } from 'node:fs'
import { mkdir, readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import type { Manifest, Progress } from './manifest.ts'

export const journalPath = 'witness/journal'

/** The lasting parts of a data folder, apart from the database and the keys. */
const dataPaths = ['files', 'witness', 'closed-boxes', 'PRODUCTION.txt']

/** The files to back up, relative to the data folder. Follows symbolic links, which may lead to shared storage. */
export async function listDataFiles(dataDir: string, paths: readonly string[] = dataPaths): Promise<string[]> {
  const found: string[][] = []
  for (const path of paths) {
    const stats = statSync(join(dataDir, path), { throwIfNoEntry: false })
    if (stats?.isFile() === true) found.push([path])
    if (stats?.isDirectory() !== true) continue
    // Exports hold personal data, and must not outlive their three days.
    if (['files/tmp', 'files/exports'].includes(path)) continue
    const children = (await readdir(join(dataDir, path))).filter((name) => name !== 'lost+found').map((name) => `${path}/${name}`)
    found.push(await listDataFiles(dataDir, children))
  }
  return found.flat()
}

/** Opens a new file that only its owner can read, and that is synced to disk on closing. */
export async function createPrivateFile(path: string): Promise<WriteStream> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  return createWriteStream(path, { flags: 'wx', mode: 0o600, flush: true })
}

export async function copyPrivateFile(from: string, to: string): Promise<void> {
  const target = await createPrivateFile(to)
  await pipeline(createReadStream(from), target)
}

/** Reads a file to get its manifest entry. */
export async function describeFile(folder: string, path: string): Promise<Manifest['files'][number]> {
  const hash = createHash('sha256')
  const content = createReadStream(join(folder, path))
  for await (const chunk of content) hash.update(chunk as Buffer)
  return { path, bytes: content.bytesRead, sha256: hash.digest('hex') }
}

/** @throws Error naming the first file that is missing or differs from its checksum */
export async function verifyFiles(folder: string, files: Manifest['files'], progress: Progress): Promise<void> {
  for (const [index, { path, sha256 }] of files.entries()) {
    if (!existsSync(join(folder, path)) || (await describeFile(folder, path)).sha256 !== sha256)
      throw new Error(
        `${join(folder, path)} 缺失或已损坏，请重新复制或换一份备份 / is missing or damaged; copy the backup again or use another`,
      )
    progress('校验 / checksums', index + 1, files.length)
  }
}
