/** Access rules for offices that read and handle cases. The contracts of other modules use them too. */

const below = ['own', 'child'] as const
const partyRoleAccess = {
  PERSONNEL_OFFICER: ['own', 'child'],
  PERSONNEL_HEAD: ['own', 'child'],
  ORG_DEPARTMENT: below,
  COMMITTEE_ADMIN: below,
  BRANCH_SECRETARY: below,
  RECORDER: below,
} as const
/** Access rule for taking steps. An office acts only for itself, not for its subordinates. The procedure defines who takes each step. */
export const acting = {
  may: 'take:case',
  within: 'organisationId',
  expect: { ...partyRoleAccess, CASE_OFFICER: ['own'], AGENCY_HEAD: ['own'] },
} as const
export const reading = {
  may: 'read:case',
  within: 'organisationId',
  expect: { ...partyRoleAccess, MEMBER: ['own'], CASE_OFFICER: below, AGENCY_HEAD: below },
} as const

const editorialAccess = { EDITOR: below, REVIEWER: below, APPROVER: below } as const
/** Like `acting`, and also for the editorial roles. */
export const handling = { ...acting, may: 'handle:content', expect: { ...acting.expect, ...editorialAccess } } as const
/** Like `reading`, and also for the editorial roles. */
export const browsing = { ...reading, may: 'browse:case', expect: { ...reading.expect, ...editorialAccess } } as const
/** Access rule for changing articles and media. */
export const editing = { ...acting, may: 'edit:content', expect: { ...acting.expect, EDITOR: below } } as const
