/** 隶属: to which branch and group somebody belonged, day by day. Whoever asks about a day before today asks here, not the file as it is now. */
import { type Context, DomainError, type RawBuilder, sql } from '#platform'

interface Place {
  organisationId: string
  groupId: string | null
}

/**
 * From this day on (Asia/Shanghai) the member belongs there, or nowhere. The same again changes nothing.
 * @param said whether somebody named this day; otherwise a member who is new to the platform may have belonged before it
 */
export async function belongs(
  ctx: Context,
  county: string,
  memberId: string,
  place: Place | null,
  day: string,
  said = false,
): Promise<void> {
  const of = sql`county = ${county} and member_id = ${memberId}`
  const here =
    place === null
      ? sql`false`
      : sql`(organisation_id, group_id) is not distinct from (${place.organisationId}::uuid, ${place.groupId}::uuid)`
  // Put into a group on the day they came: they came into that group.
  if (place !== null)
    await ctx.query(sql`
      update members.affiliation set group_id = ${place.groupId}::uuid
      where ${of} and valid_to is null and organisation_id = ${place.organisationId} and valid_from >= ${day}::date`)
  // Whoever left on an earlier day was in no group since, either.
  const since = place === null ? sql`valid_to > ${day}::date` : sql`false`
  await ctx.query(sql`
    update members.affiliation set valid_to = greatest(valid_from, ${day}::date) where ${of} and (valid_to is null or ${since}) and not (${here})`)
  if (place === null) return
  await ctx.query(sql`
    insert into members.affiliation (county, member_id, organisation_id, group_id, valid_from, said)
    select ${county}, ${memberId}::uuid, ${place.organisationId}::uuid, ${place.groupId}::uuid, ${day}::date,
      exists (select from members.affiliation where ${of} or (${said} and county = ${county} and organisation_id = ${place.organisationId}))
    where not exists (select from members.affiliation where ${of} and valid_to is null)`)
}

/** SQL: the last day on which the member belonged to another branch; what is later is the present stay. */
export const lastElsewhere = (county: unknown, memberId: unknown, organisationId: unknown): RawBuilder<unknown> => sql`
  coalesce((select max(b.valid_to) from members.affiliation b where b.county = ${county} and b.member_id = ${memberId}
    and b.organisation_id <> ${organisationId}), '-infinity'::date)`

/** Puts right since when somebody is in this branch. @throws DomainError DATES_DISAGREE when they belonged elsewhere on that day */
export async function isHereSince(ctx: Context, county: string, memberId: string, organisationId: string, day: string): Promise<void> {
  const of = sql`county = ${county} and member_id = ${memberId}`
  // Somebody may have been here before, and elsewhere in between.
  const lately = sql`organisation_id = ${organisationId} and valid_from >= ${lastElsewhere(county, memberId, organisationId)}`
  const elsewhere = await ctx.find(sql`
    select from members.affiliation where ${of} and organisation_id <> ${organisationId} and (valid_to is null or valid_to > greatest(valid_from, ${day}::date))`)
  if (elsewhere !== undefined) {
    const [zh, en] = ['这一天党员还在别的支部，请核对日期', 'the member belonged to another branch on that day']
    throw new DomainError('DATES_DISAGREE', {
      status: 400,
      sentence: { zh: `${zh}。`, en: `Please check the dates: ${en}.` },
      fields: [{ path: 'body.branchSince', message: `${zh} / ${en}` }],
    })
  }
  await ctx.query(sql`
    update members.affiliation a set said = said or (a.id = first.id and valid_from <> ${day}::date), valid_from = case when a.id = first.id then ${day}::date else greatest(valid_from, ${day}::date) end,
      valid_to = case when valid_to is not null then greatest(valid_to, ${day}::date) end
    from (select id from members.affiliation where ${of} and ${lately} order by valid_from, valid_to nulls last limit 1) first
    where ${of} and ${lately}`)
  await ctx.query(sql`
    update members.change c set on_day = greatest(${day}::date, m.joined_on) from members.member m
    where c.county = ${county} and c.member_id = ${memberId} and c.organisation_id = ${organisationId} and c.kind = 'REGISTERED'
      and m.county = c.county and m.id = c.member_id and c.on_day >= ${lastElsewhere(county, memberId, organisationId)}`)
}
