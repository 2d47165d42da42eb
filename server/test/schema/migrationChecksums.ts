import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { filesBelow } from '../static/importGraph.ts'

/** `<module>/<file> <checksum>` for each migration, as listed in `migrations.json`. */
export const migrationChecksums = (projectRoot: string): string[] =>
  filesBelow(projectRoot, 'server', new Set(['.sql']))
    .filter((file) => file.includes('/migrations/'))
    .map((file) => {
      const hash = createHash('sha256').update(readFileSync(join(projectRoot, file)))
      return `${file.replace(/^server\/(modules\/[^/]+\/)?/, '').replace('migrations/', '')} ${hash.digest('hex').slice(0, 12)}`
    })
