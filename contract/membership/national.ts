/** Excel export, import and comparison of the roster in the format of the national member system. */
import { z } from 'zod'
import { listMembers, putMember, revealIdentity } from '../directory/members.ts'
import { operation } from '../operation.ts'
import { exportJobFor } from '../portal/exports.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, page, PageQuery, Sentence } from '../schemas.ts'

/** The 16 national items in their order; three of them take two columns. */
export const nationalItems = vocabulary({
  name: { zh: '姓名', en: 'Name' },
  gender: { zh: '性别', en: 'Sex' },
  identityNumber: { zh: '公民身份号码', en: 'Identity number' },
  ethnicity: { zh: '民族', en: 'Ethnicity' },
  bornOn: { zh: '出生日期', en: 'Born on' },
  education: { zh: '学历', en: 'Education' },
  stage: { zh: '人员类别', en: 'Stage' },
  branch: { zh: '所在党支部', en: 'Branch' },
  joinedOn: { zh: '加入党组织日期', en: 'Joined on' },
  fullMemberOn: { zh: '转为正式党员日期', en: 'Full member since' },
  work: { zh: '工作岗位', en: 'Work' },
  phone: { zh: '手机号码', en: 'Mobile number' },
  landline: { zh: '固定电话', en: 'Landline' },
  address: { zh: '家庭住址', en: 'Address' },
  membership: { zh: '党籍状态', en: 'Membership' },
  isLost: { zh: '是否为失联党员', en: 'Lost contact' },
  lostContactSince: { zh: '失去联系日期', en: 'Contact lost on' },
  isAway: { zh: '是否为流动党员', en: 'Working away' },
  flowDestination: { zh: '外出流向', en: 'Gone to' },
})
export type NationalItem = (typeof nationalItems)[number]

/** The fields that a spreadsheet may change. Status, identity and branch change only by an official document. */
export const plainItems = ['name', 'gender', 'ethnicity', 'bornOn', 'education', 'work', 'phone', 'landline', 'address'] as const

/** The most people in one comparison, on either side. */
export const maxComparedPeople = 80_000

/** Row limits of one request to `putNationalRoster` and to `putRosterSheet`. */
export const mostNationalRows = { compared: 5000, written: 200 }

/** `cells` holds the raw values in the order of `items`. They are joined by tabs because a request may contain at most 50,000 values. */
const Row = z.strictObject({ line: z.int().min(1), cells: z.string().max(5000) })

/** `items` lists the fields for which the spreadsheet has a column. */
const spreadsheetSchema = (maxRows: number) =>
  z.strictObject({ items: z.array(z.enum(nationalItems)).max(nationalItems.length), rows: z.array(Row).min(1).max(maxRows) })

const params = idParams('organisationId')
const uploadAccess = {
  may: 'import:member',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'], BRANCH_SECRETARY: ['own', 'child'] },
} as const
const nationalRosterPath = '/organisations/:organisationId/national-roster'

/** Returns a workbook with masked identity and mobile numbers. For more than 50,000 people, use `putRosterExport`. */
export const getRosterBook = operation({
  id: 'statistics.getRosterBook',
  method: 'GET',
  path: '/organisations/:organisationId/roster-book',
  summary: { zh: '导出党员名册（Excel，号码脱敏）', en: 'Export the roster as Excel, numbers masked' },
  access: listMembers.access,
  params,
  returns: z.unknown(),
  fails: ['TOO_MANY_RECORDS', 'AGREEMENT_NEEDED', 'BUSY'],
})

/** Always needs a second person's approval. Each member can see that their numbers were exported. */
export const getFullRosterBook = operation({
  ...getRosterBook,
  id: 'statistics.getFullRosterBook',
  path: '/organisations/:organisationId/roster-book/full',
  summary: { zh: '导出带完整身份证号和手机号的党员名册', en: 'Export the roster with full identity and mobile numbers' },
  access: revealIdentity.access,
  fails: ['TOO_MANY_RECORDS', 'PURPOSE_NEEDED', 'AGREEMENT_NEEDED', 'BUSY'],
})

export const putRosterExport = operation({
  ...exportJobFor(getRosterBook),
  id: 'statistics.putRosterExport',
  summary: { zh: '在后台导出党员名册（号码脱敏）', en: 'Export the roster in the background, numbers masked' },
  params: idParams('organisationId', 'exportId'),
})

export const putFullRosterExport = operation({
  ...exportJobFor(getFullRosterBook),
  id: 'statistics.putFullRosterExport',
  summary: { zh: '在后台导出带完整号码的党员名册', en: 'Export the roster with full numbers in the background' },
  params: idParams('organisationId', 'exportId'),
})

