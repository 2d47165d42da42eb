/**
 * Consistency checks after the kill test: every acknowledged write is stored once, and no write is partial. Each check counts violations.
 */
import { findDrift } from '#modules/portal/overview'
import {
  catchUp,
  type Context,
  createHookRegistry,
  uploadAudit,
  openPool,
  type Pool,
  type Projection,
  rebuildProjection,
  sql,
  transact,
  verifyAudit,
  withHooks,
  type Witness,
} from '#platform'
import { modules } from '../server/modules.ts'
import type { Journal } from './journal.ts'

export interface ConsistencyResult {
  question: string
  looked: number
  wrong: number
}

export async function checkConsistency(
  url: string,
  journal: Journal,
  projections: readonly Projection[],
  witness: Witness,
): Promise<ConsistencyResult[]> {
  const pool = withHooks(openPool(url, 'owner', 4, 600_000), createHookRegistry(modules))
  try {
    await catchUp(pool, projections)
    const read = <T>(work: (ctx: Context) => Promise<T>) => transact(pool, work, { reads: true })
    return [
      { question: 'unexpected error responses', looked: journal.acknowledged, wrong: journal.wrong.length },
      ...(await read((ctx) => checkSignIns(ctx, journal))),
      ...(await read((ctx) => checkMembers(ctx, journal))),
      ...(await read((ctx) => checkGatherings(ctx, journal))),
      await read(checkEventsAudited),
      await read(checkRollups),
      await checkDuties(pool, projections),
      await checkAudit(pool, witness),
    ]
  } finally {
    await pool.end()
  }
}

const runCheck = (
  ctx: Context,
  question: string,
  query: ReturnType<typeof sql<{ looked: number; wrong: number }>>,
): Promise<ConsistencyResult> => ctx.get(query).then((row) => ({ question, ...row }))

async function checkSignIns(ctx: Context, { signIns: expected }: Journal): Promise<ConsistencyResult[]> {
  const pairs = [...expected].map((pair) => pair.split(' '))
  const acknowledged = sql`(select * from unnest(${pairs.map(([member]) => member)}::uuid[], ${pairs.map(([, gathering]) => gathering)}::uuid[]) as t(member_id, gathering_id))`
  const events = sql`(select subject_id as member_id, (data ->> 'gatheringId')::uuid as gathering_id, count(*) as n from platform.event
    where type = 'meetings.attendance.signedIn' group by 1, 2)`
  return [
    await runCheck(
      ctx,
      'acknowledged sign-ins that are not on record',
      sql`
      select count(*)::int as looked, (count(*) filter (where a.state is distinct from 'PRESENT_ONLINE'))::int as wrong
      from ${acknowledged} t left join meetings.attendance a on a.member_id = t.member_id and a.gathering_id = t.gathering_id`,
    ),
    await runCheck(
      ctx,
      'sign-ins on record without exactly one event',
      sql`
      select count(*)::int as looked, (count(*) filter (where a.member_id is null or e.n is distinct from 1))::int as wrong
      from (select * from meetings.attendance where confirmed_by = 'SELF') a full join ${events} e on e.member_id = a.member_id and e.gathering_id = a.gathering_id`,
    ),
  ]
}

async function checkMembers(ctx: Context, { members: expected }: Journal): Promise<ConsistencyResult[]> {
  const once = (table: string, column: string, more = sql`true`) =>
    sql`(select count(*) from ${sql.table(table)} x where x.${sql.ref(column)} = m.id and ${more}) = 1`
  return [
    await runCheck(
      ctx,
      'acknowledged members that are not on record',
      sql`
      select count(*)::int as looked, (count(*) filter (where m.name is distinct from t.name))::int as wrong
      from unnest(${[...expected.keys()]}::uuid[], ${[...expected.values()]}::text[]) as t(id, name) left join members.member m on m.id = t.id`,
    ),
    await runCheck(
      ctx,
      'members without exactly one affiliation, event and audit row',
      sql`
      select count(*)::int as looked, (count(*) filter (where not (${once('members.affiliation', 'member_id')}
        and ${once('platform.event', 'subject_id', sql`x.type = 'members.member.registered'`)}
        and ${once('platform.audit', 'subject_id', sql`x.operation = 'members.putMember'`)})))::int as wrong
      from members.member m where m.content_hash <> '\\x00'`,
    ),
    await runCheck(
      ctx,
      'branches whose tally is not the number of their members',
      sql`
      select count(*)::int as looked, (count(*) filter (where t.all_members <> (select count(*) from members.member m
        where m.county = t.county and m.organisation_id = t.organisation_id)))::int as wrong from members.tally t`,
    ),
  ]
}

