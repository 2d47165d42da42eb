/** 党费: a member's own dues, and the book that an organisation keeps. Money is whole 分. */
import { z } from 'zod'
import { duesCategories } from '#rules'
import { operation } from '../operation.ts'
import { Year } from '../party-life/reviews.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Month, Sentence } from '../schemas.ts'

export const categories = vocabulary(duesCategories)

export const entryKinds = vocabulary({
  DUES: { zh: '党费', en: 'Dues' },
  VOLUNTARY: { zh: '自愿多交', en: 'Voluntary contribution' },
  RECEIVED: { zh: '下级上缴', en: 'Received from below' },
  ALLOTTED: { zh: '上级下拨', en: 'Allotted from above' },
  CARRIED: { zh: '建账时的结余', en: 'Held when the book began' },
  REMITTED: { zh: '上缴', en: 'Remitted' },
  USED: { zh: '使用', en: 'Used' },
})

/** There is none for an employer who deducts, or for somebody who advances: neither is allowed. */
export const ways = vocabulary({
  CASH: { zh: '现金', en: 'Cash' },
  TRANSFER: { zh: '本人转账', en: 'Own transfer' },
  ONLINE: { zh: '网上交纳', en: 'Online' },
})

/** What dues may be used for. Source: FEE-USE. */
export const uses = vocabulary({
  TRAINING: { zh: '培训党员', en: 'Training members' },
  MATERIAL: { zh: '党员教育的报刊、资料和设备', en: 'Papers, material and equipment for study' },
  HONOURS: { zh: '表彰先进', en: 'Honours' },
  HARDSHIP: { zh: '补助生活困难的党员', en: 'Help for members in hardship' },
  DISASTER: { zh: '补助受灾党员、修缮受灾的教育设施', en: 'Help and repairs after a disaster' },
  ALLOTMENT: { zh: '下拨给下级党组织', en: 'Allotted to organisations below' },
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
  /** Less than nothing where it reverses another. */
  fen: z.int(),
  /** Of it, what goes to the centre. */
  central: z.int(),
  /** Who paid, or the other organisation. */
  name: z.string(),
  /** In whose book it stands, and who wrote it. */
  organisationId: Id,
  organisationName: z.string(),
  months: z.array(z.object({ month: Month, fen: z.int() })),
  way: z.enum(ways).nullable(),
  use: z.enum(uses).nullable(),
  /** Who brought the member's money. */
  through: z.string(),
  note: z.string(),
  byName: z.string(),
  reverses: Id.nullable(),
  reversed: z.boolean(),
})

export const DuesAssessment = z.object({
  from: Month,
  category: z.enum(categories),
  /** The base; of a farmer the amount that was agreed. */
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
  /** The latest first. */
  assessments: z.array(DuesAssessment),
  reliefs: z.array(z.object({ from: Month, until: Month, monthly: z.int() })),
  /** Up to the last month that may be paid today, each with the branch that was the member's home in it. */
  months: z.array(DuesMonth.extend({ home: z.string() })),
  paidUntil: Month.nullable(),
  entries: z.array(DuesEntry),
})

const Figures = z.object({
  opening: z.int(),
  /** By kind of entry, and what was used by purpose. */
  kinds: z.record(z.enum(entryKinds), z.int()),
  uses: z.partialRecord(z.enum(uses), z.int()),
  central: z.int(),
  closing: z.int(),
})

export const DuesPublication = Figures.extend({
  /** So few pay by their income that what was collected and remitted is left out. */
  withheld: z.boolean(),
  organisationName: z.string(),
  year: z.int(),
  on: Day,
  byName: z.string(),
})

const BankAccount = z.strictObject({
  name: line(60),
  bank: line(60),
  number: z.string().regex(/^\d{8,32}$/, '账号是 8 到 32 位数字 / an account has 8 to 32 digits'),
})

/** Money sent from one book to another. */
const Remittance = z.object({
  id: Id,
  /** It goes down, and is there to be used. */
  isAllotment: z.boolean(),
  number: z.string(),
  on: Day,
  from: z.string(),
  to: z.string(),
  fen: z.int(),
  central: z.int(),
  /** What the other side says has arrived; null while it has said nothing. */
  received: z.int().nullable(),
  note: z.string(),
})

