import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { knownDifferences } from './knownDifferences.ts'
import type { Snapshot } from './snapshot.ts'

/** What each release offered to programs, and its known differences from today. */
export const releases = Object.entries(knownDifferences).map(([name, known]) => ({
  name,
  known,
  released: JSON.parse(brotliDecompressSync(readFileSync(new URL(`./${name}.json.br`, import.meta.url))).toString()) as Snapshot,
}))
