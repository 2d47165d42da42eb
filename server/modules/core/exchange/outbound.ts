/** Exports packages. One person creates a package and another reviews and approves it. Its file can then be written any number of times. */
import { randomInt } from 'node:crypto'
import { addJob, domainError, type Context, DomainError, insert, type Node, type Services, sql } from '#platform'
import type { PurgedSummary } from './retention.ts'
import { sha256Hex, type PackagePayload, packageFileName, encodePackage } from './envelope.ts'
import { findLink, isCallersAccount, lockLink, makeReceipt, recordFindings, getPeerCard } from './pairing.ts'
import { type Item, type PackageHeader, nextHeader, mayLeaveZone } from './protocol.ts'
import { isBulk, formatItem, sizeLimitBytes, streamLabel } from './streams.ts'

/** The maximum items per package. The intranet's limit is low, because the approver must read every item. */
const maxItems = { extranet: 2000, intranet: 200 }
const sampleCount = 5

/** Crockford's base 32, which has no I, L, O or U. */
const newReceiptCode = () => Array.from({ length: 8 }, () => '0123456789ABCDEFGHJKMNPQRSTVWXYZ'.charAt(randomInt(32))).join('')

type ItemKey = Pick<Item, 'stream' | 'key'>

/** SQL: true if the row is one of these items. */
export const isAmongItems = (items: readonly ItemKey[]) =>
  sql`(stream, key) in (select * from unnest(${items.map(({ stream }) => stream)}::text[], ${items.map(({ key }) => key)}::text[]))`

/** SQL: true if this row of `exchange.outgoing` is queued for the next package. */
export const isQueued = sql`package_id is null and kept_by is null`

export const listSentPackages = (ctx: Context) =>
  ctx.query(sql<PackageHeader & { code: string; hasLeft: boolean }>`
    select number, stamp, previous, code, has_left from exchange.package where approved_by_name is not null order by number`)

const getPackage = (ctx: Context, id: string) =>
  ctx.get(sql<PackageHeader & { letterSealed: Buffer; emptied: PurgedSummary | null; isApproved: boolean }>`
    select number, stamp, previous, letter_sealed, emptied, approved_by_name is not null as is_approved from exchange.package where id = ${id}`)

async function packQueuedItems(ctx: Context, { zone, secrets }: Services, node: Node, id: string): Promise<void> {
  const link = await lockLink(ctx)
  getPeerCard(link)
  if ((await ctx.find(sql`select from exchange.package where id = ${id}`)) !== undefined) return
  // Sum the sizes before fetching any value. Lock the rows, so that a concurrent update is queued again and not marked as packed.
  const rows = await ctx.query(sql<ItemKey & { valueSealed: Buffer }>`
    with first as (
      select stream, key, turn, octet_length(value_sealed) as size from exchange.outgoing where ${isQueued}
      order by ${isBulk}, turn limit ${maxItems[zone]} for update),
    summed as (select stream, key, sum(size) over (order by ${isBulk}, turn) - size as before from first)
    select stream, key, o.value_sealed from summed s join exchange.outgoing o using (stream, key) where s.before < ${sizeLimitBytes} order by s.before
    for update of o`)
  if (rows.length === 0) throw domainError('NOTHING_WAITS', '暂无待导出数据。', 'There is nothing to export.')
  const all = rows.map(({ stream, key, valueSealed }): Item => ({ stream, key, value: JSON.parse(secrets.open(valueSealed)) }))
  const { true: items = [], false: dropped = [] } = Object.groupBy(all, (item) => `${mayLeaveZone(zone, item)}`)
  if (dropped.length > 0) {
    await ctx.query(sql`delete from exchange.outgoing where ${isAmongItems(dropped)}`)
    await recordFindings(ctx, [{ code: 'NOT_RELEASED', numbers: [dropped.length] }])
  }
  if (items.length === 0) return
  const payload: PackagePayload = { code: newReceiptCode(), receipt: await makeReceipt(ctx, link), items }
  const last = await ctx.find(sql<PackageHeader>`select number, stamp, previous from exchange.package order by number desc limit 1`)
  await ctx.query(
    insert('exchange.package', {
      id,
      ...nextHeader(last, payload.receipt.stamp),
      code: payload.code,
      count: items.length,
      letterSealed: secrets.seal(JSON.stringify(payload)),
      madeAt: ctx.now,
      madeBy: ctx.account.id,
      madeByName: ctx.account.name,
    }),
  )
  await ctx.query(sql`update exchange.outgoing set package_id = ${id} where ${isAmongItems(items)}`)
  ctx.happened('exchange.package.made', node, id, { rows: items.length })
}

export async function createPackage(ctx: Context, services: Services, node: Node, id: string): Promise<{ more: boolean }> {
  await packQueuedItems(ctx, services, node, id)
  return ctx.get(sql<{ more: boolean }>`select exists (select from exchange.outgoing where ${isQueued}) as more`)
}

