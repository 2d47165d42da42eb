/** Validates vote counts and decides whether a vote passed. Forms call these functions while the user types. */
import { cite, withCitation } from '../cite.ts'
import {
  admissionQuorum,
  cadreQuorum,
  committeeQuorum,
  electionQuorum,
  electionWinner,
  meetingQuorum,
  evaluateResolution,
} from './quorum.ts'
import type { CitedVerdict, LocalizedText, RuleContext } from '../rule.ts'

/** A roster's counts: expected and present members, overall and among voters. */
export interface RosterCounts {
  expected: number
  present: number
  eligible: number
  presentVoting: number
  /** Voters on site. Remote participants cannot cast paper ballots. */
  presentVotingOnsite: number
}

const isPresent = ({ state }: { state: string }) => state === 'PRESENT_ONSITE' || state === 'PRESENT_ONLINE'

export function countRoster(roster: readonly { state: string; expected: boolean; hasVote: boolean }[]): RosterCounts {
  const expected = roster.filter((row) => row.expected)
  const voting = roster.filter((row) => row.hasVote)
  return {
    expected: expected.length,
    present: expected.filter(isPresent).length,
    eligible: voting.length,
    presentVoting: voting.filter(isPresent).length,
    presentVotingOnsite: voting.filter((row) => row.state === 'PRESENT_ONSITE').length,
  }
}

/** Ballots issued, returned and invalid in a secret vote. */
export interface BallotCounts {
  given: number
  returned: number
  invalid: number
}

export interface VoteInput {
  kind: 'ORDINARY' | 'ADMISSION' | 'ELECTION' | 'CADRE'
  ballot: 'VOICE' | 'HANDS' | 'SECRET_PAPER'
  agree: number
  against: number
  abstain: number
  /** Written opinions that absent full members submit before an admission vote. */
  writtenOpinions: number
  papers: BallotCounts | null
}

export interface VoteResult extends CitedVerdict {
  eligible: number
  present: number
  passed: boolean
}

/** The voting body, with the date and county that select the rules. */
export interface VotingBody extends RuleContext {
  /** The members of a branch, its committee (支委会), or a committee above branches (党委会). */
  who: 'MEMBERS' | 'BRANCH_COMMITTEE' | 'COMMITTEE'
}

/** Evaluates a vote under the rule for its kind and voting body. Elections count only voters on site. */
export function evaluateVote(
  vote: VoteInput,
  { eligible, presentVoting, presentVotingOnsite }: RosterCounts,
  body: VotingBody,
): VoteResult {
  if (vote.kind === 'ELECTION') {
    const quorum = electionQuorum({ eligible, present: presentVotingOnsite }, body)
    const winner = electionWinner({ eligible, present: presentVotingOnsite, agree: vote.agree }, body)
    return toVoteResult(eligible, presentVotingOnsite, quorum, winner)
  }
  const agree = vote.agree + (vote.kind === 'ADMISSION' ? vote.writtenOpinions : 0)
  const [quorum, kind] = vote.kind === 'ORDINARY' ? ordinary[body.who] : special[vote.kind]
  const enough = quorum?.({ eligible, present: presentVoting }, body)
  return toVoteResult(eligible, presentVoting, enough, evaluateResolution({ eligible, agree, kind }, body))
}

/** The quorum check and majority rule for each voting body. No rule sets a quorum for a committee above branches. */
const ordinary = {
  MEMBERS: [meetingQuorum, 'ORDINARY'],
  BRANCH_COMMITTEE: [committeeQuorum, 'COMMITTEE'],
  COMMITTEE: [undefined, 'COMMITTEE'],
} as const
const special = { ADMISSION: [admissionQuorum, 'ADMISSION'], CADRE: [cadreQuorum, 'CADRE'] } as const

type CheckResult = CitedVerdict & { met: boolean }

