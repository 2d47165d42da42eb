/** Detects lost policies and role grants, as after loading a dump into a server without the roles. Lists would be empty, with no error. */
import pg from 'pg'
import { groupRoles, loginUrl } from './roles.ts'

/**
 * Expects the policies that the migrations create, and those that migrateAccess.ts adds where no migration enables row-level security.
 * @param migrations the SQL of all migrations, which must be applied
 * @throws Error with the remedy
 */
export async function assertPolicies(client: pg.Client, schemas: string[], migrations: string[]): Promise<void> {
  const text = migrations.join('\n').replaceAll(/--.*/g, '')
  const enabled = new Set([...text.matchAll(/alter table ([\w.]+)\s+enable row level security/g)].map(([, table]) => table))
  const statements = [...text.matchAll(/(create|drop) policy (?:if exists )?(\w+)\s+on ([\w.]+)/g)]
  const { rows } = await client.query<{ table: string; isSecured: boolean; hasPath: boolean; policies: string[] }>(
    `select n.nspname || '.' || c.relname as table, c.relrowsecurity as "isSecured",
       exists (select from pg_attribute where attrelid = c.oid and attname = 'path') as "hasPath",
       array(select polname::text from pg_policy where polrelid = c.oid) as policies
     from pg_class c join pg_namespace n on n.oid = c.relnamespace where c.relkind = 'r' and n.nspname = any ($1) order by 1`,
    [schemas],
  )
  const missing = rows.flatMap(({ table, isSecured, hasPath, policies }) => {
    // A new table has no `jobs` policy yet; `syncAccess` secures it.
    if (!isSecured) return policies.includes('jobs') ? [`row-level security on ${table}`] : []
    const expected = new Set(enabled.has(table) ? [] : ['jobs', ...(hasPath ? ['scope'] : [])])
    for (const [, verb, name = '', on] of statements) if (on === table) expected[verb === 'create' ? 'add' : 'delete'](name)
    return [...expected].filter((name) => !policies.includes(name)).map((name) => `${name} on ${table}`)
  })
  if (missing.length === 0) return
  throw new Error(
    `缺少 ${missing.length} 条行级安全策略 / ${missing.length} row-level policies are missing, such as: ${missing.slice(0, 5).join(', ')}\n` +
      '请运行 npm run backup，再用 npm run restore 恢复到空数据库，策略会重新建立。\n' +
      'Run npm run backup, then npm run restore into an empty database, which creates the policies again.',
  )
}

/** Checks that both logins belong to their roles. @param url the owner's @throws Error with the remedy */
export async function assertRoles(client: pg.Client, url: string): Promise<void> {
  for (const role of ['app', 'jobs'] as const) {
    const [login, group] = [decodeURIComponent(new URL(loginUrl(url, role)).username), groupRoles[role]]
    const { rows } = await client.query<{ hasRole: boolean }>(
      `select pg_has_role(l.oid, g.oid, 'usage') as "hasRole" from pg_roles l, pg_roles g where l.rolname = $1 and g.rolname = $2`,
      [login, group],
    )
    if (rows[0]?.hasRole === true) continue
    const remedy = rows.length === 0 ? 'npm start' : `grant ${group} to ${pg.escapeIdentifier(login)}`
    throw new Error(`数据库账号 ${login} 缺少角色 ${group}，请执行 / the database account lacks this role; run: ${remedy}`)
  }
}
