/**
 * Assessment facts. A fact is a count of the records of a unit and its subordinates in one year. Scheme formulas refer to facts by name.
 */
import { z } from 'zod'
import { Reckoning } from './assessments.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, page, PageQuery, Sentence } from '../schemas.ts'

export const factTopics = vocabulary({
  DUTIES: { zh: '组织生活', en: 'Organisational life' },
  GATHERINGS: { zh: '会议记录', en: 'Minutes' },
  ORGANISATIONS: { zh: '组织建设', en: 'Organisations' },
  MEMBERS: { zh: '党员管理', en: 'Members' },
})

const factInTopic = (topic: (typeof factTopics)[number]) => (zh: string, en: string) => ({ zh, en, topic })
const [duty, gathering, organisation, member] = [
  factInTopic('DUTIES'),
  factInTopic('GATHERINGS'),
  factInTopic('ORGANISATIONS'),
  factInTopic('MEMBERS'),
]

/** Facts must never include study time, likes or data about an individual. Source: 国办函〔2026〕12号. */
export const factWords = {
  generalOwed: duty('应召开党员大会', 'general meetings required'),
  generalMet: duty('已召开党员大会', 'required general meetings held'),
  committeeOwed: duty('应召开支委会', 'committee meetings required'),
  committeeMet: duty('已召开支委会', 'required committee meetings held'),
  groupOwed: duty('应召开党小组会', 'group meetings required'),
  groupMet: duty('已召开党小组会', 'required group meetings held'),
  themeOwed: duty('应开展主题党日', 'theme days required'),
  themeMet: duty('已开展主题党日', 'required theme days held'),
  lifeOwed: duty('应召开组织生活会', 'organisational-life meetings required'),
  lifeMet: duty('已召开组织生活会', 'required organisational-life meetings held'),
  reviewOwed: duty('应开展民主评议', 'democratic reviews required'),
  reviewMet: duty('已开展民主评议', 'required democratic reviews held'),
  gatherings: gathering('已确认的会议和活动', 'confirmed meetings'),
  gatheringsValid: gathering('到会人数符合规定的会议', 'meetings with a quorum'),
  gatheringsLate: gathering('逾期补录的会议', 'meetings recorded late'),
  lectures: gathering('党课', 'party lectures'),
  branches: organisation('党支部', 'branches'),
  terms: organisation('有任期的党组织', 'organisations with a term of office'),
  termsInTime: organisation('任期未超期的党组织', 'organisations within their term'),
  duesMonths: organisation('党费应收月数', 'months with dues payable'),
  duesCollected: organisation('党费已收月数', 'months with dues collected'),
  rectificationsDue: organisation('到期的整改事项', 'rectifications due'),
  rectificationsDone: organisation('已办结的整改事项', 'rectifications completed'),
  admissions: member('新发展的党员', 'members admitted'),
  floatingOut: member('已登记的流出党员', 'registered outgoing members'),
  floatingTookPart: member('已在流入地参加活动的党员', 'members who attended host activities'),
  guestGatherings: member('有流入党员参加的活动', 'meetings attended by incoming members'),
}

export const facts = vocabulary(factWords)
export type Fact = (typeof facts)[number]

export const isFact = (name: string): name is Fact => facts.some((fact) => fact === name)

/** Lists the distinct facts that a formula uses, in order of appearance. */
export const factsIn = (formula = ''): Fact[] => [...new Set(formula.match(/[A-Za-z_]\w*/g))].filter(isFact)

/** Writes `generalMet / generalOwed` as 已召开党员大会 ÷ 应召开党员大会. */
export const formulaToChinese = (formula: string): string =>
  formula
    .replaceAll('/', '÷')
    .replaceAll('*', '×')
    .replaceAll(/[A-Za-z_]\w*/g, (name) => (isFact(name) ? factWords[name].zh : name))

/** The reverse of `formulaToChinese`. It also reads full-width signs, and leaves an unknown name as it is. */
export const formulaFromChinese = (text: string): string =>
  text
    .normalize('NFKC')
    .replaceAll('÷', '/')
    .replaceAll('×', '*')
    .replaceAll(/\p{Script=Han}+/gu, (name) => facts.find((fact) => factWords[fact].zh === name) ?? name)

/** One of the rows that a fact counts. It names no member. */
export const FactRow = z.object({
  organisationName: z.string(),
  day: Day,
  what: Sentence,
  /** True if this row cost points. Such rows come first. */
  lacks: z.boolean(),
  /** The related gatherings, if any. */
  gatheringIds: z.array(Id).optional(),
})

export const FactQuery = PageQuery.extend({ fact: z.enum(facts) })
/** `count` is the total number of rows in the current records. */
export const FactRows = page(FactRow).extend({ count: z.int() })

/** A unit's score based on its records. */
export const UnitStanding = z.object({
  /** The value of each indicator (by code) and the count of each fact (by name). */
  measured: z.record(z.string(), z.number().nullable()),
  /** True if the values are the snapshot taken when the session began. */
  isFrozen: z.boolean(),
  /** The score from the records only. */
  reckoning: Reckoning,
})
