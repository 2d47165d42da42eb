/** Announcements (通知公告): notices to lower organisations, which sign for them. Reading is never recorded. */
import { z } from 'zod'
import { organisationKinds } from '../directory/organisations.ts'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, Moment, page, PageQuery, text, Version } from '../schemas.ts'
import { vocabulary, type Words } from '../vocabulary.ts'

export const announcementStates = vocabulary({
  DRAFT: { zh: '草稿', en: 'Draft' },
  SCHEDULED: { zh: '待发布', en: 'Scheduled' },
  SENT: { zh: '已发布', en: 'Sent' },
  WITHDRAWN: { zh: '已撤回', en: 'Withdrawn' },
})

export const receiptStates = vocabulary({
  PENDING: { zh: '待签收', en: 'To sign' },
  UNSTAFFED: { zh: '暂无签收人', en: 'No signer' },
  SIGNED: { zh: '已签收', en: 'Signed' },
})

/** The posts that sign for their organisation. */
export const signingRoles = ['ORG_DEPARTMENT', 'COMMITTEE_ADMIN', 'BRANCH_SECRETARY', 'RECORDER'] as const
export const recipientRoles = [...signingRoles, 'MEMBER', 'GUEST'] as const

export const announcementLimits = { title: 100, text: 10_000, note: 200, files: 10, organisations: 200 }

/** The size of the first page of received announcements, which a phone keeps offline. */
export const offlineAnnouncementCount = 10

export const AnnouncementAudience = z.strictObject({
  organisationIds: z
    .array(Id)
    .max(announcementLimits.organisations)
    .default([])
    .describe('Organisations in the sender’s subtree. Empty: those directly below the sender, and the sender’s own members'),
  includesBelow: z.boolean().default(true).describe('Also all levels below the chosen organisations'),
  kinds: z.array(z.enum(organisationKinds)).max(20).default([]).describe('Empty: all kinds. A group is reached through its branch'),
  roles: z.array(z.enum(recipientRoles)).min(1, '请至少选择一个接收岗位 / choose at least one post').max(10),
})

const contentInput = {
  title: line(announcementLimits.title),
  text: text(announcementLimits.text),
  fileIds: z.array(Id).max(announcementLimits.files).default([]),
  dueOn: Day.nullable().default(null).describe('The last day to sign. A later signature is still accepted'),
}

/** Only a draft may have no text. The schema checks this, so that one response names every empty field. */
const hasText = (body: { text: string; isDraft?: boolean }): boolean => body.isDraft === true || body.text.trim() !== ''
const missingText = { path: ['text'], error: '请填写正文 / enter the text' }

const heading = {
  id: Id,
  title: z.string(),
  issuerName: z.string(),
  dueOn: Day.nullable(),
  corrections: z.array(z.object({ at: Moment, note: z.string() })),
  /** Null unless it is withdrawn. */
  withdrawalReason: z.string().nullable(),
  allowsForwarding: z.boolean(),
}

const content = { text: z.string(), files: z.array(z.object({ fileId: Id, name: z.string(), mediaType: z.string() })) }

/** Organisations that must sign. `total` is the sum of the others. */
const Totals = z.object({ total: z.int(), signed: z.int(), pending: z.int(), unstaffed: z.int() })

export const SentAnnouncementRow = z.object({
  ...heading,
  state: z.enum(announcementStates),
  isForward: z.boolean(),
  /** When it was sent, or is to be sent. */
  sendAt: Moment.nullable(),
  /** Organisations reached so far, including those where only members receive it. */
  reached: z.int(),
  isDelivering: z.boolean(),
  totals: Totals.nullable().describe('Null in a list if it reached more than 5,000 organisations'),
})

export const SentAnnouncement = SentAnnouncementRow.extend({
  ...content,
  totals: Totals,
  /** The original's `sendAt`. */
  issuedAt: Moment.nullable(),
  note: z.string(),
  audience: AnnouncementAudience,
  /** The names of `audience.organisationIds`. */
  organisations: z.array(z.object({ id: Id, name: z.string() })),
  version: Version,
})

