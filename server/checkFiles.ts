/** Detects that the uploads are missing as a whole, as when their disk is not mounted. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileSubfolders, storedFilePath } from '#platform'
import { withConnection } from './postgres.ts'

/** @throws Error with the remedy if none of up to 20 recorded uploads is on disk */
export async function assertFilesPresent(url: string, dataDir: string): Promise<void> {
  const folder = join(dataDir, 'files')
  const { rows } = await withConnection(url, (client) =>
    client.query<{ name: string }>(`select encode(sha256, 'hex') as name from platform.file limit 20`),
  )
  const isOnDisk = ({ name }: { name: string }): boolean =>
    fileSubfolders.some((subfolder) => existsSync(storedFilePath(folder, name, subfolder)))
  if (rows.length > 0 && !rows.some(isOnDisk))
    throw new Error(
      `${folder} 中没有已上传的文件。请挂载磁盘、检查 DATA_DIR，或从备份恢复。\n` +
        `${folder} lacks the uploaded files. Mount its disk, check DATA_DIR, or restore a backup.`,
    )
}
