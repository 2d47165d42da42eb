/**
 * Data exchange between intranet and extranet (内外网交换): pairing the zones, and creating, approving, exporting and importing packages.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Done, Id, idParams, line, Moment, Sentence, text } from '../schemas.ts'

export const zones = vocabulary({ extranet: { zh: '外网', en: 'extranet' }, intranet: { zh: '内网', en: 'intranet' } })
export type Zone = (typeof zones)[number]

export const packageStates = vocabulary({
  MADE: { zh: '待审批', en: 'Awaiting approval' },
  APPROVED: { zh: '待导出', en: 'Awaiting export' },
  LEFT: { zh: '待回执', en: 'Awaiting receipt' },
  ASKED: { zh: '待重发', en: 'Resend requested' },
  CONFIRMED: { zh: '对方已接收', en: 'Received' },
})

export const findings = vocabulary({
  TAKEN: { zh: '已导入', en: 'Imported' },
  RECEIPT: { zh: '回执', en: 'Receipt' },
  TWICE: { zh: '重复', en: 'Duplicate' },
  LATE: { zh: '延迟送达', en: 'Late' },
  GAP: { zh: '缺号', en: 'Missing package' },
  ASKED: { zh: '要求重发', en: 'Resend requested' },
  EMPTIED: { zh: '内容已清除', en: 'Content cleared' },
  THEY_WERE_RESTORED: { zh: '对方曾恢复备份', en: 'Other zone restored' },
  WE_WERE_RESTORED: { zh: '本网曾恢复备份', en: 'This zone restored' },
  NOT_A_PACKAGE: { zh: '非交换包', en: 'Not an exchange package' },
  DAMAGED: { zh: '已损坏', en: 'Damaged' },
  FORGED: { zh: '已被篡改', en: 'Tampered with' },
  CARRIED_BACK: { zh: '本网文件', en: 'From this zone' },
  WRONG_ZONE: { zh: '接收方不符', en: 'Wrong recipient' },
  UNKNOWN_SENDER: { zh: '来源不明', en: 'Unknown sender' },
  NOT_RELEASED: { zh: '禁止导出', en: 'Export not allowed' },
})

/** Maximum size of a package file, in bytes. */
export const mostBytes = 16 * 1024 * 1024

const Finding = z.object({ code: z.enum(findings), sentence: Sentence })
const Count = z.object({ words: Sentence, count: z.int() })
const ItemKey = z.strictObject({ stream: line(60), key: line(200) })

const Package = z.object({
  id: Id,
  number: z.int(),
  state: z.enum(packageStates),
  count: z.int(),
  madeAt: Moment,
  madeBy: z.string(),
  isMine: z.boolean(),
  approvedBy: z.string().nullable(),
})

const ImportResult = z.object({ findings: z.array(Finding) })

const expect = { EXCHANGE_OFFICER: ['own'] } as const
const carrierAccess = { may: 'carry:package', within: 'post', expect } as const
const approverAccess = { may: 'approve:package', within: 'post', expect } as const
const params = idParams('packageId')

export const getExchange = operation({
  id: 'exchange.getExchange',
  method: 'GET',
  path: '/exchange',
  summary: { zh: '查询内外网交换状态', en: 'Get the status of the data exchange' },
  access: carrierAccess,
  returns: z.object({
    zone: z.enum(zones),
    /** This zone's public keys as one line of text, and their fingerprint. */
    card: z.string(),
    fingerprint: z.string(),
    /** The other zone's fingerprint. */
    pairedWith: z.string().nullable(),
    /** A key card that awaits confirmation by a second person. */
    offered: z.object({ by: z.string(), isMine: z.boolean() }).nullable(),
    waiting: z.array(Count),
    /** Items that an officer withheld from export. `line` is null for a deletion. */
    keptBack: z.array(z.object({ stream: z.string(), key: z.string(), words: Sentence, line: z.string().nullable(), by: z.string() })),
    /** All packages without a receipt, plus the latest confirmed ones. */
    packages: z.array(Package),
    /**
     * `newest`: the highest package number received. `missing`: the gaps before it. `code`: the eight-character receipt code that confirms
     * all packages up to its `number`.
     */
    newest: z.int(),
    missing: z.array(z.int()),
    code: z.object({ number: z.int(), text: z.string() }).nullable(),
    /** Number of received items that are still being imported. */
    entering: z.int(),
    refused: z.array(z.object({ words: Sentence, key: z.string(), line: z.string(), why: Sentence })),
    refusedHere: z.int(),
    refusedThere: z.int(),
    journal: z.array(Finding.extend({ id: z.int(), at: Moment })),
  }),
  fails: ['NOT_AT_TOP'],
})

export const offerCard = operation({
  id: 'exchange.offerCard',
  method: 'PUT',
  path: '/exchange/card',
  summary: { zh: '录入对方的公钥名片', en: "Enter the other zone's public key card" },
  access: carrierAccess,
  body: z.strictObject({ card: line(20_000) }),
  returns: Done,
  fails: ['NOT_AT_TOP', 'NOT_A_CARD'],
})

export const confirmCard = operation({
  id: 'exchange.confirmCard',
  method: 'POST',
  path: '/exchange/card/confirmation',
  summary: { zh: '由另一人核对指纹，完成配对', en: 'Confirm the fingerprint as the second person, and pair the zones' },
  access: { ...approverAccess, fresh: true },
  body: z.strictObject({ fingerprint: line(60) }),
  returns: Done,
  fails: ['NOT_AT_TOP', 'SAME_PERSON', 'WRONG_FINGERPRINT'],
})

