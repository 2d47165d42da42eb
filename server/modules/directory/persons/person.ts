/**
 * Who somebody is. A telephone number proves no identity, since numbers are given out again: an account has a person of its own until an office has seen the
 * identity card and the telephone together, and that can be undone.
 */
import { randomUUID } from 'node:crypto'
import { type Context, type Services, sql } from '#platform'
import { dayOf } from '#rules'

type Keys = Pick<Services, 'secrets'>

export interface Known {
  id: string
  name: string
  /** Null until it was said. */
  identityNumber: string | null
}

/** The person of the caller's account; a record is made when it is needed for the first time. */
export async function ownPerson(ctx: Context, { secrets, forget }: Keys & Pick<Services, 'forget'>): Promise<Known> {
  const { id: accountId, name } = ctx.account
  // Whoever is remembered without one may have got it meanwhile, here or in another process; two at once wait for each other.
  const { personId } =
    ctx.account.personId === null
      ? await ctx.get(sql<{ personId: string | null }>`select person_id from platform.account where id = ${accountId} for update`)
      : ctx.account
  if (personId !== null) {
    const { identitySealed, ...known } = await ctx.get(sql<{ id: string; name: string; identitySealed: Buffer | null }>`
      select id, name, identity_sealed from persons.person where id = ${personId}`)
    return { ...known, identityNumber: identitySealed === null ? null : secrets.open(identitySealed) }
  }
  const id = randomUUID()
  await ctx.query(sql`insert into persons.person (id, name) values (${id}, ${name})`)
  await ctx.query(sql`update platform.account set person_id = ${id} where id = ${accountId}`)
  ctx.after(() => forget(accountId))
  return { id, name, identityNumber: null }
}

/** What somebody says their identity number is, until an office has seen the card. */
export const sayIdentity = (ctx: Context, { secrets }: Keys, personId: string, identityNumber: string) =>
  ctx.query(sql`
    update persons.person set identity_sealed = ${secrets.seal(identityNumber)}, identity_hash = ${secrets.lookup('identity', identityNumber)}
    where id = ${personId} and proven_on is null`)

/** Somebody whose identity card an office has before it: their record, or a new one. @returns its id */
export async function personAtCounter(
  ctx: Context,
  { secrets }: Keys,
  { name, identityNumber }: { name: string; identityNumber: string },
): Promise<string> {
  const { id } = await ctx.get(sql<{ id: string }>`
    with known as (select id from persons.person where identity_hash = any(${secrets.lookups('identity', identityNumber)}::bytea[]) and proven_on is not null for key share),
    made as (
      insert into persons.person (id, name, identity_sealed, identity_hash, proven_on)
      select ${randomUUID()}, ${name}, ${secrets.seal(identityNumber)}, ${secrets.lookup('identity', identityNumber)}, ${dayOf(ctx.now)}
      where not exists (select from known) returning id)
    select id from known union all select id from made`)
  return id
}

/** The person of an account, with the end of the identity number they have said; undefined where nobody has asked for anything yet. */
export async function personOf(
  ctx: Context,
  { secrets }: Keys,
  accountId: string,
): Promise<{ id: string; end: string | null } | undefined> {
  const known = await ctx.find(sql<{ id: string; sealed: Buffer | null }>`
    select p.id, p.identity_sealed as sealed from platform.account a join persons.person p on p.id = a.person_id where a.id = ${accountId}`)
  return known && { id: known.id, end: known.sealed === null ? null : secrets.open(known.sealed).slice(-4) }
}

/** A county has a case of theirs from now on. */
export const keptIn = (ctx: Context, personId: string, county: string) =>
  ctx.query(sql`update persons.person set counties = counties || ${county}::text where id = ${personId} and not ${county} = any(counties)`)

/** Counties that have, or had, a case of the caller's. */
export async function countiesOf(ctx: Context): Promise<string[]> {
  const known = await ctx.find(sql<{ counties: string[] }>`select counties from persons.person where id = ${ctx.account.personId}`)
  return known?.counties ?? []
}
