import { expect, test } from 'vitest'
import type { Role } from '#contract/roles'
import { findInitialPost } from './initialPost.ts'

test.each<[Role[], Role]>([
  [['MEMBER', 'APPROVER'], 'APPROVER'],
  [['MEMBER', 'GROUP_LEADER', 'AUDITOR'], 'AUDITOR'],
  [['EXPERT', 'MEMBER', 'BRANCH_SECRETARY'], 'BRANCH_SECRETARY'],
  [['EXPERT', 'MEMBER'], 'MEMBER'],
  [['GUEST', 'GROUP_LEADER', 'MEMBER'], 'MEMBER'],
])('of the posts %j, the console prefers %s', (roles, expected) => {
  expect(findInitialPost(roles.map((role) => ({ role })))?.role).toBe(expected)
})
