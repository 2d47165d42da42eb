/** Decides whether each segment of a gathering is valid under its own quorum rule. */
import { dayOf } from '../dates.ts'
import { kindOf } from './gatheringKinds.ts'
import { isGoing } from './phases.ts'
import { quorumBy, readVerdict, withoutQuorum } from './quorum.ts'
import type { Deciders, Heads } from './quorumVote.ts'
import type { RuleContext } from '../rule.ts'

/** Returns whether the segments make this a committee meeting, where only committee members vote. */
export const isOfCommittee = (segments: readonly { kind: string }[]): boolean =>
  segments.some(({ kind }) => kindOf(kind)?.people === 'COMMITTEE')

interface Held {
  county: string
  /** YYYY-MM-DD; null until the gathering starts. */
  heldOn: string | null
  plannedStart: string
}

/** Returns the rule context of a gathering: its county and its actual date, or else its planned date. */
export const whenHeld = ({ county, heldOn, plannedStart }: Held): RuleContext => ({
  on: heldOn ?? dayOf(new Date(plannedStart)),
  at: county,
})

interface Meeting extends Held {
  segments: readonly { kind: string }[]
  /** Held by a committee above branches. */
  aboveBranches: boolean
}

/** Returns a meeting's voting body and rule context. */
export const decidersAt = (meeting: Meeting): Deciders => ({
  ...whenHeld(meeting),
  who: meeting.aboveBranches ? 'COMMITTEE' : isOfCommittee(meeting.segments) ? 'BRANCH_COMMITTEE' : 'MEMBERS',
})

/**
 * Evaluates one segment. Without a quorum rule, one attendee makes it valid. Branch quorum rules do not apply to committees above branches.
 */
export function verdictOn<Kind extends string>(segment: { id: string; kind: Kind }, counted: Heads, deciders: Deciders) {
  const base = { segmentId: segment.id, kind: segment.kind }
  const asked = kindOf(segment.kind)?.quorum ?? null
  if (deciders.who !== 'COMMITTEE' && asked !== null) {
    const quorum = quorumBy(asked, { eligible: counted.eligible, present: counted.presentVoting }, deciders)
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
  const { expected, present } = counted
  return {
    ...base,
    valid: present > 0,
    eligible: expected,
    present,
    need: 1,
    sentence: withoutQuorum({ eligible: expected, present }),
    ruleId: null,
    ruleVersion: null,
  }
}

/** Returns provisional verdicts while attendance can be edited; otherwise an empty list. */
export function liveVerdicts<Kind extends string>(
  gathering: Omit<Meeting, 'segments'> & { state: string; segments: readonly { id: string; kind: Kind }[] },
  counted: Heads,
) {
  const { state, segments } = gathering
  if (!isGoing(state)) return []
  return segments.map((segment) => {
    const { ruleVersion: _version, ...verdict } = verdictOn(segment, counted, decidersAt(gathering))
    return { ...verdict, reads: readVerdict(verdict) }
  })
}
