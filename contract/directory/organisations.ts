/** Party organisations: kinds, units, terms and seats, effective-dated parents, and changes made by documents. */
import { z } from 'zod'
import { topAdministrators } from '../administration/installation.ts'
import { operation } from '../operation.ts'
import { Particulars } from './particulars.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import {
  AreaCode,
  Day,
  Id,
  idParams,
  line,
  Moment,
  OfficePhone,
  optionalVersion,
  page,
  PageQuery,
  Sentence,
  text,
  Version,
} from '../schemas.ts'

export const organisationKinds = vocabulary({
  LOCAL_COMMITTEE: { zh: '地方党委', en: 'Local committee' },
  ORG_DEPT: { zh: '组织部', en: 'Organisation department' },
  WORK_COMMITTEE: { zh: '党工委', en: 'Work committee' },
  PARTY_GROUP: { zh: '党组', en: 'Leading group' },
  GRASSROOTS_COMMITTEE: { zh: '基层党委', en: 'Grassroots committee' },
  GENERAL_BRANCH: { zh: '党总支', en: 'General branch' },
  BRANCH: { zh: '党支部', en: 'Branch' },
  JOINT_BRANCH: { zh: '联合党支部', en: 'Joint branch' },
  TEMP_BRANCH: { zh: '临时党支部', en: 'Temporary branch' },
  FLOATING_ORG: { zh: '流动党员党组织', en: "Floating members' organisation" },
  GROUP: { zh: '党小组', en: 'Group' },
})

export const sectors = vocabulary({
  RURAL: { zh: '农村', en: 'Rural' },
  COMMUNITY: { zh: '社区', en: 'Community' },
  GOV: { zh: '机关', en: 'Government' },
  SOE: { zh: '国有企业', en: 'State enterprise' },
  PRIVATE: { zh: '非公企业', en: 'Private enterprise' },
  SOCIAL_ORG: { zh: '社会组织', en: 'Social organisation' },
  SCHOOL: { zh: '学校', en: 'School' },
  OTHER_INST: { zh: '其他事业单位', en: 'Other institution' },
  OTHER: { zh: '其他', en: 'Other' },
})
export const unitSituations = vocabulary({
  SAME_AS_SUPERIOR: { zh: '与上级党组织相同', en: 'Same as superior' },
  LEGAL_UNIT: { zh: '法人单位建立', en: 'One legal unit' },
  JOINT: { zh: '几个单位联合建立', en: 'Joint' },
})
export const seatRoles = vocabulary({
  书记: { zh: '书记', en: 'Secretary' },
  副书记: { zh: '副书记', en: 'Deputy secretary' },
  组织委员: { zh: '组织委员', en: 'Organisation' },
  宣传委员: { zh: '宣传委员', en: 'Publicity' },
  纪检委员: { zh: '纪检委员', en: 'Discipline' },
  委员: { zh: '委员', en: 'Member' },
})
export const seatSources = vocabulary({
  ELECTED: { zh: '选举', en: 'Election' },
  BY_ELECTION: { zh: '补选', en: 'By-election' },
  APPOINTED: { zh: '上级指派', en: 'Appointed' },
})

/** Severity of a finding: it needs a review (`WARN`) or an action (`DUTY`). */
export const severities = vocabulary({ WARN: { zh: '提醒', en: 'Notice' }, DUTY: { zh: '待办理', en: 'Action required' } })

/** How much of a founding date is known. */
export const datePrecisions = vocabulary({
  DAY: { zh: '年月日', en: 'Day' },
  MONTH: { zh: '年月', en: 'Month' },
  YEAR: { zh: '年', en: 'Year' },
  UNKNOWN: { zh: '不详', en: 'Unknown' },
})

/** YYYY-MM-DD, YYYY-MM or YYYY; null when unknown. */
const FoundingDate = z
  .string()
  .refine(
    (date) => /^\d{4}(-\d\d){0,2}$/.test(date) && Day.safeParse(`${date}-01-01`.slice(0, 10)).success,
    '日期格式应为 1985-03-12、1985-03 或 1985 / must be a date like 1985-03-12, 1985-03 or 1985',
  )
  .nullable()

