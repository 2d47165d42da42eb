/**
 * `npm run bench:import`: imports a county's workbooks through the API of a real server on an empty database. Prints Markdown, and
 * exits with 1 when a target is missed. Memory is the server's peak resident size, which only Linux reports.
 *   --scale <n>   of the first run; 1 is 820 organisations, 14,000 members and 1,400 posts. The second run has ten times as many.
 *   --only <parts>  of county,tenfold,limits
 */
import { randomUUID } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { zipSync } from 'fflate'
import * as imports from '#contract/administration/imports'
import { type Operation, placeOf, type ReturnsOf } from '#contract/operation'
import { decidePostBatch } from '#contract/portal/postBatches'
import { limits } from '#modules/administration/imports'
import { organisationsWorkbook, postsWorkbook, rosterWorkbook, type Sizes, sizesAt } from './importWorkbooks.ts'
import { type Headers, type Installation, withInstallation } from './installation.ts'
import type { RunningServer } from './server.ts'
import { describeMachine, formatNumber, formatTable } from './table.ts'

const targets = { countySeconds: 60, tenfoldRatio: 12, megabytes: 600, refusalSeconds: 2 }

interface Request {
  params: Record<string, string>
  query?: Record<string, string>
  body?: object
}

function send({ port }: RunningServer, headers: Headers, operation: Operation, { params, query, body }: Request): Promise<Response> {
  const path = placeOf(operation).replaceAll(/:(\w+)/g, (_, name: string) => params[name] ?? '')
  const type = Buffer.isBuffer(body) ? 'application/octet-stream' : 'application/json'
  return fetch(`http://127.0.0.1:${port}${path}?${new URLSearchParams(query)}`, {
    method: operation.method,
    headers: body === undefined ? headers : { ...headers, 'content-type': type },
    ...(body === undefined ? {} : { body: Buffer.isBuffer(body) ? new Uint8Array(body) : JSON.stringify(body) }),
  })
}

/** @throws Error if the server rejects the call */
async function call<O extends Operation>(server: RunningServer, headers: Headers, operation: O, request: Request): Promise<ReturnsOf<O>> {
  const response = await send(server, headers, operation, request)
  if (!response.ok) throw new Error(`${operation.id}: ${response.status} ${await response.text()}`)
  return (await response.json()) as ReturnsOf<O>
}

const buildUploadRequest = ({ topId }: Installation, kind: imports.ImportKind, body: Buffer) => ({
  params: { organisationId: topId, importId: randomUUID() },
  query: { kind, name: `${kind}.xlsx` },
  body,
})

const secondsSince = (start: number) => (performance.now() - start) / 1000

/**
 * Times an import from the upload to the last stored row, including approval for posts.
 * @returns seconds
 * @throws Error unless every row is added
 */
async function importWorkbook(installation: Installation, kind: imports.ImportKind, file: Buffer, rows: number): Promise<number> {
  const { server, importer, approver } = installation
  const start = performance.now()
  const { id } = await call(server, importer, imports.uploadImport, buildUploadRequest(installation, kind, file))
  const params = { importId: id }
  async function finished(): Promise<imports.ImportDetail> {
    for (;;) {
      const detail = await call(server, importer, imports.getImport, { params })
      if (detail.counts.added === rows && (detail.state === 'READY' || detail.state === 'IMPORTED')) return detail
      if (!imports.runningImportStates.includes(detail.state)) {
        const failed = await call(server, importer, imports.listImportRows, { params, query: { filter: 'failed', limit: '1' } })
        throw new Error(`${kind} is ${detail.state}: ${JSON.stringify([detail.counts, detail.stopReason, failed.items])}`)
      }
      await pause(200)
    }
  }
  const proposed = await call(server, importer, imports.getImportMapping, { params })
  const sheets = proposed.sheets.map(({ used, columns }) => ({ used, fields: columns.map(({ field }) => field) }))
  await call(server, importer, imports.putImportMapping, { params, body: { sheets, acknowledgeUnused: true } })
  await call(server, importer, imports.commitImport, { params, body: { version: (await finished()).version } })
  await finished()
  if (kind === 'posts') await call(server, approver, decidePostBatch, { params: { postBatchId: id }, body: { approved: true } })
  return secondsSince(start)
}

