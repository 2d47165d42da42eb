/** Which Parquet files are current. The database says so, which lets processes share the files and lets a restore notice that they are gone. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { notReadyCode } from '#contract/data/analytics'
import { addJob, type Context, DomainError, projectionStatus, sql } from '#platform'
import { type Dataset, signatureOf } from './datasets.ts'
import { discardFactFiles, type FactLocation, factsFolder } from './factFiles.ts'

export const refreshJobName = 'analytics.refresh'
export const changesProjectionName = 'analytics.changes'

/** File paths by county. */
export type PartitionFiles = Map<string, string>

/**
 * Starts to keep these datasets up to date, and discards files that are lost or have other columns.
 * @returns the keys of the datasets that are not ready
 */
export async function activateDatasets(ctx: Context, location: FactLocation, datasets: readonly Dataset[]): Promise<string[]> {
  const unready: string[] = []
  for (const dataset of datasets) {
    const { key } = dataset
    const outdated = await ctx.query(sql<{ file: string | null }>`
      with deleted as (delete from analytics.dataset where key = ${key} and signature <> ${signatureOf(dataset)} returning key)
      select file from analytics.partition where dataset in (select key from deleted)`)
    await discardFactFiles(
      ctx,
      location,
      outdated.map(({ file }) => file),
    )
    await ctx.query(sql`insert into analytics.dataset (key, signature) values (${key}, ${signatureOf(dataset)}) on conflict do nothing`)
    const files = await ctx.query(sql<{ file: string }>`select file from analytics.partition where dataset = ${key} and file is not null`)
    // A bucket is not asked here. A question that misses a file calls `discardDatasetOf`.
    const isLost = (file: string) => location.files.bucket === undefined && !existsSync(join(factsFolder(location.dataDir), file))
    const lost = files.map(({ file }) => file).filter(isLost)
    // A file that a refresh has just replaced is no longer named here, and so deletes nothing.
    await ctx.query(sql`
      with lost as (delete from analytics.partition where dataset = ${key} and file = any(${lost}::text[]) returning 1)
      update analytics.dataset set is_ready = false where key = ${key} and exists (select from lost)`)
    if ((await ctx.find(sql`select from analytics.dataset where key = ${key} and is_ready`)) === undefined) unready.push(key)
  }
  return unready
}

/**
 * Discards all files of a dataset, if `file` is a current one. A bucket rarely loses one file: they are missing after a restore or the
 * move from disk.
 */
export async function discardDatasetOf(ctx: Context, location: FactLocation, file: string): Promise<void> {
  const discarded = await ctx.query(sql<{ file: string | null }>`
    with unready as (
      update analytics.dataset set is_ready = false where key in (select dataset from analytics.partition where file = ${file}) returning key)
    delete from analytics.partition where dataset in (select key from unready) returning file`)
  await discardFactFiles(
    ctx,
    location,
    discarded.map((row) => row.file),
  )
}

/** Queues the build of datasets that are not ready, and returns the error that tells the user so. It keeps these writes when thrown. */
export async function requestBuild(ctx: Context, location: FactLocation, datasets: readonly Dataset[]): Promise<DomainError> {
  await activateDatasets(ctx, location, datasets)
  await addJob(ctx, refreshJobName, {}, { key: refreshJobName })
  const { built, counties } = await ctx.get(sql<{ built: number; counties: number }>`
    select (select count(*)::int from analytics.partition where dataset = any(${datasets.map(({ key }) => key)}::text[])) as built,
      (${sql.join(
        [...Map.groupBy(datasets, ({ nodes }) => nodes)].map(
          ([nodes, { length }]) => sql`(select count(*)::int * ${length}::int from (select distinct county from (${nodes}) n) c)`,
        ),
        sql` + `,
      )}) as counties`)
  const percent = Math.min(99, Math.floor((100 * built) / Math.max(1, counties)))
  return new DomainError(notReadyCode, {
    sentence: { zh: `正在汇总数据，已完成 ${percent}%，请稍候。`, en: `The figures are being prepared: ${percent}% done. Please wait.` },
    retryAfter: 2,
    keepsWrites: true,
  })
}

/** Lists the current files of a dataset. Returns undefined if it is not ready. */
export async function findPartitionFiles(ctx: Context, dataDir: string, dataset: Dataset): Promise<PartitionFiles | undefined> {
  const rows = await ctx.query(sql<{ county: string; file: string | null }>`
    select p.county, p.file from analytics.dataset d left join analytics.partition p on p.dataset = d.key
    where d.key = ${dataset.key} and d.signature = ${signatureOf(dataset)} and d.is_ready`)
  if (rows.length === 0) return undefined
  return new Map(rows.flatMap(({ county, file }) => (file === null ? [] : [[county, join(factsFolder(dataDir), file)]])))
}

/** Returns, for each ready dataset, the moment before which all changes are in its files. */
export async function readFreshness(ctx: Context): Promise<Map<string, string>> {
  const [{ lag }, rows] = await Promise.all([
    projectionStatus(ctx, changesProjectionName),
    ctx.query(sql<{ key: string; oldest: string | null }>`
      select d.key, (select min(s.changed_at) from analytics.stale s where s.dataset in (d.key, 'places')) as oldest from analytics.dataset d where d.is_ready`),
  ])
  const processedUntil = ctx.now.getTime() - lag * 1000
  return new Map(
    rows.map(({ key, oldest }) => [key, new Date(Math.min(processedUntil, oldest === null ? Infinity : Date.parse(oldest))).toISOString()]),
  )
}
