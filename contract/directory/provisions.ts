/** The rules in force in an area, and the values that a province, prefecture or county sets for configurable rules. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { readers } from './organisations.ts'
import { AreaCode, County, Day, Done, Id, idParams, line, Moment, Sentence } from '../schemas.ts'

const RuleId = z.string().regex(/^[A-Z0-9-]{2,40}$/)
/** The parameters of a rule, each by its name. */
const Params = z.record(z.string().max(60), z.unknown())

export const Provision = z.object({
  id: Id,
  ruleId: RuleId,
  /** The province, prefecture or county it holds in, by its six-digit code. */
  at: County,
  from: Day,
  /** Null: from this day holds again what is laid down above. */
  params: Params.nullable(),
  /** The document that lays it down. */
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
  summary: { zh: '一条规则在某天某地的内容和出处', en: 'One rule as it reads on a day in a place, and where it comes from' },
  access: { public: true },
  params: z.strictObject({ ruleId: RuleId }),
  /** Without a place: as it reads everywhere. Without a day: today. With a version: the wording a record was judged by. */
  query: z.strictObject({ at: County.optional(), on: Day.optional(), version: line(40).optional() }),
  returns: Rule,
  fails: ['NOT_FOUND'],
})

export const listProvisions = operation({
  id: 'provisions.listProvisions',
  method: 'GET',
  path: '/provisions',
  summary: { zh: '一个县执行的地方规定（含市、省的）', en: 'What is laid down for a county, by itself and above it' },
  access: { public: true },
  query: z.strictObject({ at: County }),
  returns: z.object({ items: z.array(Provision) }),
})

const RuleHere = Rule.extend({
  configurable: z.boolean(),
  /** What holds where nothing else is laid down. */
  general: Params,
  /** Why the values in use are only defaults; null when they have a verified source or a provision replaces them. */
  defaultReason: Sentence.nullable(),
  /** Who accepted the default; null while it waits for confirmation. */
  confirmation: z.object({ byName: z.string(), confirmedAt: Moment }).nullable(),
  /** Everything laid down for this place, the latest first, with who asked for it. */
  provisions: z.array(Provision.extend({ areaName: z.string(), byName: z.string(), madeAt: Moment })),
})

export const listRules = operation({
  id: 'provisions.listRules',
  method: 'GET',
  path: '/organisations/:organisationId/rules',
  summary: { zh: '在这里执行的全部规则', en: 'All rules as they read here' },
  access: { may: 'read:organisation', within: 'organisationId', expect: readers },
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(RuleHere) }),
})

export const putProvision = operation({
  id: 'provisions.putProvision',
  method: 'PUT',
  path: '/organisations/:organisationId/provisions/:provisionId',
  summary: { zh: '规定一条规则在本地的内容（从某天起，双人办理）', en: 'Lay down how a rule reads here, from a day on; two people' },
  access: { may: 'set:rule', within: 'organisationId', expect: { ORG_DEPARTMENT: ['own', 'child'] } },
  params: idParams('organisationId', 'provisionId'),
  body: z.strictObject({
    ruleId: RuleId,
    from: Day,
    params: Params.nullable(),
    source: line(120),
    article: z
      .string()
      .regex(/^\d{1,3}(,\d{1,3}){0,5}$/, '条款请填数字，如 3 或 3,5 / articles as numbers, like 3 or 3,5')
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
  summary: { zh: '平台所在省份和服务区域', en: 'The province of the installation, and the area it serves' },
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
  'provisions.laidDown': { zh: '规定一条规则在本地的内容', en: 'Lay down how a rule reads in an area' },
}
