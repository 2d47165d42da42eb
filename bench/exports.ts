/**
 * `npm run bench -- exports`: exports a roster through the API of a real server, then again while the server is killed halfway. Prints
 * Markdown. Memory and CPU time are the server's, which only Linux reports.
 *   --members <n>   default: 234,000, a prefecture
 *   --data <folder> keeps the data for the next run
 */
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { putRosterExport } from '#contract/membership/national'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { getExportFile, listExports } from '#contract/portal/exports'
import { agencies } from '#modules/directory/agencies'
import { createHookRegistry, openPool, readKeys, sessionCookie, sql, transact, withHooks } from '#platform'
import { dayOf } from '#rules'
import { modules } from '../server/modules.ts'
import { call, secondsSince, send } from './api.ts'
import { createBenchEnvironment } from './environment.ts'
import { type Headers, openApp } from './installation.ts'
import { buildProvince } from './province.ts'
import { residentMegabytes, startServer } from './server.ts'
import { describeMachine, formatNumber, formatTable } from './table.ts'

const { values } = parseArgs({ options: { members: { type: 'string', default: '234000' }, data: { type: 'string' } } })
const members = Number(values.members)
const environment = await createBenchEnvironment(values.data)
const { dataDir, url } = environment

/** Gives the generated members identity numbers that can be decrypted, and signs in two administrators of the top organisation. */
async function prepare(): Promise<{ organisationId: string; requester: Headers; approver: Headers }> {
  await buildProvince(url, { branches: Math.ceil(members / 26), members, gatherings: 1 })
  // Otherwise the server would create a province's agencies at start, within the time limit of a request.
  const pool = withHooks(openPool(url, 'owner', 1, 3_600_000), createHookRegistry(modules))
  await transact(pool, async (ctx) => agencies.seed?.(ctx, {} as never)).finally(() => pool.end())
  readKeys(undefined, dataDir)
  const app = await openApp(environment)
  const { identity, secrets } = app.services
  return transact(app.jobsPool, async (ctx) => {
    await ctx.query(
      sql`update members.member set identity_sealed = ${secrets.seal('530000190012011014')} where length(identity_sealed) = 1`,
    )
    const { id: nodeId } = await ctx.get(sql<{ id: string }>`select id from organisations.organisation where parent_id is null`)
    async function signIn(name: string, phone: string): Promise<Headers> {
      const [id, deviceId] = [randomUUID(), randomUUID()]
      const accountId = await identity.ensureAccount(ctx, { id: randomUUID(), name, phone, subjectId: null })
      await identity.putPost(ctx, { id, accountId, role: 'ORG_DEPARTMENT', nodeId, from: dayOf(ctx.now), until: null, grantedBy: null })
      const token = await identity.openSession(ctx, accountId, deviceId, 'bench')
      return { cookie: `${sessionCookie}=${token}`, 'x-device-id': deviceId, 'x-post': id }
    }
    return { organisationId: nodeId, requester: await signIn('王海燕', '19900000001'), approver: await signIn('沈国强', '19900000002') }
  }).finally(() => app.close())
}

try {
  const { organisationId, requester, approver } = await prepare()
  let server = await startServer(dataDir, url)
  const cpuSeconds = (): number => {
    const fields = readFileSync(`/proc/${server.process.pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? []
    return (Number(fields[11]) + Number(fields[12])) / 100
  }

  /** Requests an export and has it approved. @returns its id */
  async function start(): Promise<string> {
    const request = { params: { organisationId, exportId: randomUUID() }, body: {} }
    await send(server, requester, putRosterExport, request)
    for (const { id } of (await call(server, approver, listAgreements, { params: {} })).others)
      await call(server, approver, decideAgreement, { params: { agreementId: id }, body: { agreed: true } })
    await call(server, requester, putRosterExport, request)
    return request.params.exportId
  }

  async function measure(name: string, isKilled: boolean): Promise<string[]> {
    const exportId = await start()
    const [began, cpuBefore, idle] = [performance.now(), cpuSeconds(), residentMegabytes(server)]
    let [peak, mustKill] = [idle, isKilled]
    for (;;) {
      await pause(250)
      peak = Math.max(peak, residentMegabytes(server))
      const job = (await call(server, requester, listExports, { params: {} })).items.find(({ id }) => id === exportId)
      if (job === undefined || job.state === 'FAILED') throw new Error(`the export failed: ${JSON.stringify(job)}`)
      if (job.state === 'READY') {
        const [seconds, cpu] = [secondsSince(began), isKilled ? '' : `${(cpuSeconds() - cpuBefore).toFixed(1)} s`]
        const { byteLength } = await (await send(server, requester, getExportFile, { params: { exportId } })).arrayBuffer()
        const parts = readdirSync(join(dataDir, 'files', 'exports')).filter((file) => file.includes(exportId)).length
        if (byteLength !== job.bytes || parts !== Math.ceil(byteLength / 2 ** 20))
          throw new Error('the storage does not hold exactly one file')
        return [
          name,
          formatNumber(job.total),
          `${seconds.toFixed(1)} s`,
          cpu,
          `${idle} → ${peak} MB`,
          `${(byteLength / 2 ** 20).toFixed(1)} MB`,
        ]
      }
      if (mustKill && job.done > job.total / 2) {
        mustKill = false
        server.process.kill('SIGKILL')
        await once(server.process, 'exit')
        server = await startServer(dataDir, url)
      }
    }
  }

  try {
    const rows = [await measure('Uninterrupted', false), await measure('Killed halfway', true)]
    console.log(`${describeMachine()}\n`)
    console.log(formatTable(['Export', 'Rows', 'Time', 'CPU', 'Memory before → peak', 'File'], rows))
  } finally {
    await server.stop()
  }
} finally {
  await environment.close()
}
