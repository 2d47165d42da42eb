/** Is each part of a gathering valid? Each is asked of its own rule. */
import { dayOf } from '../dates.ts'
import { kindOf } from './gatheringKinds.ts'
import { isGoing } from './phases.ts'
import { quorumBy, readVerdict, withoutQuorum } from './quorum.ts'
import type { Deciders, Heads } from './quorumVote.ts'
import type { RuleContext } from '../rule.ts'

/** Do these segments make it a meeting of the committee, which decides by its own members? */
export const isOfCommittee = (segments: readonly { kind: string }[]): boolean =>
  segments.some(({ kind }) => kindOf(kind)?.people === 'COMMITTEE')

interface Held {
  county: string
  /** YYYY-MM-DD; null until it has begun. */
  heldOn: string | null
  plannedStart: string
}

/** By which wording a gathering is judged: that of the day it was held, or is planned for, in its county. */
export const whenHeld = ({ county, heldOn, plannedStart }: Held): RuleContext => ({
  on: heldOn ?? dayOf(new Date(plannedStart)),
  at: county,
})

interface Meeting extends Held {
  segments: readonly { kind: string }[]
  /** Held by a committee above branches. */
  aboveBranches: boolean
}

/** Who decides at this meeting, and whose rules hold. */
export const decidersAt = (meeting: Meeting): Deciders => ({
  ...whenHeld(meeting),
  who: meeting.aboveBranches ? 'COMMITTEE' : isOfCommittee(meeting.segments) ? 'BRANCH_COMMITTEE' : 'MEMBERS',
})

/**
 * The verdict on one segment, with its sentence. A segment without a stated quorum counts when somebody came. The rules for meetings of a branch and its
 * committee are not those of a committee above.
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

/** How it stands while the roll is open; nothing before and after. */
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