export const Unit = z.strictObject({ name: line(80), creditCode: z.string().max(18).nullable() })
export const Seat = z
  .strictObject({
    role: z.enum(seatRoles),
    memberId: Id,
    name: line(40),
    from: Day,
    until: Day.nullable(),
    source: z.enum(seatSources),
  })
  .meta({ id: 'CommitteeSeat' })
export const Term = z.strictObject({
  seq: z.int().min(1),
  startOn: Day,
  nominalEndOn: Day,
  extendedTo: Day.nullable(),
  seats: z.array(Seat).max(30),
})

/** One row of a list or of the tree. */
export const OrganisationRow = z.object({
  id: Id,
  name: z.string(),
  shortName: z.string(),
  kind: z.enum(organisationKinds),
  parentId: Id.nullable(),
  areaCode: z.string(),
  county: z.string(),
  /** Number of direct subordinates. */
  children: z.int(),
  /** Number of subordinates at all levels. */
  below: z.int(),
})

export const Finding = z.object({
  ruleId: z.string(),
  severity: z.enum(severities),
  sentence: Sentence,
  excepted: z.boolean(),
})

export const Organisation = OrganisationRow.extend({
  nameFull: z.string(),
  orgCode: z.string().nullable(),
  sector: z.enum(sectors),
  unitSituation: z.enum(unitSituations),
  units: z.array(Unit),
  particulars: Particulars,
  /** The first day of the month or year when only that is known, and 1921-07-01 when it is unknown. */
  establishedOn: Day,
  establishedPrecision: z.enum(datePrecisions),
  dissolvedOn: Day.nullable(),
  version: Version,
  term: Term.nullable(),
  trail: z.array(z.object({ id: Id, name: z.string(), kind: z.enum(organisationKinds) })),
  /** Thresholds the organisation meets or misses, each with its article. */
  findings: z.array(Finding),
  /** Set for a 党工委 whose subordinates are all organisations of floating members. */
  hostsFloatingOnly: z.literal(true).optional(),
})

/** The roles that can read an organisation's data. */
export const readers = {
  EDITOR: ['own', 'child'],
  REVIEWER: ['own', 'child'],
  APPROVER: ['own', 'child'],
  PERSONNEL_OFFICER: ['own', 'child'],
  PERSONNEL_HEAD: ['own', 'child'],
  ORG_DEPARTMENT: ['own', 'child'],
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
  MEMBER: ['own'],
  GUEST: ['own'],
} as const

export const getOrganisation = operation({
  id: 'organisations.getOrganisation',
  method: 'GET',
  path: '/organisations/:organisationId',
  summary: { zh: '查询党组织详情（可指定日期）', en: 'Get an organisation as of a date' },
  access: { may: 'read:organisation', within: 'organisationId', expect: readers },
  params: idParams('organisationId'),
  query: z.strictObject({ asOf: Day.optional() }),
  returns: Organisation,
  fails: ['NOT_FOUND'],
})

export const listChildOrganisations = operation({
  id: 'organisations.listChildOrganisations',
  method: 'GET',
  path: '/organisations/:organisationId/children',
  summary: { zh: '查询直接下级党组织', en: "List an organisation's direct subordinates" },
  access: { may: 'read:organisation', within: 'organisationId', expect: readers },
  params: idParams('organisationId'),
  query: z.strictObject({ asOf: Day.optional() }),
  returns: z.object({ items: z.array(OrganisationRow) }),
})

export const searchOrganisations = operation({
  id: 'organisations.searchOrganisations',
  method: 'GET',
  path: '/organisations',
  summary: { zh: '在权限范围内查找党组织', en: 'Find organisations inside my scope' },
  access: {
    may: 'read:organisation',
    within: 'post',
    expect: {
      EDITOR: ['own'],
      REVIEWER: ['own'],
      APPROVER: ['own'],
      PERSONNEL_OFFICER: ['own'],
      PERSONNEL_HEAD: ['own'],
      ORG_DEPARTMENT: ['own'],
      COMMITTEE_ADMIN: ['own'],
      BRANCH_SECRETARY: ['own'],
      RECORDER: ['own'],
      MEMBER: ['own'],
      GUEST: ['own'],
    },
  },
  query: PageQuery.extend({
    q: text(60).default(''),
    /** `ANY_BRANCH` matches ordinary, joint and temporary branches, and floating members’ organisations. */
    kind: z.enum([...organisationKinds, 'ANY_BRANCH', 'ANY_BUT_GROUP']).optional(),
    /** Only this organisation and those below it. */
    under: Id.optional(),
  }),
  returns: page(OrganisationRow.extend({ trail: z.string() })),
  fails: ['NOT_FOUND'],
})

