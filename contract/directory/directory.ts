/** Agency directory 机构管理 and catalogue management 事项管理: what the top administrators maintain. */
import { z } from 'zod'
import { Agency, matters } from './agencies.ts'
import { areaLevels } from './areas.ts'
import { ItemSummary } from '../public-services/catalogue.ts'
import { topAdministrators } from '../administration/installation.ts'
import { operation } from '../operation.ts'
import { agencyKinds } from '../roles.ts'
import type { Words } from '../vocabulary.ts'
import {
  AreaCode,
  Day,
  Done,
  Id,
  idParams,
  line,
  OfficePhone,
  optionalVersion,
  page,
  PageQuery,
  Sentence,
  text,
  Version,
} from '../schemas.ts'

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'agencies.agency.saved': { zh: '新增或修改办事机构', en: 'Added or changed an agency' },
  'agencies.agency.reopened': { zh: '恢复办事机构', en: 'Reopened an agency' },
  'agencies.area.changed': { zh: '调整行政区划', en: 'Changed an area' },
  'agencies.putAreaChange': { zh: '申请调整行政区划', en: 'Requested an area change' },
  'agencies.bounds.changed': { zh: '设置服务范围的经纬度', en: 'Set the coordinates of the served area' },
  'services.catalogue.confirmed': { zh: '确认事项目录', en: 'Confirmed the catalogue' },
}

const Longitude = z.number().min(70).max(140)
const Latitude = z.number().min(0).max(56)
/** In degrees east and north. */
export const Bounds = z.strictObject({ west: Longitude, east: Longitude, south: Latitude, north: Latitude })
export type Bounds = z.output<typeof Bounds>

export const getServedArea = operation({
  id: 'agencies.getServedArea',
  method: 'GET',
  path: '/served-area',
  summary: { zh: '查询本平台的服务范围', en: 'Get the area that this installation serves' },
  access: { public: true },
  returns: z.object({
    /** Null until the installation has been set up. */
    area: z.object({ code: z.string(), name: z.string(), level: z.enum(areaLevels), bounds: Bounds, boundsVersion: Version }).nullable(),
    /** The agency whose head amends the catalogue. */
    catalogueKeeperId: Id.nullable(),
  }),
})

export const putServedBounds = operation({
  id: 'agencies.putServedBounds',
  method: 'PUT',
  path: '/organisations/:organisationId/served-bounds',
  summary: { zh: '设置服务范围的经纬度；范围外的随手拍不予受理', en: 'Set the coordinates outside which reports are refused' },
  access: topAdministrators,
  params: idParams('organisationId'),
  body: Bounds.extend(optionalVersion),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'STALE_VERSION'],
})

export const putArea = operation({
  id: 'agencies.putArea',
  method: 'PUT',
  path: '/organisations/:organisationId/served-areas',
  summary: { zh: '新增乡镇、村（社区），或为其更名', en: 'Add or rename a township or village' },
  access: topAdministrators,
  params: idParams('organisationId'),
  body: z.strictObject({ areaCode: AreaCode, name: line(40), isNew: z.boolean(), ...optionalVersion }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'STALE_VERSION'],
})

const AreaChange = z.discriminatedUnion('kind', [
  /** 撤并: the successor is an area of the same level in the same county. */
  z.strictObject({ kind: z.literal('RETIRE'), areaCode: AreaCode, successorCode: AreaCode }),
  /** 改设: a new name and official code, as when a 镇 becomes a 街道. */
  z.strictObject({ kind: z.literal('CONVERT'), areaCode: AreaCode, name: line(30), newCode: AreaCode }),
])
export type AreaChange = z.output<typeof AreaChange>

/** Only at the top organisation. */
const areaEditors = {
  may: 'change:organisation',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] },
} as const

