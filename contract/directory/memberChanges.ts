/** The ledger of member changes (党员变动), and how a wrong entry is voided (撤销) or its day corrected (更正). */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { CorrectionPreview, Day, Id, idParams, line, page, PageQuery, text } from '../schemas.ts'
import { memberChanges, MemberInput } from './members.ts'

export const correctors = {
  ORG_DEPARTMENT: ['own', 'child'],
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
} as const
const access = { may: 'correct:member', within: 'organisationId', afterEnd: true, expect: correctors } as const

export const MemberChange = z.object({
  id: Id,
  memberId: Id,
  name: z.string(),
  kind: z.enum(memberChanges),
  on: Day,
  /** The day that was entered, if it was impossible and `on` was used instead. */
  enteredOn: Day.nullable(),
  /** The document, or the reason of a status correction. */
  paper: z.string(),
  /** The other branch of a transfer in the province. */
  otherName: z.string().nullable(),
  recordedOn: Day,
  /** False if its day is kept in the member's record, or is that of a status correction. */
  canAmend: z.boolean(),
  /** A request to void or amend it is pending. */
  awaitsApproval: z.boolean(),
  /** Set on an entry that no longer counts. `amendedTo` is the day of the entry that replaced it. */
  voided: z.object({ on: Day, byName: z.string(), reason: z.string(), amendedTo: Day.nullable() }).nullable(),
})

export const listMemberChanges = operation({
  id: 'members.listMemberChanges',
  method: 'GET',
  path: '/organisations/:organisationId/member-changes',
  summary: { zh: '查询党员变动记录（含已撤销的）', en: 'List member changes, including voided ones' },
  access,
  params: idParams('organisationId'),
  /** Lists the branch's own entries, last entered first. With `memberId` or `changeId`, it lists that member's entries in the county instead. */
  query: PageQuery.extend({ q: text(40).default(''), memberId: Id.optional(), changeId: Id.optional() }),
  returns: page(MemberChange),
})

export const MemberCorrectionPreview = CorrectionPreview.extend({
  needsApproval: z.boolean(),
  /** The identity number was erased when the member left the province, so it must be entered again. */
  needsIdentityNumber: z.boolean(),
})

export const previewMemberCorrection = operation({
  id: 'members.previewMemberCorrection',
  method: 'GET',
  path: '/organisations/:organisationId/member-changes/:changeId/preview',
  summary: { zh: '预览撤销或更正党员变动的影响', en: 'Preview voiding a member change, or correcting its day' },
  access,
  params: idParams('organisationId', 'changeId'),
  /** `on`: the right day. Without it, the entry is voided. */
  query: z.object({ on: Day.optional() }),
  returns: MemberCorrectionPreview,
  fails: ['NOT_FOUND'],
})

export const correctMemberChange = operation({
  id: 'members.correctMemberChange',
  method: 'PUT',
  path: '/organisations/:organisationId/member-changes/:changeId/corrections/:correctionId',
  summary: { zh: '撤销录错的党员变动，或更正其日期', en: 'Void a wrong member change, or correct its day' },
  access,
  params: idParams('organisationId', 'changeId', 'correctionId'),
  body: z.strictObject({
    reason: line(200),
    /** The right day. Without it, the entry is voided. */
    on: Day.optional(),
    /** These three are read only if the preview says `needsIdentityNumber`. */
    identityNumber: MemberInput.shape.identityNumber.optional(),
    phone: MemberInput.shape.phone.optional(),
    address: MemberInput.shape.address.optional(),
  }),
  returns: z.object({ memberId: Id }),
  fails: [
    'NOT_FOUND',
    'WRONG_STATE',
    'DATES_DISAGREE',
    'ASK_SUPERIOR',
    'IDENTITY_NUMBER_INVALID',
    'IDENTITY_NUMBER_TAKEN',
    'ID_TAKEN',
    'AGREEMENT_NEEDED',
  ],
})

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'members.member.corrected': { zh: '撤销或更正党员变动', en: 'Voided or corrected a member change' },
}