export const changeKinds = vocabulary({
  CREATE: { zh: '成立下级党组织', en: 'Establish subordinate' },
  RENAME: { zh: '更名', en: 'Rename' },
  MOVE: { zh: '调整隶属', en: 'Change affiliation' },
  MERGE: { zh: '合并', en: 'Merge' },
  SPLIT: { zh: '拆分', en: 'Split' },
  DISSOLVE: { zh: '撤销', en: 'Dissolve' },
  EXCEPTION: { zh: '批准例外', en: 'Exception' },
  TERM: { zh: '届次和班子', en: 'Term and leadership' },
})

/** A structural change. It is always submitted inside a `ChangeDocument`, which records the decision and its effective date. */
export const Change = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('CREATE'),
    newId: Id,
    parentId: Id,
    name: line(80),
    shortName: line(40),
    organisationKind: z.enum(organisationKinds),
    sector: z.enum(sectors),
    units: z.array(Unit).max(20).default([]),
    /** Inside the area of the caller's organisation. Default: the superior's area. */
    areaCode: AreaCode.optional(),
    /** For an organisation that exists already and is only being entered. Default: it is founded on the effective date. */
    establishedOn: FoundingDate.optional(),
    /** Other particulars are entered after the organisation is created. */
    contactName: text(40).default(''),
    contactPhone: OfficePhone.default(''),
  }),
  /** `organisationKind` turns a 党委 into a 党工委, or back. */
  z.strictObject({
    kind: z.literal('RENAME'),
    name: line(80),
    shortName: line(40),
    organisationKind: z.enum(['GRASSROOTS_COMMITTEE', 'WORK_COMMITTEE']).optional(),
  }),
  z.strictObject({ kind: z.literal('MOVE'), newParentId: Id }),
  /** Moves this organisation's members to `into` and dissolves it. */
  z.strictObject({ kind: z.literal('MERGE'), into: Id }),
  /** Moves the listed members to a new organisation under the same parent. */
  z.strictObject({ kind: z.literal('SPLIT'), newId: Id, name: line(80), shortName: line(40), memberIds: z.array(Id).min(1).max(500) }),
  z.strictObject({ kind: z.literal('DISSOLVE') }),
  /** The superior grants an exception from a threshold, with a reason and an end date. */
  z.strictObject({ kind: z.literal('EXCEPTION'), ruleId: line(40), reason: line(200), until: Day.nullable() }),
  z.strictObject({ kind: z.literal('TERM'), term: Term }),
])

export const ChangeDocument = z.strictObject({
  /** The number of the written decision, e.g. 金水河党发〔2026〕3号. */
  documentNo: line(60),
  decidedOn: Day,
  effectiveOn: Day,
  note: text(400).default(''),
  version: Version.optional(),
  change: Change,
})

export const Preview = z.object({
  /** The effects of the change, one sentence each. */
  effects: z.array(Sentence),
  organisationsAffected: z.int(),
  membersAffected: z.int(),
  findings: z.array(Finding),
  /** Reasons why it cannot be done; empty when it can. */
  blockers: z.array(Sentence),
  /** True if the change needs a second person's approval. */
  takesTwo: z.boolean(),
})

const editorRoles = { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] } as const

export const previewChange = operation({
  id: 'organisations.previewChange',
  method: 'POST',
  onlyReads: true,
  path: '/organisations/:organisationId/change-previews',
  summary: { zh: '预览组织调整的影响', en: 'Preview the effects of an organisation change' },
  access: { may: 'change:organisation', within: 'organisationId', afterEnd: true, expect: editorRoles },
  params: idParams('organisationId'),
  body: ChangeDocument,
  returns: Preview,
  fails: ['NOT_FOUND'],
})