/** One for each original and receiving organisation, however many levels passed it down. `id` is the original's. */
export const ReceivedAnnouncementRow = z.object({
  ...heading,
  organisationId: Id,
  organisationName: z.string(),
  sendAt: Moment,
  receivedAt: Moment,
  /** The caller's post that may sign and forward it. Null if the caller only reads it. */
  postId: Id.nullable(),
  signedAt: Moment.nullable(),
  signedBy: z.string().nullable(),
  forwards: z.array(z.object({ name: z.string(), note: z.string() })),
  /** The receiving organisation's own latest forward. */
  ownForwardId: Id.nullable(),
})

export const ReceivedAnnouncement = ReceivedAnnouncementRow.extend(content)

export const AnnouncementReceipt = z.object({
  organisationId: Id,
  name: z.string(),
  parentName: z.string(),
  state: z.enum(receiptStates),
  signedAt: Moment.nullable(),
  signedBy: z.string().nullable(),
  remindedOn: Day.nullable(),
})

const senders = {
  may: 'send:announcement',
  within: 'post',
  expect: { ORG_DEPARTMENT: ['own'], COMMITTEE_ADMIN: ['own'], BRANCH_SECRETARY: ['own'], RECORDER: ['own'] },
} as const

export const countAnnouncementAudience = operation({
  id: 'announcements.countAudience',
  method: 'POST',
  onlyReads: true,
  path: '/announcement-audiences/count',
  summary: { zh: '统计通知的接收范围', en: 'Count the recipients before sending' },
  access: senders,
  body: z.strictObject({ audience: AnnouncementAudience }),
  returns: z.object({ organisations: z.int(), signing: z.int(), unstaffed: z.int() }),
})

export const listSentAnnouncements = listOperation({
  id: 'announcements.listSent',
  method: 'GET',
  path: '/announcements',
  summary: { zh: '查询本组织发出的通知', en: 'List my organisation’s announcements' },
  access: senders,
  query: PageQuery.extend({ q: text(100).optional(), state: z.enum(announcementStates).optional() }),
  sorts: ['title', 'sendAt', 'dueOn'],
  returns: page(SentAnnouncementRow),
})

export const getSentAnnouncement = operation({
  id: 'announcements.getSent',
  method: 'GET',
  path: '/announcements/:announcementId',
  summary: { zh: '查看本组织发出的通知', en: 'Get one of my organisation’s announcements' },
  access: senders,
  params: idParams('announcementId'),
  returns: SentAnnouncement,
})

export const putAnnouncement = operation({
  id: 'announcements.putAnnouncement',
  method: 'PUT',
  path: '/announcements/:announcementId',
  summary: { zh: '保存、定时发布或发布通知', en: 'Save, schedule or send an announcement' },
  access: senders,
  params: idParams('announcementId'),
  body: z
    .strictObject({
      ...contentInput,
      audience: AnnouncementAudience,
      allowsForwarding: z.boolean().default(true),
      isDraft: z.boolean().default(false),
      sendAt: Moment.nullable().default(null).describe('Null sends it now'),
      version: Version.optional(),
    })
    .refine(hasText, missingText),
  returns: SentAnnouncement,
  fails: ['ID_TAKEN', 'STALE_VERSION', 'WRONG_STATE'],
})

