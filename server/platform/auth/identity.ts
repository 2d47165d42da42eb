/** Accounts, posts and device-bound sessions. Presenting them in the field's words is the identity module's work. */
import { hash as digest, randomBytes, randomUUID, timingSafeEqual } from 'node:crypto'
import type { Role } from '#contract/roles'
import type { Account, Post } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import { DomainError } from '../runtime/errors.ts'
import type { Hierarchy } from '../db/hierarchy.ts'
import { insert } from '../db/rows.ts'
import type { Secrets } from '../runtime/secrets.ts'

export const sessionDays = 180

const sha256 = (text: string | Buffer) => digest('sha256', text, 'buffer')

/** Bytes of a token: the account's id and a random secret, then the keyed mark of both. */
const idBytes = 16
const secretBytes = 24
const markBytes = 16
const markOf = (hash: Buffer) => hash.subarray(0, markBytes)

/** A caller to be recognised. */
export interface Asked {
  token: string
  accountId: string
  deviceId: string
}

/** A post as it is given. */
interface Given {
  id?: string
  accountId: string
  role: Role
  nodeId: string
  from?: string
  until?: string | null
  grantedBy?: string | null
}

/** A post as read beside its account; `postId` and `nodeId` are null when there is none. */
interface PostRow {
  accountId: string
  postId: string | null
  role: Role
  nodeId: string | null
  from: string
  until: string | null
}

const postColumns = sql`p.id as "postId", p.role, p.node_id, p.from_day as "from", p.until_day as "until"`
/** A post ends on a day; so that it ends at once, that day was yesterday. */
const ended = sql`until_day = platform.today() - 1, from_day = least(from_day, platform.today() - 1)`
/** Of session `s` and its account `a`. */
const goesOn = sql`s.revoked_at is null and s.expires_at > platform.now() and a.closed_at is null`
export const heldToday = sql`p.from_day <= platform.today() and (p.until_day is null or p.until_day >= platform.today())`

/**
 * The secret of a session. It names its account under a keyed mark: made-up ones are told without asking the database, and whoever can write a
 * row of `platform.session` has no token that goes with it.
 */
export function makeToken(secrets: Secrets, accountId: string): string {
  const marked = Buffer.concat([Buffer.from(accountId.replaceAll('-', ''), 'hex'), randomBytes(secretBytes)])
  return Buffer.concat([marked, markOf(secrets.lookup('token', marked.toString('hex')))]).toString('base64url')
}

export class Identity {
  readonly #secrets: Secrets
  readonly #hierarchy: Hierarchy

  constructor(secrets: Secrets, hierarchy: Hierarchy) {
    this.#secrets = secrets
    this.#hierarchy = hierarchy
  }

  /** The open account of this number. */
  findAccount(ctx: Context, phone: string): Promise<{ id: string; passwordHash: string | null } | undefined> {
    return ctx.find(sql<{ id: string; passwordHash: string | null }>`
      select id, password_hash from platform.account where ${this.#hasPhone(phone)} and closed_at is null`)
  }

