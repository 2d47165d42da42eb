/**
 * A lock file that gives one process at a time the data folder. It stores the process id and start time, so that a reused id is detected.
 */
import { readFileSync } from 'node:fs'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { z } from 'zod'

const Owner = z.object({ pid: z.number().int(), started: z.string() })

const lockFileOf = (dataDir: string) => join(dataDir, 'owner.json')

/** Returns the id of the process that owns the folder, or undefined if there is none or it has exited. */
export async function ownerOf(dataDir: string): Promise<number | undefined> {
  const text = await readFile(lockFileOf(dataDir), 'utf8').catch(() => '')
  const owner = Owner.safeParse(tryParseJson(text)).data
  if (owner === undefined || !isAlive(owner.pid) || processStartTime(owner.pid) !== owner.started) return undefined
  return owner.pid
}

/**
 * Locks the folder for this process.
 * @throws Error with the owner's process id and the remedy
 */
export async function takeOwnership(dataDir: string): Promise<void> {
  const lock = JSON.stringify({ pid: process.pid, started: processStartTime(process.pid) })
  for (let attempt = 0; attempt < 2; attempt += 1) {
    try {
      await writeFile(lockFileOf(dataDir), lock, { flag: 'wx' })
      return
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
      const owner = await ownerOf(dataDir)
      if (owner !== undefined) throw folderInUseError(dataDir, owner)
      await rm(lockFileOf(dataDir), { force: true })
    }
  }
  throw folderInUseError(dataDir, (await ownerOf(dataDir)) ?? 0)
}

/** Unlocks the folder. */
export async function releaseOwnership(dataDir: string): Promise<void> {
  await rm(lockFileOf(dataDir), { force: true })
}

/** Checks whether a process with this id exists. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

/** The error for a folder in use. */
export function folderInUseError(dataDir: string, pid: number): Error {
  return new Error(
    `数据目录 ${dataDir} 正被另一个进程（${pid}）使用。请先停止它，或用 DATA_DIR 另选目录、PORT 另选端口。\n` +
      `The data folder is in use by process ${pid}. Stop that one first, or choose another DATA_DIR (and PORT).`,
  )
}

/** Returns the boot id and the process's start time in ticks since boot. Empty on systems without /proc. */
function processStartTime(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const ticks = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? ''
    return `${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()}/${ticks}`
  } catch {
    return ''
  }
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
