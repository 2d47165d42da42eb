/** The parts of a form's reply that both the office and the respondent read. */
import { z } from 'zod'
import { Day, Id, Moment } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

export const replyStates = vocabulary({
  SUBMITTED: { zh: '已提交', en: 'Submitted' },
  PENDING: { zh: '审批中', en: 'Awaiting approval' },
  RETURNED: { zh: '已退回', en: 'Returned' },
  APPROVED: { zh: '已同意', en: 'Approved' },
  REFUSED: { zh: '已驳回', en: 'Rejected' },
  WITHDRAWN: { zh: '已撤回', en: 'Withdrawn' },
})

export const Answers = z.record(z.string().max(40), z.unknown())

export const ReplyRow = z.object({
  id: Id,
  formId: Id,
  title: z.string(),
  version: z.int(),
  state: z.enum(replyStates),
  /** The organisation in whose name it was sent; null for a personal reply. */
  organisationId: Id.nullable(),
  /** These three are null for an anonymous reply. */
  organisationName: z.string().nullable(),
  senderName: z.string().nullable(),
  submittedAt: Moment.nullable(),
  /** The due date that it answers, in a periodic collection. */
  period: Day.nullable(),
})
