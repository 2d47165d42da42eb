/** Creates benchmark callers, each with an account, a post and a session, and open gatherings that they can sign in to. */
import { type Context, createSessionToken, openPool, type RawBuilder, readSecrets, type Secrets, sql, transact } from '#platform'
import type { BenchEnvironment } from './environment.ts'
import type { TemplateRows } from './load.ts'

/**
 * How many callers and gatherings to create. A caller's device id is the member id. Tokens are made as the server makes them; otherwise the
 * server would treat the caller as anonymous.
 */
export interface CallerOptions {
  members: number
  /** Number of open gatherings per branch. The id of the n-th gathering contains n. */
  rounds: number
}

export const gatheringIdFor = (branch: string, round: number | string) =>
  `00000000-0000-7000-8${(typeof round === 'number' ? round.toString(16) : round).padStart(3, '0')}-${branch}`

/** Template placeholders for the columns of a caller's row. */
export const callerColumns = {
  organisation: '{0}',
  /** Suffix of the gathering ids of the caller's branch. */
  branch: '{1}',
  member: '{2}',
  token: '{3}',
  county: '{4}',
  /** Path of the branch with `~` for `/`. */
  path: '{5}',
  secretaryToken: '{6}',
  secretaryDevice: '{7}',
  /** Twelve hex digits that are unique to the caller. */
  own: '{8}',
  notification: '{9}',
} as const

/**
 * Creates the callers if they are missing, and opens new gatherings.
 * @returns one row per caller, the same on every call, and the first round without sign-ins
 */
export async function addCallers(
  { url, dataDir }: Pick<BenchEnvironment, 'url' | 'dataDir'>,
  { members, rounds }: CallerOptions,
): Promise<{ rows: TemplateRows; first: number }> {
  const pool = openPool(url, 'owner', 1, 3_600_000)
  try {
    return await transact(pool, async (ctx) => {
      await ctx.query(sql`create schema if not exists bench`)
      const { there } = await ctx.get(sql<{ there: boolean }>`select to_regclass('bench.caller') is not null as there`)
      const secrets = readSecrets(undefined, dataDir)
      if (!there) {
        await chooseBranches(ctx, members)
        await assignTokens(ctx, secrets, 'bench.caller', 'member_id')
        await addSessions(ctx)
        await addLeaders(ctx, secrets)
        await addNotifications(ctx)
      }
      await replacePlaceholders(ctx, secrets)
      // Otherwise the daily digest would send text messages to all callers during the measurement.
      await ctx.query(sql`update platform.notification set digested_at = at where digested_at is null`)
      const first = await openGatherings(ctx, rounds)
      const rows = await ctx.query(sql<{ row: string[] }>`
        select array[organisation_id::text, branch, member_id::text, c.token, county, replace(path, '/', '~'), l.token, l.account_id::text,
          right(member_id::text, 12), ${notificationId(sql`'1'`)}::text] as row
        from bench.caller c join bench.leader l using (organisation_id) where l.role = 'BRANCH_SECRETARY' order by md5(member_id::text)`)
      return { rows: rows.map((found) => found.row), first }
    })
  } finally {
    await pool.end()
  }
}

/** Lets the server start on generated rows, whose personal numbers are placeholders. */
export async function replacePlaceholders(ctx: Context, secrets: Secrets): Promise<void> {
  // Generated accounts have a placeholder for a phone number, but the server starts only if it can decrypt one.
  await ctx.query(sql`update platform.account set phone_sealed = ${secrets.seal('13800000000')} where phone_sealed = '\\x00'`)
  // Members and applicants have a placeholder for an identity number. Key rotation would fail on each of them during the measurement.
  await ctx.query(sql`
    insert into platform.rekeyed (name, bears, done)
    select name, ${`${secrets.numbers.seal}/${secrets.numbers.find}`}, true
    from unnest(array['members.member.identity_sealed', 'persons.person.identity_sealed']) name
    on conflict (name) do update set done = true`)
}

/** Picks whole branches from across the province until they have enough members. */
async function chooseBranches(ctx: Context, members: number): Promise<void> {
  await ctx.query(sql`
    create table bench.branch as
    select county, organisation_id, path, lpad(to_hex(n), 12, '0') as branch from (
      select t.*, row_number() over (order by md5(organisation_id::text)) as n,
        sum(all_members) over (order by md5(organisation_id::text) rows unbounded preceding) - all_members as before from members.tally t) t
    where before < ${members}`)
  await ctx.query(sql`
    create table bench.caller as
    select b.county, b.organisation_id, b.path, b.branch, m.id as member_id, m.name, '' as token
    from bench.branch b join members.member m on m.county = b.county and m.organisation_id = b.organisation_id`)
}

async function assignTokens(ctx: Context, secrets: Secrets, table: string, id: string): Promise<void> {
  const rows = await ctx.query(sql<{ id: string }>`select ${sql.ref(id)} as id from ${sql.table(table)}`)
  await ctx.query(sql`
    update ${sql.table(table)} t set token = given.token
    from unnest(${rows.map((found) => found.id)}::uuid[], ${rows.map((found) => createSessionToken(secrets, found.id))}::text[]) given(id, token) where t.${sql.ref(id)} = given.id`)
}

/**
 * Each post has its caller's id. Sessions were last used yesterday, so a caller's first request costs as much as a real first request of
 * the day.
 */
