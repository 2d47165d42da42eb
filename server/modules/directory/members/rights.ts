/** Determines which members count in the denominator of a vote. */
import { rightsOf } from '#rules'

interface VotingStatus {
  stage: 'APPLICANT' | 'ACTIVIST' | 'DEVELOPMENT_TARGET' | 'PROBATIONARY' | 'FULL' | 'FORMER'
  membership: 'NONE' | 'NORMAL' | 'SUSPENDED' | 'TERMINATED'
  rightsSuspendedUntil: string | null
}

/** Does this member count at the home branch on this day (Asia/Shanghai)? */
export const countsInVote = (status: VotingStatus, day: string): boolean => rightsOf({ ...status, asOf: day }, 'HOME').counts
