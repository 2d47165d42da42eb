/**
 * A branch's annual plan: recurring days, the town's market days, and theme-day kits from superior committees. `#rules` computes
 * suggestions, also on the phone. Accepted suggestions become ordinary gatherings.
 */
import { z } from 'zod'
import { AgendaItem, gatheringModes, segmentKinds } from './meetings.ts'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, line, Moment, Month, page, PageQuery, text, Version } from '../schemas.ts'

export const marketWishes = vocabulary({
  NONE: { zh: '不限', en: 'No preference' },
  SEEK: { zh: '街天优先', en: 'Prefer market days' },
  AVOID: { zh: '避开街天', en: 'Avoid market days' },
})

/** How the town counts its market days 街天. */
export const Market = z.discriminatedUnion('by', [
  /** By lunar date (农历每旬逢几): the last digit of the day, 0 for the tenth. */
  z.strictObject({ by: z.literal('LUNAR_TEN'), ends: z.array(z.int().min(0).max(9)).min(1).max(10) }),
  /** By the last digit of the Gregorian date (公历每旬逢几). */
  z.strictObject({ by: z.literal('SOLAR_TEN'), ends: z.array(z.int().min(0).max(9)).min(1).max(10) }),
  /** By the day's earthly branch (属什么日): 0 子 (rat) … 11 亥 (pig). */
  z.strictObject({ by: z.literal('BRANCH'), branches: z.array(z.int().min(0).max(11)).min(1).max(12) }),
  /** Every `days` days (几天一街), counted from the market day `from`. */
  z.strictObject({ by: z.literal('EVERY'), days: z.int().min(2).max(60), from: Day }),
])

/** Which day of each month. */
export const SeriesDay = z.discriminatedUnion('by', [
  z.strictObject({ by: z.literal('DATE'), day: z.int().min(1).max(31) }),
  /** `nth`: 1 to 4, or -1 for the last. `weekday`: 1 Monday … 7 Sunday. */
  z.strictObject({ by: z.literal('WEEKDAY'), nth: z.union([z.int().min(1).max(4), z.literal(-1)]), weekday: z.int().min(1).max(7) }),
  z.strictObject({ by: z.literal('LUNAR'), day: z.int().min(1).max(30) }),
  z.strictObject({ by: z.literal('MARKET'), nth: z.int().min(1).max(3) }),
])

export const SeriesInput = z.strictObject({
  title: line(60),
  kinds: z.array(z.enum(segmentKinds)).min(1, '请至少选择一种会议类型 / select at least one meeting type').max(7),
  groupId: Id.nullable().default(null),
  /** 1 January … 12 December. */
  months: z.array(z.int().min(1).max(12)).min(1, '请至少选择一个月份 / select at least one month').max(12),
  on: SeriesDay,
  start: z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, '请输入正确的时间，如 19:30 / must be a time like 19:30'),
  minutes: z.int().min(15).max(600),
  mode: z.enum(gatheringModes),
  place: text(120).default(''),
  from: Day,
  /** The last day; null if open-ended. A series is ended, never deleted. */
  until: Day.nullable().default(null),
  version: Version.optional(),
})

export const Series = SeriesInput.omit({ version: true }).extend({ id: Id, version: Version })

export const KitInput = z.strictObject({
  month: Month,
  title: line(80),
  agenda: z.array(AgendaItem).max(20).default([]),
  /** Text to read, or read aloud, before or during the theme day. */
  reading: text(20000).default(''),
  /** The branch's assignment. */
  task: text(2000).default(''),
  /** Audio, pictures and booklets, uploaded before. */
  fileIds: z.array(Id).max(10).default([]),
  version: Version.optional(),
})

export const Kit = KitInput.omit({ version: true, fileIds: true }).extend({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  files: z.array(z.object({ fileId: Id, name: z.string(), mediaType: z.string(), bytes: z.int() })),
  publishedAt: Moment,
  withdrawnAt: Moment.nullable(),
  version: Version,
})

const readers = {
  ORG_DEPARTMENT: ['own', 'child'],
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
  MEMBER: ['own'],
} as const
export const planWriters = { BRANCH_SECRETARY: ['own', 'child'], RECORDER: ['own', 'child'] } as const
export const planPublishers = { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] } as const

