/** An upgrade fixture: the database, key file and stored files of a small installation, as a released version wrote them. */
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import pg from 'pg'
import type { SignInPolicy } from '#contract/portal/signInPolicy'
import type { Config } from '#platform'
import type { RecordedResponse } from './responses.ts'
import type { Session, Visible } from './secretary.ts'

/** The second factors of the security administrator, and the policy that they stored. */
export interface SecondFactor {
  phone: string
  /** The authenticator app's key, in Base32. */
  secret: string
  recoveryCodes: string[]
  policy: SignInPolicy
}

export interface Fixture {
  /** When the fixture was made (ISO 8601). Tests set the clock to it, so that its sessions and posts never expire. */
  madeAt: string
  /** Output of `pg_dump` 15. */
  dump: string
  /** The same database after a later release failed to upgrade it. */
  strandedDump?: string
  /** Higher than every transaction id in the rows. */
  nextTransaction: number
  /** The data folder: base64 contents by relative path. */
  files: Record<string, string>
  /** By scenario of scenarios.ts. Absent before release 0.3.0. */
  responses?: Record<string, RecordedResponse[]>
  /** Absent before release 0.4.0. */
  secondFactor?: SecondFactor
}

/** The extranet also has a branch secretary. */
export interface ExtranetFixture extends Fixture {
  /** A session that the released version opened. */
  session: Session
  /** What the released version answered in that session. */
  visible: Visible
}

/** Where the fixture of a release is committed: JSON, compressed with Brotli. */
export const fixturePath = (release: string, zone: Config['zone']): string =>
  join(import.meta.dirname, `${release}${zone === 'intranet' ? '.intranet' : ''}.json.br`)

export async function readFixture(release: string, zone: Config['zone']): Promise<Fixture> {
  return JSON.parse(brotliDecompressSync(await readFile(fixturePath(release, zone))).toString()) as Fixture
}

/** Loads a fixture into an empty database and an empty data folder. */
export async function restoreFixture({ dump, files, nextTransaction }: Fixture, url: string, dataDir: string): Promise<void> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  try {
    // Since PostgreSQL 17 a partition inherits identity columns, which `pg_dump` 15 does not expect.
    await client.query(dump.replaceAll(/^(INSERT INTO partitions\.\w+) VALUES/gm, '$1 OVERRIDING SYSTEM VALUE VALUES'))
    // Events are ordered by transaction id, and a new test server counts from the beginning.
    await client.query(`do $$ begin while pg_current_xact_id() < '${nextTransaction}' loop commit; end loop; end $$`)
  } finally {
    await client.end()
  }
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(dataDir, path)), { recursive: true })
    await writeFile(join(dataDir, path), content, { encoding: 'base64', mode: 0o600 })
  }
}
