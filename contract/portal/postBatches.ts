/** Post batches 批量授岗: many posts proposed at once and approved by a second person. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { roleNames } from '../roles.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import { Id, idParams, line, Moment, page, PageQuery, Sentence, text } from '../schemas.ts'

export const postBatchStates = vocabulary({
  DRAFT: { zh: '导入中', en: 'Importing' },
  PENDING: { zh: '待审批', en: 'Awaiting approval' },
  APPROVED: { zh: '已通过', en: 'Approved' },
  REJECTED: { zh: '已驳回', en: 'Rejected' },
  WITHDRAWN: { zh: '已撤销', en: 'Withdrawn' },
})

export const postProposalStates = vocabulary({
  PENDING: { zh: '待审批', en: 'Awaiting approval' },
  GRANTED: { zh: '已授予', en: 'Granted' },
  ALREADY_HELD: { zh: '已在岗', en: 'Already held' },
  EXCLUDED: { zh: '已排除', en: 'Excluded' },
  FAILED: { zh: '未能授予', en: 'Not granted' },
  REJECTED: { zh: '已驳回', en: 'Rejected' },
  WITHDRAWN: { zh: '已撤销', en: 'Withdrawn' },
})

export const PostBatch = z.object({
  /** The id of the import that proposed the posts. */
  id: Id,
  title: z.string(),
  organisationName: z.string(),
  state: z.enum(postBatchStates),
  proposerName: z.string(),
  createdAt: Moment,
  deciderName: z.string(),
  decidedAt: Moment.nullable(),
  reason: z.string(),
  /** Number of proposals by state; states without any are absent. */
  counts: z.array(z.object({ state: z.enum(postProposalStates), count: z.int() })),
  /** The batch is pending, the caller holds `agree:post` and did not propose it. */
  mayDecide: z.boolean(),
})

export const PostProposal = z.object({
  id: Id,
  name: z.string(),
  phoneMasked: z.string(),
  /** Name and number are those of a member's record; otherwise nothing proves the name. */
  isVerified: z.boolean(),
  organisationName: z.string(),
  role: z.enum(roleNames),
  roleName: Sentence,
  state: z.enum(postProposalStates),
  /** Why the post was not granted. */
  problem: Sentence.nullable(),
  /** The row names the caller, who therefore cannot approve it. */
  isOwn: z.boolean(),
})

const reading = {
  may: 'read:proposal',
  within: 'post',
  expect: {
    ORG_DEPARTMENT: ['own', 'child'],
    COMMITTEE_ADMIN: ['own', 'child'],
    SECURITY_ADMIN: ['own', 'child'],
    APPROVER: ['own', 'child'],
  },
} as const

export const listPostBatches = listOperation({
  id: 'identity.listPostBatches',
  method: 'GET',
  path: '/post-batches',
  summary: { zh: '查询批量授岗批次', en: 'List the post batches in my scope, newest first' },
  access: reading,
  query: PageQuery.extend({ q: line(60).optional(), state: z.enum(postBatchStates).optional() }),
  sorts: ['title', 'proposerName', 'createdAt'],
  returns: page(PostBatch),
})

export const listPostProposals = listOperation({
  id: 'identity.listPostProposals',
  method: 'GET',
  path: '/post-proposals',
  summary: { zh: '查询批次的授岗名单', en: "List a batch's proposed posts" },
  access: reading,
  query: PageQuery.extend({ batchId: Id, q: line(60).optional(), state: z.enum(postProposalStates).optional() }),
  sorts: ['name', 'organisationName'],
  returns: page(PostProposal).extend({
    batch: PostBatch,
    /** While the batch is pending: the nearest people who can approve it. */
    approverNames: z.array(z.string()),
  }),
  fails: ['NOT_FOUND'],
})

export const decidePostBatch = operation({
  id: 'identity.decidePostBatch',
  method: 'PUT',
  path: '/post-batches/:postBatchId/decision',
  summary: { zh: '审批批量授岗', en: 'Approve or reject a post batch' },
  access: {
    may: 'agree:post',
    within: 'post',
    fresh: true,
    expect: { ORG_DEPARTMENT: ['own', 'child'], SECURITY_ADMIN: ['own', 'child'], APPROVER: ['own', 'child'] },
  },
  params: idParams('postBatchId'),
  body: z
    .strictObject({
      approved: z.boolean(),
      /** Proposals that are not to be granted. */
      excludedIds: z.array(Id).max(20_000).default([]),
      reason: text(200).default(''),
    })
    .refine(({ approved, reason }) => approved || reason.trim() !== '', {
      path: ['reason'],
      message: '请填写驳回原因 / give the reason for rejecting',
    }),
  returns: PostBatch,
  fails: ['NOT_FOUND', 'SAME_PERSON', 'WRONG_STATE'],
})

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'identity.postBatch.submitted': { zh: '提交批量授岗', en: 'Submitted a role batch' },
  'identity.postBatch.approved': { zh: '审批通过批量授岗', en: 'Approved a role batch' },
  'identity.postBatch.rejected': { zh: '驳回批量授岗', en: 'Rejected a role batch' },
  'imports.setSeats': { zh: '按党员名册登记或撤销班子成员', en: 'Set committee seats from a roster' },
  'members.member.removed': { zh: '撤销导入，删除党员信息', en: 'Removed a member by undoing an import' },
  'identity.postBatch.withdrawn': { zh: '撤销批量授岗', en: 'Withdrew a role batch' },
}
