/** Party dues (党费): a member's own dues and an organisation's ledger (“book”). Amounts are integer 分. */
import { z } from 'zod'
import { duesCategories } from '#rules'
import { operation } from '../operation.ts'
import { Year } from '../party-life/reviews.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Month, Sentence } from '../schemas.ts'
import { clerkErrors, ledgerAccess, ledgerPath } from './ledgerAccess.ts'

export const categories = vocabulary(duesCategories)

export const entryKinds = vocabulary({
  DUES: { zh: '党费', en: 'Dues' },
  VOLUNTARY: { zh: '自愿多交', en: 'Voluntary contribution' },
  RECEIVED: { zh: '下级上缴', en: 'Remittance received' },
  ALLOTTED: { zh: '上级下拨', en: 'Allocation received' },
  CARRIED: { zh: '期初余额', en: 'Opening balance' },
  REMITTED: { zh: '上缴', en: 'Remitted' },
  USED: { zh: '使用', en: 'Expenditure' },
})

/** Payment methods. Deduction by an employer and advance payment by another person are not allowed, so they are not listed. */
export const ways = vocabulary({
  CASH: { zh: '现金', en: 'Cash' },
  TRANSFER: { zh: '本人转账', en: 'Bank transfer' },
  ONLINE: { zh: '网上交纳', en: 'Online' },
})

/** Permitted uses of dues. Source: FEE-USE. */
export const uses = vocabulary({
  TRAINING: { zh: '培训党员', en: 'Member training' },
  MATERIAL: { zh: '党员教育报刊、资料和设备', en: 'Study publications, materials and equipment' },
  HONOURS: { zh: '表彰先进', en: 'Honours' },
  HARDSHIP: { zh: '补助生活困难的党员', en: 'Hardship assistance' },
  DISASTER: { zh: '补助受灾党员、修缮受灾的教育设施', en: 'Disaster relief and repairs' },
  ALLOTMENT: { zh: '下拨给下级党组织', en: 'Allocation to subordinate organisations' },
})

/** Up to ten million 元. */
const Fen = z.int().min(0).max(1_000_000_000)
const Amount = Fen.min(1, '金额应大于 0 / the amount must be above 0')
const Reason = line(200)
const DuesMonth = z.object({ month: Month, due: z.int(), paid: z.int() })

export const DuesEntry = z.object({
  id: Id,
  number: z.string(),
  kind: z.enum(entryKinds),
  on: Day,
  /** Negative for a reversal. */
  fen: z.int(),
  /** The share of the amount that goes to the party centre. */
  central: z.int(),
  /** The payer, or the other organisation. */
  name: z.string(),
  /** The organisation whose ledger contains the entry. */
  organisationId: Id,
  organisationName: z.string(),
  months: z.array(z.object({ month: Month, fen: z.int() })),
  way: z.enum(ways).nullable(),
  use: z.enum(uses).nullable(),
  /** The person who delivered the member's money. */
  through: z.string(),
  note: z.string(),
  byName: z.string(),
  reverses: Id.nullable(),
  reversed: z.boolean(),
})

export const DuesAssessment = z.object({
  from: Month,
  category: z.enum(categories),
  /** The income base; for a farmer, the agreed amount. */
  fen: z.int().nullable(),
  percent: z.number().nullable(),
  monthly: z.int(),
  sentence: Sentence,
  reason: z.string(),
  byName: z.string(),
  on: Day,
})

/** The dues of one member, for that member and the fee clerk of their branch. */
export const DuesAccount = z.object({
  memberId: Id,
  name: z.string(),
  /** Newest first. */
  assessments: z.array(DuesAssessment),
  /** Imported from the paper ledger. `monthly` is due from the month `from` until an assessment replaces it. */
  imported: z.object({ from: Month, monthly: z.int().nullable(), paidUntil: Month.nullable(), byName: z.string(), on: Day }).optional(),
  reliefs: z.array(z.object({ from: Month, until: Month, monthly: z.int() })),
  /** All months up to the last one payable today, each with the member's home branch at that time. */
  months: z.array(DuesMonth.extend({ home: z.string() })),
  paidUntil: Month.nullable(),
  entries: z.array(DuesEntry),
})

