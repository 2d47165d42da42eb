/** A branch's political birthdays (政治生日) and oath renewals (重温入党誓词), and the summary of a member's own year. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { grades, reviewReaders, reviewStates, reviewWriters, Year } from './reviews.ts'
import { reviewStepNames } from '../steps.ts'
import { Talk } from './talks.ts'
import { Day, Id, idParams, Month, text, optionalVersion, Version } from '../schemas.ts'

const PoliticalBirthday = z.object({ memberId: Id, name: z.string(), joinedOn: Day, day: Day, years: z.int() })

const Oath = z.object({ gatheringId: Id, title: z.string(), heldOn: Day.nullable(), note: z.string(), version: Version })

export const getPartyDays = operation({
  id: 'reviews.getPartyDays',
  method: 'GET',
  path: '/organisations/:organisationId/party-days',
  summary: { zh: '查询当月的政治生日和重温誓词记录', en: "List a month's political birthdays and oath renewals" },
  access: { may: 'read:review', within: 'organisationId', expect: reviewReaders },
  params: idParams('organisationId'),
  query: z.strictObject({
    month: Month.refine(
      (month) => month >= '1900' && month < '2200',
      '年份应在 1900 到 2199 之间 / the year must be between 1900 and 2199',
    ),
  }),
  returns: z.object({ birthdays: z.array(PoliticalBirthday), oaths: z.array(Oath) }),
})

export const putOath = operation({
  id: 'reviews.putOath',
  method: 'PUT',
  path: '/organisations/:organisationId/oaths/:gatheringId',
  summary: { zh: '登记重温入党誓词', en: 'Record an oath renewal at a gathering' },
  access: { may: 'write:review', within: 'organisationId', expect: reviewWriters },
  params: idParams('organisationId', 'gatheringId'),
  body: z.strictObject({ note: text(200).default(''), ...optionalVersion }),
  returns: Oath,
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

/** The caller's year: self-assessment, ballot status, talks and political birthday. */
export const MyLife = z.object({
  organisationId: Id.nullable(),
  organisationName: z.string(),
  review: z
    .object({
      year: Year,
      state: z.enum(reviewStates),
      /** True if the caller is among the reviewed members. */
      mine: z.boolean(),
      assessment: z.string(),
      ownGrade: z.enum(grades).nullable(),
      /** The version for `putMyAssessment`. */
      assessmentVersion: Version,
      /** True if the caller has cast a ballot. It cannot be withdrawn. */
      cast: z.boolean(),
      /** The steps that the caller may take for themselves now (steps.ts). */
      may: z.array(z.enum(reviewStepNames)),
      /** True if all phone ballots were destroyed uncounted, so the caller must vote again on paper. */
      destroyed: z.boolean(),
      /** The other graded members, whom the caller may rate. Empty until the rating opens. */
      others: z.array(z.object({ memberId: Id, name: z.string() })),
    })
    .nullable(),
  /** Years for which a letter is ready. */
  letters: z.array(Year),
  talks: z.array(Talk),
  /** The members of the caller's branch, for choosing a talk partner. */
  branch: z.array(z.object({ memberId: Id, name: z.string() })),
  birthday: z.object({ joinedOn: Day, day: Day, years: z.int() }).nullable(),
})

export const getMyLife = operation({
  id: 'reviews.getMyLife',
  method: 'GET',
  path: '/me/organisational-life',
  summary: { zh: '查询本人的评议、谈心谈话和政治生日', en: 'Get my review, talks and political birthday' },
  access: { self: true },
  returns: MyLife,
})
