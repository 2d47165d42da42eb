/**
 * 述职评议: unit secretaries report and receive comments, then the audience votes by secret ballot (民主测评). One per assessment.
 * Source: 党委（党组）书记抓基层党建工作述职评议考核办法（试行）.
 */
import { z } from 'zod'
import { assessing, bands } from './assessments.ts'
import { askingForToken } from '../party-life/ballots.ts'
import { operation } from '../operation.ts'
import { Year } from '../party-life/reviews.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Sentence, text, Version } from '../schemas.ts'

export const appraisalStates = vocabulary({
  BEFORE: { zh: '述前准备', en: 'being prepared' },
  DURING: { zh: '述职测评中', en: 'in its meeting' },
  AFTER: { zh: '述后评价', en: 'being graded' },
  TOLD: { zh: '已反馈', en: 'told' },
})

const votes = z.int().min(0).max(9999)
/** How many gave each band. */
export const BandVotes = z.strictObject({ GOOD: votes, FAIRLY_GOOD: votes, AVERAGE: votes, POOR: votes })

/** What everybody in the meeting reads of a secretary. */
const Heard = z.object({
  memberId: Id,
  name: z.string(),
  unitName: z.string(),
  /** From the unit's records: nobody writes them. */
  facts: z.array(z.object({ name: z.string(), sentence: Sentence })),
  /** The secretary's own words; empty when they only speak. */
  words: z.string(),
})

export const SecretaryReport = Heard.extend({
  /** Of whoever read it beforehand 审阅意见. */
  remark: z.string(),
  /** 点评. */
  comment: z.string(),
  /** Null before the count, and when too few voted on this person to show it. */
  votes: BandVotes.nullable(),
  band: z.enum(bands).nullable(),
  version: Version,
})

const About = z.object({ state: z.enum(appraisalStates), organisationName: z.string(), focus: z.string(), meetsOn: Day })

export const Appraisal = About.extend({
  /** In the order of areas. */
  reports: z.array(SecretaryReport),
  /** Units that have no secretary on record. */
  without: z.array(z.string()),
  voters: z.array(z.object({ id: Id, name: z.string(), hasAccount: z.boolean() })),
  /** Taken; and ballots in the box, null while another machine keeps it. */
  tokens: z.int(),
  ballots: z.int().nullable(),
  version: Version,
})

const path = `${assessing.path}/appraisal`

export const getAppraisal = operation({
  id: 'assessments.getAppraisal',
  method: 'GET',
  path,
  summary: { zh: '这次考核的书记述职评议', en: 'The appraisal of secretaries in this assessment' },
  access: assessing.access,
  params: assessing.params,
  returns: z.object({ appraisal: Appraisal.nullable() }),
})

export const putAppraisal = operation({
  id: 'assessments.putAppraisal',
  method: 'PUT',
  path,
  summary: { zh: '述前：定重点、日期和参加测评的人', en: 'Before: what it is about, its day, and who votes' },
  access: assessing.access,
  params: assessing.params,
  body: z.strictObject({
    focus: text(500),
    meetsOn: Day,
    /** Beside those with a seat in the assessing committee. Whoever reports does not vote. */
    voterIds: z.array(Id).max(500),
    version: Version.optional(),
  }),
  returns: Appraisal,
  fails: ['WRONG_STATE', 'STALE_VERSION', 'SAME_PERSON'],
})

export const putComment = operation({
  id: 'assessments.putComment',
  method: 'PUT',
  path: `${path}/reports/:secretaryId`,
  summary: { zh: '审阅意见、点评和综合评价等次', en: 'The remark before, the comment during, the band after' },
  access: assessing.access,
  params: idParams('organisationId', 'assessmentId', 'secretaryId'),
  body: z.strictObject({ remark: text(500), comment: text(1000), band: z.enum(bands).nullable(), version: Version }),
  returns: Appraisal,
  fails: ['WRONG_STATE', 'STALE_VERSION', 'SAME_PERSON'],
})

export const moveAppraisal = operation({
  id: 'assessments.moveAppraisal',
  method: 'POST',
  path: `${path}/steps`,
  summary: { zh: '开始测评、截止计票、反馈', en: 'Open the ballot, count it, tell the secretaries' },
  access: assessing.access,
  params: assessing.params,
  body: z.strictObject({
    to: z.enum(['DURING', 'AFTER', 'TOLD']),
    /** With the count: the tallies of ballots on paper. */
    paper: z
      .array(z.strictObject({ memberId: Id, votes: BandVotes }))
      .max(500)
      .default([]),
    /** With the count: ballots from phones that are too few to count are destroyed. */
    withoutPhones: z.boolean().default(false),
  }),
  returns: Appraisal,
  fails: ['WRONG_STATE', 'TOO_FEW_VOTERS', 'TOO_FEW_BALLOTS', 'BALLOTS_FORGED', 'VOTES_DO_NOT_ADD_UP', 'SAME_PERSON', 'BOX_ELSEWHERE'],
})

const mine = { path: '/me/appraisals/:organisationId/:year', params: z.strictObject({ organisationId: Id, year: Year }) } as const

export const MyAppraisal = About.extend({
  /** Of a secretary; comment, votes and band once they are told. */
  report: SecretaryReport.nullable(),
  /** Of a voter, during the meeting. */
  heard: z.array(Heard),
  ballot: z.enum(['NONE', 'OPEN', 'CAST']),
})

export const getMyAppraisal = operation({
  id: 'assessments.getMyAppraisal',
  method: 'GET',
  ...mine,
  summary: { zh: '我参加的述职评议', en: 'An appraisal in which I report or vote' },
  access: { self: true },
  returns: MyAppraisal,
  fails: ['NOT_FOUND'],
})

export const putMyWords = operation({
  id: 'assessments.putMyWords',
  method: 'PUT',
  ...mine,
  summary: { zh: '写述职：只写记录里没有的', en: 'Write my report: only what no record says' },
  access: { self: true },
  body: z.strictObject({ words: text(1500) }),
  returns: MyAppraisal,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const putMyAppraisalToken = operation({
  id: 'assessments.putMyAppraisalToken',
  method: 'PUT',
  path: `${mine.path}/token`,
  summary: { zh: '领测评凭证：每人一次，平台认不出是谁的', en: 'Take my token: one each, and the platform cannot tell whose it is' },
  access: { self: true },
  params: mine.params,
  ...askingForToken,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'TOKEN_TAKEN'],
})
