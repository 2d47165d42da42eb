/**
 * Assessment facts. A fact is a count of the records of a unit and its subordinates in one year. Scheme formulas refer to facts by name.
 */
import { z } from 'zod'
import { Reckoning } from './assessments.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, page, PageQuery, Sentence } from '../schemas.ts'

export const factTopics = vocabulary({
  DUTIES: { zh: '组织生活', en: 'Organisational life' },
  GATHERINGS: { zh: '会议记录', en: 'Records of gatherings' },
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
  generalOwed: duty('应开的党员大会', 'general meetings owed'),
  generalMet: duty('已开的党员大会', 'general meetings held as owed'),
  committeeOwed: duty('应开的支委会', 'committee meetings owed'),
  committeeMet: duty('已开的支委会', 'committee meetings held as owed'),
  groupOwed: duty('应开的党小组会', 'group meetings owed'),
  groupMet: duty('已开的党小组会', 'group meetings held as owed'),
  themeOwed: duty('应开展的主题党日', 'theme days owed'),
  themeMet: duty('已开展的主题党日', 'theme days held as owed'),
  lifeOwed: duty('应开的组织生活会', 'organisational-life meetings owed'),
  lifeMet: duty('已开的组织生活会', 'organisational-life meetings held as owed'),
  reviewOwed: duty('应开展的民主评议', 'democratic reviews owed'),
  reviewMet: duty('已开展的民主评议', 'democratic reviews held as owed'),
  gatherings: gathering('已确认的会议和活动', 'confirmed gatherings'),
  gatheringsValid: gathering('到会人数符合规定的会议', 'gatherings to which enough came'),
  gatheringsLate: gathering('逾期补录的会议', 'gatherings recorded late'),
  lectures: gathering('党课', 'party lectures'),
  branches: organisation('党支部', 'branches'),
  terms: organisation('有任期的党组织', 'organisations with a term of office'),
  termsInTime: organisation('任期没有超期的党组织', 'organisations whose term has not run out'),
  duesMonths: organisation('党费账上已过的月份', 'months past in the dues books'),
  duesCollected: organisation('收了党费的月份', 'months whose dues were collected'),
  rectificationsDue: organisation('到期的整改事项', 'rectifications due'),
  rectificationsDone: organisation('已办结的整改事项', 'rectifications done'),
  admissions: member('批准接收的预备党员', 'admissions approved'),
  floatingOut: member('登记外出的党员', 'members registered as away'),
  floatingTookPart: member('在外参加了活动的党员', 'members away who took part there'),
  guestGatherings: member('有流入党员参加的活动', 'gatherings with floating members as guests'),
}

export const facts = vocabulary(factWords)
export type Fact = (typeof facts)[number]

export const isFact = (name: string): name is Fact => facts.some((fact) => fact === name)

/** Lists the distinct facts that a formula uses, in order of appearance. */
export const factsIn = (formula = ''): Fact[] => [...new Set(formula.match(/[A-Za-z_]\w*/g))].filter(isFact)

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
