/** Calls a running server's API, and takes an import through its steps. */
import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import * as imports from '#contract/administration/imports'
import { listRosterChanges, putRosterChanges } from '#contract/administration/rosterUpdates'
import { type Operation, placeOf, type ReturnsOf } from '#contract/operation'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { decidePostBatch } from '#contract/portal/postBatches'
import { withConnection } from '../server/postgres.ts'
import type { Headers, Installation } from './installation.ts'
import type { RunningServer } from './server.ts'

interface Request {
  params: Record<string, string>
  query?: Record<string, string>
  body?: object
}

export function send(
  { port }: Pick<RunningServer, 'port'>,
  headers: Headers,
  operation: Operation,
  { params, query, body }: Request,
): Promise<Response> {
  const path = placeOf(operation).replaceAll(/:(\w+)/g, (_, name: string) => params[name] ?? '')
  const type = Buffer.isBuffer(body) ? 'application/octet-stream' : 'application/json'
  return fetch(`http://127.0.0.1:${port}${path}?${new URLSearchParams(query)}`, {
    method: operation.method,
    headers: body === undefined ? headers : { ...headers, 'content-type': type },
    ...(body === undefined ? {} : { body: Buffer.isBuffer(body) ? new Uint8Array(body) : JSON.stringify(body) }),
  })
}

/** @throws Error if the server rejects the call */
export async function call<O extends Operation>(
  server: Pick<RunningServer, 'port'>,
  headers: Headers,
  operation: O,
  request: Request,
): Promise<ReturnsOf<O>> {
  const response = await send(server, headers, operation, request)
  if (!response.ok) throw new Error(`${operation.id}: ${response.status} ${await response.text()}`)
  return (await response.json()) as ReturnsOf<O>
}

type Importer = Omit<Installation, 'environment'>

export const buildUploadRequest = ({ topId }: Importer, kind: imports.ImportKind, body: Buffer) => ({
  params: { organisationId: topId, importId: randomUUID() },
  query: { kind, name: `${kind}.xlsx` },
  body,
})

export const secondsSince = (start: number) => (performance.now() - start) / 1000

/**
 * Times an import from the upload to the last stored row, including approval for posts.
 * @returns seconds
 * @throws Error unless every row is added
 */
export async function importWorkbook(installation: Importer, kind: imports.ImportKind, file: Buffer, rows: number): Promise<number> {
  const { server, importer, approver } = installation
  const start = performance.now()
  const isComplete = ({ added }: Counts) => added === rows
  const { id, version } = await checkWorkbook(installation, kind, file, isComplete)
  await call(server, importer, imports.commitImport, { params: { importId: id }, body: { version } })
  await waitForStep(installation, id, isComplete)
  if (kind === 'posts') await call(server, approver, decidePostBatch, { params: { postBatchId: id }, body: { approved: true } })
  return secondsSince(start)
}

type Counts = imports.ImportDetail['counts']

async function waitForStep(
  { server, importer }: Importer,
  importId: string,
  isComplete: (counts: Counts) => boolean,
): Promise<imports.ImportDetail> {
  const params = { importId }
  for (;;) {
    const detail = await call(server, importer, imports.getImport, { params })
    if (isComplete(detail.counts) && (detail.state === 'READY' || detail.state === 'IMPORTED')) return detail
    if (!imports.runningImportStates.includes(detail.state)) {
      const failed = await call(server, importer, imports.listImportRows, { params, query: { filter: 'failed', limit: '1' } })
      throw new Error(`${detail.kind} is ${detail.state}: ${JSON.stringify([detail.counts, detail.stopReason, failed.items])}`)
    }
    await pause(200)
  }
}

async function checkWorkbook(
  installation: Importer,
  kind: imports.ImportKind,
  file: Buffer,
  isComplete: (counts: Counts) => boolean,
): Promise<imports.ImportDetail> {
  const { server, importer } = installation
  const { id } = await call(server, importer, imports.uploadImport, buildUploadRequest(installation, kind, file))
  const params = { importId: id }
  const proposed = await call(server, importer, imports.getImportMapping, { params })
  const sheets = proposed.sheets.map(({ used, columns }) => ({ used, fields: columns.map(({ field }) => field) }))
  await call(server, importer, imports.putImportMapping, { params, body: { sheets, acknowledgeUnused: true } })
  return waitForStep(installation, id, isComplete)
}

const hasNoFailures = ({ failed }: Counts) => failed === 0

/** Waits for the jobs that follow a start or an import. */
export async function waitForIdle({ environment }: Installation): Promise<void> {
  await withConnection(environment.url, async (client) => {
    while ((await client.query('select from graphile_worker.jobs where run_at <= now() limit 1')).rowCount !== 0) await pause(500)
    await client.query('analyze')
  })
}

/** Runs a roster update from upload to result, with its approval. Absent members are transferred out. */
export async function updateRoster(installation: Installation, file: Buffer): Promise<{ seconds: number; changes: number }> {
  const { server, importer, approver } = installation
  await waitForIdle(installation)
  const start = performance.now()
  const { id } = await checkWorkbook(installation, 'roster-update', file, hasNoFailures)
  const params = { importId: id }
  const absent = await call(server, importer, listRosterChanges, { params, query: { kind: 'ABSENT', limit: '200' } })
  const body = { ids: absent.items.map((change) => change.id), selected: true, action: 'MOVED_OUT' }
  const { version } = await call(server, importer, putRosterChanges, { params, body })
  const response = await (await send(server, importer, imports.commitImport, { params, body: { version } })).text()
  const [request] = (await call(server, approver, listAgreements, { params: {} })).others
  if (request === undefined) throw new Error(`no approval was requested: ${response}`)
  await call(server, approver, decideAgreement, { params: { agreementId: request.id }, body: { agreed: true } })
  const { nextStep } = await waitForStep(installation, id, hasNoFailures)
  if (nextStep !== null) throw new Error(nextStep.message.en)
  const { counts } = await call(server, importer, listRosterChanges, { params })
  return { seconds: secondsSince(start), changes: counts.reduce((sum, { selected }) => sum + selected, 0) }
}
