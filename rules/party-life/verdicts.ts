/** Decides whether each segment of a gathering is valid under its own quorum rule. */
import { dayOf } from '../dates.ts'
import { findGatheringKind } from './gatheringKinds.ts'
import { isGatheringUnderway } from './phases.ts'
import { checkQuorumRule, classifyVerdict, describeAttendance } from './quorum.ts'
import type { VotingBody, RosterCounts } from './quorumVote.ts'
import type { RuleContext } from '../rule.ts'

/** Returns whether the segments make this a committee meeting, where only committee members vote. */
export const isCommitteeMeeting = (segments: readonly { kind: string }[]): boolean =>
  segments.some(({ kind }) => findGatheringKind(kind)?.people === 'COMMITTEE')

interface DatedGathering {
  county: string
  /** YYYY-MM-DD; null until the gathering starts. */
  heldOn: string | null
  plannedStart: string
}

/** Returns the rule context of a gathering: its county and its actual date, or else its planned date. */
export const gatheringRuleContext = ({ county, heldOn, plannedStart }: DatedGathering): RuleContext => ({
  on: heldOn ?? dayOf(new Date(plannedStart)),
  at: county,
})

interface Meeting extends DatedGathering {
  segments: readonly { kind: string }[]
  /** Held by a committee above branches. */
  aboveBranches: boolean
}

/** Returns a meeting's voting body and rule context. */
export const votingBodyOf = (meeting: Meeting): VotingBody => ({
  ...gatheringRuleContext(meeting),
  who: meeting.aboveBranches ? 'COMMITTEE' : isCommitteeMeeting(meeting.segments) ? 'BRANCH_COMMITTEE' : 'MEMBERS',
})

/**
 * Evaluates one segment. Without a quorum rule, one attendee makes it valid. Branch quorum rules do not apply to committees above branches.
 */
export function evaluateSegment<Kind extends string>(segment: { id: string; kind: Kind }, counts: RosterCounts, body: VotingBody) {
  const base = { segmentId: segment.id, kind: segment.kind }
  const quorumRule = findGatheringKind(segment.kind)?.quorum ?? null
  if (body.who !== 'COMMITTEE' && quorumRule !== null) {
    const quorum = checkQuorumRule(quorumRule, { eligible: counts.eligible, present: counts.presentVoting }, body)
    return {
      ...base,
      valid: quorum.met,
      eligible: quorum.eligible,
      present: quorum.present,
      need: quorum.need,
      sentence: quorum.sentence,
      ruleId: quorum.ruleId,
      ruleVersion: quorum.ruleVersion,
    }
  }
  const { expected, present } = counts
  return {
    ...base,
    valid: present > 0,
    eligible: expected,
    present,
    need: 1,
    sentence: describeAttendance({ eligible: expected, present }),
    ruleId: null,
    ruleVersion: null,
  }
}

/** Returns provisional verdicts while attendance can be edited; otherwise an empty list. */
export function liveVerdicts<Kind extends string>(
  gathering: Omit<Meeting, 'segments'> & { state: string; segments: readonly { id: string; kind: Kind }[] },
  counts: RosterCounts,
) {
  const { state, segments } = gathering
  if (!isGatheringUnderway(state)) return []
  return segments.map((segment) => {
    const { ruleVersion: _version, ...verdict } = evaluateSegment(segment, counts, votingBodyOf(gathering))
    return { ...verdict, reads: classifyVerdict(verdict) }
  })
}
