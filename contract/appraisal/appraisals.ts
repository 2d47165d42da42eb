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
import { Day, Id, idParams, Sentence, text, Version, optionalVersion } from '../schemas.ts'

export const appraisalStates = vocabulary({
  BEFORE: { zh: '述前准备', en: 'in preparation' },
  DURING: { zh: '述职测评中', en: 'in progress' },
  AFTER: { zh: '述后评价', en: 'being graded' },
  TOLD: { zh: '已反馈', en: 'released' },
})

const votes = z.int().min(0).max(9999)
/** Number of votes for each band. */
export const BandVotes = z.strictObject({ GOOD: votes, FAIRLY_GOOD: votes, AVERAGE: votes, POOR: votes })

/** The part of a secretary's report that all participants of the meeting can read. */
const PresentedReport = z.object({
  memberId: Id,
  name: z.string(),
  unitName: z.string(),
  /** Computed from the unit's records, not entered by hand. */
  facts: z.array(z.object({ name: z.string(), sentence: Sentence })),
  /** The secretary's written report; empty for an oral report. */
  words: z.string(),
})

export const SecretaryReport = PresentedReport.extend({
  /** The reviewer's remark before the meeting (审阅意见). */
  remark: z.string(),
  /** The comment given during the meeting (点评). */
  comment: z.string(),
  /** Null before the count, and when too few voted on this person to show it. */
  votes: BandVotes.nullable(),
  band: z.enum(bands).nullable(),
  version: Version,
})

const AppraisalSummary = z.object({ state: z.enum(appraisalStates), organisationName: z.string(), focus: z.string(), meetsOn: Day })

export const Appraisal = AppraisalSummary.extend({
  /** Sorted by area. */
  reports: z.array(SecretaryReport),
  /** Units that have no secretary on record. */
  without: z.array(z.string()),
  voters: z.array(z.object({ id: Id, name: z.string(), hasAccount: z.boolean() })),
  /** `tokens`: voting tokens issued. `ballots`: ballots cast; null while another server holds the ballot box. */
  tokens: z.int(),
  ballots: z.int().nullable(),
  version: Version,
})

const path = `${assessing.path}/appraisal`

export const getAppraisal = operation({
  id: 'assessments.getAppraisal',
  method: 'GET',
  path,
  summary: { zh: '查询书记述职评议', en: "Get an assessment's appraisal of secretaries" },
  access: assessing.access,
  params: assessing.params,
  returns: z.object({ appraisal: Appraisal.nullable() }),
})

export const putAppraisal = operation({
  id: 'assessments.putAppraisal',
  method: 'PUT',
  path,
  summary: { zh: '设置述职评议的重点、日期和测评人员', en: 'Set the focus, date and voters of an appraisal' },
  access: assessing.access,
  params: assessing.params,
  body: z.strictObject({
    focus: text(500),
    meetsOn: Day,
    /** Voters in addition to the members of the assessing committee. Reporting secretaries do not vote. */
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
  summary: { zh: '填写审阅意见、点评和综合评价等次', en: 'Save the remark, comment and band for a secretary' },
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
  summary: { zh: '开始测评、截止计票或反馈结果', en: 'Open the ballot, count it, or send the results to the secretaries' },
  access: assessing.access,
  params: assessing.params,
  body: z.strictObject({
    to: z.enum(['DURING', 'AFTER', 'TOLD']),
    /** For the counting step: the totals of the paper ballots. */
    paper: z
      .array(z.strictObject({ memberId: Id, votes: BandVotes }))
      .max(500)
      .default([]),
    /** For the counting step: destroy the phone ballots when there are too few to count. */
    withoutPhones: z.boolean().default(false),
  }),
  returns: Appraisal,
  fails: ['WRONG_STATE', 'TOO_FEW_VOTERS', 'TOO_FEW_BALLOTS', 'BALLOTS_FORGED', 'VOTES_DO_NOT_ADD_UP', 'SAME_PERSON', 'BOX_ELSEWHERE'],
})

const myAppraisalRoute = {
  path: '/me/appraisals/:organisationId/:year',
  params: z.strictObject({ organisationId: Id, year: Year }),
} as const

export const MyAppraisal = AppraisalSummary.extend({
  /** For a secretary: their own report. Includes comment, votes and band after the results are sent. */
  report: SecretaryReport.nullable(),
  /** The version of `report.words`. */
  wordsVersion: Version,
  /** For a voter during the meeting: the secretaries' reports. */
  heard: z.array(PresentedReport),
  ballot: z.enum(['NONE', 'OPEN', 'CAST']),
})

export const getMyAppraisal = operation({
  id: 'assessments.getMyAppraisal',
  method: 'GET',
  ...myAppraisalRoute,
  summary: { zh: '查询本人参加的述职评议', en: 'Get an appraisal in which I report or vote' },
  access: { self: true },
  returns: MyAppraisal,
  fails: ['NOT_FOUND'],
})

export const putMyWords = operation({
  id: 'assessments.putMyWords',
  method: 'PUT',
  ...myAppraisalRoute,
  summary: { zh: '提交本人述职报告', en: 'Save my written report for an appraisal' },
  access: { self: true },
  body: z.strictObject({ words: text(1500), ...optionalVersion }),
  returns: MyAppraisal,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const putMyAppraisalToken = operation({
  id: 'assessments.putMyAppraisalToken',
  unlogged: true,
  method: 'PUT',
  path: `${myAppraisalRoute.path}/token`,
  summary: { zh: '领取匿名测评凭证（每人一次）', en: 'Get my anonymous appraisal voting token (one per voter)' },
  access: { self: true },
  params: myAppraisalRoute.params,
  ...askingForToken,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'TOKEN_TAKEN'],
})