export const ChangeRecord = z.object({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  documentNo: z.string(),
  decidedOn: Day,
  effectiveOn: Day,
  note: z.string(),
  change: Change,
  byName: z.string(),
  at: Moment,
  /** Set if the document was entered by mistake. */
  voided: z.object({ reason: z.string(), byName: z.string(), at: Moment }).nullable(),
})

export const putChange = operation({
  id: 'organisations.putChange',
  method: 'PUT',
  path: '/organisations/:organisationId/changes/:changeId',
  summary: { zh: '按文件调整党组织（成立、更名、隶属、合并、拆分、撤销、例外、班子）', en: 'Change an organisation by document' },
  access: { may: 'change:organisation', within: 'organisationId', afterEnd: true, expect: editorRoles },
  params: idParams('organisationId', 'changeId'),
  body: ChangeDocument,
  returns: ChangeRecord,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'CHANGE_NOT_POSSIBLE', 'ID_TAKEN', 'AGREEMENT_NEEDED'],
})

export const listChanges = operation({
  id: 'organisations.listChanges',
  method: 'GET',
  path: '/organisations/:organisationId/changes',
  summary: { zh: '查询组织调整文件', en: "List an organisation's change documents" },
  access: { may: 'read:organisation', within: 'organisationId', expect: readers },
  params: idParams('organisationId'),
  query: PageQuery.extend({ voided: z.enum(['hidden', 'shown']).default('hidden') }),
  returns: page(ChangeRecord),
})

export const putBasics = operation({
  id: 'organisations.putBasics',
  method: 'PUT',
  path: '/organisations/:organisationId/basics',
  summary: { zh: '更正党组织的行政区划、所属领域和成立日期', en: 'Correct the area, sector and founding date of an organisation' },
  access: { may: 'change:organisation', within: 'organisationId', expect: editorRoles },
  params: idParams('organisationId'),
  /** Fields that are not sent stay as they are. */
  body: z.strictObject({
    /** Inside the area of the caller's organisation. Only the top organisation corrects its own. */
    areaCode: AreaCode.optional(),
    /** Also gives the new area to the subordinates that only copied the old one. */
    includeBelow: z.boolean().default(false),
    sector: z.enum(sectors).optional(),
    establishedOn: FoundingDate.optional(),
    version: Version,
  }),
  /** `corrected` counts the organisations that changed, without groups. */
  returns: z.object({ corrected: z.int(), version: Version }),
  fails: ['STALE_VERSION'],
})

export const getGoLiveDay = operation({
  id: 'organisations.getGoLiveDay',
  method: 'GET',
  path: '/organisations/:organisationId/go-live-day',
  summary: { zh: '查看上线日期', en: 'Read the go-live day' },
  access: topAdministrators,
  params: idParams('organisationId'),
  /** Null when none has been set. */
  returns: z.object({ day: Day.nullable(), version: Version }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putGoLiveDay = operation({
  id: 'organisations.putGoLiveDay',
  method: 'PUT',
  path: '/organisations/:organisationId/go-live-day',
  summary: { zh: '设置上线日期（应办事项自该日起计算）', en: 'Set the go-live day, from which duties apply' },
  access: topAdministrators,
  params: idParams('organisationId'),
  body: z.strictObject({ day: Day, ...optionalVersion }),
  returns: z.object({ day: Day }),
  fails: ['KIND_NOT_APPLICABLE', 'STALE_VERSION'],
})

/** Names of events as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'organisations.organisation.created': { zh: '建立党组织', en: 'Create an organisation' },
  'organisations.organisation.corrected': { zh: '更正党组织登记信息', en: 'Correct organisation details' },
  'organisations.organisation.basicsCorrected': {
    zh: '更正党组织基本信息',
    en: 'Correct basic organisation information',
  },
  'organisations.goLiveDay.set': { zh: '设置上线日期', en: 'Set the go-live date' },
}

export const apiTag = { name: 'organisations', description: '党组织 / Party organisations' }
