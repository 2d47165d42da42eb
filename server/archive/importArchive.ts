/** Takes an archive into a higher installation in one transaction. The preview is the same transaction, rolled back. */
import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { lockTree, recountAll } from '#modules/directory/organisations'
import { type App, type Context, type LocalizedText, lockProjection, sql, transact, startBackfill } from '#platform'
import type { Progress } from '../backup/manifest.ts'
import { fileTable, loadCatalogue, type Table } from './catalogue.ts'
import { describeColumns } from './encryption.ts'
import { type Archive, attachmentPath, type FileRow, openArchive, readRows } from './format.ts'
import type { ImportPlan } from './importPlan.ts'
import { insertRows, isImportedFile } from './insertRows.ts'
import { matchCases } from './matchCases.ts'
import { matchOrganisations } from './matchOrganisations.ts'
import { matchPeople } from './matchPeople.ts'
import { type Installation, transactAsOwner } from './installation.ts'
import { reportPendingWork } from './pendingWork.ts'
import { getNamedOrganisation } from './subtree.ts'

interface ImportOptions {
  /** Id, code or name of the new superior; default: the top organisation. */
  under?: string | undefined
  /** Without it, the call is a preview and changes nothing. */
  apply?: boolean | undefined
  progress?: Progress
}

export interface ImportReport {
  /** `ALREADY_IMPORTED`: this archive is here. `ALREADY_JOINED`: its root came with another archive, so this one is refused. */
  state: 'READY' | 'BLOCKED' | 'IMPORTED' | 'ALREADY_IMPORTED' | 'ALREADY_JOINED'
  name: string
  superior: string
  /** The root's id here, which is that of the existing committee if the two were merged. Not set by a repeated import. */
  organisationId?: string
  conflicts: LocalizedText[]
  notices: LocalizedText[]
  /** The archive's tables that have rows. Those that are not imported stay readable in the archive. */
  tables: { name: string; label: string; rows: number; isImported: boolean }[]
}

const auditOperation = 'status.archive.imported'
const rollback = new Error('the import was rolled back')

/** An older archive may lack columns, which then take their defaults. A newer one would lose data. */
function assertKnownColumns({ manifest }: Archive, tables: readonly Table[]): void {
  for (const table of tables) {
    const known = new Set(describeColumns(table).map(({ name }) => name))
    const unknown = manifest.tables.find(({ name }) => name === table.name)?.columns.find(({ name }) => !known.has(name))
    if (unknown !== undefined)
      throw new Error(
        `${table.name}.${unknown.name}: 请将两个平台升级到同一版本 / unknown column; bring both installations to the same release`,
      )
  }
}

const wasImported = async (ctx: Context, { manifest }: Archive): Promise<boolean> =>
  (await ctx.find(sql`
    select from platform.audit
    where county = ${manifest.root.areaCode.slice(0, 6)} and subject_id = ${manifest.id} and operation = ${auditOperation}`)) !== undefined

/** A merged root has another id here, so the purpose of the import's audit row keeps its old one. */
const hasJoined = async (ctx: Context, { manifest: { root } }: Archive): Promise<boolean> =>
  (await ctx.find(sql`
    select from organisations.organisation where id = ${root.id}
    union all select from platform.audit
    where county = ${root.areaCode.slice(0, 6)} and operation = ${auditOperation} and strpos(purpose, ${root.id}) > 0 limit 1`)) !==
  undefined

/** Runs before the transaction; the nightly sweep removes the files of a failed import. */
async function storeFiles({ archive, services }: ImportPlan, tables: readonly Table[], progress: Progress): Promise<void> {
  const total = archive.manifest.tables.find(({ name }) => name === fileTable)?.rows ?? 0
  let done = 0
  for await (const file of readRows<FileRow>(archive, fileTable)) {
    progress('附件 / files', (done += 1), total)
    if (!isImportedFile(file, tables)) continue
    const path = join(archive.folder, attachmentPath(file))
    await services.files.make({ id: file.id, name: file.name, mediaType: file.media_type }, createReadStream(path))
  }
}

