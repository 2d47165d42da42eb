/** Applies the end of a membership that is recorded late, or a corrected change, to the unconfirmed gatherings held since. */
import type { RosterMember } from '#modules/directory/members'
import { findNode } from '#modules/directory/organisations'
import { type Context, domainError, type Event, type RawBuilder, sql } from '#platform'
import { type Advice, countRoster, validateVoteCounts } from '#rules'
import { loadGathering, type Roster, rosterRows, type StoredGathering } from './read.ts'
import { evaluateResolutions } from './record.ts'
import { listExpectedMembers } from './roster.ts'
import { updateGathering } from './steps.ts'

const unconfirmedStates = ['IN_PROGRESS', 'DRAFT_MINUTES']

const isUncountedMember = ({ capacity, expected }: Roster[number]) => !expected && ['MEMBER', 'PROBATIONARY'].includes(capacity)

const findVoteViolation = ({ resolutions }: StoredGathering, roster: Roster) =>
  resolutions.flatMap((vote) => validateVoteCounts({ ...vote, papers: vote.papers ?? null }, countRoster(roster)) ?? [])[0]

/**
 * Stops counting former members at gatherings held after the day they left. On that day itself they may still have attended.
 * @param departures the subquery of `selectDepartures`
 */
export async function excludeFormerMembers(ctx: Context, departures: RawBuilder<unknown>): Promise<void> {
  const affected = await ctx.query(sql<{ id: string; organisationId: string; memberId: string }>`
    select g.id, g.organisation_id, a.member_id from ${departures} d
    join members.member m on (m.county, m.id, m.organisation_id) = (d.county, d.member_id, d.organisation_id) and m.stage = 'FORMER'
    join meetings.attendance a on (a.county, a.member_id) = (d.county, d.member_id) and a.expected and a.capacity in ('MEMBER', 'PROBATIONARY')
    join meetings.gathering g on (g.county, g.id) = (a.county, a.gathering_id)
    where g.state = any(${unconfirmedStates}::text[]) and g.held_on > d.left_on order by g.id`)
  for (const { id, organisationId, memberId } of affected) {
    const organisation = await findNode(ctx, organisationId)
    if (organisation === undefined) continue
    const gathering = await loadGathering(ctx, organisation, id, true)
    // The record may have been confirmed while this transaction waited for the lock.
    if (!unconfirmedStates.includes(gathering.state)) continue
    await excludeMember(ctx, gathering, memberId)
    const { county, path } = organisation
    ctx.emit({ type: 'meetings.roster.kept', county, nodeId: organisationId, path, subjectId: id, data: { gatheringId: id } })
  }
}

/** A member who is marked present, or whom written minutes may name, stays on the roster for the recorder to check. */
async function excludeMember(ctx: Context, gathering: StoredGathering, memberId: string): Promise<void> {
  const isMember = sql`county = ${gathering.county} and gathering_id = ${gathering.id} and member_id = ${memberId}`
  await ctx.query(sql`update meetings.attendance set has_vote = false, expected = false where ${isMember}`)
  if (gathering.state === 'IN_PROGRESS') {
    await ctx.query(sql`delete from meetings.attendance where ${isMember} and state not in ('PRESENT_ONSITE', 'PRESENT_ONLINE')`)
    return
  }
  await evaluateVotesAgain(ctx, gathering)
}

async function evaluateVotesAgain(ctx: Context, gathering: StoredGathering): Promise<void> {
  const roster = await rosterRows(ctx, gathering.county, gathering.id)
  if (findVoteViolation(gathering, roster) === undefined)
    await updateGathering(ctx, gathering, { resolutions: evaluateResolutions(gathering.resolutions, roster, gathering) })
}

/** A member who was missing from the roster is added without a mark, for the recorder to fill in. */
async function includeMember(
  ctx: Context,
  gathering: StoredGathering,
  { memberId, name, probationary, hasVote }: RosterMember,
): Promise<void> {
  await ctx.query(sql`
    insert into meetings.attendance (county, gathering_id, member_id, name, capacity, has_vote, expected, state)
    values (${gathering.county}, ${gathering.id}, ${memberId}, ${name}, ${probationary ? 'PROBATIONARY' : 'MEMBER'}, ${hasVote}, true, 'EXPECTED')
    on conflict (county, gathering_id, member_id) do update set capacity = excluded.capacity, has_vote = excluded.has_vote, expected = true`)
  if (gathering.state !== 'IN_PROGRESS') await evaluateVotesAgain(ctx, gathering)
}

/** Counts a member at a branch's unconfirmed gatherings as their corrected history says. */
export async function recountCorrectedMember(ctx: Context, { county, nodeId, path, subjectId: memberId, data }: Event): Promise<void> {
  const organisation = await findNode(ctx, nodeId)
  if (organisation === undefined) return
  const affected = await ctx.query(sql<{ id: string }>`
    select id from meetings.gathering where county = ${county} and organisation_id = ${nodeId}
      and state = any(${unconfirmedStates}::text[]) and held_on >= ${data['since']}::date order by id`)
  for (const { id } of affected) {
    const gathering = await loadGathering(ctx, organisation, id, true)
    if (!unconfirmedStates.includes(gathering.state) || gathering.heldOn === null) continue
    const member = (await listExpectedMembers(ctx, organisation, gathering, gathering.heldOn)).find((each) => each.memberId === memberId)
    const row = (await rosterRows(ctx, county, id)).find(
      (each) => each.memberId === memberId && each.expected && each.capacity !== 'FLOW_IN',
    )
    if (member?.hasVote === row?.hasVote) continue
    await (member === undefined ? excludeMember(ctx, gathering, memberId) : includeMember(ctx, gathering, member))
    ctx.emit({ type: 'meetings.roster.kept', county, nodeId, path, subjectId: id, data: { gatheringId: id } })
  }
}

/** Names the people who are recorded as present, chair or speaker, but were not members on the day. */
export const listUncountedAdvice = ({ hostId, speeches }: StoredGathering, roster: Roster): Advice[] =>
  roster
    .filter(isUncountedMember)
    .filter(
      ({ memberId, state }) => state.startsWith('PRESENT') || memberId === hostId || speeches.some((one) => one.memberId === memberId),
    )
    .map(({ name }) => ({
      about: 'HEADS',
      ruleId: 'RECORD-CHECK',
      sentence: {
        zh: `${name}在会议当日不在应到名单中，不计入到会和表决人数，请核对考勤、主持人和发言。`,
        en: `${name} was not on the roster that day and is not counted. Check the attendance, chair and speeches.`,
      },
    }))

/** @throws DomainError WRONG_STATE if the votes no longer add up because a member has stopped counting */
export function assertVotesStillAddUp(gathering: StoredGathering, roster: Roster): void {
  const names = roster.filter(isUncountedMember).map(({ name }) => name)
  const violation = names.length === 0 ? undefined : findVoteViolation(gathering, roster)
  if (violation === undefined) return
  throw domainError(
    'WRONG_STATE',
    `${names.join('、')}在会议当日无表决权，请退回记录人更正。${violation.sentence.zh}`,
    `${names.join(', ')} had no vote that day. Return the minutes for correction. ${violation.sentence.en}`,
  )
}
