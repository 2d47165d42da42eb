/** Restores the cluster to a point in time, by the steps of docs/cluster.md. */
import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type AuditReport, openPool, uploadAudit, verifyAudit } from '#platform'
import { waitUntil } from '../../deploy/cluster/service.ts'
import { withConnection } from '../../server/postgres.ts'
import type { ConsistencyResult } from '../consistencyChecks.ts'
import { Journal } from '../journal.ts'
import { RetryingClient } from '../retryingClient.ts'
import { type Branch, registerMember } from '../workload.ts'
import { isIntact, type Upload } from './files.ts'
import { type TestCluster, verdict } from './testCluster.ts'

const witnessScript = fileURLToPath(new URL('../../witness/main.ts', import.meta.url))

async function restore({ cluster }: TestCluster, target: string): Promise<void> {
  const { DATABASE_HOSTS } = cluster.settings
  await Promise.all([...cluster.webs, ...cluster.workers].map((service) => service.stop()))
  const primary = await cluster.getPrimary()
  const patroniOf = (host: string) => cluster.patroni[DATABASE_HOSTS.indexOf(host)]
  const others = DATABASE_HOSTS.filter((host) => host !== primary)
  for (const host of [...others, primary]) await patroniOf(host)?.stop()
  // The data of all machines is deleted, so that only the backup and its archive can supply it.
  for (const host of DATABASE_HOSTS) rmSync(cluster.locate(host, 'var/lib/postgresql/yigongli'), { recursive: true })
  await cluster.runScript(primary, 'yigongli-restore', target)
  await patroniOf(primary)?.start()
  await waitUntil('the restored primary', async () => (await cluster.getPrimary()) === primary)
  await Promise.all(others.map(async (host) => patroniOf(host)?.start()))
  await cluster.waitForDatabase()
  await cluster.runScript(primary, 'yigongli-backup')
  await cluster.startPlatform()
}

async function verify({ environment, witness }: TestCluster): Promise<AuditReport> {
  const pool = openPool(environment.url, 'owner', 2)
  // A worker may upload the same rows at this moment.
  await waitUntil('the upload to the witness', () => uploadAudit(pool, witness).then(() => true))
  return verifyAudit(pool, witness).finally(() => pool.end())
}

/** @param uploads files from before the point in time */
export async function checkPointInTime(test: TestCluster, branch: Branch, uploads: readonly Upload[]): Promise<ConsistencyResult[]> {
  const { cluster, environment, origins } = test
  const [origin = ''] = origins
  const query = async (text: string) =>
    (await withConnection(environment.url, (client) => client.query<{ value: string }>(text))).rows[0]?.value ?? ''
  const addMembers = async () => {
    const journal = new Journal()
    for (let n = 0; n < 5; n += 1) await registerMember(new RetryingClient(journal, origin, AbortSignal.timeout(60_000)), branch, journal)
    return journal.members.size
  }
  const readState = () =>
    query(`select concat_ws(' ', (select md5(string_agg(m::text, '' order by id)) from members.member m), (select count(*) from meetings.attendance
      where confirmed_by = 'SELF'), (select count(*) from meetings.gathering), (select count(*) from platform.file)) as value`)

  await addMembers()
  const stateAtTarget = await readState()
  const target = await query(`select to_char(now() at time zone 'Asia/Shanghai', 'YYYY-MM-DD HH24:MI:SS.US') || '+08' as value`)
  await sleep(1000)
  const later = await addMembers()
  const stateLater = await readState()
  await verify(test)

  await restore(test, target)
  const results = [
    verdict(
      'the restored data differs from that of the chosen time',
      stateLater !== stateAtTarget && (await readState()) === stateAtTarget,
    ),
    verdict(
      'sessions survive the restore',
      (await query('select count(*)::text as value from platform.session where revoked_at is null')) === '0',
    ),
  ]
  // Stands in for signing in again.
  await query('update platform.session set revoked_at = null')
  const sample = uploads.slice(-20)
  const intact = await Promise.all(sample.map((upload) => isIntact(origin, upload)))
  results.push(
    { question: 'files that are missing after the restore', looked: sample.length, wrong: intact.filter((is) => !is).length },
    verdict('the restored cluster refuses writes', (await addMembers()) === 5),
  )
  const { findings } = await verify(test)
  const isCutOff = findings.length === 1 && findings[0]?.what === 'ROW_CUT_OFF' && findings[0].count >= later
  if (!isCutOff) console.log(JSON.stringify(findings.map(({ what, from, to }) => ({ what, from, to }))))
  for (const { from, to } of findings)
    execFileSync(process.execPath, [witnessScript, '--explain', `${from}-${to}`, '--why', '恢复到时间点'], {
      env: { DATA_DIR: cluster.folder },
    })
  return [
    ...results,
    verdict('the witness reports anything but the rows that the restore cut off', isCutOff),
    verdict('the audit does not verify after those rows are explained', (await verify(test)).findings.length === 0),
  ]
}