/** If the quorum is missed, the vote fails and the result explains the quorum. */
function toVoteResult(eligible: number, present: number, quorum: CheckResult | undefined, passing: CheckResult): VoteResult {
  const { met, sentence, ruleId, ruleVersion } = quorum?.met === false ? quorum : passing
  return { eligible, present, passed: met, sentence, ruleId, ruleVersion }
}

/** A validation error and its field. */
export interface VoteViolation {
  field: 'agree' | 'writtenOpinions' | 'papers'
  sentence: LocalizedText
}

/** Validates a vote's numbers: votes against attendance, written opinions against absences, and ballot counts. */
export function validateVoteCounts(vote: VoteInput, counts: RosterCounts): VoteViolation | undefined {
  const present = vote.kind === 'ELECTION' ? counts.presentVotingOnsite : counts.presentVoting
  const votes = vote.agree + vote.against + vote.abstain
  if (votes > present) {
    return {
      field: 'agree',
      sentence: {
        zh: `票数合计 ${votes}，多于实到有表决权的 ${present} 人，请核对。`,
        en: `${votes} votes exceed the ${present} voting members present. Check the count.`,
      },
    }
  }
  return validateWrittenOpinions(vote, counts) ?? validateBallotCounts(vote, votes, present)
}

function validateWrittenOpinions(
  { kind, writtenOpinions }: VoteInput,
  { eligible, presentVoting }: RosterCounts,
): VoteViolation | undefined {
  const absent = eligible - presentVoting
  if (writtenOpinions > 0 && kind !== 'ADMISSION') {
    return {
      field: 'writtenOpinions',
      sentence: {
        zh: '书面意见仅在讨论接收和转正时计入，请填写 0。',
        en: 'Written opinions count for admissions only; enter 0.',
      },
    }
  }
  if (writtenOpinions <= absent) return undefined
  return {
    field: 'writtenOpinions',
    sentence: {
      zh: `书面意见 ${writtenOpinions} 份，多于未到会的有表决权党员 ${absent} 人，请核对。`,
      en: `${writtenOpinions} written opinions, but ${absent} members with a vote were absent.`,
    },
  }
}

/** Checks that ballots issued, ballots returned and votes are consistent (ELEC-BALLOT-VALID). */
function validateBallotCounts({ ballot, papers }: VoteInput, votes: number, present: number): VoteViolation | undefined {
  if (papers === null) return undefined
  const { given, returned, invalid } = papers
  const violation = (zh: string, en: string): VoteViolation => ({ field: 'papers', sentence: { zh, en } })
  if (ballot !== 'SECRET_PAPER') return violation('仅无记名投票需清点选票。', 'Ballot counts apply to secret ballots only.')
  if (given > present) {
    return violation(
      `发出 ${given} 张票，多于有表决权的 ${present} 人，请核对。`,
      `${given} ballots issued exceed the ${present} voting members. Check the count.`,
    )
  }
  if (returned > given) {
    return violation(
      `收回 ${returned} 张，多于发出的 ${given} 张：投票无效，应当重新投票。${cite('ELEC-BALLOT-VALID').zh}`,
      `${returned} ballots returned exceed the ${given} issued. The vote is invalid and must be repeated. ${cite('ELEC-BALLOT-VALID').en}`,
    )
  }
  if (votes + invalid !== returned) {
    return violation(
      `收回 ${returned} 张，赞成、反对、弃权和废票合计 ${votes + invalid} 张，票数不符，请核对。`,
      `${returned} ballots were returned, but the tallies total ${votes + invalid}. Check the count.`,
    )
  }
  return undefined
}

/** Describes the ballot counts of a valid secret vote, and cites the rule. */
export function describeBallotCounts({ given, returned, invalid }: BallotCounts, when: RuleContext): CitedVerdict {
  return withCitation('ELEC-BALLOT-VALID', when, {
    zh: `发出${given}张，收回${returned}张，其中废票${invalid}张，投票有效`,
    en: `${given} ballots issued, ${returned} returned, ${invalid} spoilt: the vote is valid`,
  })
}
