/**
 * Imports closed cases in bulk, directly in packed form, and deletes them again. Takes no steps and emits no events, so it has no side
 * effects.
 */
import { randomUUID } from 'node:crypto'
import { type Context, type Node, type RawBuilder, type Services, sql } from '#platform'
import type { Person } from '#procedures'
import { createCaseKey } from './answers.ts'
import { normalizePersonName } from '../list.ts'
import { randomCaseNumber } from '../numbers.ts'
import { type EntryRow, packEntries } from './packed.ts'

export interface ImportedCase {
  /** The case's number in the previous system. */
  former: string
  procedure: string
  version: number
  areaCode: string
  openedOn: string
  closedOn: string
  state: string
  /** The identity number may be empty. It never links the case to an account. */
  applicant: Omit<Person, 'phone'>
  rows: readonly EntryRow[]
}

/**
 * Disables cached plans for this transaction. An office may go from no cases to 50,000 in a minute. A plan cached for the empty table would
 * scan the whole county for each foreign key check, until PostgreSQL updates its statistics.
 */
const forceCustomPlans = (ctx: Context) => ctx.query(sql`set local plan_cache_mode = force_custom_plan`)

/**
 * Inserts closed cases that belong only to this office.
 * @param aboutId the id of the import, by which they can be deleted again
 */
export async function importClosedCases(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  office: Pick<Node, 'id' | 'path'>,
  aboutId: string,
  closed: readonly ImportedCase[],
): Promise<void> {
  const { secrets } = services
  const all = closed.map((one) => ({ ...one, ...createCaseKey(services), id: randomUUID(), county: one.areaCode.slice(0, 6) }))
  type PreparedCase = (typeof all)[number]
  const columns = (
    batch: readonly PreparedCase[],
    ...each: [type: string, value: (one: PreparedCase) => unknown][]
  ): RawBuilder<unknown> => sql`
    unnest(${batch.map(({ county }) => county)}::text[], ${batch.map(({ id }) => id)}::uuid[],
      ${sql.join(each.map(([type, value]) => sql`${batch.map(value)}::${sql.raw(type)}[]`))})`
  await forceCustomPlans(ctx)
  // Retry the cases whose random number was already taken.
  for (let remaining = all; remaining.length > 0;) {
    const written = await ctx.query(sql<{ id: string }>`
      insert into cases.case (county, id, number, former, procedure, version, state, area_code, opened_on, closed_on, entries, key_sealed, received_by, about_id, packed)
      select c.*, ${office.id}, ${aboutId}, true from ${columns(
        remaining,
        ['text', ({ county, openedOn }) => randomCaseNumber(county, openedOn)],
        ['text', ({ former }) => former],
        ['text', ({ procedure }) => procedure],
        ['int', ({ version }) => version],
        ['text', ({ state }) => state],
        ['text', ({ areaCode }) => areaCode],
        ['date', ({ openedOn }) => openedOn],
        ['date', ({ closedOn }) => closedOn],
        ['int', ({ rows }) => rows.length],
        ['bytea', ({ sealed }) => sealed],
      )} c on conflict (county, number) do nothing returning id`)
    const numbered = new Set(written.map(({ id }) => id))
    remaining = remaining.filter(({ id }) => !numbered.has(id))
  }
  // Insert the turns first: row-level security needs them to allow the other inserts.
  await ctx.query(sql`
    insert into cases.turn (county, case_id, since, done_on, side, id, node_id, path)
    select t.*, gen_random_uuid(), ${office.id}, ${office.path}
    from ${columns(all, ['date', ({ openedOn }) => openedOn], ['date', ({ closedOn }) => closedOn], ['text', ({ rows }) => rows[0]?.side])} t`)
  await Promise.all([
    ctx.query(sql`
      insert into cases.concerned (county, case_id, opened_on, name, identity_sealed, identity_hash, field)
      select c.*, 'applicant' from ${columns(
        all,
        ['date', ({ openedOn }) => openedOn],
        ['text', ({ applicant }) => normalizePersonName(applicant.name)],
        ['bytea', ({ applicant: { identityNumber } }) => (identityNumber === '' ? null : secrets.seal(identityNumber))],
        ['bytea', ({ applicant: { identityNumber } }) => (identityNumber === '' ? null : secrets.lookup('identity', identityNumber))],
      )} c`),
    ctx.query(sql`
      insert into cases.packed (county, case_id, entries) select * from ${columns(all, ['bytea', ({ key, id, rows }) => packEntries(key, id, rows)])}`),
  ])
}

/**
 * Compares each case with this office's case of the same former number. Gives undefined where there is none. The applicant of an erased
 * case is not compared.
 */
export async function compareWithImported(
  ctx: Context,
  { secrets }: Pick<Services, 'secrets'>,
  office: Pick<Node, 'id'>,
  closed: readonly Omit<ImportedCase, 'rows'>[],
): Promise<('same' | 'other' | undefined)[]> {
  await forceCustomPlans(ctx)
  const storedCases = await ctx.query(sql<Omit<ImportedCase, 'rows' | 'applicant'> & { name: string | null; identityHash: Buffer | null }>`
    select k.former, k.procedure, k.area_code, k.opened_on, k.closed_on, k.state, c.name, c.identity_hash
    from unnest(${closed.map(({ former }) => former)}::text[]) f
    cross join lateral (select * from cases.case where former = f and received_by = ${office.id} limit 1) k
    left join lateral (select * from cases.concerned where county = k.county and case_id = k.id limit 1) c on true`)
  const byFormer = new Map(storedCases.map((one) => [one.former, one]))
  return closed.map(({ applicant: { name, identityNumber }, ...one }) => {
    const existing = byFormer.get(one.former)
    if (existing === undefined) return undefined
    const { identityHash } = existing
    const isNumber =
      identityHash === null ? identityNumber === '' : secrets.lookups('identity', identityNumber).some((hash) => hash.equals(identityHash))
    const isPerson = existing.name === null || (existing.name === normalizePersonName(name) && isNumber)
    const facts = ['procedure', 'areaCode', 'openedOn', 'closedOn', 'state'] as const
    return isPerson && facts.every((fact) => existing[fact] === one[fact]) ? 'same' : 'other'
  })
}

/**
 * Deletes up to `limit` cases of an import.
 * @returns the number of deleted cases
 */
export async function deleteImportedCases(ctx: Context, office: Pick<Node, 'id'>, aboutId: string, limit: number): Promise<number> {
  await forceCustomPlans(ctx)
  const batch = await ctx.query(sql<{ county: string; id: string }>`
    select county, id from cases.case where about_id = ${aboutId} and received_by = ${office.id} and former is not null limit ${limit} for update`)
  const batchKeys = sql`(select * from unnest(${batch.map(({ county }) => county)}::text[], ${batch.map(({ id }) => id)}::uuid[]))`
  // Delete the turns last, or row-level security would hide the other rows. Erased cases are unpacked, so they have entries.
  for (const table of ['cases.concerned', 'cases.packed', 'cases.entry', 'cases.turn'])
    await ctx.query(sql`delete from ${sql.table(table)} where (county, case_id) in ${batchKeys}`)
  await ctx.query(sql`delete from cases.case where (county, id) in ${batchKeys}`)
  return batch.length
}
