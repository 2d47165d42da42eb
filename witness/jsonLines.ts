/** Append-only JSON Lines files, for verification reports and explanations. */
import { open } from 'node:fs/promises'

/** File with the operator's explanations of missing rows: `{from, to, why, at}`, where `from` and `to` are journal entry numbers. */
export const explanations = 'explained.jsonl'

const maxReadBytes = 2 ** 20

/** Appends a value. The newline comes first, so that a line left unfinished by a crash cannot corrupt the next one. */
export async function addLine(path: string, value: unknown): Promise<void> {
  const file = await open(path, 'a', 0o600)
  try {
    await file.appendFile(`\n${JSON.stringify(value)}`)
    await file.datasync()
  } finally {
    await file.close()
  }
}

/** Reads the values in the file's last MiB, oldest first. Skips lines that are not valid JSON. */
export async function lastLines(path: string): Promise<unknown[]> {
  const file = await open(path, 'r').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined
    throw error
  })
  if (file === undefined) return []
  try {
    const { size } = await file.stat()
    const bytes = Buffer.alloc(Math.min(size, maxReadBytes))
    await file.read(bytes, 0, bytes.length, size - bytes.length)
    return bytes.toString().split('\n').flatMap(parseLine)
  } finally {
    await file.close()
  }
}

function parseLine(line: string): unknown[] {
  try {
    return [JSON.parse(line)]
  } catch {
    return []
  }
}