export const DuesBook = z.object({
  /** A branch collects from members; a committee receives from those below. */
  collects: z.boolean(),
  /** The caller may see single amounts and write in the book. */
  keeps: z.boolean(),
  /** The caller may say who keeps it. */
  arranges: z.boolean(),
  day: z.int().nullable(),
  account: BankAccount.nullable(),
  /** Who could keep it, and who does. */
  officers: z.array(z.object({ accountId: Id, name: z.string(), keeps: z.boolean(), isMe: z.boolean() })),
  superior: z.object({ name: z.string(), isCentre: z.boolean(), account: BankAccount.nullable() }),
  /** Those who remit to it, and to whom it may allot. */
  below: z.array(z.object({ id: Id, name: z.string() })),
  people: z.array(
    z.object({
      memberId: Id,
      name: z.string(),
      apart: Sentence.nullable(),
      paidUntil: Month.nullable(),
      /** The first month that is open, ahead or not; null for whoever is not assessed or is exempt. */
      openFrom: Month.nullable(),
      /** The rest is for the fee clerk alone: the months that are not settled, and what to propose if this year is not assessed yet. */
      months: z.array(DuesMonth),
      proposed: z.object({ category: z.enum(categories).nullable(), fen: z.int().nullable(), from: Month }).nullable(),
    }),
  ),
  /** For whoever keeps the book: two looks at a sum would tell one payment. */
  money: z.object({ balance: z.int(), toRemit: z.int(), central: z.int(), toUse: z.int() }).nullable(),
  /** The latest that are about no member. */
  entries: z.array(DuesEntry),
  remitted: z.array(Remittance),
  incoming: z.array(Remittance),
  publications: z.array(DuesPublication),
})

