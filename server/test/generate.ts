/** `npm run generate`: updates the OpenAPI files, the data dictionary, the row types and the list of migration checksums. */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import '../cli/openapi.ts'
import { writeSchemaFiles } from './schema/dictionary.ts'
import { migrationChecksums } from './schema/migrationChecksums.ts'
import listed from './migrations.json' with { type: 'json' }

const projectRoot = fileURLToPath(new URL('../..', import.meta.url))

/** The checksums in the last commit. Without git, all listed checksums count as committed. */
function committedChecksums(): string[] {
  try {
    return JSON.parse(
      execFileSync('git', ['show', 'HEAD:./server/test/migrations.json'], { cwd: projectRoot, encoding: 'utf8', stdio: 'pipe' }),
    ) as string[]
  } catch {
    return listed
  }
}

await writeSchemaFiles()
// A committed checksum is never removed, so editing its migration still fails the architecture test.
const checksums = new Set([...committedChecksums(), ...migrationChecksums(projectRoot)])
writeFileSync(new URL('./migrations.json', import.meta.url), `${JSON.stringify([...checksums], null, 2)}\n`)
console.log('Updated contract/openapi*.json, docs/data-dictionary.md, server/rows.generated.d.ts and server/test/migrations.json')