async function addSessions(ctx: Context): Promise<void> {
  await ctx.query(sql`
    insert into platform.account (id, name, phone_hash, phone_sealed, subject_id)
    select member_id, name, sha256(token::bytea), '\\x00', member_id from bench.caller`)
  await ctx.query(sql`
    insert into platform.post (id, account_id, role, node_id, from_day)
    select member_id, member_id, 'MEMBER', organisation_id, '2020-01-01' from bench.caller`)
  await ctx.query(sql`
    insert into platform.session (id, account_id, token_hash, device_id, used_on, expires_at)
    select member_id, member_id, sha256(token::bytea), member_id, platform.today() - 1, platform.now() + interval '100 days' from bench.caller`)
}

/** Adds a secretary and a recorder to each branch, and an organisation department user to each committee. */
async function addLeaders(ctx: Context, secrets: Secrets): Promise<void> {
  await ctx.query(sql`
    create table bench.leader as
    select organisation_id, role, md5(organisation_id::text || role)::uuid as account_id, '' as token
    from bench.branch cross join (values ('BRANCH_SECRETARY'), ('RECORDER')) r(role)
    union all select id, 'ORG_DEPARTMENT', md5(id::text || 'ORG_DEPARTMENT')::uuid, ''
    from organisations.organisation where parent_id is null or kind <> 'BRANCH' and parent_id is not null`)
  await assignTokens(ctx, secrets, 'bench.leader', 'account_id')
  await ctx.query(sql`
    insert into platform.account (id, name, phone_hash, phone_sealed) select account_id, '负责人', sha256(token::bytea), '\\x00' from bench.leader`)
  await ctx.query(sql`
    insert into platform.post (id, account_id, role, node_id, from_day)
    select gen_random_uuid(), account_id, role, organisation_id, '2020-01-01' from bench.leader`)
  await ctx.query(sql`
    insert into platform.session (id, account_id, token_hash, device_id, used_on, expires_at)
    select account_id, account_id, sha256(token::bytea), account_id, platform.today() - 1, platform.now() + interval '100 days' from bench.leader`)
}

/** Builds SQL for a version 4 UUID that is derived from the caller's id and a number. */
const notificationId = (number: RawBuilder<unknown>) =>
  sql`overlay(overlay(md5(member_id::text || ${number}) placing '4' from 13) placing '8' from 17)::uuid`

/** Adds five notifications per caller, with ids derived from the caller's id. */
async function addNotifications(ctx: Context): Promise<void> {
  await ctx.query(sql`
    insert into platform.notification (account_id, id, at, kind, title, body, because, href, once)
    select member_id, ${notificationId(sql`k`)}, platform.now() - k * interval '1 day', 'meetings.notice', '{"zh":"会议通知：主题党日","en":"Notice: theme day"}',
      '{"zh":"3月2日周一 09:00，村委会会议室","en":"Mon, 2 Mar, 09:00, village hall"}', '{"zh":"您在应到名单上。","en":"You are expected."}', '/meetings', k::text
    from bench.caller cross join generate_series(1, 5) k order by 1`)
}

/**
 * Adds `rounds` online gatherings per branch, each on a different day, in progress and with all members expected.
 * @returns the round of the first new gathering
 */
async function openGatherings(ctx: Context, rounds: number): Promise<number> {
  // Skip foreign key checks: there are millions of rows, and they are correct by construction.
  await ctx.query(sql`set local session_replication_role = replica`)
  const { first } = await ctx.get(sql<{ first: number }>`
    select count(*)::int as first from meetings.gathering where (county, organisation_id) = (select county, organisation_id from bench.branch order by branch limit 1)
      and state = 'IN_PROGRESS'`)
  // In a reused database, move the gatherings that earlier runs left open into the past.
  await ctx.query(sql`
    update meetings.gathering g set held_on = held_on - 1000 from bench.branch b
    where g.county = b.county and g.organisation_id = b.organisation_id and g.state = 'IN_PROGRESS' and g.held_on > platform.today() - 900`)
  const began = sql`platform.now() - (r - ${first}::int) * interval '2 days'`
  const round = sql`generate_series(${first}::int, ${first + rounds - 1}::int) r`
  const id = sql`('00000000-0000-7000-8' || lpad(to_hex(r), 3, '0') || '-' || b.branch)::uuid`
  await ctx.query(sql`
    insert into meetings.gathering (county, id, organisation_id, path, title, state, mode, planned_start, actual_start, held_on, content_hash)
    select b.county, ${id}, b.organisation_id, b.path, '主题党日', 'IN_PROGRESS', 'ONLINE', ${began}, ${began}, ((${began}) at time zone 'Asia/Shanghai')::date, '\\x00'
    from bench.branch b cross join ${round}`)
  await ctx.query(sql`
    insert into meetings.segment (county, id, gathering_id, kind, place, planned_start)
    select b.county, gen_random_uuid(), ${id}, 'THEME_DAY', 1, ${began} from bench.branch b cross join ${round}`)
  await ctx.query(sql`
    insert into meetings.attendance (county, gathering_id, member_id, name, capacity, has_vote, expected, state)
    select b.county, ${id}, b.member_id, b.name, 'MEMBER', true, true, 'EXPECTED' from bench.caller b cross join ${round} order by r, b.branch`)
  return first
}
