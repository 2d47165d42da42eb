/**
 * `npm run bench -- archive`: runs the archive commands on a county with a year of meetings and dues. Exits with 1 when a target is missed.
 *   --scale <n>   1 is 820 organisations, 14,000 members and 1,400 posts
 */
import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { parseArgs, promisify } from 'node:util'
import { agencies } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { addOrganisations, pathUnder } from '#modules/directory/organisations'
import { keyFileOf, readKeys, transact } from '#platform'
import manifest from '../package.json' with { type: 'json' }
import { withConnection } from '../server/postgres.ts'
import { importWorkbook, secondsSince } from './api.ts'
import { type BenchEnvironment, createBenchEnvironment } from './environment.ts'
import { organisationsWorkbook, postsWorkbook, rosterWorkbook, sizesAt } from './importWorkbooks.ts'
import { openApp, withInstallation } from './installation.ts'
import { describeMachine, formatNumber, formatTable } from './table.ts'

const targets = { seconds: 600, megabytes: 600 }

/** A meeting per branch and month with its roster, and a payment per member and month. */
const yearOfRecordsSql = `
  insert into meetings.gathering (county, id, organisation_id, path, title, state, mode, planned_start, minutes, content_hash)
  select county, gen_random_uuid(), id, path, '主题党日', 'NOTIFIED', 'ONSITE', now() - n * interval '1 month', repeat('学习党章。', 100), ''
  from organisations.organisation, generate_series(1, 12) n where kind = 'BRANCH';
  insert into meetings.attendance (county, gathering_id, member_id, name, capacity, has_vote, expected, state)
  select g.county, g.id, m.id, m.name, 'MEMBER', true, true, 'PRESENT_ONSITE' from meetings.gathering g join members.member m using (organisation_id);
  insert into dues.entry (county, id, organisation_id, path, organisation_name, kind, on_day, fen, central, member_id, name, account_id, by_name, content_hash)
  select county, gen_random_uuid(), organisation_id, path, '党支部', 'DUES', current_date - 30 * n, 100, 0, id, name, id, '杨志强', ''
  from members.member, generate_series(1, 12) n;
  analyze`

async function setUpPrefecture(environment: BenchEnvironment): Promise<void> {
  readKeys(undefined, environment.dataDir)
  const app = await openApp(environment)
  await transact(app.jobsPool, async (ctx) => {
    await putAreas(ctx)
    const id = randomUUID()
    const names = { nameFull: '中共红河州委员会', name: '红河州委', shortName: '红河州委' }
    const place = { parentId: null, path: pathUnder('', id), county: '532500', areaCode: '532500000000' }
    const sort = { kind: 'LOCAL_COMMITTEE', sector: 'GOV', unitSituation: 'SAME_AS_SUPERIOR' } as const
    await addOrganisations(ctx, [{ id, ...names, ...place, ...sort, units: [], establishedOn: '1957-11-18' }])
    await agencies.seed?.(ctx, app.services)
  }).finally(() => app.close())
}

/** Linux only. `maxRSS` would include the peak of this process, which a child inherits. */
const printMemory = `--import=data:text/javascript,import fs from 'node:fs';process.on('exit',()=>console.log(fs.readFileSync('/proc/self/status','utf8')))`

async function measure(step: string, { dataDir, url }: BenchEnvironment, script: string, ...args: string[]) {
  const env = {
    ...process.env,
    DATA_DIR: dataDir,
    MEMORY_DIR: dataDir,
    KEY_FILE: keyFileOf(undefined, dataDir),
    DATABASE_URL: url,
    DEMO: '0',
  }
  const start = performance.now()
  const command = [...manifest.config.server.split(' '), printMemory, `server/cli/${script}.ts`, ...args]
  const { stdout } = await promisify(execFile)(process.execPath, command, { env })
  return { step, seconds: secondsSince(start), megabytes: Number(/VmHWM:\s+(\d+)/.exec(stdout)?.[1]) / 1024 }
}

const scale = Number(parseArgs({ options: { scale: { type: 'string', default: '1' } } }).values.scale)
if (!(scale >= 0.05 && scale <= 10)) throw new Error('--scale must be between 0.05 and 10')
const sizes = sizesAt(scale)
const results = await withInstallation(async (county) => {
  await importWorkbook(county, 'organisations', await organisationsWorkbook(sizes), sizes.organisations)
  await importWorkbook(county, 'roster', await rosterWorkbook(sizes), sizes.members)
  await importWorkbook(county, 'posts', await postsWorkbook(sizes), sizes.posts)
  await withConnection(county.environment.url, (client) => client.query(yearOfRecordsSql))
  const folder = join(county.environment.dataDir, 'archive')
  const prefecture = await createBenchEnvironment()
  try {
    await setUpPrefecture(prefecture)
    return [
      await measure('export', county.environment, 'export-archive', folder),
      await measure('preview', prefecture, 'import-archive', folder),
      await measure('import', prefecture, 'import-archive', folder, '--apply'),
    ]
  } finally {
    await prefecture.close()
  }
})
const total = results.reduce((sum, { seconds }) => sum + seconds, 0)
const isMet = total < targets.seconds && results.every(({ megabytes }) => megabytes < targets.megabytes)
const rows = results.map(({ step, seconds, megabytes }) => [step, `${seconds.toFixed(1)} s`, `${formatNumber(megabytes)} MB`])
console.log(formatTable([`${formatNumber(sizes.members)} members`, 'time', 'peak memory'], rows))
console.log(`\nUnder ${targets.seconds} s in all and ${targets.megabytes} MB: ${isMet ? 'met' : 'MISSED'}\n${describeMachine()}`)
if (!isMet) process.exitCode = 1
