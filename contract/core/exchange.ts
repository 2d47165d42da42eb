/** The exchange between the two zones 内外网交换: pairing, packages that are made, approved and carried, and what is said of those that arrive. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Done, Id, idParams, line, Moment, Sentence, text } from '../schemas.ts'

export const zones = vocabulary({ extranet: { zh: '外网', en: 'extranet' }, intranet: { zh: '内网', en: 'intranet' } })
export type Zone = (typeof zones)[number]

export const packageStates = vocabulary({
  MADE: { zh: '待审批', en: 'To be approved' },
  APPROVED: { zh: '待带出', en: 'To be carried' },
  LEFT: { zh: '等回执', en: 'No receipt yet' },
  ASKED: { zh: '对方要求重发', en: 'Asked for again' },
  CONFIRMED: { zh: '对方已收到', en: 'Received' },
})

export const findings = vocabulary({
  TAKEN: { zh: '已导入', en: 'Imported' },
  RECEIPT: { zh: '回执', en: 'Receipt' },
  TWICE: { zh: '重复', en: 'Twice' },
  LATE: { zh: '迟到', en: 'Late' },
  GAP: { zh: '缺号', en: 'Gap' },
  ASKED: { zh: '要求重发', en: 'Asked for' },
  EMPTIED: { zh: '内容已清除', en: 'Emptied' },
  THEY_WERE_RESTORED: { zh: '对方恢复过备份', en: 'Restored there' },
  WE_WERE_RESTORED: { zh: '本网恢复过备份', en: 'Restored here' },
  NOT_A_PACKAGE: { zh: '不是交换包', en: 'No package' },
  DAMAGED: { zh: '已损坏', en: 'Damaged' },
  FORGED: { zh: '被改动', en: 'Altered' },
  CARRIED_BACK: { zh: '带回来了', en: 'Carried back' },
  WRONG_ZONE: { zh: '送错了', en: 'For another zone' },
  UNKNOWN_SENDER: { zh: '来源不明', en: 'Unknown sender' },
  NOT_RELEASED: { zh: '不准带出', en: 'Not released' },
})

/** Bytes of a package's file. */
export const mostBytes = 16 * 1024 * 1024

const Finding = z.object({ code: z.enum(findings), sentence: Sentence })
const Count = z.object({ words: Sentence, count: z.int() })
const Which = z.strictObject({ stream: line(60), key: line(200) })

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

const Arrived = z.object({ findings: z.array(Finding) })

const expect = { EXCHANGE_OFFICER: ['own'] } as const
const carry = { may: 'carry:package', within: 'post', expect } as const
const approve = { may: 'approve:package', within: 'post', expect } as const
const params = idParams('packageId')