/** Confirmed minutes are checked against the digest in their latest audit row, so that digest enters this audit log too. */
async function auditMeetingDigests(ctx: Context, archive: Archive): Promise<void> {
  type AuditRow = Record<'operation' | 'county' | 'subject_id', string> & { purpose: string | null }
  const latest = new Map<string, Pick<AuditRow, 'county' | 'purpose'>>()
  for await (const { operation, subject_id: id, county, purpose } of readRows<AuditRow>(archive, 'platform.audit'))
    if (/^meetings\.(gathering\.)?(confirmed|amended|imported)$/.test(operation) && purpose !== null) latest.set(id, { county, purpose })
  for (const [subjectId, { county, purpose }] of latest)
    ctx.audit({ operation: 'meetings.gathering.imported', county, subjectId, rows: 1 }, { ...ctx.caller, purpose })
}

async function rebuildTotals(ctx: Context, { projections }: App, progress: Progress): Promise<void> {
  // The role under which projections always run.
  await ctx.query(sql`set local role yigongli_jobs`)
  await recountAll(ctx)
  const derived = projections.filter(({ refills }) => refills === true)
  for (const [n, projection] of derived.entries()) {
    await lockProjection(ctx, projection.name)
    await projection.reset(ctx)
    progress('汇总 / totals', n + 1, derived.length)
  }
}

/**
 * Previews or imports an archive. Nothing changes unless the state is `IMPORTED`.
 * @throws Error if the archive is damaged or from a newer release, or `under` names no organisation
 */
export async function importArchive(
  installation: Installation,
  folder: string,
  { under, apply = false, progress = () => {} }: ImportOptions = {},
): Promise<ImportReport> {
  const { app } = installation
  const { jobsPool, services } = app
  const archive = await openArchive(folder, progress)
  const { id, root } = archive.manifest
  const [catalogue, top, parent] = await transact(jobsPool, (ctx) =>
    Promise.all([loadCatalogue(ctx), getNamedOrganisation(ctx), getNamedOrganisation(ctx, under)]),
  )
  const tables = catalogue.tables.filter(({ isImported }) => isImported)
  assertKnownColumns(archive, tables)
  const plan: ImportPlan = { archive, services, top, parent, ids: new Map(), overrides: new Map(), conflicts: [], notices: [] }
  const { conflicts, notices } = plan
  if (apply) await storeFiles(plan, tables, progress)

  async function takeIn(ctx: Context): Promise<ImportReport['state']> {
    await lockTree(ctx)
    if (await wasImported(ctx, archive)) return 'ALREADY_IMPORTED'
    if (await hasJoined(ctx, archive)) return 'ALREADY_JOINED'
    plan.parent = await getNamedOrganisation(ctx, parent.id)
    await matchOrganisations(ctx, plan)
    if (conflicts.length > 0) throw rollback
    await matchPeople(ctx, plan)
    await matchCases(ctx, plan)
    await reportPendingWork(plan)
    if (conflicts.length === 0) await insertRows(ctx, plan, tables, progress)
    if (conflicts.length > 0 || !apply) throw rollback
    await auditMeetingDigests(ctx, archive)
    await rebuildTotals(ctx, app, progress)
    for (const { name } of app.backfills) await startBackfill(ctx, name)
    const rows = archive.manifest.tables.find(({ name }) => name === 'members.member')?.rows ?? 0
    const purpose = `${root.name} ${root.id}`
    ctx.audit({ operation: auditOperation, county: root.areaCode.slice(0, 6), subjectId: id, rows }, { ...ctx.caller, purpose })
    ctx.after(() => services.forget())
    return 'IMPORTED'
  }

  const state = await transactAsOwner(installation, 'write', takeIn).catch((error: unknown): ImportReport['state'] => {
    if (error !== rollback) throw error
    return conflicts.length > 0 ? 'BLOCKED' : 'READY'
  })
  return {
    state,
    name: root.name,
    superior: parent.name,
    ...(state === 'ALREADY_IMPORTED' || state === 'ALREADY_JOINED' ? {} : { organisationId: plan.ids.get(root.id) ?? root.id }),
    conflicts,
    notices,
    tables: archive.manifest.tables.flatMap(({ name, label, rows }) =>
      rows === 0 ? [] : { name, label, rows, isImported: tables.some((table) => table.name === name) },
    ),
  }
}
