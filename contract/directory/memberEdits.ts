/** Bulk edits of the roster (批量修改): one field of many members, under the rules of `members.putMember`. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Id, idParams, Sentence, text } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { putMember } from './members.ts'

export const maxMembersPerEdit = 500

/** The fields that members can have in common, and that change without a document or an approval. */
export const bulkEditFields = vocabulary({
  groupId: { zh: '党小组', en: 'Party group' },
  work: { zh: '工作岗位', en: 'Occupation' },
  education: { zh: '学历', en: 'Education' },
  ethnicity: { zh: '民族', en: 'Ethnicity' },
  address: { zh: '家庭住址', en: 'Home address' },
})

/** As in `MemberInput`, but "no group" is the empty string. */
const Value = text(120)

/** `skipped` says why the record stays as it is; null if it changes. */
const Result = z.object({ memberId: Id, skipped: Sentence.nullable() })

export const previewMemberEdits = operation({
  id: 'members.previewMemberEdits',
  method: 'POST',
  path: '/organisations/:organisationId/member-edits/preview',
  summary: { zh: '预览批量修改党员信息', en: 'Preview a bulk edit of members' },
  access: putMember.access,
  params: idParams('organisationId'),
  body: z.strictObject({ field: z.enum(bulkEditFields), value: Value, memberIds: z.array(Id).min(1).max(maxMembersPerEdit) }),
  /** `from` is the stored value. */
  returns: z.object({ items: z.array(Result.extend({ from: z.string() })) }),
  fails: ['TOO_MANY_ATTEMPTS'],
})

export const applyMemberEdits = operation({
  id: 'members.applyMemberEdits',
  method: 'POST',
  path: '/organisations/:organisationId/member-edits',
  summary: { zh: '批量修改党员信息', en: 'Edit one field of many members' },
  access: putMember.access,
  params: idParams('organisationId'),
  /** A record changes only while it still holds `from`, so a retry counts once. To undo, send the edits with `from` and `to` swapped. */
  body: z.strictObject({
    field: z.enum(bulkEditFields),
    edits: z
      .array(z.strictObject({ memberId: Id, from: Value, to: Value }))
      .min(1)
      .max(maxMembersPerEdit),
  }),
  returns: z.object({ items: z.array(Result) }),
})