export const putRosterSheet = operation({
  id: 'statistics.putRosterSheet',
  method: 'PUT',
  path: '/organisations/:organisationId/roster-sheet',
  summary: {
    zh: '按表格批量登记党员（可试运行）',
    en: 'Import members from a spreadsheet, with an optional dry run',
  },
  replacedBy: 'imports.upload',
  access: putMember.access,
  params,
  /** `trial` is a dry run: nothing is stored. */
  body: spreadsheetSchema(mostNationalRows.written).extend({ trial: z.boolean() }),
  returns: z.object({
    /** One result per row; each row is stored atomically. `kept`: the row differs only in fields that a spreadsheet cannot change. */
    verdicts: z.array(z.object({ verdict: z.enum(['added', 'changed', 'same', 'kept', 'wrong']), why: Sentence.nullable() })),
  }),
  fails: ['TOO_MANY_RECORDS'],
})

export const putNationalRoster = operation({
  id: 'statistics.putNationalRoster',
  method: 'PUT',
  path: nationalRosterPath,
  slow: true,
  summary: { zh: '上传全国系统名册用于核对（覆盖上一份）', en: 'Upload the national roster for comparison, replacing the previous one' },
  replacedBy: 'imports.upload',
  access: uploadAccess,
  bodyLimit: 4 * 1024 * 1024,
  params,
  body: spreadsheetSchema(mostNationalRows.compared),
  returns: Done,
  fails: ['TOO_MANY_RECORDS'],
})

/** Stores nothing. Send its `items` and `rows` to `putNationalRoster`. */
export const readNationalRoster = operation({
  id: 'imports.readNationalRoster',
  method: 'POST',
  path: `${nationalRosterPath}/file`,
  slow: true,
  summary: { zh: '读取全国系统名册文件（.xlsx、.xls 或 CSV）', en: 'Read a file of the national roster (.xlsx, .xls or CSV)' },
  replacedBy: 'imports.upload',
  access: uploadAccess,
  bodyType: 'bytes',
  bodyLimit: 4 * 1024 * 1024,
  params,
  /** `notices` name the sheets, columns and rows that were not read. */
  returns: z.object({
    items: z.array(z.enum(nationalItems)),
    rows: z.array(z.object(Row.shape)),
    notices: z.array(Sentence),
  }),
  fails: ['TOO_LARGE'],
})

export const dropNationalRoster = operation({
  id: 'statistics.dropNationalRoster',
  method: 'DELETE',
  path: nationalRosterPath,
  summary: { zh: '删除上传的全国系统名册', en: 'Delete the uploaded national roster' },
  access: uploadAccess,
  params,
  returns: Done,
})

export const differenceKinds = vocabulary({
  DIFFERS: { zh: '信息不一致', en: 'Mismatch' },
  ONLY_HERE: { zh: '仅本平台登记', en: 'This platform only' },
  ONLY_THERE: { zh: '仅全国系统登记', en: 'National system only' },
})

export const listDifferences = operation({
  id: 'statistics.listDifferences',
  method: 'GET',
  path: `${nationalRosterPath}/differences`,
  summary: { zh: '查询现有名册与全国系统名册的差异', en: 'List the differences between the current and the national roster' },
  access: listMembers.access,
  params,
  query: PageQuery.extend({ kind: z.enum(differenceKinds).optional() }),
  returns: page(
    z.object({
      key: z.string(),
      kind: z.enum(differenceKinds),
      memberId: Id.nullable(),
      name: z.string(),
      identityMasked: z.string(),
      organisationId: Id,
      organisationName: z.string(),
      /** Row number in the spreadsheet. */
      line: z.int().nullable(),
      /** An explanation or recommended action. */
      note: Sentence.nullable(),
      /** Numbers are masked. `canTake` is true if `takeItem` can copy the value. */
      fields: z.array(z.object({ item: z.enum(nationalItems), here: Sentence, there: Sentence, canTake: z.boolean() })),
    }),
  ).extend({
    /** The oldest upload that is compared; null when there is none. */
    uploaded: z.object({ on: Day, byName: z.string() }).nullable(),
    same: z.int(),
    counts: z.record(z.enum(differenceKinds), z.int()),
  }),
  fails: ['TOO_MANY_RECORDS', 'TOO_MANY_ATTEMPTS'],
})

export const takeItem = operation({
  id: 'statistics.takeItem',
  method: 'PUT',
  path: `${nationalRosterPath}/members/:memberId`,
  summary: { zh: '按全国系统名册更正单项信息', en: 'Copy one field from the national roster' },
  access: putMember.access,
  params: idParams('organisationId', 'memberId'),
  /** `there` is the national value as the caller saw it, in Chinese. */
  body: z.strictObject({ item: z.enum(plainItems), there: z.string().max(500) }),
  returns: Done,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'DATES_DISAGREE', 'AGREEMENT_NEEDED', 'TOO_MANY_RECORDS'],
})

/** @public @deprecated The importer has its own synonyms of these headings. */
export const otherHeads: Partial<Record<NationalItem, readonly string[]>> = {
  identityNumber: ['身份证号', '身份证号码', '公民身份证号', '公民身份证号码'],
  branch: ['所在支部', '所在党组织', '党支部'],
  joinedOn: ['入党日期', '入党时间'],
  fullMemberOn: ['转正日期', '转正时间'],
  phone: ['手机号', '手机', '联系电话'],
  address: ['现居住地'],
  isLost: ['是否失联党员', '是否失联'],
  isAway: ['是否流动党员', '是否流动'],
}
