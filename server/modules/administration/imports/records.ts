/** The record of an import: loading it, access to it, and how the API shows it. */
import {
  type ImportDetail,
  type ImportKind,
  importKinds,
  getImportPermission,
  importRetentionDays,
  type ImportSheet,
  type ImportState,
  importStates,
  type ImportSummary,
  type listImports,
  rowOutcomes,
} from '#contract/administration/imports'
import type { QueryOf } from '#contract/operation'
import { holds, reaches } from '#contract/roles'
import type { Words } from '#contract/vocabulary'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { type Context, domainError, DomainError, listPage, newestFirst, type Node, relation, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { type ChunkPhase, type Counts, listChunks, openJson, sumCounts } from './chunks.ts'
import { definitions } from './kinds/index.ts'

export interface ImportRecord {
  id: string
  kind: ImportKind
  variant: string | null
  nodeId: string
  accountId: string
  postId: string
  fileName: string
  fileHash: Buffer
  state: ImportState
  version: number
  layoutSealed: Buffer | null
  counts: Counts
  rowsDone: number
  rowsTotal: number
  stopReason: Words | null
  nextStep: ImportSummary['nextStep']
  dismissed: boolean
  uploadedAt: string
  committedAt: string | null
}

const importsOfCaller = (ctx: Context) => sql`account_id = ${ctx.account.id} and post_id = ${ctx.post.id}`

/**
 * Loads an import that the caller uploaded in the current post.
 * @param lock waits for the running batch and keeps the next one out
 * @throws DomainError NOT_FOUND
 */
export const getOwnImport = (ctx: Context, id: string, lock = false): Promise<ImportRecord> =>
  ctx.get(sql<ImportRecord>`select * from imports.import where id = ${id} and ${importsOfCaller(ctx)} ${lock ? sql`for update` : sql``}`)

/** Checks that the caller may import this kind into this organisation or agency. @throws DomainError */
export async function authorizeImport(
  ctx: Context,
  { zone }: Services,
  kind: ImportKind,
  variant: string | null,
  node: Node,
): Promise<void> {
  const { post } = ctx
  const permission = getImportPermission(kind, variant)
  // Every other kind of record is owned by the extranet.
  const isInZone = (kind === 'personnel') === (zone === 'intranet')
  if (!isInZone || !reaches(post, node) || !holds(post.role, permission, post.node.id === node.id)) {
    const { zh, en } = importKinds.words[kind]
    throw new DomainError('NOT_ALLOWED', {
      sentence: {
        zh: `当前岗位无权向“${node.name}”导入${zh}，请切换岗位或联系管理员。`,
        en: `This role cannot import “${en}” into ${node.name}. Switch roles or ask an administrator.`,
      },
    })
  }
  if (permission === 'manage:installation') assertTopOrganisation(node)
  await definitions[kind].authorize?.(ctx, { node, variant })
}

/** Loads the target of an import, if the caller may still import into it. @throws DomainError */
export async function getTarget(ctx: Context, services: Services, { kind, variant, nodeId }: ImportRecord): Promise<Node> {
  const node = await services.hierarchy.find(ctx, nodeId)
  if (node === undefined) throw new DomainError('NOT_FOUND')
  await authorizeImport(ctx, services, kind, variant, node)
  return node
}

export interface Layout {
  sheets: ImportSheet[]
  /** Notices about the data that the confirmed mapping omits or fills in. */
  notices: Words[]
}

/** Decrypts the import's layout. @throws DomainError WRONG_STATE once the rows are deleted */
export function openLayout({ secrets }: Services, { layoutSealed }: ImportRecord): Layout {
  if (layoutSealed !== null) return openJson(secrets, layoutSealed) as Layout
  throw domainError(
    'WRONG_STATE',
    `本次导入的明细已删除（取消导入或上传满${importRetentionDays}天后删除）。如需继续，请重新上传文件。`,
    `The rows of this import are deleted: it was cancelled, or uploaded ${importRetentionDays} days ago. Upload the file again.`,
  )
}

export interface OpenImport extends Layout {
  record: ImportRecord
  node: Node
}

/** Loads the caller's import with its target and sheets. @throws DomainError NOT_FOUND, WRONG_STATE, NOT_ALLOWED */
export async function openOwnImport(ctx: Context, services: Services, id: string, lock = false): Promise<OpenImport> {
  const record = await getOwnImport(ctx, id, lock)
  const layout = openLayout(services, record)
  return { record, ...layout, node: await getTarget(ctx, services, record) }
}

/** Checks that the import is in an allowed state. @throws DomainError WRONG_STATE */
export function assertState({ state }: ImportRecord, allowed: readonly ImportState[], action: Words): void {
  if (allowed.includes(state)) return
  const { zh, en } = importStates.words[state]
  throw domainError(
    'WRONG_STATE',
    `本次导入的状态为“${zh}”，不能${action.zh}。请刷新页面查看最新状态。`,
    `You cannot ${action.en} while the import's state is “${en}”. Reload the page to see the current state.`,
  )
}

/** Writes the changes and notes the time of this progress. @returns the changed record */
export async function updateImport(ctx: Context, record: ImportRecord, changes: Partial<ImportRecord>): Promise<ImportRecord> {
  const columns = Object.keys(changes).map((name) => sql.ref(name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)))
  await ctx.query(sql`
    update imports.import t set ${sql.join(columns.map((column) => sql`${column} = n.${column}`))}, updated_at = platform.now()
    from ${relation('imports.import', [changes])} n where t.id = ${record.id}`)
  return { ...record, ...changes }
}