const YearTotals = z.object({
  opening: z.int(),
  /** `kinds`: totals by kind of entry. `uses`: spending by purpose. */
  kinds: z.record(z.enum(entryKinds), z.int()),
  uses: z.partialRecord(z.enum(uses), z.int()),
  central: z.int(),
  closing: z.int(),
})

export const DuesPublication = YearTotals.extend({
  /** True if collected and remitted totals are hidden, because so few members pay by income that the totals could reveal it. */
  withheld: z.boolean(),
  organisationName: z.string(),
  year: z.int(),
  on: Day,
  byName: z.string(),
})

const BankAccount = z.strictObject({
  name: line(60),
  bank: line(60),
  number: z.string().regex(/^\d{8,32}$/, '账号须为 8 至 32 位数字 / the account number must have 8 to 32 digits'),
})

/** A transfer between two ledgers. */
const Remittance = z.object({
  id: Id,
  /** True for money sent down to a subordinate to spend. */
  isAllotment: z.boolean(),
  number: z.string(),
  on: Day,
  from: z.string(),
  to: z.string(),
  fen: z.int(),
  central: z.int(),
  /** The amount that the recipient confirmed; null until it confirms. */
  received: z.int().nullable(),
  note: z.string(),
})

export const DuesBook = z.object({
  /** True for a branch, which collects from members. A committee receives from its subordinates. */
  collects: z.boolean(),
  /** True if the caller may see individual amounts and write entries. */
  keeps: z.boolean(),
  /** True if the caller may appoint the fee clerks. */
  arranges: z.boolean(),
  day: z.int().nullable(),
  account: BankAccount.nullable(),
  /** The officers who can be fee clerks; `keeps` marks the current ones. */
  officers: z.array(z.object({ accountId: Id, name: z.string(), keeps: z.boolean(), isMe: z.boolean() })),
  superior: z.object({ name: z.string(), isCentre: z.boolean(), account: BankAccount.nullable() }),
  /** The subordinates that remit to this organisation and can receive allotments. */
  below: z.array(z.object({ id: Id, name: z.string() })),
  people: z.array(
    z.object({
      memberId: Id,
      name: z.string(),
      apart: Sentence.nullable(),
      paidUntil: Month.nullable(),
      /** 党费交至 on the transfer letter of a member who has no assessment yet. */
      letterPaidUntil: Month.optional(),
      /** The first unpaid month, which may be in the future. Null if the member is not assessed or is exempt. */
      openFrom: Month.nullable(),
      /** For the fee clerk only: `months` are the unsettled months, and `proposed` is the suggested assessment if this year has none. */
      months: z.array(DuesMonth),
      proposed: z.object({ category: z.enum(categories).nullable(), fen: z.int().nullable(), from: Month }).nullable(),
    }),
  ),
  /** Only for callers who manage the ledger, because two readings of a total would reveal a single payment. */
  money: z.object({ balance: z.int(), toRemit: z.int(), central: z.int(), toUse: z.int() }).nullable(),
  /** The latest entries that do not concern a member. */
  entries: z.array(DuesEntry),
  remitted: z.array(Remittance),
  incoming: z.array(Remittance),
  publications: z.array(DuesPublication),
})

export const getMyDues = operation({
  id: 'dues.getMyDues',
  method: 'GET',
  path: '/me/dues',
  summary: { zh: '查询本人党费标准、交纳情况和收据', en: 'Get my dues calculation, payments and receipts' },
  access: { self: true },
  returns: z.object({
    /** Null if the caller is not a member. */
    account: DuesAccount.nullable(),
    /** The fee clerks, who can also see the income base. */
    clerks: z.array(z.string()),
    day: z.int().nullable(),
    providers: z.array(z.object({ code: z.string(), words: Sentence })),
    publications: z.array(DuesPublication),
  }),
})

