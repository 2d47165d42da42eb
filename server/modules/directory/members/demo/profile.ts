import type { memberships, mobilities, stages } from '#contract/directory/members'

export type Gender = '1' | '2'

/** The fields that define a demo person. All other fields are derived. */
export interface DemoProfile {
  name: string
  gender: Gender
  ethnicity: string
  bornOn: string
  work: string
  education: string
  /** Default: a full member. */
  stage?: (typeof stages)[number]
  joinedOn: string
  phone?: string
  mobility?: (typeof mobilities)[number]
  flowDestination?: string
  lostContactSince?: string
  membership?: (typeof memberships)[number]
  rightsSuspendedUntil?: string
}
