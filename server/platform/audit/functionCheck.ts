/**
 * Checks code that runs inside the database. Its owner could add a function or trigger that deletes audit rows in the transaction that
 * wrote them, unseen by the witness. So every function must exactly match the migrations of the app or its job queue.
 */
import { readdir, readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'

const folders = [
  fileURLToPath(new URL('../..', import.meta.url)),
  join(dirname(createRequire(import.meta.url).resolve('graphile-worker')), '../sql'),
]

/** Function bodies from the migrations, by name; the last definition wins. */
async function readMigratedFunctions(): Promise<ReadonlyMap<string, string>> {
  const bodies = new Map<string, string>()
  for (const folder of folders) {
    const files = (await readdir(folder, { recursive: true })).filter((file) => file.endsWith('.sql')).sort()
    for (const file of files) {
      const text = (await readFile(join(folder, file), 'utf8')).replaceAll(':GRAPHILE_WORKER_SCHEMA', '"graphile_worker"')
      for (const [, name = '', , body = ''] of text.matchAll(/^create (?:or replace )?function ([\w."]+)\s*\(.*?\bas (\$\w*\$)(.*?)\2/gims))
        bodies.set(name.replaceAll('"', ''), body)
    }
  }
  return bodies
}

/** Built-in PostgreSQL functions that are volatile and not written in C. */
const volatileBuiltIns = ['pg_sleep_for', 'pg_sleep_until', 'pg_relation_size']

let migratedFunctions: Promise<ReadonlyMap<string, string>> | undefined

/** Names the functions, triggers, event triggers and rules that no migration created. Ignores the C functions of extensions. */
export async function listUnexpectedCode(ctx: Context): Promise<string[]> {
  migratedFunctions ??= readMigratedFunctions()
  const bodies = await migratedFunctions
  // Built-ins have OIDs below 16384, even when replaced. But only those in `volatileBuiltIns` should be volatile SQL, and so able to write.
  const functions = await ctx.query(sql<{ what: string; name: string; body: string }>`
    select 'function ' || p.oid::regprocedure as what, p.pronamespace::regnamespace || '.' || p.proname as name, p.prosrc as body
    from pg_proc p join pg_language l on l.oid = p.prolang
    where (p.oid >= 16384 or l.lanname not in ('internal', 'c') and p.provolatile = 'v' and p.proname <> all (${volatileBuiltIns}))
      and not (l.lanname = 'c' and exists (
      select from pg_depend d where d.classid = 'pg_proc'::regclass and d.objid = p.oid and d.deptype = 'e'))`)
  const others = await ctx.query(sql<{ what: string }>`
    select 'trigger ' || tgname || ' on ' || tgrelid::regclass as what from pg_trigger where not tgisinternal
    union all select 'rule ' || rulename || ' on ' || ev_class::regclass from pg_rewrite where oid >= 16384 and rulename <> '_RETURN'
    union all select 'event trigger ' || evtname from pg_event_trigger`)
  return [...functions.filter(({ name, body }) => bodies.get(name) !== body), ...others].map(({ what }) => what)
}