export const getMyReceipt = operation({
  id: 'dues.getMyReceipt',
  method: 'GET',
  path: '/me/dues/receipts/:entryId',
  summary: { zh: '下载本人党费收据（PDF）', en: 'Download my dues receipt (PDF)' },
  access: { self: true },
  params: idParams('entryId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const putMyOrder = operation({
  id: 'dues.putMyOrder',
  method: 'PUT',
  path: '/me/dues/orders/:orderId',
  summary: { zh: '创建党费网上交纳订单', en: 'Create an order to pay my dues online' },
  access: { self: true },
  params: idParams('orderId'),
  body: z.strictObject({ provider: line(40), until: Month, fen: Amount }),
  /** `payAt` is the provider's payment page. */
  returns: z.object({ payAt: z.string() }),
  fails: ['NOT_FOUND', 'NO_PROVIDER', 'NOT_THE_AMOUNT', 'PAID_LATE', 'TOO_FAR_AHEAD', 'KIND_NOT_APPLICABLE', 'ID_TAKEN'],
})

export const tellPaid = operation({
  id: 'dues.tellPaid',
  method: 'POST',
  path: '/dues/providers/:code/notices',
  summary: {
    zh: '接收支付机构的支付结果通知（带签名，可重发）',
    en: "Receive a provider's payment callback (signed, idempotent)",
  },
  access: { public: true },
  params: z.strictObject({ code: line(40) }),
  body: z.strictObject({ message: line(4000), signature: line(1000) }),
  returns: Done,
  fails: ['NOT_FOUND', 'NOT_SIGNED', 'NOT_THE_AMOUNT', 'ID_TAKEN'],
})

export const payForTest = operation({
  id: 'dues.payForTest',
  method: 'POST',
  path: '/me/dues/orders/:orderId/test-payment',
  summary: { zh: '模拟支付（仅限演示环境，不扣款）', en: 'Simulate a payment without charging money (demo only)' },
  access: { self: true },
  params: idParams('orderId'),
  /** The callback that the test provider sent to `tellPaid`. */
  returns: z.object({ message: z.string(), signature: z.string() }),
  fails: ['NOT_FOUND'],
})

export const getBook = operation({
  id: 'dues.getBook',
  method: 'GET',
  path: ledgerPath,
  summary: { zh: '查询本组织的党费账', en: "Get an organisation's dues ledger" },
  access: ledgerAccess,
  params: idParams('organisationId'),
  returns: DuesBook,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putClerks = operation({
  id: 'dues.putClerks',
  method: 'PUT',
  path: `${ledgerPath}/clerks`,
  summary: { zh: '设置支部党费管理人员和每月收缴日', en: "Set a branch's fee clerks and collection day" },
  access: ledgerAccess,
  params: idParams('organisationId'),
  body: z.strictObject({
    day: z.int().min(1, '请输入 1 至 28 / enter 1 to 28').max(28, '请输入 1 至 28 / enter 1 to 28'),
    clerks: z.array(Id).min(1, '请选择党费管理员 / select a dues clerk').max(2, '最多选择 2 人 / select up to two people'),
  }),
  returns: Done,
  fails: clerkErrors,
})

export const putBankAccount = operation({
  id: 'dues.putBankAccount',
  method: 'PUT',
  path: `${ledgerPath}/account`,
  summary: { zh: '登记党委的党费专户', en: "Set a committee's bank account for dues" },
  access: { ...ledgerAccess, fresh: true },
  params: idParams('organisationId'),
  body: BankAccount,
  returns: Done,
  fails: clerkErrors,
})

export const putAssessments = operation({
  id: 'dues.putAssessments',
  method: 'PUT',
  path: `${ledgerPath}/assessments/:batchId`,
  summary: { zh: '核定党费（单人或批量）', en: 'Assess the dues of one or more members' },
  access: ledgerAccess,
  params: idParams('organisationId', 'batchId'),
  body: z.strictObject({
    items: z
      .array(z.strictObject({ memberId: Id, category: z.enum(categories), fen: Fen.nullable(), from: Month }))
      .min(1)
      .max(500),
    /** Needed for a year that is assessed already. */
    reason: Reason.optional(),
    /**
     * Moves a ledger start that was set too early: the months before `from` were paid on paper. Allowed only before any payment is
     * recorded.
     */
    anew: z.literal(true).optional(),
  }),
  returns: Done,
  fails: [...clerkErrors, 'NOT_ON_ROSTER', 'REASON_NEEDED', 'DATES_DISAGREE', 'TOO_FAR_AHEAD', 'ID_TAKEN'],
})

export const putCollection = operation({
  id: 'dues.putCollection',
  method: 'PUT',
  path: `${ledgerPath}/collections/:batchId`,
  summary: { zh: '登记党费收缴（每人一笔）', en: 'Record collected dues, one entry per member' },
  access: ledgerAccess,
  params: idParams('organisationId', 'batchId'),
  body: z.strictObject({
    /** `fen` is the amount that the clerk saw and collected. */
    items: z
      .array(z.strictObject({ memberId: Id, until: Month, fen: Fen }))
      .min(1, '请选择已交纳党员 / select the members who paid')
      .max(500),
    way: z.enum(['CASH', 'TRANSFER']).default('CASH'),
    /** Default: today. */
    on: Day.optional(),
    gatheringId: Id.optional(),
    /** The relative (by name) or other member who delivered a single member's money. */
    through: z
      .strictObject({
        relative: line(60).optional(),
        memberId: Id.optional(),
        ownMoney: z.literal(true, '党费须由本人承担，不得垫交、扣缴 / dues must be the member’s own money, never advanced or deducted'),
      })
      .optional(),
    /** The reason for accepting the payment later than the rule allows. */
    reason: Reason.optional(),
  }),
  returns: z.object({
    booked: z.array(z.object({ memberId: Id, entryId: Id, fen: z.int() })),
    /** Members who were skipped because the payment is already recorded or the amount has changed. */
    passedOver: z.array(z.object({ memberId: Id, why: Sentence })),
  }),
  fails: [...clerkErrors, 'NOT_ON_ROSTER', 'PAID_LATE', 'TOO_FAR_AHEAD', 'ADVANCED', 'DATES_DISAGREE', 'ID_TAKEN'],
})

export const putEntry = operation({
  id: 'dues.putEntry',
  method: 'PUT',
  path: `${ledgerPath}/entries/:entryId`,
  summary: {
    zh: '登记或冲销党费收支',
    en: 'Record or reverse a dues ledger entry',
  },
  access: ledgerAccess,
  params: idParams('organisationId', 'entryId'),
  body: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('VOLUNTARY'), memberId: Id, fen: Amount }),
    z.strictObject({ kind: z.literal('REMITTED'), fen: Amount }),
    /** Confirms receipt of a remittance or allotment. */
    z.strictObject({ kind: z.literal('RECEIVED'), remittanceId: Id, fen: Fen, note: Reason.optional() }),
    /** Only for money from the party centre, which has no ledger on the platform. */
    z.strictObject({ kind: z.literal('ALLOTTED'), fen: Amount, note: Reason }),
    /** The opening balance. It and its reversal need a second person's approval. */
    z.strictObject({ kind: z.literal('CARRIED'), fen: Amount, note: Reason }),
    /** `toId` is the recipient of an allotment. */
    z.strictObject({ kind: z.literal('USED'), use: z.enum(uses), toId: Id.optional(), fen: Amount, note: Reason }),
    z.strictObject({ kind: z.literal('REVERSAL'), entryId: Id, note: Reason }),
  ]),
  returns: DuesEntry,
  fails: [
    ...clerkErrors,
    'NOT_FOUND',
    'NOT_ON_ROSTER',
    'NOT_THE_AMOUNT',
    'REASON_NEEDED',
    'WRONG_STATE',
    'SAME_PERSON',
    'ID_TAKEN',
    'AGREEMENT_NEEDED',
  ],
})

