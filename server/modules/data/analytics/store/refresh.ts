/** The jobs that keep the Parquet files up to date. */
import { randomUUID } from 'node:crypto'
import { readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { type Context, isStorageUnavailable, type Job, keepKeys, type RunInTransaction, type Services, sql } from '#platform'
import { markForRebuild } from './changes.ts'
import { type Dataset, listDatasets } from './datasets.ts'
import { cacheFactFiles, discardFactFiles, factKeys, factsFolder, trimCache, uploadFactFile } from './factFiles.ts'
import { activateDatasets, refreshJobName } from './partitions.ts'
import { type PartitionChange, writePartition } from './writePartition.ts'

/** After this long a run commits what it has, so that a rebuild does not hold back recent changes. */
const runMilliseconds = 20_000
/** Days between full rebuilds of a file. A rebuild also picks up changes that emitted no event. */
const rebuildDays = 7
const hourMilliseconds = 3_600_000

interface Pending extends PartitionChange {
  dataset: Dataset
  /** Of the partition; null if it was never built. */
  version: string | null
  /** The rows of `analytics.stale` that this refresh settles. */
  markIds: string[]
  /** A user's change is waiting, and not only a rebuild. */
  isUrgent: boolean
}

/** @param counties those in which the dataset has nodes */
async function listPending(ctx: Context, dataset: Dataset, counties: readonly string[]): Promise<Pending[]> {
  const rows = await ctx.query(sql<Omit<Pending, 'dataset' | 'nodes'> & { nodes: [id: string | null, since: string | null][] | null }>`
    select c.county, p.file, p.version, coalesce(s.mark_ids, '{}') as mark_ids, s.nodes, coalesce(s.is_urgent, false) as is_urgent
    from (select unnest(${counties}::text[]) as county union select county from analytics.partition where dataset = ${dataset.key}
      union select county from analytics.stale where dataset = ${dataset.key}) c
    left join analytics.partition p on p.dataset = ${dataset.key} and p.county = c.county
    left join (
      select county, array_agg(id::text) as mark_ids, json_agg(json_build_array(node_id, since) order by since desc) as nodes, bool_or(changed_at is not null) as is_urgent
      from analytics.stale where dataset = ${dataset.key} group by county) s on s.county = c.county
    where p.county is null or s.county is not null order by c.county`)
  return rows.map(({ nodes, ...row }) => {
    const isWhole = row.version === null || nodes === null || nodes.some(([id]) => id === null)
    // A node's earliest day comes last, so it is the one that the map keeps.
    return { ...row, dataset, nodes: isWhole ? undefined : new Map(nodes as [string, string][]) }
  })
}

/** Makes a new file current, unless another run has changed the partition since it was read. @returns the file that is no longer needed */
async function commitPartition(ctx: Context, pending: Pending, file: string | null): Promise<string | null> {
  const { dataset, county, version, markIds, nodes } = pending
  const saved = await ctx.find(
    version === null
      ? sql`insert into analytics.partition select key, ${county}, ${file}, ${ctx.now}, ${randomUUID()} from analytics.dataset where key = ${dataset.key}
          on conflict do nothing returning 1`
      : sql`update analytics.partition set file = ${file}, version = ${randomUUID()}, built_at = ${nodes === undefined ? ctx.now : sql`built_at`}
          where dataset = ${dataset.key} and county = ${county} and version = ${version} returning 1`,
  )
  if (saved === undefined) return file
  await ctx.query(sql`delete from analytics.stale where id = any(${markIds}::bigint[])`)
  return pending.file
}

/** Lists the work of all datasets in use, changes before rebuilds. */
async function listWork(ctx: Context, services: Services): Promise<{ active: Dataset[]; work: Pending[] }> {
  const keys = (await ctx.query(sql<{ key: string }>`select key from analytics.dataset`)).map(({ key }) => key)
  const active = listDatasets().filter(({ key }) => keys.includes(key))
  await activateDatasets(ctx, services, active)
  const work: Pending[] = []
  // Most datasets have the same nodes, and this runs every minute.
  for (const [nodes, datasets] of Map.groupBy(active, (dataset) => dataset.nodes)) {
    const { counties } = await ctx.get(sql<{ counties: string[] }>`select array(select distinct county from (${nodes}) n) as counties`)
    for (const dataset of datasets) work.push(...(await listPending(ctx, dataset, counties)))
  }
  const rank = ({ isUrgent, version }: Pending) => (isUrgent ? 0 : version === null ? 1 : 2)
  return { active, work: work.toSorted((a, b) => rank(a) - rank(b)) }
}

/** All files of a run become current together, so that a member who moves between two counties is not counted in both. */
async function refresh(within: RunInTransaction, services: Services): Promise<void | 'again'> {
  const { dataDir, log } = services
  const folder = factsFolder(dataDir)
  const { active, work } = await within((ctx) => listWork(ctx, services))
  if (active.length === 0) return undefined
  const deadline = performance.now() + runMilliseconds
  const written = new Map<Pending, string | null>()
  let failures = 0
  let previous: Pending | undefined
  for (const pending of work) {
    // A first build is committed as soon as it is complete, because a user is waiting for it.
    const isNextBuild = previous?.version === null && previous.dataset !== pending.dataset
    if (written.size > 0 && (isNextBuild || performance.now() > deadline)) break
    previous = pending
    try {
      if (pending.nodes !== undefined && pending.file !== null) await cacheFactFiles(services, [join(folder, pending.file)])
      const file = await writePartition(services, folder, pending.dataset, pending)
      await uploadFactFile(services, file)
      written.set(pending, file)
    } catch (error) {
      if (isStorageUnavailable(error)) throw error
      // One county must not hold back the others. Its file may be damaged, so the next run reads it in full.
      failures += 1
      log.error({ job: refreshJobName, dataset: pending.dataset.key, county: pending.county, error }, 'cannot refresh facts')
      if (pending.nodes !== undefined)
        await within((ctx) => ctx.query(sql`update analytics.stale set node_id = null where id = any(${pending.markIds}::bigint[])`))
    }
  }
  const unused = await within(async (ctx) => {
    const files: (string | null)[] = []
    for (const [pending, file] of written) files.push(await commitPartition(ctx, pending, file))
    await keepKeys(ctx, factKeys(services, [...written.values()]))
    await discardFactFiles(ctx, services, files)
    for (const { key, nodes } of active)
      await ctx.query(sql`
        update analytics.dataset set is_ready = true where key = ${key} and not is_ready
          and not exists (select county from (${nodes}) n except select county from analytics.partition where dataset = ${key})`)
    return files
  })
  for (const file of unused) if (file !== null) await rm(join(folder, file), { force: true })
  await services.files.removeDiscarded(factKeys(services, unused))
  if (services.files.bucket !== undefined && written.size > 0) await trimCache(folder)
  const rest = work.slice(written.size + failures)
  if (rest.length === 0) return undefined
  // The queue rests between batches, which suits only routine rebuilds.
  return rest.some(({ isUrgent, version }) => isUrgent || version === null) && failures === 0 ? refresh(within, services) : 'again'
}

/**
 * Deletes the local files that a crash or a restore has left behind. Newer ones may belong to a running refresh. The folder has about one
 * file per dataset and county, however old the installation is.
 */
async function deleteUnusedFiles(within: RunInTransaction, folder: string): Promise<void> {
  const used = new Set(
    (await within((ctx) => ctx.query(sql<{ file: string }>`select file from analytics.partition`))).map(({ file }) => file),
  )
  for (const name of await readdir(folder).catch(() => [])) {
    const modified = used.has(name) ? undefined : (await stat(join(folder, name)).catch(() => undefined))?.mtimeMs
    if (modified !== undefined && modified < Date.now() - hourMilliseconds) await rm(join(folder, name), { force: true })
  }
}

/** Runs of one process take turns. Side by side, each would build the same files, and all but one would be discarded. */
function createRefreshJob(services: Services): Job {
  let previous: Promise<unknown> = Promise.resolve()
  return {
    name: refreshJobName,
    cron: '* * * * *',
    steps(within) {
      const run = previous.then(() => refresh(within, services))
      previous = run.catch(() => {})
      return run
    },
  }
}

export const jobs = (services: Services): Job[] => [
  createRefreshJob(services),
  {
    name: 'analytics.scheduleRebuilds',
    // 02:40 in Asia/Shanghai.
    cron: '40 18 * * *',
    async steps(within) {
      await within((ctx) => markForRebuild(ctx, new Date(ctx.now.getTime() - (rebuildDays * 24 - 12) * hourMilliseconds)))
      await deleteUnusedFiles(within, factsFolder(services.dataDir))
    },
  },
]
