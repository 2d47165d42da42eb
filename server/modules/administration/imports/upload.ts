/** The upload: reads the file, stores its cells sealed, and proposes a column mapping. */
import { hash } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import type { ImportDetail, ImportKind } from '#contract/administration/imports'
import {
  domainError,
  type Context,
  insert,
  type Node,
  checkIdempotency,
  type Services,
  sql,
  type RunInTransaction,
  validationError,
} from '#platform'
import { sealJson } from './chunks.ts'
import { describeSheet } from './describeSheet.ts'
import { definitions } from './kinds/index.ts'
import { prepareSource } from './prepareSource.ts'
import type { ReadInput, ReadOutput } from './readFile.worker.ts'
import { authorizeImport, getOwnImport, type ImportRecord, type Layout, toDetail } from './records.ts'
import { guideSheet } from './workbooks.ts'
import { runInWorker } from './worker.ts'

/** Maximum uncommitted imports per user and post. */
const maxUnfinished = 20

interface Upload {
  id: string
  node: Node
  kind: ImportKind
  variant: string | null
  fileName: string
}

/** Finds the import that an earlier, identical request has stored. @throws DomainError ID_TAKEN */
async function findUploaded(ctx: Context, { id, node, kind, variant }: Upload, fileHash: Buffer): Promise<ImportRecord | undefined> {
  const before = await ctx.find(sql<ImportRecord>`select * from imports.import where id = ${id}`)
  return checkIdempotency(before, { accountId: ctx.account.id, postId: ctx.post.id, nodeId: node.id, kind, variant }, { fileHash })
}

async function assertQuota(ctx: Context): Promise<void> {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(*)::int as count from imports.import
    where account_id = ${ctx.account.id} and post_id = ${ctx.post.id} and state in ('MAPPING', 'CHECKING', 'READY')`)
  if (count < maxUnfinished) return
  throw domainError(
    'QUOTA_FULL',
    `您已有${maxUnfinished}次导入尚未确认，请先在导入记录中完成或取消。`,
    `You have ${maxUnfinished} unfinished imports. Commit or cancel some in the import history first.`,
  )
}

/**
 * Stores an uploaded file as an import in the state MAPPING. The same request again returns that import as it stands.
 * @param readAs the file name that tells the reader the format
 * @throws DomainError INVALID for a file that cannot be read or is past a limit; NOT_ALLOWED, ID_TAKEN, QUOTA_FULL
 */
export async function upload(
  within: RunInTransaction,
  services: Services,
  request: Upload,
  content: unknown,
  readAs = request.fileName,
): Promise<ImportDetail> {
  const { id, node, kind, variant, fileName } = request
  if (!Buffer.isBuffer(content) || content.length === 0)
    throw validationError(
      'INVALID',
      'body.file',
      '文件中没有内容，请填写后重新上传。',
      'The file is empty. Fill it in and upload it again.',
    )
  const format = definitions[kind].format(variant)
  const fileHash = hash('sha256', content, 'buffer')
  const repeated = await within(async (ctx) => {
    await authorizeImport(ctx, services, kind, variant, node)
    const before = await findUploaded(ctx, request, fileHash)
    if (before === undefined) await assertQuota(ctx)
    return before && toDetail(ctx, services, before)
  })
  if (repeated !== undefined) return repeated

  const input: ReadInput = { ...(await prepareSource(format, content)), fileName: readAs, guide: guideSheet }
  const read = await runInWorker<ReadOutput>(new URL('./readFile.worker.ts', import.meta.url), input)
  if ('refusal' in read) throw validationError('INVALID', 'body.file', read.refusal.zh, read.refusal.en)
  const layout: Layout = { sheets: [], notices: [] }
  for (const sheet of read.sheets) {
    layout.sheets.push(describeSheet(sheet, format))
    await setImmediate()
  }

  return within(async (ctx) => {
    if ((await findUploaded(ctx, request, fileHash)) === undefined) {
      const { secrets } = services
      const owner = { nodeId: node.id, accountId: ctx.account.id, postId: ctx.post.id }
      const file = { fileName, fileHash, layoutSealed: sealJson(secrets, layout), uploadedAt: ctx.now }
      await ctx.query(insert('imports.import', { id, kind, variant, state: 'MAPPING', ...owner, ...file }))
      for (const [seq, part] of read.parts.entries())
        await ctx.query(sql`insert into imports.source (import_id, seq, sealed) values (${id}, ${seq}, ${secrets.seal(part)})`)
      ctx.happened('imports.file.uploaded', node, id, { rows: layout.sheets.reduce((sum, { rows }) => sum + rows, 0) })
    }
    return toDetail(ctx, services, await getOwnImport(ctx, id))
  })
}
