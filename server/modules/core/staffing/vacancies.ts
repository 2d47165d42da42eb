/** Stores the missing posts of open records, and keeps them current when posts change. */
import { addJob, type Context, defineHook, forEachItem, type Job, type Node, type RawBuilder, type Services, sql } from '#platform'
import { listShortages, type RequiredStep, type Shortage } from './shortages.ts'

export interface RecordKey {
  county: string
  id: string
}

/** A kind of record whose steps need people. */
export interface StaffedWorkflow {
  source: string
  /**
   * SQL: `county` and `id` of the open records that may have lost or gained their person.
   * @param changed the place whose posts have just changed; absent in the periodic check
   */
  selectAffected(changed?: Pick<Node, 'id' | 'path'>): RawBuilder<unknown>
  /** Passes the record to the people who can act now, and calls `putVacancies`. The record may be closed or deleted. */
  recheck(ctx: Context, services: Services, key: RecordKey): Promise<unknown>
}

/** Workflows by their `source`. */
export const staffedWorkflowsHook = defineHook<StaffedWorkflow>('staffing.workflows')

/** Removes a record's vacancies, which ends their tasks. */
export const clearVacancies = (ctx: Context, source: string, id: string): Promise<unknown> =>
  ctx.query(sql`delete from staffing.vacancy where source = ${source} and record_id = ${id}`)

/**
 * Replaces a record's vacancies.
 * @param steps its remaining steps; none if it is closed
 */
export async function putVacancies(
  ctx: Context,
  source: string,
  { county, id }: RecordKey,
  steps: readonly RequiredStep[],
): Promise<Shortage[]> {
  const [[earlier], shortages] = await Promise.all([
    ctx.query(sql<{ since: string }>`delete from staffing.vacancy where source = ${source} and record_id = ${id} returning since`),
    listShortages(ctx, steps),
  ])
  for (const { place, role, missing } of shortages)
    await ctx.query(sql`
      insert into staffing.vacancy (source, record_id, county, place_id, place_path, role, missing, steps, since)
      values (${source}, ${id}, ${county}, ${place.id}, ${place.path}, ${role}, ${missing}, ${JSON.stringify(steps)}::jsonb,
        coalesce(${earlier?.since ?? null}::date, platform.today())) on conflict do nothing`)
  return shortages
}

/** Lists the posts that a record with stored vacancies still lacks. For any other record, this is one primary key lookup. */
export async function listOpenVacancies(ctx: Context, source: string, id: string): Promise<Shortage[]> {
  const row = await ctx.find(
    sql<{ steps: RequiredStep[] }>`select steps from staffing.vacancy where source = ${source} and record_id = ${id} limit 1`,
  )
  return listShortages(ctx, row?.steps ?? [])
}

const jobName = 'staffing.recheck'

/** Queues a check of the work at a place whose posts have changed. */
export const requestStaffingCheck = (ctx: Context, { id, path }: Pick<Node, 'id' | 'path'>): Promise<void> =>
  addJob(ctx, jobName, { changed: { id, path } }, { key: `${jobName} ${id}` })

/** Records per workflow and run. A larger backlog is sampled at random, so that records that stay unstaffed do not starve the others. */
const maxRecords = 300

/** Also runs every five minutes, because posts begin and end by date and with memberships too. */
export const recheckJob = (services: Services): Job => ({
  name: jobName,
  cron: '*/5 * * * *',
  async steps(within, payload) {
    const { changed } = payload as { changed?: Pick<Node, 'id' | 'path'> }
    for (const workflow of await within(async (ctx) => ctx.hooks.all(staffedWorkflowsHook))) {
      const keys = await within((ctx) =>
        ctx.query(sql<RecordKey>`
          select county, id from (
            select county, record_id as id from staffing.vacancy where source = ${workflow.source} and starts_with(place_path, ${changed?.path ?? ''})
            union ${workflow.selectAffected(changed)}) records order by random() limit ${maxRecords}`),
      )
      await forEachItem(within, keys, (key) => within((ctx) => workflow.recheck(ctx, services, key)))
    }
  },
})
