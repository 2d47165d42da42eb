/**
 * Drives an import through the API, and runs its background jobs in place of a worker.
 *
 *     const done = await importFile(testApp, person, { kind: 'roster', into: testApp.node('甲县委'), file: [['姓名', '性别'], ['李阿普', '男']] })
 *     expect(done.outcomes).toEqual(['added'])
 *     await undoFile(testApp, person, done.id)
 */
import { randomUUID } from 'node:crypto'
import * as imports from '#contract/administration/imports'
import { type Context, type App, type Node, sql, transact } from '#platform'
import { buildWorkbook, type Rows } from '../fixtures/workbook.ts'
import { runQueuedJobs } from '../harness/passTime.ts'
import type { Person } from '../harness/person.ts'

type HasApp = { app: App }

export interface ImportInput {
  kind: imports.ImportKind
  into: Pick<Node, 'id'>
  /** The bytes of a file, the rows of one sheet with the headings first, or such rows by the name of their sheet. */
  file: Buffer | Rows | Record<string, Rows>
  name?: string
  variant?: string
}

/** An import with all its rows. `outcomes` has one element per row, in file order. */
export type ImportWithRows = imports.ImportDetail & { rows: imports.ImportRow[]; outcomes: imports.RowOutcome[] }

/** The arguments of `uploadImport`, for `person.call` or `person.refusal`. */
export async function uploadRequest({ kind, into, file, name = '导入.xlsx', variant }: ImportInput) {
  return {
    params: { organisationId: into.id, importId: randomUUID() as string },
    query: { kind, name, ...(variant === undefined ? {} : { variant }) },
    body: Buffer.isBuffer(file) ? file : await buildWorkbook(file),
  }
}

/** Runs the queued import jobs until none is left. */
export async function runImportJobs({ app }: HasApp): Promise<void> {
  const queued = sql`select from graphile_worker.jobs where task_identifier = 'imports.run'`
  while ((await transact(app.jobsPool, (ctx) => ctx.find(queued))) !== undefined) await runQueuedJobs(app, 'imports.run')
}

/** Runs the jobs and reads the import with all its rows. */
export async function readImport(testApp: HasApp, person: Person, importId: string): Promise<ImportWithRows> {
  await runImportJobs(testApp)
  const params = { importId }
  const rows: imports.ImportRow[] = []
  for (let total = 1; rows.length < total;) {
    const page = await person.call(imports.listImportRows, { params, query: { offset: rows.length, limit: 200 } })
    rows.push(...page.items)
    total = page.total
  }
  return { ...(await person.call(imports.getImport, { params })), rows, outcomes: rows.map(({ outcome }) => outcome) }
}

/** Confirms the proposed column mapping, with whatever it leaves out. */
export async function acceptMapping(person: Person, importId: string): Promise<void> {
  const params = { importId }
  const proposed = await person.call(imports.getImportMapping, { params })
  const sheets = proposed.sheets.map(({ used, columns }) => ({ used, fields: columns.map(({ field }) => field) }))
  await person.call(imports.putImportMapping, { params, body: { sheets, acknowledgeUnused: true } })
}

/** Uploads a file, accepts the proposed mapping and returns the preview. Nothing is stored. */
export async function previewFile(testApp: HasApp, person: Person, input: ImportInput): Promise<ImportWithRows> {
  const { id } = await person.call(imports.uploadImport, await uploadRequest(input))
  await acceptMapping(person, id)
  return readImport(testApp, person, id)
}

/** Commits a preview and returns the result. */
export async function commitPreview(testApp: HasApp, person: Person, { id, version }: imports.ImportSummary): Promise<ImportWithRows> {
  await person.call(imports.commitImport, { params: { importId: id }, body: { version } })
  return readImport(testApp, person, id)
}

/** `previewFile`, then `commitPreview`. */
export const importFile = async (testApp: HasApp, person: Person, input: ImportInput): Promise<ImportWithRows> =>
  commitPreview(testApp, person, await previewFile(testApp, person, input))

/** Undoes an import. Each row that was stored comes back as `undone`, or as `kept` with the reason in its problems. */
export async function undoFile(testApp: HasApp, person: Person, importId: string): Promise<ImportWithRows> {
  await person.call(imports.undoImport, { params: { importId } })
  return readImport(testApp, person, importId)
}

/** For the access matrix: a cancelled import of this person, whose id is that of their account. */
export const insertTestImport = (ctx: Context, { accountId, postId }: Person, node: Node): Promise<unknown> =>
  ctx.query(sql`
    insert into imports.import (id, kind, node_id, account_id, post_id, file_name, file_hash, state)
    values (${accountId}, 'roster', ${node.id}, ${accountId}, ${postId}, 'roster.xlsx', '', 'DISCARDED')`)