export async function summarisePackage(ctx: Context, { zone, secrets }: Services, node: Node, id: string) {
  const { letterSealed, emptied } = await getPackage(ctx, id)
  if (emptied !== null)
    return {
      digest: emptied.digest,
      parts: emptied.parts.map(({ stream, count }) => ({ words: streamLabel(ctx, stream), count, items: [] })),
    }
  const text = secrets.open(letterSealed)
  const showsAll = zone === 'intranet'
  const parts = [...Map.groupBy((JSON.parse(text) as PackagePayload).items, ({ stream }) => stream)].map(([stream, items]) => ({
    words: streamLabel(ctx, stream),
    count: items.length,
    items: items.slice(0, showsAll ? undefined : sampleCount).map(({ key, value }) => ({
      stream,
      key,
      line: formatItem(ctx, stream, value),
      whole: showsAll && value !== null ? JSON.stringify(value) : null,
    })),
  }))
  ctx.audit({ operation: 'exchange.getSummary', county: node.county, subjectId: id, rows: parts.flatMap(({ items }) => items).length })
  return { digest: sha256Hex(text), parts }
}

export async function approvePackage(ctx: Context, { zone, secrets }: Services, node: Node, id: string, digest: string): Promise<void> {
  await lockLink(ctx)
  const { number, letterSealed, isApproved } = await getPackage(ctx, id)
  if (sha256Hex(secrets.open(letterSealed)) !== digest) throw new DomainError('STALE_VERSION')
  if (isApproved) return
  if ((await ctx.find(sql`select from exchange.package p where p.id = ${id} and ${isCallersAccount(ctx, sql`p.made_by`)}`)) !== undefined)
    throw domainError(
      'SAME_PERSON',
      '制作人不能审批本人的交换包，须由其他人员办理。',
      'You created this package, so another person must approve it.',
    )
  if ((await ctx.find(sql`select from exchange.package where number < ${number} and approved_by_name is null`)) !== undefined)
    throw domainError('EARLIER_FIRST', '前序交换包尚未审批，请按编号顺序审批。', 'Approve earlier packages first.')
  const superseded = sql`select from exchange.package p where id = ${id} and p.count > (select count(*) from exchange.outgoing where package_id = p.id)`
  if (zone === 'intranet' && (await ctx.find(superseded)) !== undefined)
    throw domainError(
      'STALE_VERSION',
      '部分数据在打包后已更正或撤回，请退回后重新打包。',
      'Some items were corrected or withdrawn after packing. Return the package and create a new one.',
    )
  await ctx.query(sql`update exchange.package set approved_by_name = ${ctx.account.name} where id = ${id}`)
  await ctx.query(sql`delete from exchange.outgoing where package_id = ${id}`)
  await addJob(ctx, 'exchange.watchFolders', {}, { key: 'exchange.watchFolders' })
  ctx.happened('exchange.package.approved', node, id)
}

/** Discards an unapproved package and all later ones. Their items are queued again, except those in `keptBack`, which are withheld. */
export async function discardPackage(ctx: Context, node: Node, id: string, keptBack: readonly ItemKey[]): Promise<void> {
  await lockLink(ctx)
  const stored = await ctx.find(sql<{ number: number; by: string | null }>`
    select number, approved_by_name as by from exchange.package where id = ${id}`)
  if (stored === undefined) return
  if (stored.by !== null) throw domainError('WRONG_STATE', '已批准的交换包不可退回。', 'An approved package cannot be returned.')
  const { length: rows } = await ctx.query(
    sql`update exchange.outgoing set kept_by = ${ctx.account.name} where package_id = ${id} and ${isAmongItems(keptBack)} returning key`,
  )
  await ctx.query(sql`
    with gone as (delete from exchange.package where number >= ${stored.number} returning id)
    update exchange.outgoing set package_id = null where package_id in (select id from gone)`)
  ctx.happened('exchange.package.unpacked', node, id, { rows })
}

/** Queues a withheld item again. It still needs one person to pack it and another to approve it. */
export async function requeueItem(ctx: Context, node: Node, item: ItemKey): Promise<void> {
  if (await ctx.find(sql`update exchange.outgoing set kept_by = null where kept_by is not null and ${isAmongItems([item])} returning key`))
    ctx.happened('exchange.item.restored', node, node.id)
}

export interface PackageFile {
  name: string
  bytes: Buffer
}

/** Builds an approved package's file. It is encrypted on each call, with the current keys. */
export async function writePackage(ctx: Context, { zone, secrets }: Services, id: string): Promise<PackageFile> {
  const stored = await getPackage(ctx, id)
  if (!stored.isApproved) throw domainError('NOT_APPROVED', '交换包尚未批准，无法导出。', 'The package must be approved before export.')
  const payload = JSON.parse(secrets.open(stored.letterSealed)) as PackagePayload
  if (!payload.items.every((item) => mayLeaveZone(zone, item)))
    throw domainError(
      'NOT_RELEASED',
      '交换包含有已禁止导出的数据，请报告安全管理员。',
      'The package contains data no longer cleared for export. Report it to the security administrator.',
    )
  const bytes = await encodePackage(zone, secrets, getPeerCard(await findLink(ctx)), stored, payload)
  await ctx.query(sql`update exchange.package set has_left = true where id = ${id}`)
  return { name: packageFileName(zone, stored), bytes }
}

/** Builds a receipt file. It contains only timestamps and one count, so it needs no approval. */
export async function writeReceipt(ctx: Context, { zone, secrets }: Services): Promise<PackageFile> {
  const link = await lockLink(ctx)
  const receipt = await makeReceipt(ctx, link)
  const mark = { number: 0, stamp: receipt.stamp, previous: 0 }
  return {
    name: packageFileName(zone, mark),
    bytes: await encodePackage(zone, secrets, getPeerCard(link), mark, { code: '', receipt, items: [] }),
  }
}
