import { existsSync, statfsSync } from 'node:fs'

/** Linux keeps the files of this folder in memory. */
export const sharedMemoryFolder = '/dev/shm'

/** Does that folder exist, with this much free space? */
export function hasSharedMemory(gibibytes: number): boolean {
  if (!existsSync(sharedMemoryFolder)) return false
  const { bavail, bsize } = statfsSync(sharedMemoryFolder)
  return bavail * bsize > gibibytes * 2 ** 30
}
