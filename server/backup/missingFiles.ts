/** Checks that a backup holds an intact copy of every file in its database snapshot. */
import { createReadStream } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type pg from 'pg'
import { canDecrypt, chunkedFolder, chunkedKeySql, encryptedFolder, hasTable, recoveryFolder, type Secrets } from '#platform'
import type { Manifest } from './manifest.ts'

interface CopiedFiles {
  folder: string
  files: Manifest['files']
  secrets: Secrets
}

interface FileRow {
  name: string
  bytes: string
  sealed: Buffer | null
}

/** A file is named after its checksum. One in the encrypted format of earlier releases is only checked by its length. */
async function hasIntactCopy({ folder, files, secrets }: CopiedFiles, row: FileRow): Promise<boolean> {
  const bytes = Number(row.bytes)
  const [chunked, recovery, legacy] = [chunkedFolder, recoveryFolder, encryptedFolder].map((subfolder) =>
    files.find(({ path }) => path.startsWith(`files/${subfolder}/`)),
  )
  if (files.some(({ sha256 }) => sha256 === row.name) || (legacy?.bytes ?? 0) > bytes) return true
  const sealed = row.sealed ?? (recovery && (await readFile(join(folder, recovery.path))))
  if (chunked === undefined || sealed === undefined) return false
  let key: Buffer
  try {
    key = Buffer.from(secrets.open(sealed), 'base64')
  } catch {
    return false
  }
  return canDecrypt({ key, bytes }, (start, end) => createReadStream(join(folder, chunked.path), { start, end }))
}

/**
 * Lists the checksums of files without an intact copy.
 * @param hasBucket checks only the files that are still on disk
 */
export async function listMissingFiles(client: pg.Client, backup: CopiedFiles, hasBucket: boolean): Promise<string[]> {
  const copies = Map.groupBy(backup.files, ({ path }) => basename(path))
  const onDisk = backup.files.filter(({ path }) => !path.startsWith(`files/${recoveryFolder}/`))
  // The database may not be upgraded yet.
  const sealed = (await hasTable(client, 'platform.file_key'))
    ? `(select key_sealed from platform.file_key where storage_key = ${chunkedKeySql('name')})`
    : 'null'
  const { rows } = await client.query<FileRow>(
    `select name, bytes, ${sealed} as sealed
    from (select distinct encode(sha256, 'hex') as name, bytes from platform.file where $1::bytea[] is null or sha256 = any($1)) f`,
    [hasBucket ? onDisk.map(({ path }) => Buffer.from(basename(path), 'hex')) : null],
  )
  const missing: string[] = []
  for (const row of rows) if (!(await hasIntactCopy({ ...backup, files: copies.get(row.name) ?? [] }, row))) missing.push(row.name)
  return missing
}
