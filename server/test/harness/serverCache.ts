/** Keeps the migrated and seeded test server between runs, so that a change to a page or a test does not wait for both again. */
import { createHash, randomUUID } from 'node:crypto'
import {
  chmodSync,
  chownSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'

const inputFolders = ['server', 'contract', 'search', 'pass', 'docx', 'procedures', 'rules', 'witness', 'web/shared/illustrations']

/**
 * Identifies everything that the templates are made from.
 * @param root the project's folder
 */
export function computeCacheKey(root: string): string {
  const sources = inputFolders.flatMap((folder) =>
    readdirSync(join(root, folder), { withFileTypes: true, recursive: true })
      .filter((entry) => entry.isFile() && !entry.name.endsWith('.test.ts'))
      .map((entry) => join(entry.parentPath, entry.name)),
  )
  const hash = createHash('sha256').update(process.env['PATH'] ?? '')
  for (const path of [join(root, 'package.json'), join(root, 'package-lock.json'), ...sources.sort()]) {
    const { size, ctimeMs } = statSync(path)
    hash.update(`${path} ${size} ${ctimeMs}\0`)
  }
  return hash.digest('hex').slice(0, 16)
}

/** Keeps owners and modes: PostgreSQL refuses a folder with others, and runs as another user if the tests run as root. */
function copyFolder(from: string, to: string): void {
  mkdirSync(to, { recursive: true })
  const copyAccess = (name: string): void => {
    const { uid, gid, mode } = statSync(join(from, name))
    if (process.getuid?.() === 0) chownSync(join(to, name), uid, gid)
    chmodSync(join(to, name), mode)
  }
  copyAccess('')
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    ;(entry.isDirectory() ? copyFolder : copyFileSync)(join(from, entry.name), join(to, entry.name))
    copyAccess(entry.name)
  }
}

/** Covers the names and contents of everything below a folder. */
function checksumOf(folder: string): number {
  return readdirSync(folder, { withFileTypes: true }).reduce((sum, entry) => {
    const path = join(folder, entry.name)
    return sum + crc32(`${entry.name} ${entry.isDirectory() ? checksumOf(path) : crc32(readFileSync(path))}`)
  }, 0)
}

/** Holds one entry, which is a set of named folders. Several runs may use it at the same time. */
export class FolderCache {
  readonly #folder: string
  readonly #key: string

  constructor(folder: string, key: string) {
    this.#folder = folder
    this.#key = key
  }

  /** Fills the given empty folders. @returns false, and leaves them empty, if there is no intact entry for the key */
  restore(targets: Record<string, string>): boolean {
    const entry = join(this.#folder, this.#key)
    if (!existsSync(entry)) return false
    try {
      const { ino } = statSync(entry)
      for (const [name, target] of Object.entries(targets)) copyFolder(join(entry, name), target)
      const isIntact = Object.entries(targets).every(
        ([name, target]) => readFileSync(join(entry, `${name}.checksum`), 'utf8') === String(checksumOf(target)),
      )
      if (isIntact && statSync(entry).ino === ino) return true
    } catch {
      // Another run has replaced the entry during the copy.
    }
    for (const target of Object.values(targets)) for (const name of readdirSync(target)) rmSync(join(target, name), { recursive: true })
    return false
  }

  /** Replaces the entry. A failure, such as a full disk, is printed and does not fail the run. */
  save(sources: Record<string, string>): void {
    // Beside the cache's folder, where no other run deletes it.
    const staging = `${this.#folder}.${randomUUID()}`
    try {
      // Renamed first, so that no run sees a partly deleted entry.
      if (existsSync(this.#folder)) renameSync(this.#folder, staging)
      rmSync(staging, { recursive: true, force: true })
      for (const [name, source] of Object.entries(sources)) {
        const copy = join(staging, this.#key, name)
        copyFolder(source, copy)
        writeFileSync(`${copy}.checksum`, String(checksumOf(copy)))
      }
      renameSync(staging, this.#folder)
    } catch (error) {
      console.error(`The test server was not cached: ${(error as Error).message}`)
      rmSync(staging, { recursive: true, force: true })
    }
  }
}