  /** SQL: is this the account of this number, under whichever key its hash was made? */
  #hasPhone(phone: string) {
    return sql<boolean>`phone_hash = any(${this.#secrets.lookups('phone', phone)}::bytea[])`
  }

  /** Has the owner of this number signed in on this device, and not signed it out from elsewhere since? */
  async isDeviceOf(ctx: Context, phone: string, deviceId: string): Promise<boolean> {
    const session = await ctx.find(sql`
      select 1 from platform.session s join platform.account a on a.id = s.account_id
      where ${this.#hasPhone(phone)} and s.device_id = ${deviceId} and s.revoked_at is null limit 1`)
    return session !== undefined
  }

  /** Ends the caller's session by its date: `revoked_at` marks those that were ended from elsewhere (`isDeviceOf`). */
  async signOut(ctx: Context): Promise<void> {
    await ctx.query(sql`update platform.session set expires_at = platform.now() where id = ${ctx.account.sessionId}`)
  }

  /** Opens a session and returns its secret token; only the hash is kept. */
  async openSession(ctx: Context, accountId: string, deviceId: string, deviceName: string): Promise<string> {
    const token = makeToken(this.#secrets, accountId)
    await ctx.query(sql`
      insert into platform.session (id, account_id, token_hash, device_id, device_name, expires_at)
      values (${randomUUID()}, ${accountId}, ${sha256(token)}, ${deviceId}, ${deviceName}, ${new Date(ctx.now.getTime() + sessionDays * 86_400_000)})`)
    return token
  }

  /** The id of the account to which this token was given; undefined when it was not given here, or its key has been dropped since. */
  accountOf(token: string): string | undefined {
    const bytes = Buffer.from(token, 'base64url')
    if (bytes.length !== idBytes + secretBytes + markBytes) return undefined
    const [marked, mark] = [bytes.subarray(0, -markBytes), bytes.subarray(-markBytes)]
    if (!this.#secrets.lookups('token', marked.toString('hex')).some((hash) => timingSafeEqual(markOf(hash), mark))) return undefined
    return marked.toString('hex', 0, idBytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
  }

  /**
   * Who holds each token on its device, with the posts of today, in order; undefined where it is not valid. One statement, however many ask.
   * @param asked with the account that the token itself names (`accountOf`): a session that says another one is not valid
   */
  async recognise(ctx: Context, asked: readonly Asked[]): Promise<(Account | undefined)[]> {
    const rows = await ctx.query(sql<
      PostRow & {
        n: number
        sessionId: string
        name: string
        subjectId: string | null
        personId: string | null
        stale: boolean
        provenAt: string
      }
    >`
      select asked.n::int, s.id as "sessionId", s.proven_at, s.account_id, a.name, a.subject_id, a.person_id,
        s.used_on < platform.today() as stale, ${postColumns}
      from unnest(${asked.map(({ token }) => sha256(token))}::bytea[], ${asked.map(({ deviceId }) => deviceId)}::uuid[])
        with ordinality as asked(token_hash, device_id, n)
      join platform.session s on s.token_hash = asked.token_hash and s.device_id = asked.device_id
      join platform.account a on a.id = s.account_id
      left join platform.post p on p.account_id = a.id and ${heldToday}
      where ${goesOn} order by asked.n, p.granted_at, p.id`)
    const stale = [...new Set(rows.filter((row) => row.stale).map((row) => row.sessionId))]
    // Written down once a day, so that recognising people stays a read; one that another group is writing down is left to it.
    // Should the last second of it be lost in a power cut, nobody minds: the answer need not wait for the disk.
    if (stale.length > 0) {
      await Promise.all([
        ctx.query(sql`set local synchronous_commit = off`),
        ctx.query(sql`
          update platform.session set used_on = platform.today()
          where id in (select id from platform.session where id = any(${stale}::uuid[]) for no key update skip locked)`),
      ])
    }
    const posts = await this.#placed(ctx, rows)
    const found = new Map(rows.map((row) => [row.n, row]))
    return asked.map((one, i) => {
      const row = found.get(i + 1)
      if (row?.accountId !== one.accountId) return undefined
      const { accountId, name, subjectId, personId, sessionId, provenAt } = row
      return { id: accountId, name, subjectId, personId, sessionId, provenAt, posts: posts.get(accountId) ?? [] }
    })
  }

  /** Whose this session is, with the posts of today; undefined when it has ended. For what outlasts the request that began it. */
  async ofSession(ctx: Context, sessionId: string): Promise<Account | undefined> {
    const account = await ctx.find(sql<Omit<Account, 'posts'>>`
      select a.id, a.name, a.subject_id, a.person_id, s.id as "sessionId", s.proven_at
      from platform.session s join platform.account a on a.id = s.account_id where s.id = ${sessionId} and ${goesOn}`)
    return account && { ...account, posts: await this.posts(ctx, account.id) }
  }

  /** The posts an account holds today. */
  async posts(ctx: Context, accountId: string): Promise<Post[]> {
    const rows = await ctx.query(sql<PostRow>`
      select p.account_id, ${postColumns} from platform.post p where p.account_id = ${accountId} and ${heldToday}
      order by p.granted_at, p.id`)
    return (await this.#placed(ctx, rows)).get(accountId) ?? []
  }

  /** Posts by account, each with its place; a post at a place that is gone is none. */
  async #placed(ctx: Context, rows: readonly PostRow[]): Promise<Map<string, Post[]>> {
    const ids = new Set(rows.flatMap(({ nodeId }) => nodeId ?? []))
    const nodes = await this.#hierarchy.findAll(ctx, ids)
    const posts = new Map<string, Map<string, Post>>()
    for (const { accountId, postId, role, nodeId, from, until } of rows) {
      const node = nodes.get(nodeId ?? '')
      if (node === undefined || postId === null) continue
      const held = posts.get(accountId) ?? new Map<string, Post>()
      posts.set(accountId, held.set(postId, { id: postId, role, node, from, until }))
    }
    return new Map([...posts].map(([accountId, held]) => [accountId, [...held.values()]]))
  }

  /** Sets the password, or with null removes it; every other device is signed out. */
  async setPassword(ctx: Context, passwordHash: string | null): Promise<void> {
    const { id, sessionId } = ctx.account
    await ctx.query(sql`update platform.account set password_hash = ${passwordHash} where id = ${id}`)
    await ctx.query(sql`
      update platform.session set revoked_at = platform.now() where account_id = ${id} and id <> ${sessionId} and revoked_at is null`)
  }

  /** The caller has just proved who they are. */
  async prove(ctx: Context): Promise<void> {
    await ctx.query(sql`update platform.session set proven_at = platform.now() where id = ${ctx.account.sessionId}`)
  }

  /** The caller's own number. */
  async phoneOf(ctx: Context, accountId: string): Promise<string> {
    const { sealed } = await ctx.get(sql<{ sealed: Buffer }>`select phone_sealed as sealed from platform.account where id = ${accountId}`)
    return this.#secrets.open(sealed)
  }

  /** The account that this subject opens with the number of this hash, where it would have to be another number; none if that one is somebody's already. */
  async findToMove(ctx: Context, subjectId: string, phoneHash: Buffer, phone: string): Promise<string | undefined> {
    const account = await ctx.find(sql<{ id: string }>`
      select id from platform.account a where subject_id = ${subjectId} and phone_hash = ${phoneHash} and closed_at is null
        and not exists (select from platform.account where ${this.#hasPhone(phone)})`)
    return account?.id
  }

  /** From now on the account is opened with this number, and no more with the one before. */
  async movePhone(ctx: Context, accountId: string, phone: string): Promise<void> {
    await ctx.query(sql`
      update platform.account set phone_hash = ${this.#secrets.lookup('phone', phone)}, phone_sealed = ${this.#secrets.seal(phone)}
      where id = ${accountId}`)
  }

  /** Every device is signed out and the password is forgotten: only its number opens the account. */
  async shutOut(ctx: Context, accountId: string): Promise<void> {
    await ctx.query(sql`update platform.account set password_hash = null where id = ${accountId}`)
    await ctx.query(sql`update platform.session set revoked_at = platform.now() where account_id = ${accountId} and revoked_at is null`)
  }

  /** A new account for this number; undefined when the number opens one already, whoever's it is. */
  async openAccount(ctx: Context, input: { name: string; phone: string; subjectId: string | null }): Promise<string | undefined> {
    const made = await ctx.find(sql<{ id: string }>`
      insert into platform.account (id, name, phone_hash, phone_sealed, subject_id)
      select ${randomUUID()}, ${input.name}, ${this.#secrets.lookup('phone', input.phone)}, ${this.#secrets.seal(input.phone)}, ${input.subjectId}
      where not exists (select from platform.account where ${this.#hasPhone(input.phone)}) on conflict do nothing returning id`)
    return made?.id
  }

  /** The account of this phone number; made when there is none yet. */
  async ensureAccount(ctx: Context, input: { id: string; name: string; phone: string; subjectId: string | null }): Promise<string> {
    const known = await ctx.find(sql<{ id: string }>`
      update platform.account set subject_id = coalesce(subject_id, ${input.subjectId}) where ${this.#hasPhone(input.phone)} returning id`)
    if (known !== undefined) return known.id
    const { id } = await ctx.get(sql<{ id: string }>`
      insert into platform.account (id, name, phone_hash, phone_sealed, subject_id)
      values (${input.id}, ${input.name}, ${this.#secrets.lookup('phone', input.phone)}, ${this.#secrets.seal(input.phone)}, ${input.subjectId})
      on conflict (phone_hash) do update set subject_id = coalesce(platform.account.subject_id, excluded.subject_id)
      returning id`)
    return id
  }

  /** Accounts and one post each, set-based; for imports and the demo. */
  async addPeople(
    ctx: Context,
    people: readonly {
      accountId: string
      name: string
      phone: string
      subjectId: string | null
      postId: string
      role: Role
      nodeId: string
      from: string
    }[],
  ): Promise<void> {
    const accounts = people.map(({ accountId: id, name, phone, subjectId }) => ({
      id,
      name,
      phoneHash: this.#secrets.lookup('phone', phone),
      phoneSealed: this.#secrets.seal(phone),
      subjectId,
    }))
    await ctx.query(sql`${insert('platform.account', accounts)} on conflict do nothing`)
    const posts = people.map(({ postId: id, accountId, role, nodeId, from: fromDay }) => ({ id, accountId, role, nodeId, fromDay }))
    await ctx.query(sql`${insert('platform.post', posts)} on conflict do nothing`)
  }

  /**
   * Gives a post, by the caller and from today on unless told; the same id again changes it.
   * @returns its id
   * @throws DomainError ID_TAKEN when it is another person's or elsewhere
   */
  async putPost(ctx: Context, input: Given): Promise<string> {
    const { id = randomUUID(), accountId, role, nodeId, from = null, until = null, grantedBy = ctx.caller.account?.id ?? null } = input
    const put = await ctx.find(sql`
      insert into platform.post (id, account_id, role, node_id, from_day, until_day, granted_by)
      values (${id}, ${accountId}, ${role}, ${nodeId}, coalesce(${from}::date, platform.today()), ${until}, ${grantedBy})
      on conflict (id) do update set role = excluded.role, from_day = excluded.from_day, until_day = excluded.until_day
      where platform.post.account_id = excluded.account_id and platform.post.node_id = excluded.node_id returning id`)
    if (put === undefined) throw new DomainError('ID_TAKEN')
    return id
  }

  /** Ends one post, from this moment. */
  async endPost(ctx: Context, id: string): Promise<void> {
    await ctx.query(sql`update platform.post set ${ended} where id = ${id}`)
  }
}

/** The accounts of these subjects: subject id → account id. */
export async function accountsOf(ctx: Context, subjectIds: readonly string[]): Promise<Map<string, string>> {
  const rows = await ctx.query(sql<{ id: string; subjectId: string }>`
    select id, subject_id from platform.account where subject_id = any(${subjectIds}::uuid[]) and closed_at is null`)
  return new Map(rows.map((row) => [row.subjectId, row.id]))
}

/** Accounts that hold one of these roles at this node today. */
export async function holdersOf(ctx: Context, nodeId: string, roles: readonly Role[]): Promise<string[]> {
  const rows = await ctx.query(sql<{ accountId: string }>`
    select distinct account_id from platform.post where node_id = ${nodeId} and role = any(${roles}::text[])
      and from_day <= platform.today() and (until_day is null or until_day >= platform.today())`)
  return rows.map((row) => row.accountId)
}

/** Whose records belong to the accounts that hold this role at this node, today or from a later day on. */
export async function subjectsAt(ctx: Context, nodeId: string, role: Role): Promise<string[]> {
  const rows = await ctx.query(sql<{ subjectId: string }>`
    select a.subject_id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${nodeId} and p.role = ${role} and a.subject_id is not null and (p.until_day is null or p.until_day >= platform.today())`)
  return rows.map((row) => row.subjectId)
}

/**
 * Ends posts of these subjects, from today on. Whoever is signed in is to be known anew: `ctx.after(services.forget)`.
 * @param which roles, and at which node; default: all of them everywhere
 */
export async function endPosts(
  ctx: Context,
  subjectIds: readonly string[],
  { roles, nodeId }: { roles?: readonly Role[]; nodeId?: string } = {},
): Promise<void> {
  await ctx.query(sql`
    update platform.post p set ${ended} from platform.account a
    where a.id = p.account_id and a.subject_id = any(${subjectIds}::uuid[]) and (p.until_day is null or p.until_day >= platform.today())
      and ${roles === undefined ? sql`true` : sql`p.role = any(${roles}::text[])`}
      and ${nodeId === undefined ? sql`true` : sql`p.node_id = ${nodeId}`}`)
}

/** Ends all posts at a place that has ended. @returns whose they were */
export async function endPostsAt(ctx: Context, nodeId: string): Promise<{ accountId: string; role: Role }[]> {
  return ctx.query(sql<{ accountId: string; role: Role }>`
    update platform.post p set ${ended} where p.node_id = ${nodeId} and (p.until_day is null or p.until_day >= platform.today())
    returning account_id, role`)
}

/** All posts of this role at one node go along to another. */
export async function movePostsAt(ctx: Context, role: Role, from: string, to: string): Promise<void> {
  await ctx.query(sql`update platform.post set node_id = ${to} where node_id = ${from} and role = ${role}`)
}

/** Posts of this role held by these subjects at one node go along to another, and are held there from this day on; those that had ended stay behind. */
export async function movePosts(
  ctx: Context,
  subjectIds: readonly string[],
  role: Role,
  from: string,
  to: string,
  day: string,
): Promise<void> {
  await ctx.query(sql`
    update platform.post p set node_id = ${to}, from_day = greatest(p.from_day, ${day}::date) from platform.account a
    where a.id = p.account_id and a.subject_id = any(${subjectIds}::uuid[]) and p.node_id = ${from} and p.role = ${role}
      and (p.until_day is null or p.until_day >= ${day}::date)`)
}
