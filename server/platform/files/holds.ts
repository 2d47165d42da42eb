/** Records hold the uploads that they need, in their own transaction. `deleteFiles` is the only way to delete a file, and spares held ones. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { isBackfillPendingSql } from '../events/backfills.ts'
import { fileSubfolders, storedFileKey } from './layout.ts'
import { anonymousOwner, systemOwner } from './owners.ts'
import { discardKeys } from './pendingKeys.ts'

/** Days that an upload is kept while nothing holds it. Longer than any queue may wait: a station's parcel takes up to 30. */
export const unheldDays = 45

/** The backfill that gives older records their holds. Until it has finished, a file without a hold may still be needed. */
export const fileHoldsBackfill = 'platform.fileHolds'

/** SQL: the `sweep_after` of a file that is unheld from now on. */
export const sweepAfterSql = sql<string>`platform.now() + make_interval(days => ${unheldDays})`

/** SQL: does a record hold file `f`? */
export const isHeldSql = sql<boolean>`exists (select from platform.file_hold h where h.file_id = f.id)`

const idPattern = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g

/** Finds every UUID in a JSON value or text. */
export const findIds = (content: unknown): string[] => [
  ...new Set(
    JSON.stringify(content ?? null)
      .toLowerCase()
      .match(idPattern),
  ),
]

/** A record with the ids that it contains. Ids that are no uploads are ignored. */
export interface RecordFiles {
  recordId: string
  fileIds: readonly string[]
}

/** Adds holds, and keeps those that the records already have. Idempotent. @param holder the records' table */
export async function addFileHolds(ctx: Context, holder: string, records: readonly RecordFiles[]): Promise<void> {
  const pairs = records.flatMap(({ recordId, fileIds }) => fileIds.map((fileId) => ({ recordId, fileId })))
  if (pairs.length === 0) return
  const fileIds = pairs.map(({ fileId }) => fileId)
  // The lock makes `deleteFiles` wait until these holds are visible.
  await ctx.query(sql`
    with locked as (
      select id from platform.file where id = any(${fileIds}::uuid[]) and account_id <> ${systemOwner} order by id for no key update),
    kept as (update platform.file set sweep_after = null where id in (table locked) and sweep_after is not null)
    insert into platform.file_hold (file_id, holder, record_id)
    select file_id, ${holder}, record_id from unnest(${fileIds}::uuid[], ${pairs.map(({ recordId }) => recordId)}::uuid[]) pair (file_id, record_id)
    where file_id in (table locked) on conflict do nothing`)
}

/** Removes holds. The sweep deletes each file later, unless it is held by then. @param condition on `platform.file_hold` @returns the files */
export async function releaseFiles(ctx: Context, condition: RawBuilder<unknown>): Promise<string[]> {
  const released = await ctx.query(sql<{ id: string }>`
    with released as (delete from platform.file_hold where ${condition} returning file_id)
    update platform.file set sweep_after = ${sweepAfterSql} where id in (table released) returning id`)
  return released.map(({ id }) => id)
}

/**
 * Makes a record hold exactly the uploads whose ids occur in `content`. Call it whenever the record is saved.
 * @param holder the record's table, which declares `files`
 * @param content any JSON value; null for a deleted record
 * @returns the files that the record no longer holds
 */
export async function holdFiles(ctx: Context, holder: string, recordId: string, content: unknown): Promise<string[]> {
  const fileIds = findIds(content)
  const [released] = await Promise.all([
    releaseFiles(ctx, sql`record_id = ${recordId} and holder = ${holder} and file_id <> all(${fileIds}::uuid[])`),
    addFileHolds(ctx, holder, [{ recordId, fileIds }]),
  ])
  return released
}

/**
 * For an erasure: removes the records' holds, and at once deletes those of their files that nothing else holds.
 * @param records each with all its files, because an older record may have no holds yet
 */
export async function eraseFiles(ctx: Context, holder: string, records: readonly RecordFiles[]): Promise<void> {
  await releaseFiles(ctx, sql`record_id = any(${records.map(({ recordId }) => recordId)}::uuid[]) and holder = ${holder}`)
  const fileIds = records.flatMap((record) => record.fileIds)
  if (fileIds.length > 0) await deleteFiles(ctx, sql`id = any(${fileIds}::uuid[]) and account_id <> ${systemOwner}`)
}

/**
 * Deletes the files that nothing holds; the nightly sweep removes content that no other file shares. While older records still lack their
 * holds, an upload is only marked, and the sweep deletes it afterwards.
 * @param condition SQL condition on `platform.file`
 */
export async function deleteFiles(ctx: Context, condition: RawBuilder<unknown>): Promise<void> {
  const locked = await ctx.query(sql<{ id: string }>`select id from platform.file where ${condition} order by id for update`)
  if (locked.length === 0) return
  const isUnheld = sql`id = any(${locked.map(({ id }) => id)}::uuid[]) and not ${isHeldSql}`
  const mustWait = sql`(account_id not in (${systemOwner}, ${anonymousOwner}) and ${isBackfillPendingSql(fileHoldsBackfill)})`
  const deleted = await ctx.query(sql<{ sha256: Buffer }>`
    with marked as (update platform.file f set sweep_after = platform.now() where ${isUnheld} and ${mustWait})
    delete from platform.file f where ${isUnheld} and not ${mustWait} returning sha256`)
  const unused = await ctx.query(sql<{ sha256: string }>`
    delete from platform.blob b where b.sha256 = any(${deleted.map(({ sha256 }) => sha256)}::bytea[])
      and not exists (select from platform.file f where f.sha256 = b.sha256) returning encode(sha256, 'hex') as sha256`)
  await discardKeys(
    ctx,
    unused.flatMap(({ sha256 }) => fileSubfolders.map((subfolder) => storedFileKey(sha256, subfolder))),
  )
}

const sweepBatchSize = 500

/** Deletes one batch of the uploads that nothing has held for `unheldDays`. @returns whether more may be due */
export async function sweepUnheldFiles(ctx: Context): Promise<boolean> {
  const due = await ctx.query(sql<{ id: string }>`
    update platform.file set sweep_after = null where id in (
      select id from platform.file where sweep_after <= platform.now() and not ${isBackfillPendingSql(fileHoldsBackfill)}
      limit ${sweepBatchSize} for update)
    returning id`)
  await deleteFiles(ctx, sql`id = any(${due.map(({ id }) => id)}::uuid[])`)
  return due.length === sweepBatchSize
}
