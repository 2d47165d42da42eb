/** A member's rights to attend, count in the denominator of a vote, vote and be elected. */
import { formatDayWithYear } from '../deadlines.ts'
import { withCitation } from '../cite.ts'
import { nationalDefault, type CitedVerdict, type LocalizedText } from '../rule.ts'

export interface MembershipFacts {
  stage: 'APPLICANT' | 'ACTIVIST' | 'DEVELOPMENT_TARGET' | 'PROBATIONARY' | 'FULL' | 'FORMER'
  membership: 'NONE' | 'NORMAL' | 'SUSPENDED' | 'TERMINATED'
  /** Last day without voting rights, inclusive. The reason is not stored here. */
  rightsSuspendedUntil: string | null
  asOf: string
}

export interface Rights extends CitedVerdict {
  /** Is expected at general meetings. */
  attends: boolean
  /** Counts among the expected voters 应到会有表决权. */
  counts: boolean
  votes: boolean
  canBeElected: boolean
}

/** Returns a member's rights at the home branch or as a guest of a host branch. A floating member votes only at home. */
export function rightsOf(standing: MembershipFacts, where: 'HOME' | 'HOST'): Rights {
  const buildRights = (attends: boolean, hasVote: boolean, sentence: LocalizedText): Rights => ({
    attends,
    counts: hasVote,
    votes: hasVote,
    canBeElected: hasVote,
    ...withCitation('ELEC-RIGHTS', { ...nationalDefault, on: standing.asOf }, sentence),
  })
  const { stage, membership, rightsSuspendedUntil: until, asOf } = standing
  if (membership === 'SUSPENDED') {
    return buildRights(false, false, {
      zh: '停止党籍期间不参加会议，不计入应到会',
      en: 'Membership suspended: does not attend or count towards the quorum',
    })
  }
  if (membership !== 'NORMAL' || (stage !== 'FULL' && stage !== 'PROBATIONARY')) {
    return buildRights(false, false, {
      zh: '非党员可列席，不计入应到会',
      en: 'Non-member: may observe and does not count towards the quorum',
    })
  }
  if (where === 'HOST') {
    return buildRights(true, false, {
      zh: '流入党员在流入地参加活动，表决权在组织关系所在支部',
      en: 'Floating members attend at the host branch and vote at their home branch',
    })
  }
  if (stage === 'PROBATIONARY') {
    return buildRights(true, false, {
      zh: '预备党员参加会议，没有表决权、选举权和被选举权',
      en: 'Probationary member: attends without voting rights',
    })
  }
  if (until !== null && asOf <= until) {
    return buildRights(true, false, {
      zh: `党员权利中止至${formatDayWithYear(until).zh}，不计入应到会有表决权人数`,
      en: `Voting rights suspended until ${until}`,
    })
  }
  return buildRights(true, true, { zh: '正式党员，计入应到会有表决权人数', en: 'Full member with voting rights' })
}
