/** Records deaths, finds the person as member, resident and account, and applies the declared references. */
import {
  addJob,
  type Context,
  type Death,
  defineSingleHook,
  endRecordsOfDeceased,
  type Job,
  type RawBuilder,
  sql,
  forEachItem,
} from '#platform'
import { putFollowUps, refreshFollowUpsAt } from './followUps.ts'

/** Finds the member records that have an identity number. */
export const memberIdsHook = defineSingleHook<(ctx: Context, identityHash: Buffer) => Promise<string[]>>('persons.memberIds')

/**
 * Records deaths, and queues their consequences. A death that is already recorded stays as it is.
 * @param select SQL with the columns `id` (the record that states the death), `identity_sealed`, `identity_hash` and `recorded_on`
 */
export async function recordDeaths(ctx: Context, select: RawBuilder<unknown>): Promise<void> {
  const added = await ctx.query(sql<{ id: string }>`
    insert into persons.death (id, identity_sealed, identity_hash, recorded_on)
    select id, identity_sealed, identity_hash, recorded_on from (${select}) stated on conflict do nothing returning id`)
  for (const { id } of added) await addJob(ctx, 'persons.applyDeath', { id }, { behind: added.length - 1 })
}

/**
 * Withdraws deaths whose records were wrong. Warnings and tasks end, and accounts get messages again. What has ended stays ended.
 * @param condition SQL condition on the death `d`
 */
export async function withdrawDeaths(ctx: Context, condition: RawBuilder<unknown>): Promise<void> {
  // Waits for a job that is applying the death, so that the next statement sees what it has marked.
  const deaths = await ctx.query(sql<{ id: string }>`select id from persons.death d where ${condition} for update`)
  if (deaths.length === 0) return
  const isWithdrawn = sql`death_id = any(${deaths.map(({ id }) => id)}::uuid[])`
  await ctx.query(sql`
    update platform.account a set is_deceased = exists (select from persons.deceased where id = a.id and not ${isWithdrawn})
    where id in (select id from persons.deceased where ${isWithdrawn})`)
  await ctx.query(sql`delete from persons.death where id = any(${deaths.map(({ id }) => id)}::uuid[])`)
}

/**
 * SQL: the ids of the records that state the death of one of these people.
 * @param people SQL arrays of the hashes of identity numbers, and of the ids of members, person records or accounts
 */
export const selectDeathIds = ({ hashes, ids }: Record<'hashes' | 'ids', RawBuilder<unknown>>): RawBuilder<{ id: string }> => sql`
  select id from persons.death where identity_hash = any(${hashes}) union select death_id from persons.deceased where id = any(${ids})`

/** Lists which of these members, person records and accounts are on record as dead. */
export async function listDeceasedIds(ctx: Context, ids: readonly string[]): Promise<Set<string>> {
  const rows = await ctx.query(sql<{ id: string }>`select id from persons.deceased where id = any(${ids}::uuid[])`)
  return new Set(rows.map(({ id }) => id))
}

/**
 * Locks a death, and stores whom it is about. An account's own person record has a number only if its holder applied in their own name.
 * @returns `hasNewIds`: some of the ids were not stored before
 */
async function lockDeath(ctx: Context, id: string): Promise<(Death & { hasNewIds: boolean }) | undefined> {
  const death = await ctx.find(
    sql<Omit<Death, 'ids'>>`select id, identity_hash, recorded_on from persons.death where id = ${id} for update`,
  )
  if (death === undefined) return undefined
  const memberIds = (await ctx.hooks.find(memberIdsHook)?.(ctx, death.identityHash)) ?? []
  const found = await ctx.query(sql<{ id: string; isNew: boolean }>`
    with person as (
      select id from persons.person where identity_hash = ${death.identityHash} and proven_on is not null
      union all select id from persons.person where identity_hash = ${death.identityHash} and proven_on is null),
    account as (select id, person_id from platform.account where subject_id = any(${memberIds}::uuid[]) or person_id = any(array(table person))),
    found as (
      select unnest(${memberIds}::uuid[]) as id union table person
      union select id from account union select person_id from account where person_id is not null),
    stored as (insert into persons.deceased (id, death_id) select id, ${id} from found on conflict do nothing returning id)
    select id, id in (table stored) as is_new from found`)
  return { ...death, ids: found.map((row) => row.id), hasNewIds: found.some(({ isNew }) => isNew) }
}

/** Applies one death in one transaction. */
export const applyDeathJob: Job = {
  name: 'persons.applyDeath',
  async work(ctx, payload) {
    const id = String(payload['id'])
    const death = await lockDeath(ctx, id)
    if (death === undefined) return
    await endRecordsOfDeceased(ctx, death)
    await putFollowUps(ctx, id, death)
    // The dead person may have been the last one who could handle their office's tasks.
    const offices = await ctx.query(
      sql<{ id: string }>`select distinct node_id as id from platform.post where account_id = any(${death.ids}::uuid[])`,
    )
    for (const office of offices) await refreshFollowUpsAt(ctx, office.id)
  },
}

/** A record that is entered this many days after a death, such as an imported member, is still found by its identity number. */
const lateRecordDays = 90

/** Gives the tasks to the offices that handle their records now, and drops those that are done: for one office, and each night for all. */
export const refreshFollowUpsJob: Job = {
  name: 'persons.refreshFollowUps',
  cron: '50 16 * * *',
  slow: true,
  async steps(within, { nodeId }) {
    const deaths = await within((ctx) =>
      ctx.query(sql<{ id: string }>`select distinct death_id as id from persons.follow_up
        ${nodeId === undefined ? sql`union select id from persons.death where recorded_on >= platform.today() - ${lateRecordDays}::int` : sql`where node_id = ${nodeId}`}`),
    )
    await forEachItem(within, deaths, ({ id }) =>
      within(async (ctx) => {
        const death = await lockDeath(ctx, id)
        if (death?.hasNewIds === true) await endRecordsOfDeceased(ctx, death)
        if (death !== undefined) await putFollowUps(ctx, id, death)
      }),
    )
  },
}
