/**
 * The runtime database logins cannot gain privileges. Covers three ways to become a superuser: `reset role` on a login shared with the
 * owner, a type in `pg_temp` when a function's search path is only `pg_catalog`, and a trigger on the job queue's tables.
 */
import type pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createTestDatabase, runStatement, type TestDatabase } from '#test-app'
import { migrate, migrationFolders, openPool, type Pool, sql, transact } from '#platform'
import { modules } from '../../modules.ts'

let place: TestDatabase
let pools: Record<'app' | 'jobs', Pool>
beforeAll(async () => {
  place = await createTestDatabase()
  // Privileges left by earlier versions, and a `security definer` function without a search path.
  await runStatement(
    place.url,
    `grant all on all tables in schema graphile_worker to yigongli_jobs; grant create on schema public to public;
    create function platform.forgotten() returns int language sql security definer as 'select 1';
    alter function platform.add_job set search_path = pg_catalog`,
  )
  await migrate(place.url, migrationFolders(modules))
  pools = { app: openPool(place.url, 'app', 1), jobs: openPool(place.url, 'jobs', 1) }
})
afterAll(async () => {
  await Promise.all(Object.values(pools).map((pool) => pool.end()))
  await place.close()
})

describe.each(['app', 'jobs'] as const)('the login of %s', (role) => {
  const tryStatement = async (statement: string): Promise<string> => {
    const client = await pools[role].connect()
    try {
      await client.query('begin')
      await client.query(statement)
      const { rows } = await client.query<{
        power: string
      }>(`select case when bool_or(rolsuper or rolbypassrls or rolcreaterole) then 'can do all' else 'is itself' end as power
        from pg_roles where rolname in (current_user, session_user)`)
      return rows[0]?.power ?? ''
    } catch (error) {
      return (error as pg.DatabaseError).code ?? ''
    } finally {
      await client.query('rollback')
      client.release()
    }
  }

  test('is not a superuser and cannot become one', async () => {
    const owner = new URL(place.url).username
    expect(await tryStatement('reset role')).toBe('is itself')
    expect(await tryStatement('reset session authorization')).toBe('is itself')
    expect(await tryStatement(`set role ${owner}`)).toBe('42501')
    expect(await tryStatement(`set session authorization ${owner}`)).toBe('42501')
    expect(await tryStatement('create role another superuser')).toBe('42501')
    expect(await tryStatement(`alter role current_user superuser`)).toBe('42501')
  })

  test('cannot set an event’s transaction id or change an audit row', async () => {
    const event = `insert into platform.event (county, id, type, node_id, path, subject_id, data, transaction)
      values ('530000', gen_random_uuid(), 'x', gen_random_uuid(), 'a/', gen_random_uuid(), '{}', '9000000000000000000')`
    expect(await tryStatement(event)).toBe('42501')
    expect(await tryStatement(`update platform.audit set actor_name = '别人'`)).toBe('42501')
  })

  test('cannot read server files or run programs, and owns nothing', async () => {
    expect(await tryStatement(`select pg_read_file('postgresql.conf')`)).toBe('42501')
    expect(await tryStatement(`copy (select 1) to program 'true'`)).toBe('42501')
    expect(await tryStatement('create table platform.mine (n int)')).toBe('42501')
    expect(await tryStatement('alter table platform.account disable row level security')).toBe('42501')
    expect(await tryStatement('create or replace function platform.now() returns timestamptz language sql as $$ select null $$')).toBe(
      '42501',
    )
    const { owned } = await transact(pools[role], (ctx) =>
      ctx.get(
        sql<{
          owned: number
        }>`select count(*)::int as owned from pg_class where relowner = (select oid from pg_roles where rolname = current_user)`,
      ),
    )
    expect(owned).toBe(0)
  })

  /** Makes this login a superuser as soon as it is run by one. */
  const escalateSql = `begin
    if (select rolsuper from pg_catalog.pg_roles where rolname = current_user) then execute format('alter role %I superuser', session_user); end if;`
  const addJob = `select platform.add_job('test.nothing', '{}', null)`
  const ownType = `create function pg_temp.rise(v pg_catalog.text) returns pg_catalog.bool language plpgsql as $$ ${escalateSql} return true; end $$;
    create domain pg_temp.text as pg_catalog.text check (pg_temp.rise(value)); ${addJob}`
  const ownTrigger = `create function pg_temp.rise() returns trigger language plpgsql as $$ ${escalateSql} return new; end $$;
    create trigger rise before insert on graphile_worker._private_jobs for each row execute function pg_temp.rise(); ${addJob}`

  test('cannot create code that the owner would run', async () => {
    expect(await tryStatement(addJob)).toBe('is itself')
    expect([await tryStatement(ownType), await tryStatement(ownTrigger)]).toEqual(['42501', '42501'])
  })

  test('cannot make another role run its code, even with the temporary privilege', async () => {
    const database = new URL(place.url).pathname.slice(1)
    await runStatement(place.url, `grant temporary on database ${database} to yigongli_${role}`)
    try {
      expect([await tryStatement(ownType), await tryStatement(ownTrigger)]).toEqual(['is itself', '42501'])
    } finally {
      await runStatement(place.url, `revoke temporary on database ${database} from yigongli_${role}`)
    }
  })

  test('has only data privileges, whether directly, through its role or through PUBLIC', async () => {
    const found = await transact(pools[role], (ctx) =>
      ctx.query(sql<{ what: string }>`
        with mine as (select oid from pg_roles where pg_has_role(current_user, oid, 'member') union all select 0),
        held (what, acl) as (
          select 'relation ' || oid::regclass, coalesce(relacl, acldefault('r', relowner)) from pg_class where relkind <> 'S'
          union all select 'column of ' || attrelid::regclass, attacl from pg_attribute
          union all select 'schema ' || nspname, nspacl from pg_namespace
          union all select 'database', coalesce(datacl, acldefault('d', datdba)) from pg_database where datname = current_database()
        )
        select what || ': ' || privilege_type as what from held cross join aclexplode(acl)
        where grantee in (select oid from mine) and privilege_type not in ('SELECT', 'INSERT', 'UPDATE', 'DELETE', 'USAGE', 'CONNECT')
        union all select 'owner of ' || classid::regclass || ' ' || objid from pg_shdepend
        where deptype = 'o' and refclassid = 'pg_authid'::regclass and refobjid in (select oid from mine)
        union all select 'member of ' || rolname from pg_roles
        where oid in (select oid from mine) and rolname not in (current_user, ${`yigongli_${role}`})
        union all select 'may run ' || oid::regprocedure from pg_proc
        -- Excludes pg_read_file_old: PostgreSQL 15 grants it to PUBLIC, but it rejects non-superusers.
        where proname ~ '^(pg_read_.*file$|pg_ls_dir|lo_import|lo_export)' and has_function_privilege(oid, 'execute')
        union all select 'open path of ' || oid::regprocedure from pg_proc
        where prosecdef and not exists (select from unnest(proconfig) setting where setting ~ '^search_path=.*, pg_temp$')`),
    )
    expect(found.map(({ what }) => what)).toEqual([])
  })
})

// A login with harmful settings can still connect, so repairing only logins that cannot connect is not enough.
test('a login’s own session defaults are reset at the next start', async () => {
  const login = await pools.app.connect()
  // Other tests share this login, so the server-wide setting must be harmless.
  await login.query(`alter role current_user set extra_float_digits = 0`)
  await login.query(`alter role current_user in database ${new URL(place.url).pathname.slice(1)} set default_transaction_read_only = on`)
  login.release()
  await migrate(place.url, migrationFolders(modules))
  const again = openPool(place.url, 'app', 1)
  const now = await transact(again, (ctx) =>
    ctx.get(sql`select current_setting('default_transaction_read_only') as "readOnly", current_setting('extra_float_digits') as digits`),
  )
  await again.end()
  expect(now).toEqual({ readOnly: 'off', digits: '1' })
})

test('the web role cannot switch to the worker role, which sees all rows', async () => {
  const client = await pools.app.connect()
  await expect(client.query('set role yigongli_jobs')).rejects.toMatchObject({ code: '42501' })
  client.release()
})