function peakMegabytes({ process: { pid } }: RunningServer): number {
  const file = `/proc/${pid}/status`
  return existsSync(file) ? Number(/VmHWM:\s+(\d+)/.exec(readFileSync(file, 'utf8'))?.[1]) / 1024 : 0
}

async function measureImport(sizes: Sizes) {
  const files = [
    ['organisations', await organisationsWorkbook(sizes), sizes.organisations],
    ['roster', await rosterWorkbook(sizes), sizes.members],
    ['posts', await postsWorkbook(sizes), sizes.posts],
  ] as const
  return withInstallation(async (installation) => {
    const parts: string[] = []
    let seconds = 0
    for (const [kind, file, rows] of files) {
      const took = await importWorkbook(installation, kind, file, rows)
      parts.push(`${formatNumber(rows)} in ${took.toFixed(1)} s`)
      seconds += took
    }
    return { parts, seconds, megabytes: peakMegabytes(installation.server) }
  })
}

function checkTarget(target: string, isMet: boolean): string {
  if (!isMet) process.exitCode = 1
  return `${target}: ${isMet ? 'met' : 'MISSED'}`
}

async function measureRejections(): Promise<string[][]> {
  const files = [
    [`more than ${limits.fileBytes / 2 ** 20} MB`, Buffer.alloc(limits.fileBytes + 1, 'a')],
    [`more than ${formatNumber(limits.rows)} rows`, await rosterWorkbook({ ...sizesAt(10), members: limits.rows })],
    [
      `more than ${limits.unpackedBytes / 2 ** 20} MB unpacked`,
      Buffer.from(zipSync({ 'xl/sharedStrings.xml': Buffer.alloc(limits.unpackedBytes + 1, ' ') }, { level: 1 })),
    ],
  ] as const
  return withInstallation(async (installation) => {
    const rows: string[][] = []
    for (const [name, file] of files) {
      const start = performance.now()
      const response = await send(
        installation.server,
        installation.importer,
        imports.uploadImport,
        buildUploadRequest(installation, 'roster', file),
      )
      const { detail } = (await response.json()) as { detail?: string }
      const seconds = secondsSince(start)
      const isMet = [400, 413].includes(response.status) && seconds < targets.refusalSeconds
      rows.push([
        name,
        `${response.status} ${detail ?? ''}`,
        `${seconds.toFixed(2)} s`,
        checkTarget(`under ${targets.refusalSeconds} s`, isMet),
      ])
    }
    return rows
  })
}

const { values: options } = parseArgs({
  options: { scale: { type: 'string', default: '1' }, only: { type: 'string', default: 'county,tenfold,limits' } },
})
const scale = Number(options.scale)
const chosen = options.only.split(',')
if (!(scale >= 0.05 && scale <= 1)) throw new Error('--scale must be between 0.05 and 1')
if (chosen.some((part) => !['county', 'tenfold', 'limits'].includes(part))) throw new Error('--only takes county, tenfold and limits')

if (chosen.includes('county') || chosen.includes('tenfold')) {
  const rowOf = ({ parts, seconds, megabytes }: Awaited<ReturnType<typeof measureImport>>, target: string) => [
    ...parts,
    `${seconds.toFixed(1)} s`,
    `${formatNumber(megabytes)} MB`,
    target,
  ]
  const county = await measureImport(sizesAt(scale))
  const rows = [rowOf(county, checkTarget(`under ${targets.countySeconds} s`, county.seconds < targets.countySeconds))]
  if (chosen.includes('tenfold')) {
    const tenfold = await measureImport(sizesAt(10 * scale))
    const ratio = tenfold.seconds / county.seconds
    const time = checkTarget(`${ratio.toFixed(1)} × as long, at most ${targets.tenfoldRatio}`, ratio <= targets.tenfoldRatio)
    rows.push(rowOf(tenfold, `${time}; ${checkTarget(`under ${targets.megabytes} MB`, tenfold.megabytes < targets.megabytes)}`))
  }
  console.log(`${formatTable(['organisations', 'members', 'posts, approved', 'in all', 'peak memory', 'target'], rows)}\n`)
}
if (chosen.includes('limits')) console.log(`${formatTable(['file', 'answer', 'time', 'target'], await measureRejections())}\n`)
console.log(describeMachine())