export const makePackage = operation({
  id: 'exchange.makePackage',
  method: 'PUT',
  path: '/exchange/packages/:packageId',
  slow: true,
  summary: { zh: '将待交换内容生成交换包', en: 'Create a package from the pending items' },
  access: carrierAccess,
  params,
  body: z.strictObject({}),
  returns: z.object({ more: z.boolean() }),
  fails: ['NOT_AT_TOP', 'NOT_PAIRED', 'NOTHING_WAITS'],
})

export const getSummary = operation({
  id: 'exchange.getSummary',
  method: 'GET',
  path: '/exchange/packages/:packageId',
  summary: { zh: '查询交换包的内容清单', en: 'Get the contents of a package' },
  access: carrierAccess,
  params,
  returns: z.object({
    digest: z.string(),
    /**
     * From the intranet: every item with all its fields. To the intranet: the first few items of each kind. No items after the content is
     * purged. `line` is null for a deletion.
     */
    parts: z.array(Count.extend({ items: z.array(ItemKey.extend({ line: z.string().nullable(), whole: z.string().nullable() })) })),
  }),
  fails: ['NOT_AT_TOP', 'NOT_FOUND'],
})

export const approvePackage = operation({
  id: 'exchange.approvePackage',
  method: 'POST',
  path: '/exchange/packages/:packageId/approval',
  summary: { zh: '批准交换包（制作人除外）', en: 'Approve a package that another officer created' },
  access: approverAccess,
  params,
  body: z.strictObject({ digest: text(64) }),
  returns: Done,
  fails: ['NOT_AT_TOP', 'NOT_FOUND', 'SAME_PERSON', 'STALE_VERSION', 'EARLIER_FIRST'],
})

export const unpackPackage = operation({
  id: 'exchange.unpackPackage',
  method: 'POST',
  path: '/exchange/packages/:packageId/unpacking',
  slow: true,
  summary: { zh: '退回未批准的交换包及其后续包', en: 'Reject an unapproved package and all later ones' },
  access: approverAccess,
  params,
  /** Items in `keptBack` are withheld until they are sent again or requeued. The other items return to the queue. */
  body: z.strictObject({ keptBack: z.array(ItemKey).max(200) }),
  returns: Done,
  fails: ['NOT_AT_TOP', 'WRONG_STATE'],
})

export const putBack = operation({
  id: 'exchange.putBack',
  method: 'POST',
  path: '/exchange/waiting',
  summary: { zh: '将暂扣内容恢复为待交换', en: 'Return a withheld item to the queue' },
  access: carrierAccess,
  body: ItemKey,
  returns: Done,
  fails: ['NOT_AT_TOP'],
})

export const getPackageFile = operation({
  id: 'exchange.getPackageFile',
  method: 'GET',
  path: '/exchange/packages/:packageId/file',
  summary: { zh: '下载已批准的交换包', en: 'Download an approved package' },
  access: carrierAccess,
  params,
  returns: z.unknown(),
  fails: ['NOT_AT_TOP', 'NOT_FOUND', 'NOT_APPROVED', 'NOT_RELEASED'],
})

export const getReceiptFile = operation({
  id: 'exchange.getReceiptFile',
  method: 'GET',
  path: '/exchange/receipt',
  summary: { zh: '下载回执', en: 'Download a receipt' },
  access: carrierAccess,
  returns: z.unknown(),
  fails: ['NOT_AT_TOP', 'NOT_PAIRED'],
})

export const importFile = operation({
  id: 'exchange.importFile',
  method: 'POST',
  path: '/exchange/arrivals',
  slow: true,
  summary: { zh: '导入交换包或回执并返回校验结果', en: 'Import a package or receipt and report any problems' },
  access: carrierAccess,
  bodyType: 'bytes',
  bodyLimit: mostBytes,
  returns: ImportResult,
  fails: ['NOT_AT_TOP', 'NOT_PAIRED', 'TOO_LARGE'],
})

export const typeCode = operation({
  id: 'exchange.typeCode',
  method: 'POST',
  path: '/exchange/codes',
  summary: { zh: '手工输入八位回执码', en: 'Enter an eight-character receipt code' },
  access: carrierAccess,
  body: z.strictObject({ code: line(20) }),
  returns: ImportResult,
  fails: ['NOT_AT_TOP', 'WRONG_CODE'],
})

export const retryRefused = operation({
  id: 'exchange.retryRefused',
  method: 'POST',
  path: '/exchange/retries',
  summary: { zh: '重试入库失败的内容', en: 'Retry the items that failed to import' },
  access: carrierAccess,
  body: z.strictObject({}),
  returns: Done,
  fails: ['NOT_AT_TOP'],
})

export const apiTag = { name: 'exchange', description: '内外网交换 / Exchange between extranet and intranet' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'exchange.card.offered': { zh: '导入对方公钥文件', en: 'Import the other zone’s public key' },
  'exchange.zones.paired': { zh: '完成内外网配对', en: 'Pair the zones' },
  'exchange.package.made': { zh: '生成交换包', en: 'Create an exchange package' },
  'exchange.package.approved': { zh: '批准交换包', en: 'Approve an exchange package' },
  'exchange.package.unpacked': { zh: '退回交换包', en: 'Return an exchange package' },
  'exchange.item.restored': { zh: '恢复暂扣数据', en: 'Requeue a withheld item' },
  'exchange.file.imported': { zh: '导入交换文件', en: 'Import an exchange file' },
  'exchange.code.typed': { zh: '输入回执码', en: 'Enter a receipt code' },
  'exchange.getSummary': { zh: '查看交换包清单', en: 'View exchange package contents' },
  'exchange.getPackageFile': { zh: '导出交换包', en: 'Export an exchange package' },
  'exchange.getReceiptFile': { zh: '下载交换回执', en: 'Download a receipt' },
}
