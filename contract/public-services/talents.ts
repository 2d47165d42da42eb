/** Talent 人才, as its holder sees it. Applying and claiming are cases (contract/core/cases.ts). */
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
  /** The time it may take once a contact was named. */
  takes: Sentence,
  /** The document that promises it; null where it is only an example. */
  source: Sentence.nullable(),
  /** The case in which it is being done. */
  claimed: z.object({ caseId: Id, stands: Sentence, dueOn: Day.nullable(), contact: z.string(), telephone: z.string() }).nullable(),
})

export const getMyTalentCard = operation({
  id: 'talents.getMyCard',
  method: 'GET',
  path: '/me/talent-card',
  summary: { zh: '我的人才服务卡和可以享受的服务', en: 'My talent card, and what I may claim by it' },
  access: { self: true },
  returns: z.object({
    /** Null without one that is valid today. */
    card: z.object({ caseId: Id, holder: z.string(), track: Sentence, validUntil: Day.nullable(), policies: z.array(Policy) }).nullable(),
  }),
})

export const apiTag = { name: 'talents', description: '人才服务卡 / Talent cards and benefits' }