const stateOrder = ['PLANNED', 'IN_PROGRESS', 'DRAFT_MINUTES', 'CONFIRMED']

async function checkGatherings(ctx: Context, { gatherings: expected }: Journal): Promise<ConsistencyResult[]> {
  const steps = sql`(select subject_id, count(*) filter (where type like '%.planned') as planned, count(*) filter (where type like '%.started') as started,
      count(*) filter (where type like '%.recorded') as recorded, count(*) filter (where type like '%.confirmed') as confirmed
    from platform.event where type like 'meetings.gathering.%' group by 1)`
  const stateIndex = sql`array_position(${stateOrder}::text[], g.state)`
  return [
    await runCheck(
      ctx,
      'acknowledged steps of a gathering that are not on record',
      sql`
      select count(*)::int as looked, (count(*) filter (where g.id is null or ${stateIndex} < array_position(${stateOrder}::text[], t.state)))::int as wrong
      from unnest(${[...expected.keys()]}::uuid[], ${[...expected.values()]}::text[]) as t(id, state) left join meetings.gathering g on g.id = t.id`,
    ),
    await runCheck(
      ctx,
      'gatherings without exactly one event per step',
      sql`
      select count(*)::int as looked, (count(*) filter (where (e.planned, e.started, e.recorded, e.confirmed) is distinct from
        (1::bigint, (${stateIndex} >= 2)::int::bigint, (${stateIndex} >= 3)::int::bigint, (${stateIndex} >= 4)::int::bigint)
        or (select count(*) from meetings.segment s where s.gathering_id = g.id) <> 1))::int as wrong
      from meetings.gathering g left join ${steps} e on e.subject_id = g.id where g.mode = 'ONSITE' and g.state <> 'ARCHIVED'`,
    ),
  ]
}

/** A user's write, its event and its audit row share one transaction, so each subject has equal numbers of them. Projections audit nothing. */
const checkEventsAudited = (ctx: Context) =>
  runCheck(
    ctx,
    'subjects with events and audit rows in different numbers',
    sql`
    select count(*)::int as looked, (count(*) filter (where e.n is distinct from a.n))::int as wrong
    from (select subject_id, count(*) as n from platform.event where account_id is not null group by 1) e
    full join (select subject_id, count(*) as n from platform.audit where operation !~ '\\.(get|list)' group by 1) a using (subject_id)`,
  )

async function checkRollups(ctx: Context): Promise<ConsistencyResult> {
  const { looked } = await ctx.get(sql<{ looked: number }>`select count(*)::int as looked from overview.rollup`)
  const drift = await findDrift(ctx)
  return { question: 'rollups that differ from the records', looked, wrong: drift?.length ?? looked }
}

/** Rebuilds the duty projections from the records and compares the result with the state built from events. */
async function checkDuties(pool: Pool, projections: readonly Projection[]): Promise<ConsistencyResult> {
  const dutyRows = sql`select county, organisation_id, rule_id, period, state, required, done, gathering_ids from duties.duty`
  await transact(pool, (ctx) => ctx.query(sql`create table bench.duty_before as ${dutyRows}`))
  for (const projection of projections.filter(({ name }) => name.startsWith('duties.'))) await rebuildProjection(pool, projection)
  return transact(pool, (ctx) =>
    runCheck(
      ctx,
      'duties that differ after a rebuild',
      sql`
      select (select count(*)::int from duties.duty) as looked,
        (select count(*)::int from ((table bench.duty_before except ${dutyRows}) union all (${dutyRows} except table bench.duty_before)) d) as wrong`,
    ),
  )
}

async function checkAudit(pool: Pool, witness: Witness): Promise<ConsistencyResult> {
  await uploadAudit(pool, witness)
  const { checked, findings } = await verifyAudit(pool, witness)
  return { question: 'audit rows that differ from the audit witness', looked: checked, wrong: findings.length }
}