/** The phase of the chunks that the step of a state has yet to process. */
const waitingPhase: Partial<Record<ImportState, ChunkPhase>> = {
  CHECKING: 'unchecked',
  IMPORTING: 'checked',
  STOPPED: 'checked',
  UNDOING: 'undoing',
}

/** Calls `updateImport` with counts and progress summed from the chunks. */
export async function updateProgress(ctx: Context, record: ImportRecord, changes: Partial<ImportRecord> = {}): Promise<ImportRecord> {
  const { state, committedAt } = { ...record, ...changes }
  const chunks = await listChunks(ctx, record.id)
  const rowsTotal = chunks.reduce((sum, { rowCount }) => sum + rowCount, 0)
  const rowsDone = chunks.reduce((sum, { rowCount, phase }) => sum + (phase === waitingPhase[state] ? 0 : rowCount), 0)
  return updateImport(ctx, record, { ...changes, counts: sumCounts(chunks, committedAt !== null), rowsDone, rowsTotal })
}

/** Deletes the cells, results and undo data. An import that was never committed ends as DISCARDED. */
export async function deleteRows(ctx: Context, record: ImportRecord): Promise<ImportRecord> {
  await ctx.query(sql`delete from imports.source where import_id = ${record.id}`)
  await ctx.query(sql`delete from imports.comparison where import_id = ${record.id}`)
  await ctx.query(sql`delete from imports.chunk where import_id = ${record.id}`)
  return updateImport(ctx, record, { layoutSealed: null, ...(record.committedAt === null ? { state: 'DISCARDED', counts: {} } : {}) })
}

function toSummary(record: ImportRecord, node: Node | undefined): ImportSummary {
  const { id, kind, variant, fileName, state, version, uploadedAt, stopReason, nextStep, dismissed } = record
  const counts = Object.fromEntries([...rowOutcomes, 'warned' as const].map((outcome) => [outcome, record.counts[outcome] ?? 0]))
  return {
    id,
    kind,
    variant,
    organisationId: record.nodeId,
    organisationName: node?.name ?? '',
    fileName,
    state,
    version,
    uploadedAt,
    expiresOn: record.layoutSealed === null ? null : addDays(dayOf(new Date(uploadedAt)), importRetentionDays),
    counts: counts as ImportSummary['counts'],
    progress: { done: record.rowsDone, total: record.rowsTotal },
    stopReason,
    nextStep,
    dismissed,
  }
}

export async function toDetail(ctx: Context, { hierarchy }: Services, record: ImportRecord): Promise<ImportDetail> {
  const fields = definitions[record.kind]
    .format(record.variant)
    .fields.map(({ key, heading, required = false, hint, options = [], byPeriod, offersDefault }) => ({
      key,
      heading: { zh: heading.zh, en: heading.en },
      required,
      hint: hint === undefined ? null : { zh: hint.zh, en: hint.en },
      options: [...options],
      ...(byPeriod && { byPeriod }),
      ...(offersDefault && { offersDefault }),
    }))
  return { ...toSummary(record, await hierarchy.find(ctx, record.nodeId)), fields }
}

export async function listOwnImports(ctx: Context, { hierarchy }: Services, query: QueryOf<typeof listImports>) {
  const { items, next } = await listPage(ctx, query, {
    columns: sql<ImportRecord>`*`,
    from: sql`imports.import`,
    where: importsOfCaller(ctx),
    filters: { kind: sql`kind` },
    search: { texts: [sql`file_name`] },
    order: newestFirst(sql`uploaded_at`, sql`id`),
  })
  const nodes = await hierarchy.findAll(ctx, new Set(items.map(({ nodeId }) => nodeId)))
  return { items: items.map((record) => toSummary(record, nodes.get(record.nodeId))), next }
}