export const getAccount = operation({
  id: 'dues.getAccount',
  method: 'GET',
  path: `${ledgerPath}/members/:memberId`,
  summary: { zh: '查询党员的党费明细', en: "Get a member's dues" },
  access: ledgerAccess,
  params: idParams('organisationId', 'memberId'),
  returns: DuesAccount,
  fails: [...clerkErrors, 'NOT_FOUND'],
})

export const getReceipt = operation({
  id: 'dues.getReceipt',
  method: 'GET',
  path: `${ledgerPath}/entries/:entryId/receipt`,
  summary: { zh: '下载党费收据或凭单（PDF）', en: "Download an entry's receipt or voucher (PDF)" },
  access: ledgerAccess,
  params: idParams('organisationId', 'entryId'),
  returns: z.unknown(),
  fails: [...clerkErrors, 'NOT_FOUND'],
})

export const getBankFile = operation({
  id: 'dues.getBankFile',
  method: 'GET',
  path: `${ledgerPath}/entries/:entryId/bank-file`,
  summary: { zh: '下载党费上缴的银行转账文件（CSV）', en: 'Download the bank transfer file for a remittance (CSV)' },
  access: ledgerAccess,
  params: idParams('organisationId', 'entryId'),
  returns: z.unknown(),
  fails: [...clerkErrors, 'NOT_FOUND', 'NOTHING_ON_RECORD', 'WRONG_STATE'],
})

