import type { Role } from '#contract/roles'

/** A page of the demo, and the demo user who opens it. */
export interface DemoTarget {
  phone: string
  path: string
  /** The post to act in, if it is not the user's first. */
  role?: Role
  /** The page is in the intranet's demo, which is a separate process. */
  isIntranet?: true
}

const personnelOfficer = { phone: '19900000101', isIntranet: true } as const

export const intranetTargets = {
  cadres: { ...personnelOfficer, path: '/console/leadership' },
  servants: { ...personnelOfficer, path: '/console/servants' },
} satisfies Record<string, DemoTarget>
