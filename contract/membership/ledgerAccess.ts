/** The path, access rule and errors that all operations on an organisation's dues ledger share. */
const own = ['own'] as const

export const ledgerPath = '/organisations/:organisationId/dues'

export const ledgerAccess = {
  may: 'keep:dues',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: own, COMMITTEE_ADMIN: own, BRANCH_SECRETARY: own, RECORDER: own },
} as const

export const clerkErrors = ['NOT_THE_CLERK', 'KIND_NOT_APPLICABLE'] as const
