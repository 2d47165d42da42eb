/** Applies the end of a membership that is recorded late to the unconfirmed gatherings held since. */
import { findNode } from '#modules/directory/organisations'
import { type Context, domainError, type RawBuilder, sql } from '#platform'
import { type Advice, countRoster, validateVoteCounts } from '#rules'
import { loadGathering, type Roster, rosterRows, type StoredGathering } from './read.ts'
import { evaluateResolutions } from './record.ts'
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
  const roster = await rosterRows(ctx, gathering.county, gathering.id)
  if (findVoteViolation(gathering, roster) === undefined)
    await updateGathering(ctx, gathering, { resolutions: evaluateResolutions(gathering.resolutions, roster, gathering) })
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
