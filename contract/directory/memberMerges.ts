/** Merging two records of one person (合并重复记录), and undoing that. The organisation in the path must contain both records. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { CorrectionPreview, Day, Id, idParams, line } from '../schemas.ts'
import type { Words } from '../vocabulary.ts'
import { correctors } from './memberChanges.ts'

const access = { may: 'correct:member', within: 'organisationId', expect: correctors } as const
const memberPath = '/organisations/:organisationId/members/:memberId' as const

export const MemberMerge = z.object({
  id: Id,
  keptId: Id,
  duplicateId: Id,
  /** The name and masked identity number of the duplicate. */
  duplicateName: z.string(),
  duplicateIdentityMasked: z.string(),
  on: Day,
  byName: z.string(),
  undone: z.object({ on: Day, byName: z.string() }).nullable(),
})

export const listMemberMerges = operation({
  id: 'members.listMemberMerges',
  method: 'GET',
  path: `${memberPath}/merges`,
  summary: { zh: '查询党员信息的合并记录', en: 'List the merges of a member’s record' },
  access,
  params: idParams('organisationId', 'memberId'),
  returns: z.object({ items: z.array(MemberMerge) }),
  fails: ['NOT_FOUND'],
})

export const previewMemberMerge = operation({
  id: 'members.previewMemberMerge',
  method: 'GET',
  path: `${memberPath}/duplicates/:duplicateId`,
  summary: { zh: '预览将重复记录并入本条党员信息的影响', en: 'Preview merging a duplicate into a member’s record' },
  access,
  params: idParams('organisationId', 'memberId', 'duplicateId'),
  returns: CorrectionPreview,
  fails: ['NOT_FOUND'],
})

export const mergeMembers = operation({
  id: 'members.mergeMembers',
  method: 'PUT',
  path: `${memberPath}/merges/:mergeId`,
  summary: { zh: '将同一人的重复记录并入本条党员信息（双人办理）', en: 'Merge a duplicate into a member’s record (two-person approval)' },
  access,
  params: idParams('organisationId', 'memberId', 'mergeId'),
  body: z.strictObject({ duplicateId: Id, reason: line(150) }),
  returns: MemberMerge,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN', 'AGREEMENT_NEEDED'],
})

export const undoMemberMerge = operation({
  id: 'members.undoMemberMerge',
  method: 'PUT',
  path: `${memberPath}/merges/:mergeId/undo`,
  summary: { zh: '撤销党员信息的合并（双人办理）', en: 'Undo the merge of two records (two-person approval)' },
  access,
  params: idParams('organisationId', 'memberId', 'mergeId'),
  body: z.strictObject({ reason: line(150) }),
  returns: MemberMerge,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'IDENTITY_NUMBER_TAKEN', 'AGREEMENT_NEEDED'],
})

/** What an undo does, for the form and for the approver. */
export const undoMergeEffect: Words = {
  zh: '被合并的记录恢复在册，合并时转入的考勤、党费、学时和办件退回；合并之后产生的不退回。其手机号须重新填写，账号须重新激活。',
  en: 'The merged record is on its roster again, and gets back what the merge moved, but nothing entered since. It needs its mobile number and activation again.',
}

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'members.member.merged': { zh: '合并重复的党员信息', en: 'Merged two member records' },
  'members.member.mergeUndone': { zh: '撤销党员信息的合并', en: 'Undid the merge of two member records' },
}
