/**
 * The accounts with which the running platform signs in to PostgreSQL. They own nothing and can become nobody else, so that whoever gets a
 * statement of their own past the web side stands behind row-level security all the same. The owner named by `DATABASE_URL` only migrates.
 *
 * Their names and passwords follow from the owner's, so that every process with the same `DATABASE_URL` knows them and nothing need be kept.
 */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto'
import pg from 'pg'

/** Which wall a connection stands behind: `app` is bound by row-level security, `jobs` sees all rows, `owner` migrates. */
export type Wall = 'app' | 'jobs' | 'owner'

/** What each may do stands with these roles, which nobody signs in as: `app` is bound by row-level security, `jobs` sees all rows. */
const groups = { app: 'yigongli_app', jobs: 'yigongli_jobs' } as const
type Side = keyof typeof groups
const sides = Object.keys(groups) as Side[]
/** What is put behind the name of the owner. */
const endings: Record<Side, string> = { app: 'web', jobs: 'worker' }

/** The connection of one side, from that of the owner. Without a password there, the server trusts whoever connects, and here too. */
export function loginUrl(url: string, wall: Wall): string {
  if (wall === 'owner') return url
  const login = new URL(url)
  login.username = `${login.username}_${endings[wall]}`
  if (login.password !== '') login.password = createHmac('sha256', login.password).update(login.username).digest('base64url')
  return login.href
}

/**
 * What PostgreSQL keeps of a password (RFC 5803), so that the password itself is in no statement and no log.
 */
function verifierOf(password: string): string {
  const salt = randomBytes(16)
  const salted = pbkdf2Sync(password, salt, 4096, 32, 'sha256')
  const keyed = (name: string) => createHmac('sha256', salted).update(name).digest()
  const stored = createHash('sha256').update(keyed('Client Key')).digest('base64')
  return `SCRAM-SHA-256$4096:${salt.toString('base64')}$${stored}:${keyed('Server Key').toString('base64')}`
}

const mayEnter = async (url: string): Promise<boolean> => {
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

/** Another process changes the same role at this moment: then it may have done it for us. */
const isConcurrent = ({ message }: Error) => message.startsWith('tuple concurrently ')

/**
 * Makes the roles and logins that are missing, and takes back what they have set for themselves. They belong to the whole server, so another database may be making them too.
 * @param owner connected as the owner of the database
 * @throws Error when the owner may not make them
 */
export async function makeLogins(owner: pg.Client, url: string): Promise<void> {
  for (const side of sides) {
    const group = groups[side]
    await makeRole(owner, group, 'nologin')
    const login = loginUrl(url, side)
    await forgetSettings(owner, decodeURIComponent(new URL(login).username))
    for (let attempt = 1; !(await mayEnter(login)); attempt += 1) {
      const { username, password } = new URL(login)
      const name = decodeURIComponent(username)
      try {
        await makeRole(owner, name, 'login')
        await owner.query(`grant ${group} to ${pg.escapeIdentifier(name)}`)
        if (password !== '') await owner.query(`alter role ${pg.escapeIdentifier(name)} password ${pg.escapeLiteral(verifierOf(password))}`)
      } catch (error) {
        if (attempt >= 5 || !isConcurrent(error as Error)) throw refused(name, group, error)
      }
      if (attempt >= 5) throw refused(name, group, undefined)
    }
  }
}

/**
 * Whoever holds a login may set how all its sessions begin, for example that they only read: that would stop the platform, and outlast every restart.
 * Settings that only a superuser may make stay.
 */
async function forgetSettings(owner: pg.Client, name: string): Promise<void> {
  const { rows } = await owner.query<{ change: string }>(
    `select format('alter role %I %s reset all', rolname, 'in database ' || quote_ident(datname)) as change
     from pg_db_role_setting join pg_roles r on r.oid = setrole left join pg_database d on d.oid = setdatabase
     where rolname = $1 and setdatabase in (0, (select oid from pg_database where datname = current_database()))`,
    [name],
  )
  for (const { change } of rows) {
    await owner.query(change).catch((error: Error) => {
      if (!isConcurrent(error)) throw error
    })
  }
}

async function makeRole(owner: pg.Client, name: string, kind: 'login' | 'nologin'): Promise<void> {
  const { rowCount } = await owner.query('select from pg_roles where rolname = $1', [name])
  if (rowCount !== 0) return
  const role = pg.escapeIdentifier(name)
  await owner.query(`do $$ begin create role ${role} ${kind}; exception when duplicate_object or unique_violation then null; end $$`)
}

const refused = (name: string, group: string, cause: unknown) =>
  new Error(
    `数据库账号 ${name} 不能登录。请让 DATABASE_URL 里的用户有权建账号（create role），并执行 grant ${group} to <该用户> with admin option。\n` +
      `The database account ${name} cannot sign in. Let the user of DATABASE_URL make roles, and grant ${group} to it with admin option.`,
    { cause },
  )
