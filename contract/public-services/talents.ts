/** The talent card (人才) as its holder sees it. Applications and benefit claims are cases (contract/core/cases.ts). */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, Sentence } from '../schemas.ts'

const Policy = z.object({
  /** An option of the question `service` in the procedure `talent-service`. */
  code: z.string(),
  words: Sentence,
  gives: Sentence,
  holds: z.boolean(),
  why: Sentence,
  /** The time limit, counted from when a contact person is assigned. */
  takes: Sentence,
  /** The document that grants the benefit; null for an example. */
  source: Sentence.nullable(),
  /** The case that handles the holder's claim. */
  claimed: z.object({ caseId: Id, stands: Sentence, dueOn: Day.nullable(), contact: z.string(), telephone: z.string() }).nullable(),
})

export const getMyTalentCard = operation({
  id: 'talents.getMyCard',
  method: 'GET',
  path: '/me/talent-card',
  summary: { zh: '查询本人的人才服务卡和可享受的服务', en: 'Get my talent card and its benefits' },
  access: { self: true },
  returns: z.object({
    /** Null if the caller has no card that is valid today. */
    card: z.object({ caseId: Id, holder: z.string(), track: Sentence, validUntil: Day.nullable(), policies: z.array(Policy) }).nullable(),
  }),
})

export const apiTag = { name: 'talents', description: '人才服务卡 / Talent cards and benefits' }
