/** The archive on disk, as described in docs/archive.md. */
import { createReadStream, existsSync } from 'node:fs'
import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { z } from 'zod'
import { describeFile } from '../backup/files.ts'
import type { Progress } from '../backup/manifest.ts'

const Manifest = z.object({
  format: z.literal('yigongli-archive/1'),
  id: z.guid(),
  exportedAt: z.string(),
  root: z.object({ id: z.guid(), name: z.string(), path: z.string(), parentId: z.guid().nullable(), areaCode: z.string() }),
  tables: z.array(
    z.object({
      name: z.string().regex(/^\w+\.\w+$/),
      label: z.string(),
      description: z.string(),
      rows: z.int(),
      columns: z.array(z.object({ name: z.string(), type: z.string(), description: z.string() })),
    }),
  ),
  /** The reason for each table that is left out. */
  excluded: z.record(z.string(), z.string()),
  /** Attachments that the storage no longer had intact. */
  missingFiles: z.array(z.string()),
})
export type Manifest = z.output<typeof Manifest>

export interface Archive {
  folder: string
  manifest: Manifest
}

export type Row = Record<string, unknown>

/** The fields of `platform.file` that the archive itself uses. */
export type FileRow = { id: string; account_id: string; name: string; sha256: string; media_type: string; bytes: number; used_by: string[] }

export const batchSize = 500
export const idPattern = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g
const checksumFile = 'SHA256SUMS'

export const tablePath = (name: string): string => `tables/${name}.jsonl`
export const attachmentPath = ({ sha256 }: FileRow): string => `files/${sha256.slice(2, 4)}/${sha256.slice(2)}`

/** Writes a file that only its owner can read. @returns its SHA-256 in hex */
export async function writeEntry(
  folder: string,
  path: string,
  content: Iterable<string> | AsyncIterable<string | Buffer>,
): Promise<string> {
  await mkdir(dirname(join(folder, path)), { recursive: true, mode: 0o700 })
  await writeFile(join(folder, path), content, { mode: 0o600 })
  return (await describeFile(folder, path)).sha256
}

/** Appends a line in the format of `sha256sum`. */
export const recordChecksum = (folder: string, path: string, sha256: string): Promise<void> =>
  appendFile(join(folder, checksumFile), `${sha256}  ${path}\n`, { mode: 0o600 })

/** Streams a table's rows. `readline` is not used, because it also splits at U+2028, which JSON allows in a string. */
export async function* readRows<T = Row>(
  { folder, manifest }: Archive,
  table: string,
  rewrite = (line: string) => line,
): AsyncGenerator<T> {
  if (!manifest.tables.some(({ name }) => name === table)) return
  let rest = ''
  for await (const chunk of createReadStream(join(folder, tablePath(table)), 'utf8')) {
    const lines = (rest + (chunk as string)).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) yield JSON.parse(rewrite(line)) as T
  }
}

/** Groups a stream into arrays of at most `size` items. */
export async function* inBatches<T>(items: AsyncIterable<T>, size = batchSize): AsyncGenerator<T[]> {
  let batch: T[] = []
  for await (const item of items) {
    if (batch.push(item) < size) continue
    yield batch
    batch = []
  }
  if (batch.length > 0) yield batch
}

const damagedError = (path: string): Error =>
  new Error(
    `${path} 缺失或已损坏，请核对目录，重新复制或导出 / ${path} is missing or damaged; check the folder, or copy or export it again`,
  )

/** Verifies every checksum, and that every file to be read has one. @throws Error naming the first missing or damaged file */
export async function openArchive(folder: string, progress: Progress): Promise<Archive> {
  if (!existsSync(join(folder, checksumFile))) throw damagedError(join(folder, checksumFile))
  const lines = (await readFile(join(folder, checksumFile), 'utf8')).trimEnd().split(/\r?\n/)
  const verified = new Set<string>()
  for (const [n, line] of lines.entries()) {
    const [, sha256, path] = /^([0-9a-f]{64}) {2}((?:\w+\/)*\w[\w.]*)$/.exec(line) ?? []
    if (path === undefined) throw damagedError(checksumFile)
    if (!existsSync(join(folder, path)) || (await describeFile(folder, path)).sha256 !== sha256) throw damagedError(path)
    verified.add(path)
    progress('校验 / verifying', n + 1, lines.length)
  }
  if (!verified.has('manifest.json')) throw damagedError(checksumFile)
  const { data: manifest } = Manifest.safeParse(JSON.parse(await readFile(join(folder, 'manifest.json'), 'utf8')))
  if (manifest === undefined)
    throw new Error('无法识别 manifest.json，请升级本平台 / manifest.json has an unknown format; upgrade this installation')
  if (manifest.tables.some(({ name }) => !verified.has(tablePath(name)))) throw damagedError(checksumFile)
  for await (const file of readRows<FileRow>({ folder, manifest }, 'platform.file'))
    if (!verified.has(attachmentPath(file))) throw damagedError(checksumFile)
  return { folder, manifest }
}