export const getPlanBasis = operation({
  id: 'plans.getPlanBasis',
  method: 'GET',
  path: '/organisations/:organisationId/plan-basis',
  summary: {
    zh: '查询固定党日、街天和上级的主题党日包',
    en: 'Get the planning inputs: recurring gatherings, market days and kits',
  },
  access: { may: 'read:plan', within: 'organisationId', expect: readers },
  params: idParams('organisationId'),
  query: z.strictObject({
    /** The months for which kits are returned. Default: this month and the next two. */
    from: Month.optional(),
    until: Month.optional(),
  }),
  returns: z.object({
    organisationId: Id,
    county: z.string(),
    market: Market.nullable(),
    marketWish: z.enum(marketWishes),
    /** Version of the market-day settings; 0 if none were saved. */
    version: Version,
    series: z.array(Series),
    groups: z.array(z.object({ id: Id, name: z.string() })),
    /** Active kits of this organisation and its superiors, nearest first. */
    kits: z.array(Kit),
  }),
  fails: ['NOT_FOUND'],
})

export const putMarketDays = operation({
  id: 'plans.putMarketDays',
  method: 'PUT',
  path: '/organisations/:organisationId/market-days',
  summary: { zh: '设置所在乡镇的街天', en: "Set the town's market days" },
  access: { may: 'write:plan', within: 'organisationId', expect: planWriters },
  params: idParams('organisationId'),
  body: z.strictObject({ market: Market.nullable(), marketWish: z.enum(marketWishes), version: Version }),
  returns: z.object({ market: Market.nullable(), marketWish: z.enum(marketWishes), version: Version }),
  fails: ['STALE_VERSION'],
})

export const putSeries = operation({
  id: 'plans.putSeries',
  method: 'PUT',
  path: '/organisations/:organisationId/series/:seriesId',
  summary: { zh: '设置固定党日等定期活动', en: 'Create or update a recurring gathering' },
  access: { may: 'write:plan', within: 'organisationId', expect: planWriters },
  params: idParams('organisationId', 'seriesId'),
  body: SeriesInput,
  returns: Series,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'ID_TAKEN'],
})

const kitParams = idParams('organisationId', 'kitId')

export const listKits = listOperation({
  id: 'plans.listKits',
  method: 'GET',
  path: '/organisations/:organisationId/kits',
  summary: { zh: '查询本级发布的主题党日包', en: "List an organisation's published theme-day kits" },
  access: { may: 'read:plan', within: 'organisationId', expect: readers },
  params: idParams('organisationId'),
  query: PageQuery,
  sorts: ['month', 'title'],
  returns: page(Kit),
})

export const putKit = operation({
  id: 'plans.putKit',
  method: 'PUT',
  path: '/organisations/:organisationId/kits/:kitId',
  summary: { zh: '向下级发布某月的主题党日包', en: "Publish a month's theme-day kit to all subordinates" },
  access: { may: 'publish:kit', within: 'organisationId', expect: planPublishers },
  params: kitParams,
  body: KitInput,
  returns: Kit,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'WRONG_STATE', 'ID_TAKEN'],
})

export const withdrawKit = operation({
  id: 'plans.withdrawKit',
  method: 'PUT',
  path: '/organisations/:organisationId/kits/:kitId/withdrawal',
  summary: { zh: '撤回主题党日包', en: 'Withdraw a kit' },
  access: { may: 'publish:kit', within: 'organisationId', afterEnd: true, expect: planPublishers },
  params: kitParams,
  body: z.strictObject({ version: Version }),
  returns: Kit,
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

/** Returns the bytes of a file in a kit of this organisation or a superior. */
export const getKitFile = operation({
  id: 'plans.getKitFile',
  method: 'GET',
  path: '/organisations/:organisationId/kits/:kitId/files/:kitFileId',
  summary: { zh: '下载主题党日包的文件', en: 'Download a file of a kit' },
  access: { may: 'read:plan', within: 'organisationId', expect: readers },
  params: idParams('organisationId', 'kitId', 'kitFileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const apiTag = {
  name: 'plans',
  description: '一年的安排、固定党日、主题党日包 / Annual plans, fixed meeting days and activity kits',
}

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'plans.kit.published': { zh: '发布主题党日方案', en: 'Publish theme day plan' },
  'plans.kit.withdrawn': { zh: '撤回主题党日方案', en: 'Withdraw theme day plan' },
  'plans.marketDays.set': { zh: '设置街天', en: 'Set market days' },
  'plans.offer.answered': { zh: '采用或不采用上级年度计划', en: 'Adopt or decline an offered annual plan' },
  'plans.offer.published': { zh: '发布年度计划', en: 'Offer an annual plan' },
  'plans.offer.withdrawn': { zh: '撤回年度计划', en: 'Withdraw an annual plan' },
  'plans.series.set': { zh: '设置固定党日', en: 'Set recurring meeting' },
}
