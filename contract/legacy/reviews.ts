/** The ballot as release 0.1.0 published it. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { grades, reviewReaders, Year } from '../party-life/reviews.ts'
import { Id } from '../schemas.ts'

export const commitmentReaders = { ...reviewReaders, MEMBER: ['own'] } as const

/** Always fails with REPLACED: a ballot sent in a session reveals its voter. */
export const castMyBallot = operation({
  id: 'reviews.castMyBallot',
  unlogged: true,
  replacedBy: 'reviews.putBallot',
  method: 'PUT',
  path: '/me/reviews/:year/ballot',
  summary: { zh: '投互评票（已停用）', en: 'Cast my ballot (always refused)' },
  access: { self: true },
  params: z.strictObject({ year: Year }),
  body: z.strictObject({ rows: z.array(z.strictObject({ memberId: Id, grade: z.enum(grades) })).max(500) }),
  returns: z.object({ repeated: z.boolean() }),
  fails: ['REPLACED', 'NOT_FOUND', 'WRONG_STATE', 'NOT_ON_ROSTER', 'BALLOT_INVALID'],
})
