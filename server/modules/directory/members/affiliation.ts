/**
 * Affiliation (隶属): the history of each member's branch and group. Queries about a past day must use it instead of the current member
 * record.
 */
import { type Context, DomainError, type RawBuilder, sql } from '#platform'

interface BranchAndGroup {
  organisationId: string
  groupId: string | null
}

/**
 * Sets the member's branch and group from `day` (Asia/Shanghai); null ends the affiliation. Idempotent.
 * @param said true if a user entered the day; otherwise a newly registered member may have belonged earlier
 */
export async function setAffiliation(
  ctx: Context,
  county: string,
  memberId: string,
  place: BranchAndGroup | null,
  day: string,
  said = false,
): Promise<void> {
  const matchesMember = sql`county = ${county} and member_id = ${memberId}`
  const isUnchanged =
    place === null
      ? sql`false`
      : sql`(organisation_id, group_id) is not distinct from (${place.organisationId}::uuid, ${place.groupId}::uuid)`
  // A group assigned on the day of arrival updates the existing row.
  if (place !== null)
    await ctx.query(sql`
      update members.affiliation set group_id = ${place.groupId}::uuid
      where ${matchesMember} and valid_to is null and organisation_id = ${place.organisationId} and valid_from >= ${day}::date`)
  // A backdated departure also ends any group affiliations after that day.
  const since = place === null ? sql`valid_to > ${day}::date` : sql`false`
  await ctx.query(sql`
    update members.affiliation set valid_to = greatest(valid_from, ${day}::date) where ${matchesMember} and (valid_to is null or ${since}) and not (${isUnchanged})`)
  if (place === null) return
  await ctx.query(sql`
    insert into members.affiliation (county, member_id, organisation_id, group_id, valid_from, said)
    select ${county}, ${memberId}::uuid, ${place.organisationId}::uuid, ${place.groupId}::uuid, ${day}::date,
      exists (select from members.affiliation where ${matchesMember} or (${said} and county = ${county} and organisation_id = ${place.organisationId}))
    where not exists (select from members.affiliation where ${matchesMember} and valid_to is null)`)
}

/** SQL: the day on which the member's last affiliation with another branch ended. Later rows belong to the current stay. */
export const lastDayInOtherBranch = (county: unknown, memberId: unknown, organisationId: unknown): RawBuilder<unknown> => sql`
  coalesce((select max(b.valid_to) from members.affiliation b where b.county = ${county} and b.member_id = ${memberId}
    and b.organisation_id <> ${organisationId}), '-infinity'::date)`

/**
 * Corrects the day on which a member joined this branch.
 * @throws DomainError DATES_DISAGREE if they belonged to another branch on that day
 */
export async function correctBranchSince(
  ctx: Context,
  county: string,
  memberId: string,
  organisationId: string,
  day: string,
): Promise<void> {
  const matchesMember = sql`county = ${county} and member_id = ${memberId}`
  // Change only the current stay: the member may have left this branch earlier and returned.
  const isCurrentStay = sql`organisation_id = ${organisationId} and valid_from >= ${lastDayInOtherBranch(county, memberId, organisationId)}`
  const elsewhere = await ctx.find(sql`
    select from members.affiliation where ${matchesMember} and organisation_id <> ${organisationId} and (valid_to is null or valid_to > greatest(valid_from, ${day}::date))`)
  if (elsewhere !== undefined) {
    const [zh, en] = ['该日期党员尚在其他支部，请核对日期', 'the member belonged to another branch on that day']
    throw new DomainError('DATES_DISAGREE', {
      status: 400,
      sentence: { zh: `${zh}。`, en: `Please check the dates: ${en}.` },
      fields: [{ path: 'body.branchSince', message: `${zh} / ${en}` }],
    })
  }
  await ctx.query(sql`
    update members.affiliation a set said = said or (a.id = first.id and valid_from <> ${day}::date), valid_from = case when a.id = first.id then ${day}::date else greatest(valid_from, ${day}::date) end,
      valid_to = case when valid_to is not null then greatest(valid_to, ${day}::date) end
    from (select id from members.affiliation where ${matchesMember} and ${isCurrentStay} order by valid_from, valid_to nulls last limit 1) first
    where ${matchesMember} and ${isCurrentStay}`)
  await ctx.query(sql`
    update members.change c set on_day = greatest(${day}::date, m.joined_on) from members.member m
    where c.county = ${county} and c.member_id = ${memberId} and c.organisation_id = ${organisationId} and c.other_id is null
      and c.kind in ('REGISTERED', 'MOVED_IN')
      and m.county = c.county and m.id = c.member_id and c.on_day >= ${lastDayInOtherBranch(county, memberId, organisationId)}`)
}

/** A member's time in one branch. */
export interface Stay {
  county: string
  memberId: string
  organisationId: string
}

const isInStay = ({ county, memberId, organisationId }: Stay) =>
  sql`county = ${county} and member_id = ${memberId} and organisation_id = ${organisationId}`

/** Starts a stay on a day that a user or a document gave. */
export const startStay = (
  ctx: Context,
  { county, memberId, organisationId }: Stay,
  day: string,
  until: string | null = null,
): Promise<unknown> =>
  ctx.query(sql`
    insert into members.affiliation (county, member_id, organisation_id, valid_from, valid_to, said)
    values (${county}, ${memberId}, ${organisationId}, ${day}, ${until}, true)`)

/** Ends a stay on `day`, and drops the changes of group after it. */
export async function endStay(ctx: Context, stay: Stay, day: string): Promise<void> {
  await ctx.query(sql`delete from members.affiliation where ${isInStay(stay)} and valid_from > ${day}`)
  await ctx.query(sql`update members.affiliation set valid_to = ${day} where ${isInStay(stay)} and coalesce(valid_to > ${day}, true)`)
}

/** Deletes a stay that began on `day`. @param until where it has ended: its last rows end on this day */
export const deleteStay = (ctx: Context, stay: Stay, day: string, until: string | null = null): Promise<unknown> =>
  ctx.query(sql`
    delete from members.affiliation where ${isInStay(stay)} and valid_from >= ${day} and (${until}::date is null or valid_to <= ${until})`)

/** Moves the first day of the current stay, which began on or after `oldDay`, to `day`. */
export const moveStayStart = (ctx: Context, stay: Stay, oldDay: string, day: string): Promise<unknown> =>
  ctx.query(sql`
    update members.affiliation set valid_from = case when valid_from = first.day then ${day}::date else greatest(valid_from, ${day}::date) end,
      valid_to = case when valid_to is not null then greatest(valid_to, ${day}::date) end
    from (select min(valid_from) as day from members.affiliation where ${isInStay(stay)} and valid_from >= ${oldDay}) first
    where ${isInStay(stay)} and valid_from >= ${oldDay}`)

/**
 * Continues a stay that ended on `day`. Each of its groups lasts until the next one began.
 * @param until the day on which the member's next stay in this branch began, if there is one
 */
export async function continueStay(ctx: Context, stay: Stay, day: string, until: string | null = null): Promise<void> {
  const continued = await ctx.query(sql`
    update members.affiliation a set valid_to = ended.next_from from (
      select id, lead(valid_from, 1, ${until}::date) over (order by valid_from, valid_to) as next_from from members.affiliation
      where ${isInStay(stay)} and valid_to >= ${day} and valid_to <= coalesce(${until}::date, 'infinity')) ended
    where a.county = ${stay.county} and a.id = ended.id returning a.id`)
  if (continued.length === 0) await startStay(ctx, stay, day, until)
}