const yearParams = z.strictObject({ organisationId: Id, year: Year })

export const getLedger = operation({
  id: 'dues.getLedger',
  method: 'GET',
  path: `${ledgerPath}/years/:year/ledger`,
  summary: { zh: '导出年度党费台账（Excel）', en: "Export a year's dues ledger (Excel)" },
  access: ledgerAccess,
  params: yearParams,
  returns: z.unknown(),
  fails: clerkErrors,
})

export const publishYear = operation({
  id: 'dues.publishYear',
  method: 'PUT',
  path: `${ledgerPath}/years/:year/publication`,
  summary: { zh: '向党员公布年度党费收支', en: "Publish a year's dues income and spending to the members" },
  access: ledgerAccess,
  params: yearParams,
  body: z.strictObject({}),
  returns: DuesPublication,
  fails: [...clerkErrors, 'NOTHING_ON_RECORD'],
})

export const getPublicationPaper = operation({
  id: 'dues.getPublicationPaper',
  method: 'GET',
  path: `${ledgerPath}/years/:year/publication`,
  summary: { zh: '下载党费收支公布张贴件（PDF）', en: "Download a year's published dues figures for the notice board (PDF)" },
  access: ledgerAccess,
  params: yearParams,
  returns: z.unknown(),
  fails: ['NOTHING_ON_RECORD'],
})

export const apiTag = { name: 'dues', description: '党费 / Dues' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'dues.account.set': { zh: '登记党费专户', en: 'Set the dues account' },
  'dues.assessment.set': { zh: '核定党费', en: 'Assess dues' },
  'dues.clerks.named': { zh: '设置党费管理员', en: 'Assign dues clerks' },
  'dues.entry.reversed': { zh: '冲销党费账目', en: 'Reverse a dues entry' },
  'dues.entry.written': { zh: '登记党费账目', en: 'Record a dues entry' },
  'dues.getAccount': { zh: '查看党员交费记录', en: 'View a member’s dues' },
  'dues.getBook': { zh: '查看党费台账', en: 'View the dues ledger' },
  'dues.getLedger': { zh: '导出党费台账', en: 'Export the dues ledger' },
  'dues.getSummary': { zh: '查看党费收缴汇总', en: 'View the dues summary' },
  'dues.year.published': { zh: '公布党费收支', en: 'Publish the annual dues statement' },
}
