/** 人才评审, on the intranet only: the office blinds an application and seats reviewers, each gives a verdict alone, the head decides. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, page, PageQuery, Sentence, text } from '../schemas.ts'

export const judgingStates = vocabulary({
  ARRIVED: { zh: '待隐名、请专家', en: 'Needs reviewers' },
  REVIEWED: { zh: '专家评审中', en: 'With the reviewers' },
  TO_DECIDE: { zh: '待审定', en: 'To be decided' },
  CHOSEN: { zh: '评审通过', en: 'Chosen' },
  NOT_CHOSEN: { zh: '评审未通过', en: 'Not chosen' },
  WITHDRAWN: { zh: '外网已撤回或删除', en: 'Withdrawn or erased outside' },
})

export const reviewerVerdicts = vocabulary({
  FOR: { zh: '建议入选', en: 'Should be chosen' },
  UNSURE: { zh: '可以考虑', en: 'May be considered' },
  AGAINST: { zh: '不建议入选', en: 'Should not be chosen' },
  ASIDE: { zh: '回避', en: 'Stands aside' },
})

const office = { may: 'keep:personnel', within: 'organisationId', expect: { PERSONNEL_OFFICER: ['own'], PERSONNEL_HEAD: ['own'] } } as const
const reviewer = { may: 'score:assessment', within: 'organisationId', expect: { EXPERT: ['own'] } } as const
const atOffice = idParams('organisationId')
const ofOne = idParams('organisationId', 'applicationId')

const Row = z.object({ id: Id, number: z.string(), name: z.string(), track: Sentence, state: z.enum(judgingStates), dueOn: Day.nullable() })

export const listJudged = operation({
  id: 'judging.listJudged',
  method: 'GET',
  path: '/organisations/:organisationId/judging',
  summary: { zh: '人才申报一览', en: 'Applications of talents' },
  access: office,
  params: atOffice,
  query: PageQuery.extend({ which: z.enum(['open', 'ended']).default('open') }),
  returns: page(Row),
})

export const getJudged = operation({
  id: 'judging.getJudged',
  method: 'GET',
  path: '/organisations/:organisationId/judging/:applicationId',
  summary: { zh: '一份人才申报和它的评审', en: 'An application and its review' },
  access: office,
  params: ofOne,
  returns: Row.extend({
    unit: z.string(),
    line: z.string(),
    signers: z.string(),
    recommendation: z.string(),
    /** What reviewers read; until it was given to them, what the applicant wrote without the names on record. */
    text: z.string(),
    /** Somebody has judged that text, so it stays. */
    isFixed: z.boolean(),
    /** So many verdicts are needed. */
    least: z.int(),
    /** All who review for the office, by name. */
    reviewers: z.array(
      z.object({
        accountId: Id,
        name: z.string(),
        unit: z.string(),
        conflict: Sentence.nullable(),
        seated: z.boolean(),
        answered: z.boolean(),
        /** For the head alone, but that somebody stands aside. */
        verdict: z.enum(reviewerVerdicts).nullable(),
        opinion: z.string(),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

export const putReviewers = operation({
  id: 'judging.putReviewers',
  method: 'PUT',
  path: '/organisations/:organisationId/judging/:applicationId/reviewers',
  summary: { zh: '把隐名的申报交给专家', en: 'Give a blinded application to reviewers' },
  access: office,
  params: ofOne,
  /** `reviewers`: those who are waited for; whoever has answered keeps their seat. */
  body: z.strictObject({ text: line(4000), reviewers: z.array(Id).max(15) }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const decideJudged = operation({
  id: 'judging.decide',
  method: 'PUT',
  path: '/organisations/:organisationId/judging/:applicationId/decision',
  summary: { zh: '审定评审结果', en: 'Decide on an application' },
  access: { may: 'decide:personnel', within: 'organisationId', expect: { PERSONNEL_HEAD: ['own'] } },
  params: ofOne,
  body: z.strictObject({ chosen: z.boolean() }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'SAME_PERSON'],
})

const Declared = z.strictObject({ unit: line(100).min(2, '请写单位全称 / give the whole name of your unit'), ties: text(1000) })

export const listMyReviews = operation({
  id: 'judging.listMyReviews',
  method: 'GET',
  path: '/organisations/:organisationId/reviewing',
  summary: { zh: '请我评审的申报', en: 'What I am asked to review' },
  access: reviewer,
  params: atOffice,
  returns: z.object({
    declared: Declared.nullable(),
    /** Those that are not decided yet, without name, unit or number. */
    items: z.array(
      z.object({
        id: Id,
        track: Sentence,
        dueOn: Day.nullable(),
        text: z.string(),
        verdict: z.enum(reviewerVerdicts).nullable(),
        opinion: z.string(),
      }),
    ),
  }),
})

export const declareTies = operation({
  id: 'judging.declareTies',
  method: 'PUT',
  path: '/organisations/:organisationId/reviewer',
  summary: { zh: '申明我的单位和要回避的人', en: 'Declare my unit and my ties' },
  access: reviewer,
  params: atOffice,
  body: Declared,
  returns: Done,
})

export const putVerdict = operation({
  id: 'judging.putVerdict',
  method: 'PUT',
  path: '/organisations/:organisationId/reviewing/:seatId',
  summary: { zh: '写评审意见，或者回避', en: 'Give my verdict, or stand aside' },
  access: reviewer,
  params: idParams('organisationId', 'seatId'),
  body: z.strictObject({ verdict: z.enum(reviewerVerdicts), opinion: text(2000) }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const apiTag = { name: 'judging', description: '人才评审 / Talent review' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'judging.application.given': { zh: '把人才申报交给专家', en: 'Give an application to reviewers' },
  'judging.application.reviewed': { zh: '写评审意见或回避', en: 'Give a verdict, or stand aside' },
  'judging.application.decided': { zh: '审定人才评审结果', en: 'Decide on an application' },
  'judging.reviewer.declared': { zh: '申明单位和回避关系', en: 'Declare a unit and ties' },
  'judging.listJudged': { zh: '查看人才申报一览', en: 'Read the list of applications' },
  'judging.getJudged': { zh: '查看一份人才申报', en: 'Read an application' },
  'judging.listMyReviews': { zh: '查看隐名的人才申报', en: 'Read blinded applications' },
}
