/** The rules in force in an area, and the values that a province, prefecture or county sets for configurable rules. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { readers } from './organisations.ts'
import { AreaCode, County, Day, Done, Id, idParams, line, Moment, Sentence } from '../schemas.ts'

const RuleId = z.string().regex(/^[A-Z0-9-]{2,40}$/)
/** A rule's parameters by name. */
const Params = z.record(z.string().max(60), z.unknown())

export const Provision = z.object({
  id: Id,
  ruleId: RuleId,
  /** Six-digit code of the province, prefecture or county where the override applies. */
  at: County,
  from: Day,
  /** Null ends the override: the higher level's values apply again from this day. */
  params: Params.nullable(),
  /** The document that sets the override. */
  source: z.string(),
  article: z.string().nullable(),
})

export const Rule = z.object({
  id: RuleId,
  name: z.string(),
  /** 《…》第…条, or only the document where the article is not verified. */
  citation: z.string(),
  scope: z.string(),
  confidence: z.string(),
  params: Params,
  version: z.string(),
})

export const getRule = operation({
  id: 'provisions.getRule',
  method: 'GET',
  path: '/rules/:ruleId',
  summary: { zh: '按日期和地区查询规则内容及出处', en: 'Get a rule and its source for a date and area' },
  access: { public: true },
  params: z.strictObject({ ruleId: RuleId }),
  /** Without `at`: the general rule. Without `on`: today. With `version`: the version that was applied to a record. */
  query: z.strictObject({ at: County.optional(), on: Day.optional(), version: line(40).optional() }),
  returns: Rule,
  fails: ['NOT_FOUND'],
})

export const listProvisions = operation({
  id: 'provisions.listProvisions',
  method: 'GET',
  path: '/provisions',
  summary: { zh: '查询县级适用的地方规定（含省、市）', en: 'List the rule overrides for a county, including those of higher levels' },
  access: { public: true },
  query: z.strictObject({ at: County }),
  returns: z.object({ items: z.array(Provision) }),
})

const LocalRule = Rule.extend({
  configurable: z.boolean(),
  /** The values that apply without an override. */
  general: Params,
  /** Why the values in use are only defaults; null when they have a verified source or a provision replaces them. */
  defaultReason: Sentence.nullable(),
  /** Who accepted the default; null while it waits for confirmation. */
  confirmation: z.object({ byName: z.string(), confirmedAt: Moment }).nullable(),
  /** All overrides for this area, newest first, each with its requester. */
  provisions: z.array(Provision.extend({ areaName: z.string(), byName: z.string(), madeAt: Moment })),
})

export const listRules = operation({
  id: 'provisions.listRules',
  method: 'GET',
  path: '/organisations/:organisationId/rules',
  summary: { zh: '查询本地适用的全部规则', en: 'List all rules with their local values' },
  access: { may: 'read:organisation', within: 'organisationId', expect: readers },
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(LocalRule) }),
})

export const putProvision = operation({
  id: 'provisions.putProvision',
  method: 'PUT',
  path: '/organisations/:organisationId/provisions/:provisionId',
  summary: { zh: '设置地方规定及生效日期（双人办理）', en: 'Override a rule locally from a date (two-person approval)' },
  access: { may: 'set:rule', within: 'organisationId', expect: { ORG_DEPARTMENT: ['own', 'child'] } },
  params: idParams('organisationId', 'provisionId'),
  body: z.strictObject({
    ruleId: RuleId,
    from: Day,
    params: Params.nullable(),
    source: line(120),
    article: z
      .string()
      .regex(/^\d{1,3}(,\d{1,3}){0,5}$/, '条款须为数字，如 3 或 3,5 / enter article numbers, such as 3 or 3,5')
      .nullable()
      .default(null),
  }),
  returns: Provision,
  fails: ['KIND_NOT_APPLICABLE', 'ID_TAKEN', 'AGREEMENT_NEEDED'],
})

export const confirmDefaults = operation({
  id: 'provisions.confirmDefaults',
  method: 'PUT',
  path: '/organisations/:organisationId/rule-confirmations',
  summary: { zh: '确认采用规则的默认值（最上级党组织）', en: 'Confirm the default values of rules; top organisation only' },
  access: { may: 'set:rule', within: 'organisationId', expect: { ORG_DEPARTMENT: ['own', 'child'] } },
  params: idParams('organisationId'),
  /** Rules that were confirmed earlier stay confirmed. */
  body: z.strictObject({ ruleIds: z.array(RuleId).min(1).max(400) }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

const RegionArea = z.object({ code: AreaCode, name: z.string(), shortName: z.string(), children: z.int() })

export const getRegion = operation({
  id: 'provisions.getRegion',
  method: 'GET',
  path: '/region',
  summary: { zh: '查询平台所在省份和服务区域', en: "Get the installation's province and served area" },
  access: { public: true },
  returns: z.object({
    /** `code` has two digits. */
    province: z.object({ code: z.string(), name: z.string() }),
    /** The top organisation's area; null before set-up. */
    served: RegionArea.nullable(),
    /** The province's prefectures, or the districts and counties of a municipality. */
    divisions: z.array(RegionArea),
  }),
})

export const apiTag = { name: 'provisions', description: '规则和地方规定 / Rules and local overrides' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'provisions.laidDown': { zh: '设置本级规则', en: 'Set a local rule' },
}