export const getMyDues = operation({
  id: 'dues.getMyDues',
  method: 'GET',
  path: '/me/dues',
  summary: { zh: '我的党费：怎么算的、交到哪月、收据', en: 'My dues: how they are reckoned, what is paid, receipts' },
  access: { self: true },
  returns: z.object({
    /** Null for whoever is no member. */
    account: DuesAccount.nullable(),
    /** Who else sees the base. */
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
  summary: { zh: '我的一张党费收据（PDF）', en: 'A receipt of mine (PDF)' },
  access: { self: true },
  params: idParams('entryId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const putMyOrder = operation({
  id: 'dues.putMyOrder',
  method: 'PUT',
  path: '/me/dues/orders/:orderId',
  summary: { zh: '在网上交我的党费：下单', en: 'Begin to pay my dues online' },
  access: { self: true },
  params: idParams('orderId'),
  body: z.strictObject({ provider: line(40), until: Month, fen: Amount }),
  /** Where the provider takes the money. */
  returns: z.object({ payAt: z.string() }),
  fails: ['NOT_FOUND', 'NO_PROVIDER', 'NOT_THE_AMOUNT', 'PAID_LATE', 'TOO_FAR_AHEAD', 'KIND_NOT_APPLICABLE', 'ID_TAKEN'],
})

export const tellPaid = operation({
  id: 'dues.tellPaid',
  method: 'POST',
  path: '/dues/providers/:code/notices',
  summary: {
    zh: '支付机构告知一笔已付（带签名，可重复发送）',
    en: 'A payment provider says that an order is paid (signed; may be repeated)',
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
  summary: { zh: '测试支付：不扣钱，只在演示环境', en: 'The test provider takes no money and says it is paid; only in the demo' },
  access: { self: true },
  params: idParams('orderId'),
  /** What it has sent to `tellPaid`. */
  returns: z.object({ message: z.string(), signature: z.string() }),
  fails: ['NOT_FOUND'],
})

const own = ['own'] as const
const keeping = {
  may: 'keep:dues',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: own, COMMITTEE_ADMIN: own, BRANCH_SECRETARY: own, RECORDER: own },
} as const
const book = '/organisations/:organisationId/dues' as const
const ofClerk = ['NOT_THE_CLERK', 'KIND_NOT_APPLICABLE'] as const

export const getBook = operation({
  id: 'dues.getBook',
  method: 'GET',
  path: book,
  summary: { zh: '本组织的党费账', en: 'The dues book of an organisation' },
  access: keeping,
  params: idParams('organisationId'),
  returns: DuesBook,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putClerks = operation({
  id: 'dues.putClerks',
  method: 'PUT',
  path: `${book}/clerks`,
  summary: { zh: '支部定下谁管党费、每月几号收', en: 'A branch says who keeps its dues, and on which day they are collected' },
  access: keeping,
  params: idParams('organisationId'),
  body: z.strictObject({
    day: z.int().min(1, '填 1 到 28 / 1 to 28').max(28, '填 1 到 28 / 1 to 28'),
    clerks: z.array(Id).min(1, '请选一个人 / choose somebody').max(2, '最多两个人 / two at most'),
  }),
  returns: Done,
  fails: ofClerk,
})

export const putBankAccount = operation({
  id: 'dues.putBankAccount',
  method: 'PUT',
  path: `${book}/account`,
  summary: { zh: '党委登记党费专户', en: 'A committee says into which account dues are remitted' },
  access: { ...keeping, fresh: true },
  params: idParams('organisationId'),
  body: BankAccount,
  returns: Done,
  fails: ofClerk,
})

export const putAssessments = operation({
  id: 'dues.putAssessments',
  method: 'PUT',
  path: `${book}/assessments/:batchId`,
  summary: { zh: '核定党费：一个人或全支部', en: 'Set the dues of one member, or of many' },
  access: keeping,
  params: idParams('organisationId', 'batchId'),
  body: z.strictObject({
    items: z
      .array(z.strictObject({ memberId: Id, category: z.enum(categories), fen: Fen.nullable(), from: Month }))
      .min(1)
      .max(500),
    /** Needed for a year that is assessed already. */
    reason: Reason.optional(),
    /** The book began too early: months before `from` were paid on paper. Only while no payment is written in it. */
    anew: z.literal(true).optional(),
  }),
  returns: Done,
  fails: [...ofClerk, 'NOT_ON_ROSTER', 'REASON_NEEDED', 'DATES_DISAGREE', 'TOO_FAR_AHEAD', 'ID_TAKEN'],
})

export const putCollection = operation({
  id: 'dues.putCollection',
  method: 'PUT',
  path: `${book}/collections/:batchId`,
  summary: { zh: '收党费：勾到的人各记一笔', en: 'Collect dues: one entry for each name that was ticked' },
  access: keeping,
  params: idParams('organisationId', 'batchId'),
  body: z.strictObject({
    /** `fen` is what the clerk saw and took. */
    items: z
      .array(z.strictObject({ memberId: Id, until: Month, fen: Fen }))
      .min(1, '请勾上交了党费的人 / tick those who paid')
      .max(500),
    way: z.enum(['CASH', 'TRANSFER']).default('CASH'),
    /** Today unless told. */
    on: Day.optional(),
    gatheringId: Id.optional(),
    /** A relative by name, or another member, who brought the money of one member. */
    through: z
      .strictObject({
        relative: line(60).optional(),
        memberId: Id.optional(),
        ownMoney: z.literal(true, '须是党员本人的钱，不得垫交、扣缴 / it must be the member’s own money: nobody advances or deducts dues'),
      })
      .optional(),
    /** Why the branch takes it later than the rule says. */
    reason: Reason.optional(),
  }),
  returns: z.object({
    booked: z.array(z.object({ memberId: Id, entryId: Id, fen: z.int() })),
    /** Somebody else was quicker, or the amount is another by now. */
    passedOver: z.array(z.object({ memberId: Id, why: Sentence })),
  }),
  fails: [...ofClerk, 'NOT_ON_ROSTER', 'PAID_LATE', 'TOO_FAR_AHEAD', 'ADVANCED', 'DATES_DISAGREE', 'ID_TAKEN'],
})

export const putEntry = operation({
  id: 'dues.putEntry',
  method: 'PUT',
  path: `${book}/entries/:entryId`,
  summary: {
    zh: '记一笔：自愿多交、上缴、收到、下拨、使用、建账时的结余，或冲销记错的',
    en: 'Write a contribution, remittance, arrival, allotment, use or what was held before, or reverse a mistake',
  },
  access: keeping,
  params: idParams('organisationId', 'entryId'),
  body: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('VOLUNTARY'), memberId: Id, fen: Amount }),
    z.strictObject({ kind: z.literal('REMITTED'), fen: Amount }),
    /** Of a remittance, or of an allotment. */
    z.strictObject({ kind: z.literal('RECEIVED'), remittanceId: Id, fen: Fen, note: Reason.optional() }),
    /** From the centre alone, which has no book here. */
    z.strictObject({ kind: z.literal('ALLOTTED'), fen: Amount, note: Reason }),
    z.strictObject({ kind: z.literal('CARRIED'), fen: Amount, note: Reason }),
    /** `toId`: who gets an allotment. */
    z.strictObject({ kind: z.literal('USED'), use: z.enum(uses), toId: Id.optional(), fen: Amount, note: Reason }),
    z.strictObject({ kind: z.literal('REVERSAL'), entryId: Id, note: Reason }),
  ]),
  returns: DuesEntry,
  fails: [...ofClerk, 'NOT_FOUND', 'NOT_ON_ROSTER', 'NOT_THE_AMOUNT', 'REASON_NEEDED', 'WRONG_STATE', 'SAME_PERSON', 'ID_TAKEN'],
})

export const getAccount = operation({
  id: 'dues.getAccount',
  method: 'GET',
  path: `${book}/members/:memberId`,
  summary: { zh: '一名党员的党费', en: 'The dues of one member' },
  access: keeping,
  params: idParams('organisationId', 'memberId'),
  returns: DuesAccount,
  fails: [...ofClerk, 'NOT_FOUND'],
})

export const getReceipt = operation({
  id: 'dues.getReceipt',
  method: 'GET',
  path: `${book}/entries/:entryId/receipt`,
  summary: { zh: '一笔的收据或凭单（PDF）', en: 'The receipt or voucher of an entry (PDF)' },
  access: keeping,
  params: idParams('organisationId', 'entryId'),
  returns: z.unknown(),
  fails: [...ofClerk, 'NOT_FOUND'],
})

export const getBankFile = operation({
  id: 'dues.getBankFile',
  method: 'GET',
  path: `${book}/entries/:entryId/bank-file`,
  summary: { zh: '一笔上缴交给银行的转账文件（CSV）', en: 'A remittance as a transfer file for the bank (CSV)' },
  access: keeping,
  params: idParams('organisationId', 'entryId'),
  returns: z.unknown(),
  fails: [...ofClerk, 'NOT_FOUND', 'NOTHING_ON_RECORD', 'WRONG_STATE'],
})

const ofYear = z.strictObject({ organisationId: Id, year: Year })

export const getLedger = operation({
  id: 'dues.getLedger',
  method: 'GET',
  path: `${book}/years/:year/ledger`,
  summary: { zh: '一年的党费台账（Excel）', en: 'The dues ledger of a year (Excel)' },
  access: keeping,
  params: ofYear,
  returns: z.unknown(),
  fails: ofClerk,
})

export const publishYear = operation({
  id: 'dues.publishYear',
  method: 'PUT',
  path: `${book}/years/:year/publication`,
  summary: { zh: '向党员公布一年的党费收支', en: 'Tell the members what came in and what it was used for in a year' },
  access: keeping,
  params: ofYear,
  body: z.strictObject({}),
  returns: DuesPublication,
  fails: [...ofClerk, 'NOTHING_ON_RECORD'],
})

export const getPublicationPaper = operation({
  id: 'dues.getPublicationPaper',
  method: 'GET',
  path: `${book}/years/:year/publication`,
  summary: { zh: '公布的党费收支，张贴件（PDF）', en: 'What was published of a year, for the notice board (PDF)' },
  access: keeping,
  params: ofYear,
  returns: z.unknown(),
  fails: ['NOTHING_ON_RECORD'],
})

export const apiTag = { name: 'dues', description: '党费 / Dues' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'dues.account.set': { zh: '登记党费专户', en: 'Set the account for dues' },
  'dues.assessment.set': { zh: '核定党费', en: 'Set the dues of a member' },
  'dues.clerks.named': { zh: '定下谁管党费', en: 'Name the fee clerks' },
  'dues.entry.reversed': { zh: '冲销一笔党费账', en: 'Reverse an entry in the dues book' },
  'dues.entry.written': { zh: '记一笔党费账', en: 'Write an entry in the dues book' },
  'dues.getAccount': { zh: '查看一名党员的党费', en: 'Read the dues of a member' },
  'dues.getBook': { zh: '查看党费账', en: 'Read the dues book' },
  'dues.getLedger': { zh: '导出党费台账', en: 'Export the dues ledger' },
  'dues.year.published': { zh: '公布党费收支', en: 'Publish the dues of a year' },
}
