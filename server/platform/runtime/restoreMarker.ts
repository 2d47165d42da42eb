/** A file that exists only while a restore runs, so that a killed restore is not mistaken for a new installation. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'

export const restoreMarker = (dataDir: string): string => join(dataDir, 'RESTORE-UNFINISHED')

/** @throws Error with the remedy if a restore into this folder is running or was killed */
export function assertRestoreFinished(dataDir: string): void {
  if (existsSync(restoreMarker(dataDir)))
    throw new Error(
      `${dataDir} 的恢复尚未完成。如已中断，请重新运行 npm run restore。\n` +
        `The restore into ${dataDir} is unfinished. If it was interrupted, run npm run restore again.`,
    )
}
