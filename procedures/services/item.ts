/**
 * The definition of a service item (政务服务事项): description, legal basis, requirements and time limits. States and steps are the same
 * for all items and are in service.ts. Source: GB/T 39554.2-2020.
 */
import type { matters } from '#contract/directory/agencies'
import { vocabulary } from '#contract/vocabulary'
import type { LocalizedText } from '#rules'
import type { Field } from '../engine/procedure.ts'

/** 事项类型. Source: 国发〔2022〕5号. */
export const itemTypes = vocabulary({
  LICENCE: { zh: '行政许可', en: 'Licence' },
  CONFIRMATION: { zh: '行政确认', en: 'Confirmation' },
  RULING: { zh: '行政裁决', en: 'Ruling' },
  BENEFIT: { zh: '行政给付', en: 'Benefit' },
  AWARD: { zh: '行政奖励', en: 'Award' },
  FILING: { zh: '行政备案', en: 'Filing' },
  OTHER_POWER: { zh: '其他行政权力', en: 'Other power' },
  PUBLIC_SERVICE: { zh: '公共服务', en: 'Public service' },
})

/** 行使层级: who decides. A village decides public services alone. */
export const itemLevels = vocabulary({
  VILLAGE: { zh: '村级', en: 'Village' },
  TOWNSHIP: { zh: '乡镇级', en: 'Township' },
  COUNTY: { zh: '县级', en: 'County' },
  PREFECTURE: { zh: '州市级', en: 'Prefecture' },
  PROVINCE: { zh: '省级', en: 'Province' },
})

export const itemStatuses = vocabulary({
  IN_USE: { zh: '在用', en: 'In use' },
  SUSPENDED: { zh: '暂停', en: 'Suspended' },
  CANCELLED: { zh: '取消', en: 'Cancelled' },
})

/** 特殊环节: their time is not counted. Source: 行政许可法 45. */
export const specialLinks = vocabulary({
  HEARING: { zh: '听证', en: 'Hearing' },
  EXPERTS: { zh: '专家评审', en: 'Review by experts' },
  TEST: { zh: '检验检测', en: 'Test' },
  QUARANTINE: { zh: '检疫', en: 'Quarantine' },
  APPRAISAL: { zh: '鉴定', en: 'Appraisal' },
  SITE_VISIT: { zh: '现场核查', en: 'Visit' },
  PUBLICITY: { zh: '公示', en: 'Public notice' },
  TENDER: { zh: '招标拍卖', en: 'Tender or auction' },
})

/** 送达方式. */
export const deliveries = vocabulary({
  ELECTRONIC: { zh: '电子送达', en: 'Electronically' },
  STATION: { zh: '村服务站代取', en: 'At the village station' },
  WINDOW: { zh: '窗口领取', en: 'At the window' },
  POST: { zh: '邮寄', en: 'By post' },
})

export type Matter = (typeof matters)[number]

const holders: Partial<Record<Matter, LocalizedText>> = {
  CIVIL_AFFAIRS: { zh: '民政部门', en: 'The civil affairs office' },
  DISABILITY: { zh: '残联', en: 'The federation of disabled people' },
  LABOUR: { zh: '人社部门', en: 'The labour office' },
  HEALTH_INSURANCE: { zh: '医保部门', en: 'The health insurance office' },
  HEALTH: { zh: '卫生健康部门', en: 'The health office' },
  EDUCATION: { zh: '教育部门', en: 'The education office' },
  HOUSING: { zh: '住建部门', en: 'The housing office' },
  AGRICULTURE: { zh: '农业农村部门', en: 'The farming office' },
  LAND: { zh: '自然资源部门', en: 'The land office' },
  POLICE: { zh: '公安部门', en: 'The police' },
  VETERANS: { zh: '退役军人事务部门', en: 'The veterans’ office' },
  MARKET: { zh: '市场监管部门', en: 'The market office' },
}

/** Who holds a paper, as a guide calls them. */
export const holderOf = (matter: Matter): LocalizedText => holders[matter] ?? { zh: '主管部门', en: 'The department' }

export interface Limit {
  n: number
  unit: 'workingDays' | 'days'
}

/** A material 申请材料. Papers of the same key are the same paper in every item. */
export interface Paper {
  key: string
  name: LocalizedText
  /** The law that asks for it, as in `Item.basis`. */
  basis: string
  /** Who holds it already: it is not asked for, and the guide says why. Source: 国务院令716号 7. */
  heldBy?: Matter
  /** It is needed only in this situation. */
  when?: string
  /** 容缺: it may be brought after the case was accepted. */
  later?: true
  /** The original must be seen; else a photo or copy does. */
  original?: true
}

/** What the form asks beside who it is for. Questions of the same key are the same question in every item: one thing in life asks them once. */
export type Question = Pick<Field, 'words' | 'short' | 'options' | 'optional' | 'between' | 'fractions' | 'lies' | 'telephone'> & {
  type: 'text' | 'number' | 'money' | 'day' | 'yes/no' | 'one of' | 'some of' | 'account' | 'person'
  why: LocalizedText
}

export interface Item {
  /** Small letters, digits and hyphens; it never changes. */
  code: string
  /** A version never changes, and a case keeps the one it was opened under. */
  version: number
  /** The first day of this version, YYYY-MM-DD. */
  from: string
  status: (typeof itemStatuses)[number]
  /** 基本编码, as the province gives it; nothing is computed from it. */
  basicCode?: string
  name: LocalizedText
  /** For whom it is and what they get, in a sentence or two. */
  about: LocalizedText
  type: (typeof itemTypes)[number]
  /** A key of `categories` (catalogue/categories.ts). */
  category: string
  /** The department that answers for this matter at this level decides. */
  matter: Matter
  level: (typeof itemLevels)[number]
  /** 设定和实施依据: titles without 《》, the first sets the item up. An article follows after a blank: `社会救助暂行办法 第十一条`. */
  basis: readonly string[]
  /** 受理条件, each with the law that lays it down, as in `basis`. */
  conditions: readonly { says: LocalizedText; basis: string }[]
  /** 情形: at most five, on which papers depend; each a statement that is true of somebody or not. */
  situations?: Readonly<Record<string, LocalizedText>>
  papers: readonly Paper[]
  questions?: Readonly<Record<string, Question>>
  /** 法定时限, from the acceptance. */
  statutory: Limit
  /** 承诺时限, never longer; absent: 即办件, decided on the spot. */
  promised?: Limit
  links?: readonly (typeof specialLinks)[number][]
  /** 告知承诺: whoever promises that the conditions are met is granted it at once, and checked afterwards. */
  byPromise?: true
  /** Money is paid out: the decision says how much. */
  pays?: true
  /** In 分. Without a law nothing is charged. Source: 行政许可法 58. */
  /** `rates`: the wording of a fee that is not one fixed amount. It is shown in place of `fen`. */
  fee?: { fen: number; basis: string; rates?: string }
  /** What is issued, a certificate that verifies; `key` is that of the paper as which other items ask for it. Absent: a notice of the decision. */
  result?: { key: string; name: LocalizedText; validMonths?: number }
  deliveries: readonly (typeof deliveries)[number][]
  /** Journeys to the county town: those it took before there were stations, and those that are still needed. */
  trips: { before: number; now: number }
  /** Made from another item to fill a demo; nobody may rely on it. */
  example?: true
}

/** An item as it is written in the catalogue that comes with the platform: its first version. */
export type Written = Omit<Item, 'version' | 'from' | 'status' | 'example'>

/** `service.birth-registration`: the procedure of an item. */
export const procedureCodeOf = (itemCode: string): string => `service.${itemCode}`
