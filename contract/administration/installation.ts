/** Access rule shared by the operations that configure the whole installation. */
import type { Access } from '../operation.ts'

/**
 * For the top administrators: the organisation department, security and system administrators of the top organisation.
 * Their counterparts at lower organisations pass this rule too, so each handler must call `assertTopOrganisation`.
 */
export const topAdministrators = {
  may: 'manage:installation',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: ['own'], SECURITY_ADMIN: ['own'], SYSTEM_ADMIN: ['own'] },
} as const satisfies Access
