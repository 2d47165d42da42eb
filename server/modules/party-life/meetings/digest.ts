/**
 * Tamper detection for confirmed records. A person with database access could replace both a record and its stored digest, but not the
 * audit log, which the external witness protects. So the audit row of each confirmation and amendment also holds the record's digest.
 */
import { domainError, type Context, sql } from '#platform'
import { confirmedStates, type StoredGathering } from './read.ts'

type GatheringKey = Pick<StoredGathering, 'county' | 'id'>

/**
 * SQL: SHA-256 of gathering `g`, including its amendments. Never change what it covers or migrate those columns: every existing record
 * would be reported as altered.
 */
export const digest = sql<Buffer>`sha256(convert_to(jsonb_build_array(
  g.id, g.title, g.place, extract(epoch from g.actual_start), extract(epoch from g.actual_end), g.host_id, g.agenda, g.speeches, g.minutes, g.resolutions,
  g.file_ids, g.expected, g.present,
  (select jsonb_agg(jsonb_build_array(s.id, s.kind, s.valid, s.eligible, s.present, s.need) order by s.id)
    from meetings.segment s where s.county = g.county and s.gathering_id = g.id),
  (select jsonb_agg(jsonb_build_array(a.member_id, a.name, a.capacity, a.has_vote, a.expected, a.state) order by a.member_id)
    from meetings.attendance a where a.county = g.county and a.gathering_id = g.id),
  (select jsonb_agg(jsonb_build_array(s.capacity, s.account_id, s.by_name) order by s.capacity)
    from meetings.signature s where s.county = g.county and s.gathering_id = g.id),
  (select jsonb_agg(jsonb_build_array(m.id, m.by_name, m.field, m.old, m.new, m.reason) order by m.id)
    from meetings.amendment m where m.county = g.county and m.gathering_id = g.id))::text, 'UTF8'))`

const purposePrefix = '记录指纹 '

/** Returns the record's digest as text for the audit row's `purpose`. */
export async function getDigestPurpose(ctx: Context, { county, id }: GatheringKey): Promise<string> {
  const { hex } = await ctx.get(sql<{ hex: string }>`
    select encode(${digest}, 'hex') as hex from meetings.gathering g where g.county = ${county} and g.id = ${id}`)
  return purposePrefix + hex
}

/** Returns whether the record changed since its confirmation or last amendment. False for old records whose audit rows have no digest. */
export async function isAltered(ctx: Context, { county, id, state }: GatheringKey & Pick<StoredGathering, 'state'>): Promise<boolean> {
  if (!confirmedStates.includes(state)) return false
  const row = await ctx.find(sql<{ altered: boolean }>`
    select a.purpose <> ${purposePrefix} || encode(${digest}, 'hex') as altered
    from meetings.gathering g join platform.audit a on a.county = g.county and a.subject_id = g.id
    where g.county = ${county} and g.id = ${id} and a.purpose like ${`${purposePrefix}%`}
      and a.operation in ('meetings.gathering.confirmed', 'meetings.gathering.amended', 'meetings.gathering.imported', 'meetings.confirmed', 'meetings.amended')
    order by a.at desc limit 1`)
  return row?.altered ?? false
}

/**
 * Rejects an altered record, because archiving or amending it would endorse the change.
 * @throws DomainError WRONG_STATE
 */
export async function assertNotAltered(ctx: Context, gathering: GatheringKey & Pick<StoredGathering, 'state'>): Promise<void> {
  if (!(await isAltered(ctx, gathering))) return
  throw domainError(
    'WRONG_STATE',
    '会议记录确认后在数据库中被修改，无法归档或更正。请联系审计人员恢复原文后重试。',
    'The confirmed minutes were altered in the database and cannot be archived or amended. Contact an auditor and retry once restored.',
  )
}
