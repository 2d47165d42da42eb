/** Party groups (党小组). A branch creates its groups without approval from its superior. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Id, idParams, line, Sentence } from '../schemas.ts'

/** Another one after every change of the name, the leader or the members, wherever it was made. A stale one is refused with STALE_VERSION. */
const GroupVersion = z.string().max(64)

export const Groups = z.object({
  items: z.array(z.object({ id: Id, name: z.string(), leaderId: Id.nullable(), version: GroupVersion })),
  /** Everybody of the branch, in the order of their names; `apart` tells those of one name apart. */
  people: z.array(z.object({ id: Id, name: z.string(), apart: Sentence.nullable(), groupId: Id.nullable() })),
})

export const listGroups = operation({
  id: 'members.listGroups',
  method: 'GET',
  path: '/organisations/:organisationId/groups',
  summary: { zh: '支部的党小组和组员', en: 'Groups of a branch and who is in them' },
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
  summary: { zh: '设立、调整或撤销党小组：名称、组长、组员', en: 'Set up, change or end a group: name, leader, members' },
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
    /** Whoever is named is in this group from today on and in no other; whoever is not leaves it. */
    memberIds: z.array(Id).max(500),
    /** The group ends today; nobody is in it any more. */
    ended: z.boolean().default(false),
    /** As the writer last saw the group; none for a new one. */
    version: GroupVersion.optional(),
  }),
  returns: Groups,
  fails: ['NOT_FOUND', 'KIND_NOT_APPLICABLE', 'CHANGE_NOT_POSSIBLE', 'ID_TAKEN', 'STALE_VERSION'],
})
