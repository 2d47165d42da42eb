/** Lists the files on disk, for the two tasks that happen once: finding the orphans of earlier releases, and the move to S3. */
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { posix } from 'node:path'
import { sql } from '../db/database.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import type { DiskStorage } from './diskStorage.ts'
import { fileSubfolders } from './layout.ts'
import { listReferencedKeys } from './pendingKeys.ts'

/** The folders that hold files by checksum. */
export async function listChecksumFolders(disk: DiskStorage): Promise<string[]> {
  const folders: string[] = []
  for (const subfolder of fileSubfolders)
    for (const name of await disk.list(subfolder)) if (/^[0-9a-f]{2}$/.test(name)) folders.push(posix.join(subfolder, name))
  return folders
}

/**
 * Gives each unreferenced file a row in `platform.pending_key`, due a day after it was written. A marker beside the folder stops a second
 * scan. Backups leave the marker out, so a restored folder, which may hold files newer than its database, is scanned again.
 */
export async function registerOrphansOnce(within: RunInTransaction, disk: DiskStorage): Promise<void> {
  const marker = disk.locate('../files-scanned')
  if (existsSync(marker)) return
  const register = async (keys: string[]) => {
    const referenced = await within((ctx) => listReferencedKeys(ctx, keys))
    for (const key of keys) {
      const file = referenced.has(key) ? undefined : await disk.stat(key)
      if (file === undefined) continue
      await within((ctx) =>
        ctx.query(sql`
          insert into platform.pending_key (key, due_at) values (${key}, ${file.modifiedAt}::timestamptz + interval '1 day') on conflict do nothing`),
      )
    }
  }
  const folders = await listChecksumFolders(disk)
  await register((await disk.list('')).filter((name) => name.startsWith('making-')))
  for (const folder of folders) await register((await disk.list(folder)).map((name) => `${folder}/${name}`))
  // An empty folder may be a disk that is not mounted yet.
  if (folders.length > 0) await writeFile(marker, '')
}
