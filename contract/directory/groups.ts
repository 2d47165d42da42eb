/** Party groups (党小组). A branch creates its groups without approval from its superior. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Id, idParams, line, Sentence } from '../schemas.ts'

/** Changes whenever any operation changes the group's name, leader or members. A stale version fails with STALE_VERSION. */
const GroupVersion = z.string().max(64)

export const Groups = z.object({
  items: z.array(z.object({ id: Id, name: z.string(), leaderId: Id.nullable(), version: GroupVersion })),
  /** All members of the branch, sorted by name. `apart` distinguishes members with the same name. */
  people: z.array(z.object({ id: Id, name: z.string(), apart: Sentence.nullable(), groupId: Id.nullable() })),
})

export const listGroups = operation({
  id: 'members.listGroups',
  method: 'GET',
  path: '/organisations/:organisationId/groups',
  summary: { zh: '查询支部的党小组和组员', en: "List a branch's groups and their members" },
  access: {
    may: 'read:member',
    within: 'organisationId',
    expect: {
      PERSONNEL_OFFICER: ['own', 'child'],
      PERSONNEL_HEAD: ['own', 'child'],
      ORG_DEPARTMENT: ['own', 'child'],
      COMMITTEE_ADMIN: ['own', 'child'],
      BRANCH_SECRETARY: ['own', 'child'],
      RECORDER: ['own', 'child'],
    },
  },
  params: idParams('organisationId'),
  returns: Groups,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putGroup = operation({
  id: 'members.putGroup',
  method: 'PUT',
  path: '/organisations/:organisationId/groups/:groupId',
  summary: { zh: '设立、调整或撤销党小组', en: 'Create, update or dissolve a group' },
  access: {
    may: 'write:member',
    within: 'organisationId',
    expect: { COMMITTEE_ADMIN: ['own', 'child'], BRANCH_SECRETARY: ['own', 'child'] },
  },
  params: idParams('organisationId', 'groupId'),
  body: z.strictObject({
    name: line(40),
    /** One of the members of the group. */
    leaderId: Id.nullable().default(null),
    /** The complete member list from today. Listed members leave their other group; unlisted members leave this one. */
    memberIds: z.array(Id).max(500),
    /** Dissolves the group today and removes all its members. */
    ended: z.boolean().default(false),
    /** The version that the caller last read. Omit it for a new group. */
    version: GroupVersion.optional(),
  }),
  returns: Groups,
  fails: ['NOT_FOUND', 'KIND_NOT_APPLICABLE', 'CHANGE_NOT_POSSIBLE', 'ID_TAKEN', 'STALE_VERSION'],
})
