/** Reads merges, and the two records of one. */
import type { z } from 'zod'
import type { MemberMerge } from '#contract/directory/memberMerges'
import { findNode } from '#modules/directory/organisations'
import { type Context, DomainError, type Node, type PersonMerge, type RawBuilder, Scope, sql } from '#platform'
import type { StatusValues } from '../currentStatus.ts'
import { dayOfMoment } from '../rows.ts'

/** What a merge takes from the duplicate. The rows are those of `members.change` and `members.affiliation`, as JSON. */
export interface Replaced extends Pick<StatusValues, 'stage' | 'membership'> {
  organisationId: string
  entries: unknown[]
  affiliations: unknown[]
}

export interface StoredMerge extends PersonMerge {
  replaced: Replaced
  mergedAt: string
  undoneAt: string | null
}

export interface MergedRecord {
  id: string
  county: string
  name: string
  pinyin: string
  bornOn: string
  identityMasked: string
  /** The first day of its first affiliation. */
  since: string | null
  /** It has given up its identity number, for example because its registration was voided. */
  formerSealed: Buffer | null
  home: Node
}

/** @throws DomainError NOT_FOUND if the member is not at or below the node */
export async function getRecord(ctx: Context, { path }: Node, memberId: string): Promise<MergedRecord> {
  const { organisationId, ...record } = await ctx.get(sql<Omit<MergedRecord, 'home'> & { organisationId: string }>`
    select id, county, organisation_id, name, pinyin, born_on, identity_masked, former_sealed,
      (select min(valid_from) from members.affiliation a where (a.county, a.member_id) = (m.county, m.id)) as since
    from members.member m where id = ${memberId} and ${new Scope(path).covers(sql`path`)}`)
  const home = await findNode(ctx, organisationId)
  if (home === undefined) throw new DomainError('NOT_FOUND')
  return { ...record, home }
}

const selectStoredMerge = (condition: RawBuilder<unknown>) => sql<StoredMerge>`
  select county, id, kept_id, duplicate_id, replaced, merged_at::text, undone_at from members.merge where ${condition} limit 1`

/** Finds a merge without locking it. */
export const findMerge = (ctx: Context, condition: RawBuilder<unknown>): Promise<StoredMerge | undefined> =>
  ctx.find(selectStoredMerge(condition))

/** Finds and locks a merge, so that its undo and its job do not overlap. A request must lock the two records first. */
export const lockMerge = (ctx: Context, id: string): Promise<StoredMerge | undefined> =>
  ctx.find(sql<StoredMerge>`${selectStoredMerge(sql`id = ${id}`)} for update`)

/** Checks whether another record was merged into this one, and the merge has not been undone. */
export const hasActiveMerge = async (ctx: Context, keptId: string): Promise<boolean> =>
  (await findMerge(ctx, sql`kept_id = ${keptId} and undone_at is null`)) !== undefined

const selectMerges = (condition: RawBuilder<unknown>) => sql<z.output<typeof MemberMerge>>`
  select g.id, g.kept_id, g.duplicate_id, m.name as duplicate_name, m.identity_masked as duplicate_identity_masked,
    ${dayOfMoment('g.merged_at')} as "on", g.by_name,
    case when g.undone_at is not null then jsonb_build_object('on', ${dayOfMoment('g.undone_at')}, 'byName', g.undone_by_name) end as undone
  from members.merge g join members.member m on m.id = g.duplicate_id where ${condition} order by g.merged_at desc, g.id`

export const getMerge = (ctx: Context, id: string): Promise<z.output<typeof MemberMerge>> => ctx.get(selectMerges(sql`g.id = ${id}`))

/** Lists the merges of a record, on either side, newest first. Omits those whose duplicate the caller may not see. */
export const listMerges = (ctx: Context, memberId: string): Promise<z.output<typeof MemberMerge>[]> =>
  ctx.query(selectMerges(sql`g.kept_id = ${memberId} or g.duplicate_id = ${memberId}`))

/** SQL: an array of the records that were merged into this one. */
export const mergedIdsSql = (memberId: RawBuilder<unknown>): RawBuilder<string[]> =>
  sql`array(select duplicate_id from members.merge where kept_id = ${memberId} and undone_at is null)`

/** Names a record for its approver: 甲村党支部的张建国（5325**********1234）. */
export const nameRecord = ({ name, identityMasked, home }: MergedRecord): Record<'zh' | 'en', string> => ({
  zh: `${home.name}的${name}（${identityMasked}）`,
  en: `${name} (${identityMasked}) of ${home.name}`,
})
