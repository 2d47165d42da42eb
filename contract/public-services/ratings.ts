/** Ratings (好差评): the person served may rate the service once. Offices see totals. Source: 国办发〔2019〕51号. */
import { z } from 'zod'
import { caseNumberParams } from '../core/cases.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Month, Sentence, text } from '../schemas.ts'

export const ratingLevels = vocabulary({
  VERY_GOOD: { zh: '非常满意', en: 'Very satisfied' },
  GOOD: { zh: '满意', en: 'Satisfied' },
  FAIR: { zh: '基本满意', en: 'Fairly satisfied' },
  BAD: { zh: '不满意', en: 'Dissatisfied' },
  VERY_BAD: { zh: '非常不满意', en: 'Very dissatisfied' },
})

/** Checks for a bad review (差评): one of the two lowest levels. Source: rule RATE-5. */
export const isBad = (level: string): boolean => level === 'BAD' || level === 'VERY_BAD'

/** The aspects that a rating praises or, in a bad review, criticises. */
export const ratingReasons = vocabulary({
  SPEED: { zh: '办事效率', en: 'Speed' },
  MANNER: { zh: '服务态度', en: 'Staff attitude' },
  CLARITY: { zh: '告知说明', en: 'Clarity of guidance' },
  PAPERS: { zh: '申请材料', en: 'Required documents' },
  TRIPS: { zh: '跑动次数', en: 'Number of visits' },
  PHONE: { zh: '掌上办事体验', en: 'Mobile experience' },
})

export const Rating = z.object({
  /**
   * - `OPEN`: the case can be rated.
   * - `GIVEN`: already rated. The rating is never returned, so the user cannot be forced to show it.
   * - `OVER`: the rating period has ended.
   * - `NOT_HERE`: not allowed on this device, because staff have used it.
   * - `NONE`: the case is not subject to rating.
   */
  state: z.enum(['OPEN', 'GIVEN', 'OVER', 'NOT_HERE', 'NONE']),
  words: Sentence,
  /** The last day on which it may be rated. */
  until: Day.nullable(),
  /** The offices that worked on the case, the receiving office first. A bad review goes to one of them. */
  offices: z.array(z.object({ id: Id, name: z.string() })),
  /** True if a phone number is available for a callback. */
  canRing: z.boolean(),
  /** Status of the rectification case for a bad review. */
  order: z.object({ office: z.string(), stateWords: Sentence, due: Day.nullable(), answer: z.string().nullable() }).nullable(),
})

const RatingInput = z.strictObject({
  level: z.enum(ratingLevels),
  reasons: z.array(z.enum(ratingReasons)).max(ratingReasons.length).default([]),
  /** This and the following fields apply only to a bad review; staff would not read them otherwise. */
  words: text(500).default(''),
  /** One of `offices`. Default: the first. */
  officeId: Id.optional(),
  /** True to give the office the user's name, phone and case for a callback. */
  mayRing: z.boolean().default(false),
})

const fails = ['NOT_FOUND', 'NOT_ALLOWED', 'WRONG_STATE'] as const

export const getRating = operation({
  id: 'ratings.getRating',
  method: 'GET',
  path: '/ratings/:caseId',
  summary: { zh: '凭短信链接查询评价状态和差评整改进度', en: "Get a case's rating status by SMS link" },
  access: { secret: true },
  params: idParams('caseId'),
  returns: Rating,
  fails: ['NOT_FOUND'],
})

export const putRating = operation({
  id: 'ratings.putRating',
  method: 'PUT',
  path: '/ratings/:caseId',
  summary: { zh: '凭短信链接提交评价', en: 'Rate a case by SMS link' },
  access: { secret: true },
  params: idParams('caseId'),
  body: RatingInput,
  returns: Rating,
  fails,
})

/** Only for an application at a counter without a phone number; other cases are `NONE`. `order` is always null. */
export const getReceiptRating = operation({
  id: 'ratings.getReceiptRating',
  method: 'GET',
  path: '/followed/:number/rating',
  summary: { zh: '凭回执查询评价状态', en: "Get a case's rating status by receipt" },
  access: { secret: true },
  params: caseNumberParams,
  returns: Rating,
  fails: ['NOT_FOUND'],
})

export const putReceiptRating = operation({
  id: 'ratings.putReceiptRating',
  method: 'PUT',
  path: '/followed/:number/rating',
  summary: {
    zh: '凭回执提交评价（以第一次为准）',
    en: 'Rate a case by receipt; only the first rating counts, and it needs a random UUID in x-device-id',
  },
  access: { secret: true },
  params: caseNumberParams,
  body: RatingInput,
  returns: Rating,
  fails,
})

export const getMyRating = operation({
  id: 'ratings.getMyRating',
  method: 'GET',
  path: '/me/cases/:caseId/rating',
  summary: { zh: '查询本人办件的评价状态和差评整改进度', en: 'Get the rating status of my case' },
  access: { self: true },
  params: idParams('caseId'),
  returns: Rating,
  fails: ['NOT_FOUND'],
})

export const putMyRating = operation({
  id: 'ratings.putMyRating',
  method: 'PUT',
  path: '/me/cases/:caseId/rating',
  summary: { zh: '评价本人办件', en: 'Rate my case' },
  access: { self: true },
  params: idParams('caseId'),
  body: RatingInput,
  returns: Rating,
  fails,
})

const below = ['own', 'child'] as const
export const atOffice = { may: 'handle:case', within: 'organisationId', expect: { CASE_OFFICER: below, AGENCY_HEAD: below } } as const

/** Selects the cases that ended in a month at an agency and below it. A department sees those of its government. */
export const PlaceAndMonth = z.strictObject({
  month: Month.optional(),
  /** A subordinate agency to use instead of the caller's own. */
  at: Id.optional(),
})

/** The path from the caller's agency down to the selected one. */
export const Trail = z.array(z.object({ id: Id, name: z.string() }))

const RatingFigures = z.object({
  id: Id,
  name: z.string(),
  /** Cases that could be rated. */
  closed: z.int(),
  /** Bad reviews against which an appeal was upheld. */
  excluded: z.int(),
  /** Null until the month is published, or if so few rated that they could be identified, even by subtraction. Omits excluded reviews. */
  given: z
    .object({
      rated: z.int(),
      satisfied: z.int(),
      levels: z.record(z.enum(ratingLevels), z.int()),
      reasons: z.record(z.enum(ratingReasons), z.object({ good: z.int(), bad: z.int() })),
    })
    .nullable(),
  /** Ratings by receipt, which `given` and `excluded` omit. Null under the same rules as `given`. */
  byReceipt: z.object({ rated: z.int(), satisfied: z.int(), excluded: z.int() }).nullable(),
})

export const countRatings = operation({
  id: 'ratings.countRatings',
  method: 'GET',
  path: '/organisations/:organisationId/rating-numbers',
  summary: { zh: '统计满意率和参评率', en: 'Get the satisfaction and response rates' },
  access: atOffice,
  params: idParams('organisationId'),
  query: PlaceAndMonth,
  /**
   * Defaults to the last published month. A month is published only once its cases can no longer be rated. `below` is sorted by code, never
   * ranked.
   */
  returns: z.object({ month: Month, publishedOn: Day, trail: Trail, all: RatingFigures, below: z.array(RatingFigures) }),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'ratings', description: '好差评和少跑路省下的钱 / Ratings and travel savings' }