export const getExchange = operation({
  id: 'exchange.getExchange',
  method: 'GET',
  path: '/exchange',
  summary: { zh: '内外网交换的情况', en: 'How the exchange stands' },
  access: carry,
  returns: z.object({
    zone: z.enum(zones),
    /** This zone's public keys as one line of text, and their fingerprint. */
    card: z.string(),
    fingerprint: z.string(),
    /** Of the other zone. */
    pairedWith: z.string().nullable(),
    /** A card that waits for a second person. */
    offered: z.object({ by: z.string(), isMine: z.boolean() }).nullable(),
    waiting: z.array(Count),
    /** What somebody did not let leave; a deletion has no line. */
    keptBack: z.array(z.object({ stream: z.string(), key: z.string(), words: Sentence, line: z.string().nullable(), by: z.string() })),
    /** All that are not known to have arrived, and the latest of the others. */
    packages: z.array(Package),
    /** The newest that has arrived, those missing before it, and the eight characters that say up to which all are here. */
    newest: z.int(),
    missing: z.array(z.int()),
    code: z.object({ number: z.int(), text: z.string() }).nullable(),
    /** Items that have arrived and are being entered. */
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
  summary: { zh: '录入对方的公钥名片', en: 'Enter the card of the other zone' },
  access: carry,
  body: z.strictObject({ card: line(20_000) }),
  returns: Done,
  fails: ['NOT_AT_TOP', 'NOT_A_CARD'],
})

export const confirmCard = operation({
  id: 'exchange.confirmCard',
  method: 'POST',
  path: '/exchange/card/confirmation',
  summary: { zh: '由另一人核对指纹，完成配对', en: 'A second person compares the fingerprint, and the zones are paired' },
  access: { ...approve, fresh: true },
  body: z.strictObject({ fingerprint: line(60) }),
  returns: Done,
  fails: ['NOT_AT_TOP', 'SAME_PERSON', 'WRONG_FINGERPRINT'],
})

export const makePackage = operation({
  id: 'exchange.makePackage',
  method: 'PUT',
  path: '/exchange/packages/:packageId',
  summary: { zh: '把等候的内容打成一个交换包', en: 'Make a package of what waits' },
  access: carry,
  params,
  body: z.strictObject({}),
  returns: z.object({ more: z.boolean() }),
  fails: ['NOT_AT_TOP', 'NOT_PAIRED', 'NOTHING_WAITS'],
})

export const getSummary = operation({
  id: 'exchange.getSummary',
  method: 'GET',
  path: '/exchange/packages/:packageId',
  summary: { zh: '交换包的内容清单', en: 'What a package holds' },
  access: carry,
  params,
  returns: z.object({
    digest: z.string(),
    /** Out of the intranet every item, with all its fields; into it the first few of each kind; none once it is emptied. `line` is null for a deletion. */
    parts: z.array(Count.extend({ items: z.array(Which.extend({ line: z.string().nullable(), whole: z.string().nullable() })) })),
  }),
  fails: ['NOT_AT_TOP', 'NOT_FOUND'],
})

export const approvePackage = operation({
  id: 'exchange.approvePackage',
  method: 'POST',
  path: '/exchange/packages/:packageId/approval',
  summary: { zh: '批准交换包（制作人除外）', en: 'Approve a package that somebody else made' },
  access: approve,
  params,
  body: z.strictObject({ digest: text(64) }),
  returns: Done,
  fails: ['NOT_AT_TOP', 'NOT_FOUND', 'SAME_PERSON', 'STALE_VERSION', 'EARLIER_FIRST'],
})

export const unpackPackage = operation({
  id: 'exchange.unpackPackage',
  method: 'POST',
  path: '/exchange/packages/:packageId/unpacking',
  summary: { zh: '退回未批准的包和它后面的包', en: 'Unpack a package that is not approved, and those after it' },
  access: approve,
  params,
  /** What is kept back does not go until it is sent anew or put back; the rest waits again. */
  body: z.strictObject({ keptBack: z.array(Which).max(200) }),
  returns: Done,
  fails: ['NOT_AT_TOP', 'WRONG_STATE'],
})

export const putBack = operation({
  id: 'exchange.putBack',
  method: 'POST',
  path: '/exchange/waiting',
  summary: { zh: '让扣下的内容重新等候打包', en: 'Let what was kept back wait again' },
  access: carry,
  body: Which,
  returns: Done,
  fails: ['NOT_AT_TOP'],
})

export const getPackageFile = operation({
  id: 'exchange.getPackageFile',
  method: 'GET',
  path: '/exchange/packages/:packageId/file',
  summary: { zh: '下载已批准的交换包', en: 'Download a package that is approved' },
  access: carry,
  params,
  returns: z.unknown(),
  fails: ['NOT_AT_TOP', 'NOT_FOUND', 'NOT_APPROVED', 'NOT_RELEASED'],
})

export const getReceiptFile = operation({
  id: 'exchange.getReceiptFile',
  method: 'GET',
  path: '/exchange/receipt',
  summary: { zh: '下载回执', en: 'Download a receipt' },
  access: carry,
  returns: z.unknown(),
  fails: ['NOT_AT_TOP', 'NOT_PAIRED'],
})

export const importFile = operation({
  id: 'exchange.importFile',
  method: 'POST',
  path: '/exchange/arrivals',
  summary: { zh: '导入交换包或回执；有问题的逐一说明', en: 'Import a package or a receipt; whatever is wrong with it is named' },
  access: carry,
  bodyType: 'bytes',
  bodyLimit: mostBytes,
  returns: Arrived,
  fails: ['NOT_AT_TOP', 'NOT_PAIRED', 'TOO_LARGE'],
})

export const typeCode = operation({
  id: 'exchange.typeCode',
  method: 'POST',
  path: '/exchange/codes',
  summary: { zh: '手工输入八位回执码', en: 'Type the eight characters of a receipt' },
  access: carry,
  body: z.strictObject({ code: line(20) }),
  returns: Arrived,
  fails: ['NOT_AT_TOP', 'WRONG_CODE'],
})

export const retryRefused = operation({
  id: 'exchange.retryRefused',
  method: 'POST',
  path: '/exchange/retries',
  summary: { zh: '重试没有入库的内容', en: 'Try again what was refused' },
  access: carry,
  body: z.strictObject({}),
  returns: Done,
  fails: ['NOT_AT_TOP'],
})

export const apiTag = { name: 'exchange', description: '内外网交换 / Exchange between extranet and intranet' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'exchange.card.offered': { zh: '录入对方的公钥名片', en: 'Enter the card of the other zone' },
  'exchange.zones.paired': { zh: '完成内外网配对', en: 'Pair the zones' },
  'exchange.package.made': { zh: '制作交换包', en: 'Make a package' },
  'exchange.package.approved': { zh: '批准交换包', en: 'Approve a package' },
  'exchange.package.unpacked': { zh: '退回交换包', en: 'Unpack a package' },
  'exchange.item.restored': { zh: '让扣下的内容重新等候打包', en: 'Let what was kept back wait again' },
  'exchange.file.imported': { zh: '导入交换文件', en: 'Import a file of the other zone' },
  'exchange.code.typed': { zh: '输入回执码', en: 'Type the code of a receipt' },
  'exchange.getSummary': { zh: '查看交换包的内容清单', en: 'Read the summary of a package' },
  'exchange.getPackageFile': { zh: '带出交换包', en: 'Take a package out' },
  'exchange.getReceiptFile': { zh: '下载交换回执', en: 'Download a receipt' },
}