export const removeAnnouncement = operation({
  id: 'announcements.removeAnnouncement',
  method: 'DELETE',
  path: '/announcements/:announcementId',
  summary: { zh: '删除未发布的通知', en: 'Delete an announcement that was not sent' },
  access: senders,
  params: idParams('announcementId'),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const correctAnnouncement = operation({
  id: 'announcements.correctAnnouncement',
  method: 'PUT',
  path: '/announcements/:announcementId/correction',
  summary: { zh: '更正通知', en: 'Correct a sent announcement' },
  access: senders,
  params: idParams('announcementId'),
  body: z.strictObject({ ...contentInput, note: line(announcementLimits.note), version: Version }).refine(hasText, missingText),
  returns: SentAnnouncement,
  fails: ['STALE_VERSION', 'WRONG_STATE'],
})

export const withdrawAnnouncement = operation({
  id: 'announcements.withdrawAnnouncement',
  method: 'PUT',
  path: '/announcements/:announcementId/withdrawal',
  summary: { zh: '撤回通知或转发', en: 'Withdraw an announcement or a forward' },
  access: senders,
  params: idParams('announcementId'),
  body: z.strictObject({ reason: line(announcementLimits.note) }),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const forwardAnnouncement = operation({
  id: 'announcements.forwardAnnouncement',
  method: 'PUT',
  path: '/announcements/:announcementId/forwards/:forwardId',
  summary: { zh: '转发收到的通知，同时签收', en: 'Pass a received announcement down, and sign for it' },
  access: senders,
  params: idParams('announcementId', 'forwardId'),
  body: z.strictObject({ audience: AnnouncementAudience, note: text(announcementLimits.note).default('') }),
  returns: SentAnnouncement,
  fails: ['ID_TAKEN', 'WRONG_STATE'],
})

export const listAnnouncementReceipts = operation({
  id: 'announcements.listReceipts',
  method: 'GET',
  path: '/announcements/:announcementId/receipts',
  summary: { zh: '查询签收情况', en: 'List the organisations that must sign' },
  access: senders,
  params: idParams('announcementId'),
  query: PageQuery.extend({
    state: z.enum([...receiptStates, 'UNSIGNED']).optional(),
    under: Id.optional().describe('Only this organisation and those below it'),
  }),
  returns: page(AnnouncementReceipt),
})

export const remindAnnouncementRecipients = operation({
  id: 'announcements.remindRecipients',
  method: 'POST',
  path: '/announcements/:announcementId/reminders',
  summary: { zh: '提醒未签收的组织（每个组织每天一次）', en: 'Remind the organisations that have not signed, each at most once a day' },
  access: senders,
  params: idParams('announcementId'),
  returns: z.object({ reminded: z.int() }),
  fails: ['WRONG_STATE'],
})

export const listReceivedAnnouncements = listOperation({
  id: 'announcements.listReceived',
  method: 'GET',
  path: '/me/announcements',
  summary: { zh: '查询收到的通知', en: 'List the announcements for my posts, unsigned ones first' },
  access: { self: true },
  query: PageQuery.extend({ q: text(100).optional(), unsigned: z.enum(['true']).optional() }),
  sorts: ['title', 'issuerName', 'sendAt', 'dueOn'],
  returns: page(ReceivedAnnouncementRow),
})

export const getReceivedAnnouncement = operation({
  id: 'announcements.getReceived',
  method: 'GET',
  path: '/me/announcements/:announcementId/organisations/:organisationId',
  summary: { zh: '查看收到的通知', en: 'Read a received announcement' },
  access: { self: true },
  params: idParams('announcementId', 'organisationId'),
  returns: ReceivedAnnouncement,
  fails: ['NOT_FOUND'],
})

export const signAnnouncement = operation({
  id: 'announcements.signAnnouncement',
  method: 'PUT',
  path: '/me/announcements/:announcementId/organisations/:organisationId/receipt',
  summary: { zh: '签收通知', en: 'Sign for an announcement on behalf of my organisation' },
  offline: true,
  access: { self: true },
  params: idParams('announcementId', 'organisationId'),
  returns: Done,
  fails: ['NOT_FOUND', 'NOT_ALLOWED', 'WRONG_STATE'],
})

export const getAnnouncementFile = operation({
  id: 'announcements.getAttachment',
  method: 'GET',
  path: '/me/announcements/:announcementId/files/:fileId',
  summary: { zh: '下载通知附件', en: 'Download an attachment as its sender or a recipient' },
  access: { self: true },
  params: idParams('announcementId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

/** Names of this feature's events, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'announcements.announcement.saved': { zh: '保存或定时发布通知', en: 'Save or schedule an announcement' },
  'announcements.announcement.removed': { zh: '删除未发布的通知', en: 'Delete an unsent announcement' },
  'announcements.announcement.sent': { zh: '发布通知', en: 'Send an announcement' },
  'announcements.announcement.corrected': { zh: '更正通知', en: 'Correct an announcement' },
  'announcements.announcement.withdrawn': { zh: '撤回通知', en: 'Withdraw an announcement' },
  'announcements.announcement.forwarded': { zh: '转发通知', en: 'Forward an announcement' },
  'announcements.announcement.signed': { zh: '签收通知', en: 'Sign for an announcement' },
  'announcements.reminder.sent': { zh: '提醒签收通知', en: 'Remind recipients to sign' },
}

export const apiTag = { name: 'announcements', description: '通知公告 / Announcements' }
