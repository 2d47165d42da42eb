/**
 * The PostgreSQL logins used at runtime. They own nothing and cannot switch to a more privileged role, so row-level security also applies
 * to SQL injected through the web server. The owner in `DATABASE_URL` only runs migrations.
 *
 * Names and passwords are derived from the owner's, so every process with the same `DATABASE_URL` knows them and nothing is stored.
 */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto'
import pg from 'pg'

/** A connection's database role: `app` is bound by row-level security, `jobs` sees all rows, `owner` migrates. */
export type DatabaseRole = 'app' | 'jobs' | 'owner'

/** The `nologin` roles that hold the privileges: `app` is bound by row-level security, `jobs` sees all rows. */
export const groupRoles = { app: 'yigongli_app', jobs: 'yigongli_jobs' } as const
type RuntimeRole = keyof typeof groupRoles
const runtimeRoles = Object.keys(groupRoles) as RuntimeRole[]
/** Suffixes added to the owner's name to form the login names. */
const loginSuffixes: Record<RuntimeRole, string> = { app: 'web', jobs: 'worker' }

/** Derives a role's URL from the owner's. If the owner has no password (trust authentication), neither does the role. */
export function loginUrl(url: string, role: DatabaseRole): string {
  if (role === 'owner') return url
  const login = new URL(url)
  login.username = `${login.username}_${loginSuffixes[role]}`
  if (login.password !== '') login.password = createHmac('sha256', login.password).update(login.username).digest('base64url')
  return login.href
}

/** The SCRAM verifier (RFC 5803), so that the password itself appears in no statement or log. */
function scramVerifier(password: string): string {
  const salt = randomBytes(16)
  const salted = pbkdf2Sync(password, salt, 4096, 32, 'sha256')
  const keyed = (name: string) => createHmac('sha256', salted).update(name).digest()
  const stored = createHash('sha256').update(keyed('Client Key')).digest('base64')
  return `SCRAM-SHA-256$4096:${salt.toString('base64')}$${stored}:${keyed('Server Key').toString('base64')}`
}

const canConnect = async (url: string): Promise<boolean> => {
  const client = new pg.Client({ connectionString: url })
  client.on('error', () => {})
  try {
    await client.connect()
    return true
  } catch {
    return false
  } finally {
    await client.end().catch(() => {})
  }
}

/** Another process is changing the same role, and may already have made this change. */
const isConcurrentUpdate = ({ message }: Error) => message.startsWith('tuple concurrently ')

/**
 * Creates missing roles and logins and resets their settings. Roles are server-wide, so another database may be creating them too.
 * @param owner connected as the database owner
 * @throws Error when the owner may not create them
 */
export async function ensureLogins(owner: pg.Client, url: string): Promise<void> {
  for (const role of runtimeRoles) {
    const group = groupRoles[role]
    await ensureRole(owner, group, 'nologin')
    const login = loginUrl(url, role)
    await resetLoginSettings(owner, decodeURIComponent(new URL(login).username))
    for (let attempt = 1; !(await canConnect(login)); attempt += 1) {
      const { username, password } = new URL(login)
      const name = decodeURIComponent(username)
      try {
        await ensureRole(owner, name, 'login')
        await owner.query(`grant ${group} to ${pg.escapeIdentifier(name)}`)
        if (password !== '')
          await owner.query(`alter role ${pg.escapeIdentifier(name)} password ${pg.escapeLiteral(scramVerifier(password))}`)
      } catch (error) {
        if (attempt >= 5 || !isConcurrentUpdate(error as Error)) throw loginError(name, group, error)
      }
      if (attempt >= 5) throw loginError(name, group, undefined)
    }
  }
  // Some SQL functions of modules show all rows only to this role, and seeds and commands call them as the owner.
  await owner.query(`do $$ begin
    if not pg_has_role('${groupRoles.jobs}', 'member') then grant ${groupRoles.jobs} to current_user; end if;
    exception when insufficient_privilege or unique_violation then null; end $$`)
}

/**
 * Resets a login's session defaults. An attacker with the login could set them, for example to read-only, which would stop the platform
 * even after a restart. Superuser-only settings are kept.
 */
async function resetLoginSettings(owner: pg.Client, name: string): Promise<void> {
  const { rows } = await owner.query<{ change: string }>(
    `select format('alter role %I %s reset all', rolname, 'in database ' || quote_ident(datname)) as change
     from pg_db_role_setting join pg_roles r on r.oid = setrole left join pg_database d on d.oid = setdatabase
     where rolname = $1 and setdatabase in (0, (select oid from pg_database where datname = current_database()))`,
    [name],
  )
  for (const { change } of rows) {
    await owner.query(change).catch((error: Error) => {
      if (!isConcurrentUpdate(error)) throw error
    })
  }
}

async function ensureRole(owner: pg.Client, name: string, kind: 'login' | 'nologin'): Promise<void> {
  const { rowCount } = await owner.query('select from pg_roles where rolname = $1', [name])
  if (rowCount !== 0) return
  const role = pg.escapeIdentifier(name)
  await owner.query(`do $$ begin create role ${role} ${kind}; exception when duplicate_object or unique_violation then null; end $$`)
}

const loginError = (name: string, group: string, cause: unknown) =>
  new Error(
    `数据库账号 ${name} 不能登录。请让 DATABASE_URL 里的用户有权建账号（create role），并执行 grant ${group} to <该用户> with admin option。\n` +
      `The database account ${name} cannot sign in. Let the user of DATABASE_URL make roles, and grant ${group} to it with admin option.`,
    { cause },
  )
