/** A member's rights to attend, count in the denominator of a vote, vote and be elected. */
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
      en: 'Membership is stopped: neither attends nor counts',
    })
  }
  if (membership !== 'NORMAL' || (stage !== 'FULL' && stage !== 'PROBATIONARY')) {
    return buildRights(false, false, { zh: '不是党员，可以列席，不计入应到会', en: 'Not a member: may sit in, does not count' })
  }
  if (where === 'HOST') {
    return buildRights(true, false, {
      zh: '流入党员在这里参加活动，表决权在组织关系所在支部',
      en: 'A guest takes part here and votes at the home branch',
    })
  }
  if (stage === 'PROBATIONARY') {
    return buildRights(true, false, { zh: '预备党员参加会议，没有表决权、选举权和被选举权', en: 'On probation: attends, without a vote' })
  }
  if (until !== null && asOf <= until) {
    return buildRights(true, false, { zh: `党员权利中止至${until}，不计入应到会有表决权人数`, en: `Without a vote until ${until}` })
  }
  return buildRights(true, true, { zh: '正式党员，计入应到会有表决权人数', en: 'A full member with a vote' })
}
