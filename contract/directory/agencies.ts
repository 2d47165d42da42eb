/** Agencies (办事机构): the office responsible for a matter in an area, from the village station up to the province. */
import { z } from 'zod'
import { areaLevels } from './areas.ts'
import { operation } from '../operation.ts'
import { agencyKinds } from '../roles.ts'
import { vocabulary } from '../vocabulary.ts'
import { Done, Id, idParams, line, Sentence } from '../schemas.ts'

/** Fields of government service. `ANY` covers matters that have no other responsible agency. Source: 国发〔2022〕5号. */
export const matters = vocabulary({
  ANY: { zh: '其他事、不清楚找谁', en: 'Anything else, or not sure' },
  CIVIL_AFFAIRS: { zh: '低保、救助、养老、婚姻', en: 'Allowances, relief, old age, marriage' },
  DISABILITY: { zh: '残疾人事务', en: 'People with disabilities' },
  LABOUR: { zh: '就业、社保', en: 'Work and social insurance' },
  HEALTH_INSURANCE: { zh: '医保', en: 'Health insurance' },
  HEALTH: { zh: '看病、生育', en: 'Health and birth' },
  EDUCATION: { zh: '上学', en: 'School' },
  HOUSING: { zh: '住房、建房', en: 'Housing and building' },
  AGRICULTURE: { zh: '种养、农业补贴', en: 'Farming and its subsidies' },
  LAND: { zh: '土地、林权、不动产', en: 'Land, forest, real estate' },
  POLICE: { zh: '户口、身份证', en: 'Household register, identity card' },
  JUSTICE: { zh: '法律援助、调解', en: 'Legal aid, mediation' },
  VETERANS: { zh: '退役军人', en: 'Veterans' },
  MARKET: { zh: '开店、执照、食品', en: 'Shops, licences, food' },
  EMERGENCY: { zh: '灾害、事故、安全生产', en: 'Disasters, accidents, safety at work' },
  FINANCE: { zh: '惠民补贴发放', en: 'Payment of subsidies' },
  URBAN: { zh: '市容环卫、违建、占道', en: 'Clean streets, illegal building, stalls' },
  TRANSPORT: { zh: '公路、公交', en: 'Highways and buses' },
  WATER: { zh: '河道、供水', en: 'Rivers and water supply' },
  ENVIRONMENT: { zh: '污染、排放', en: 'Pollution' },
  DISCIPLINE: { zh: '反映干部违纪违法', en: 'Complaints about officials' },
})

/** Twelve digits, as in contract/directory/areas.ts. */
const AreaCode = z.string().regex(/^\d{12}$/, '区划代码须为 12 位数字 / an area code has twelve digits')

export const Agency = z.object({
  id: Id,
  /** The agency maintains its own details in the register of stations. */
  name: z.string(),
  address: z.string(),
  phone: z.string(),
  /** Opening hours, such as 周一至周五 9:00–17:00, 街天照常. */
  hours: z.string(),
  kind: z.enum(agencyKinds),
  level: z.enum(areaLevels),
  areaCode: z.string(),
  areaName: z.string(),
  /** The matters for which the agency is responsible in its area. */
  matters: z.array(z.enum(matters)),
})

const AgencyDetail = Agency.extend({
  departments: z.array(Agency),
  /** For a township's service centre: its village stations. */
  stations: z.array(Agency),
  /** Other areas that it serves because their own agency was closed. */
  alsoFor: z.array(z.object({ code: z.string(), name: z.string() })),
})

export const listAnswering = operation({
  id: 'agencies.listAnswering',
  method: 'GET',
  path: '/agencies',
  summary: { zh: '按区划和事由查询办事机构（由近及远）', en: 'List the agencies responsible for a matter in an area, nearest first' },
  access: { public: true },
  query: z.strictObject({ area: AreaCode, matter: z.enum(matters).default('ANY') }),
  returns: z.object({ items: z.array(Agency) }),
})

export const getAgency = operation({
  id: 'agencies.getAgency',
  method: 'GET',
  path: '/agencies/:agencyId',
  summary: { zh: '查询办事机构及其下属部门', en: 'Get an agency and the departments in its area' },
  access: { public: true },
  params: idParams('agencyId'),
  returns: AgencyDetail,
  fails: ['NOT_FOUND'],
})

const heads = { AGENCY_HEAD: ['own', 'child'] } as const

export const putCharge = operation({
  id: 'agencies.putCharge',
  method: 'PUT',
  path: '/agencies/:agencyId/charges/:matter',
  summary: { zh: '指定本地某类事项的承办部门', en: 'Assign a matter to a department' },
  access: { may: 'change:agency', within: 'agencyId', expect: heads },
  params: idParams('agencyId').extend({ matter: z.enum(matters) }),
  /** `answeredBy` must be an agency in the same area. */
  body: z.strictObject({ answeredBy: Id }),
  returns: AgencyDetail,
  fails: ['KIND_NOT_APPLICABLE'],
})

/**
 * Closes the agency permanently from today. The successor takes over its matters, cases, mandates and registers. Its appointments are
 * cancelled, and its posts and keys end.
 */
export const closeAgency = operation({
  id: 'agencies.closeAgency',
  method: 'PUT',
  path: '/agencies/:agencyId/closing',
  summary: { zh: '撤销办事机构并指定接办机构（双人办理）', en: 'Close an agency and name its successor (two-person approval)' },
  access: { may: 'change:agency', within: 'agencyId', afterEnd: true, expect: heads },
  params: idParams('agencyId'),
  /** `successorId` is the parent agency, or an agency of the same kind below the parent. `source` is the authorising document. */
  body: z.strictObject({ successorId: Id, source: line(120) }),
  returns: Done,
  fails: ['ASK_SUPERIOR', 'KIND_NOT_APPLICABLE', 'ENDED', 'AGREEMENT_NEEDED'],
})

/** Lists what `closeAgency` would do to the agency's open work. */
export const previewClosing = operation({
  id: 'agencies.previewClosing',
  method: 'GET',
  path: '/agencies/:agencyId/closing',
  summary: { zh: '预览撤销办事机构的影响', en: 'Preview the effects of closing an agency' },
  access: { may: 'change:agency', within: 'agencyId', expect: heads },
  params: idParams('agencyId'),
  returns: z.object({ effects: z.array(Sentence) }),
})

export const apiTag = { name: 'agencies', description: '办事机构和职责分工 / Government agencies and their responsibilities' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'agencies.agency.closed': { zh: '撤销办事机构', en: 'Close an agency' },
  'agencies.closeAgency': { zh: '申请撤销办事机构', en: 'Request agency closure' },
  'agencies.agency.charged': { zh: '设置本地部门职责分工', en: 'Assign local department responsibilities' },
}
