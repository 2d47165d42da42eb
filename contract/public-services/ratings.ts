/** Ratings (好差评): the person served may rate the service once. Offices see totals. Source: 国办发〔2019〕51号. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Month, Sentence, text } from '../schemas.ts'

export const ratingLevels = vocabulary({
  VERY_GOOD: { zh: '非常满意', en: 'Very satisfied' },
  GOOD: { zh: '满意', en: 'Satisfied' },
  FAIR: { zh: '基本满意', en: 'Fairly satisfied' },
  BAD: { zh: '不满意', en: 'Not satisfied' },
  VERY_BAD: { zh: '非常不满意', en: 'Not satisfied at all' },
})

/** 差评: the last two levels. Source: rule RATE-5. */
export const isBad = (level: string): boolean => level === 'BAD' || level === 'VERY_BAD'

/** What was good, or in a bad review what was not. */
export const ratingReasons = vocabulary({
  SPEED: { zh: '办得快慢', en: 'Speed' },
  MANNER: { zh: '服务态度', en: 'Manner' },
  CLARITY: { zh: '说得清不清楚', en: 'Being told clearly' },
  PAPERS: { zh: '要的材料', en: 'Papers asked for' },
  TRIPS: { zh: '跑的次数', en: 'Trips' },
  PHONE: { zh: '手机好不好用', en: 'Using the phone' },
})

export const Rating = z.object({
  /**
   * `OPEN`: it may be rated · `GIVEN`: it was; how is never told, so nobody can be made to show it · `OVER`: too late · `NOT_HERE`: not on this device, which
   * staff have used · `NONE`: it is not rated.
   */
  state: z.enum(['OPEN', 'GIVEN', 'OVER', 'NOT_HERE', 'NONE']),
  words: Sentence,
  /** The last day on which it may be rated. */
  until: Day.nullable(),
  /** Those that had a hand in it, the one that received it first: a bad review goes to one of them. */
  offices: z.array(z.object({ id: Id, name: z.string() })),
  /** Is there a telephone to ring back? */
  canRing: z.boolean(),
  /** What became of a bad review. */
  order: z.object({ office: z.string(), stateWords: Sentence, due: Day.nullable(), answer: z.string().nullable() }).nullable(),
})

const Given = z.strictObject({
  level: z.enum(ratingLevels),
  reasons: z.array(z.enum(ratingReasons)).max(ratingReasons.length).default([]),
  /** This and what follows with a bad review alone: nobody would read it otherwise. */
  words: text(500).default(''),
  /** One of `offices`; the first unless told. */
  officeId: Id.optional(),
  /** The office is told name, telephone and case, and rings. */
  mayRing: z.boolean().default(false),
})

const fails = ['NOT_FOUND', 'NOT_ALLOWED', 'WRONG_STATE'] as const

export const getRating = operation({
  id: 'ratings.getRating',
  method: 'GET',
  path: '/ratings/:caseId',
  summary: { zh: '凭短信链接看能不能评价、差评办到哪一步', en: 'By the link: may it be rated, and what became of a bad review' },
  access: { secret: true },
  params: idParams('caseId'),
  returns: Rating,
  fails: ['NOT_FOUND'],
})

export const putRating = operation({
  id: 'ratings.putRating',
  method: 'PUT',
  path: '/ratings/:caseId',
  summary: { zh: '凭短信链接评价', en: 'Rate by the link' },
  access: { secret: true },
  params: idParams('caseId'),
  body: Given,
  returns: Rating,
  fails,
})

export const getMyRating = operation({
  id: 'ratings.getMyRating',
  method: 'GET',
  path: '/me/cases/:caseId/rating',
  summary: { zh: '我的办件能不能评价、差评办到哪一步', en: 'May my case be rated, and what became of a bad review' },
  access: { self: true },
  params: idParams('caseId'),
  returns: Rating,
  fails: ['NOT_FOUND'],
})

export const putMyRating = operation({
  id: 'ratings.putMyRating',
  method: 'PUT',
  path: '/me/cases/:caseId/rating',
  summary: { zh: '评价我的办件', en: 'Rate my case' },
  access: { self: true },
  params: idParams('caseId'),
  body: Given,
  returns: Rating,
  fails,
})

const below = ['own', 'child'] as const
export const atOffice = { may: 'handle:case', within: 'organisationId', expect: { CASE_OFFICER: below, AGENCY_HEAD: below } } as const

/** Cases that ended in a month, at a place and below it. A department reads those of its government. */
export const PlaceAndMonth = z.strictObject({
  month: Month.optional(),
  /** A place below, instead of the office's own. */
  at: Id.optional(),
})

/** From the reader's own place down to the one that is counted. */
export const Trail = z.array(z.object({ id: Id, name: z.string() }))

const RatingFigures = z.object({
  id: Id,
  name: z.string(),
  /** Cases that could be rated. */
  closed: z.int(),
  /** Bad reviews against which an appeal was upheld. */
  excluded: z.int(),
  /** Null until the month is published, and where so few have rated that they could be told, also by difference. Without those that are excluded. */
  given: z
    .object({
      rated: z.int(),
      satisfied: z.int(),
      levels: z.record(z.enum(ratingLevels), z.int()),
      reasons: z.record(z.enum(ratingReasons), z.object({ good: z.int(), bad: z.int() })),
    })
    .nullable(),
})

export const countRatings = operation({
  id: 'ratings.countRatings',
  method: 'GET',
  path: '/organisations/:organisationId/rating-numbers',
  summary: { zh: '满意率和参评率', en: 'Satisfaction and the response rate' },
  access: atOffice,
  params: idParams('organisationId'),
  query: PlaceAndMonth,
  /** Without a month, the last that is published: none is while its cases can still be rated. `below` in the order of their codes, never of their numbers. */
  returns: z.object({ month: Month, publishedOn: Day, trail: Trail, all: RatingFigures, below: z.array(RatingFigures) }),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'ratings', description: '好差评和少跑路省下的钱 / Ratings and travel savings' }