export const previewAreaChange = operation({
  id: 'agencies.previewAreaChange',
  method: 'POST',
  onlyReads: true,
  path: '/organisations/:organisationId/area-change-previews',
  summary: { zh: '预览区划撤并或改设的影响', en: 'Preview the effects of retiring or converting an area' },
  access: areaEditors,
  params: idParams('organisationId'),
  body: z.strictObject({ change: AreaChange }),
  /** Both are empty if the change has already been made. */
  returns: z.object({ effects: z.array(Sentence), blockers: z.array(Sentence) }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putAreaChange = operation({
  id: 'agencies.putAreaChange',
  method: 'PUT',
  path: '/organisations/:organisationId/area-changes',
  summary: { zh: '撤并或改设乡镇、村（社区）（双人办理）', en: 'Retire or convert a township or village (two-person approval)' },
  access: areaEditors,
  params: idParams('organisationId'),
  /** Takes effect on the day of approval. Repeating it changes nothing. */
  body: z.strictObject({ change: AreaChange, documentNo: line(60), decidedOn: Day }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'CHANGE_NOT_POSSIBLE', 'AGREEMENT_NEEDED'],
})

export const DirectoryRow = Agency.extend({
  version: z.int(),
  staff: z.array(z.object({ name: z.string(), isHead: z.boolean() })),
  /** The office that takes its cases: itself when it has staff, null when no level has. */
  receiver: z.object({ id: Id, name: z.string() }).nullable(),
})

export const listDirectory = operation({
  id: 'services.listDirectory',
  method: 'GET',
  path: '/organisations/:organisationId/agencies',
  summary: { zh: '查询办事机构及其人员配备', en: 'List open agencies with their staff' },
  access: topAdministrators,
  params: idParams('organisationId'),
  query: PageQuery.extend({
    /** Part of its name, or of its area's name or pinyin. */
    q: line(60).optional(),
    kind: z.enum(agencyKinds).optional(),
    /** `waiting`: agencies with pending cases that none of their posts can handle. */
    view: z.enum(['staffed', 'unstaffed', 'waiting']).optional(),
    id: Id.optional(),
  }),
  returns: page(DirectoryRow).extend({ total: z.int() }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putAgency = operation({
  id: 'agencies.putAgency',
  method: 'PUT',
  path: '/organisations/:organisationId/agencies/:agencyId',
  summary: {
    zh: '新增部门，或修改机构的名称、联系方式和职责',
    en: 'Add a department, or change an agency’s name, contact data and matters',
  },
  access: topAdministrators,
  params: idParams('organisationId', 'agencyId'),
  body: z.strictObject({
    name: line(60),
    /** Never changes. */
    areaCode: AreaCode,
    /** This and the next three keep their value when absent. */
    address: text(200).trim().optional(),
    phone: OfficePhone.optional(),
    hours: text(200).trim().optional(),
    /** A matter that is added leaves the office that had it in this area; one that is left out goes to the office for `ANY`. */
    matters: z.array(z.enum(matters)).max(matters.length).optional(),
    /** Absent for a new agency. */
    version: z.int().min(0).optional(),
  }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'ID_TAKEN', 'STALE_VERSION', 'ENDED'],
})

export const getServiceReadiness = operation({
  id: 'services.getServiceReadiness',
  method: 'GET',
  path: '/organisations/:organisationId/service-readiness',
  summary: { zh: '查询机构、人员和事项目录的准备情况', en: 'Get the set-up status of agencies, staff and the catalogue' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: z.object({
    agencies: z.int(),
    staffedAgencies: z.int(),
    /** Number of agencies with pending cases that no post can handle. */
    agenciesWithWaitingCases: z.int(),
    /** The reports of every county reach an office with staff. */
    reportsHaveReceiver: z.boolean(),
    /** The applications of every township reach an office with staff. */
    applicationsHaveReceiver: z.boolean(),
    /** Items in use today. */
    items: z.int(),
    catalogueAmended: z.boolean(),
    catalogueConfirmed: z.boolean(),
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putItem = operation({
  id: 'services.putItem',
  method: 'PUT',
  path: '/organisations/:organisationId/items/:code',
  summary: { zh: '新增、修改、暂停或取消一个事项', en: 'Add, change, suspend or cancel an item' },
  access: topAdministrators,
  /** The prefix `service.` in `code` is optional. The client chooses the code of a new item. */
  params: idParams('organisationId').extend({ code: z.string().max(60) }),
  /** A field that is left out keeps its value, or has its default in a new item. `version`: the latest one seen; absent for a new item. */
  body: ItemSummary.partial()
    .required({ name: true })
    .extend({ version: z.int().min(1).optional() }),
  /** `from` is today; for a part of a 一件事 it is tomorrow, and never before a version that is scheduled. */
  returns: z.object({ version: z.int(), from: Day }),
  fails: ['KIND_NOT_APPLICABLE', 'ID_TAKEN', 'STALE_VERSION'],
})

export const confirmCatalogue = operation({
  id: 'services.confirmCatalogue',
  method: 'PUT',
  path: '/organisations/:organisationId/catalogue-confirmation',
  summary: { zh: '确认事项目录已核对', en: 'Confirm that the catalogue has been checked' },
  access: topAdministrators,
  params: idParams('organisationId'),
  body: z.strictObject({}),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})
