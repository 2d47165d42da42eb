/** Theme-day kits. A committee publishes a kit for a month, and all organisations below it can use it. */
import type { z } from 'zod'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/party-life/plans'
import {
  assertOwnsFiles,
  checkIdempotency,
  type Context,
  domainError,
  DomainError,
  hashOf,
  holdFiles,
  listPage,
  type Node,
  type RowSource,
  save,
  selectFrom,
  sql,
} from '#platform'
import { publishersFor } from './publishers.ts'

type Kit = z.output<typeof contract.Kit>
type Row = Omit<Kit, 'organisationName'>

const columns = sql<Row>`k.id, k.organisation_id, k.month, k.title, k.agenda, k.reading, k.task, k.published_at, k.withdrawn_at, k.version, (
    select coalesce(jsonb_agg(jsonb_build_object('fileId', f.id, 'name', f.name, 'mediaType', f.media_type, 'bytes', f.bytes)
      order by array_position(k.file_ids, f.id)), '[]')
    from platform.file f where f.id = any(k.file_ids)) as files`

const kitRows: RowSource<Row> = { columns, from: sql`plans.kit k` }

/** Lists the kits available to this organisation in a range of months, by month and then nearest publisher first. */
export async function listAvailableKits(ctx: Context, node: Node, from: string, until: string): Promise<Kit[]> {
  const publishers = await publishersFor(ctx, node)
  const distance = new Map(publishers.map(({ id }, n) => [id, n]))
  const rows = await ctx.query(
    selectFrom(
      kitRows,
      sql`k.county = any(${[...new Set(publishers.map(({ county }) => county))]}::text[])
      and k.organisation_id = any(${[...distance.keys()]}::uuid[]) and k.month between ${from} and ${until} and k.withdrawn_at is null`,
    ),
  )
  const order = ({ month, organisationId, title }: Row) =>
    `${month} ${String(distance.get(organisationId) ?? 99).padStart(2, '0')} ${title}`
  const kits = rows.map((row) => ({ ...row, organisationName: publishers.find(({ id }) => id === row.organisationId)?.name ?? '' }))
  return kits.toSorted((a, b) => (order(a) < order(b) ? -1 : 1))
}

/** Lists this organisation's own kits, including withdrawn ones, latest month first. */
export async function listKits(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof contract.listKits>,
): Promise<ReturnsOf<typeof contract.listKits>> {
  const page = await listPage(ctx, query, {
    ...kitRows,
    where: sql`k.county = ${node.county} and k.organisation_id = ${node.id}`,
    order: [
      ['month', sql`k.month`, 'desc'],
      ['id', sql`k.id`],
    ],
    sorts: { month: ['month', sql`k.month`], title: ['text', sql`k.title`] },
  })
  return { ...page, items: page.items.map((row) => ({ ...row, organisationName: node.name })) }
}

async function getOwnKit(ctx: Context, node: Node, id: string): Promise<Kit> {
  const row = await ctx.get(selectFrom(kitRows, sql`k.county = ${node.county} and k.id = ${id} and k.organisation_id = ${node.id}`))
  return { ...row, organisationName: node.name }
}

/** Publishes a kit, or changes one. @throws DomainError INVALID, NOT_FOUND, ID_TAKEN, STALE_VERSION, WRONG_STATE */
export async function putKit(ctx: Context, node: Node, id: string, input: BodyOf<typeof contract.putKit>): Promise<Kit> {
  const { version, ...content } = input
  const contentHash = hashOf(content)
  const before = await ctx.find(sql<{
    organisationId: string
    version: number
    contentHash: Buffer
    withdrawn: boolean
    fileIds: string[]
  }>`
    select organisation_id, version, content_hash, withdrawn_at is not null as withdrawn, file_ids
    from plans.kit where county = ${node.county} and id = ${id} for update`)
  if (checkIdempotency(before, { organisationId: node.id }, { contentHash }, version) !== undefined) return getOwnKit(ctx, node, id)
  if (before?.withdrawn === true) {
    throw domainError('WRONG_STATE', '该主题党日方案已撤回，请重新发布。', 'This plan was withdrawn. Publish a new one.')
  }
  await assertOwnsFiles(ctx, input.fileIds, before?.fileIds ?? [])
  await ctx.query(save('plans.kit', before, { county: node.county, id }, { ...content, contentHash }, { organisationId: node.id }))
  await holdFiles(ctx, 'plans.kit', id, input.fileIds)
  ctx.happened('plans.kit.published', node, id)
  return getOwnKit(ctx, node, id)
}

/**
 * Withdraws a kit so that it is no longer offered. Idempotent.
 * @throws DomainError NOT_FOUND, STALE_VERSION
 */
export async function withdrawKit(ctx: Context, node: Node, id: string, version: number): Promise<Kit> {
  const kit = await getOwnKit(ctx, node, id)
  if (kit.withdrawnAt !== null) return kit
  if (kit.version !== version) throw new DomainError('STALE_VERSION')
  await ctx.query(sql`update plans.kit set withdrawn_at = ${ctx.now}, version = version + 1 where county = ${node.county} and id = ${id}`)
  ctx.happened('plans.kit.withdrawn', node, id)
  return getOwnKit(ctx, node, id)
}

/**
 * Checks that the file belongs to a kit that this organisation can access.
 * @throws DomainError NOT_FOUND
 */
export async function assertKitFileAccess(ctx: Context, node: Node, kitId: string, fileId: string): Promise<void> {
  const publishers = await publishersFor(ctx, node)
  await ctx.get(sql`
    select id from plans.kit where county = any(${[...new Set(publishers.map(({ county }) => county))]}::text[]) and id = ${kitId}
      and organisation_id = any(${publishers.map(({ id }) => id)}::uuid[]) and ${fileId}::uuid = any(file_ids)
      and (withdrawn_at is null or organisation_id = ${node.id})`)
}
