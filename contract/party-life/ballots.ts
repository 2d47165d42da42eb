/**
 * 党员互评 from a phone. Signed in, a member takes one token that the platform cannot recognise again (POPRF, RFC 9497, ristretto255-SHA512);
 * with it a ballot is put into the box by nobody in particular: without cookie, device or post.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { grades, Year } from './reviews.ts'
import { Id } from '../schemas.ts'

/** The part of a token that both sides know: the review it is good for. */
export const aboutReview = ({ organisationId, year }: { organisationId: string; year: string }): string => `${organisationId} ${year}`

const bytes32 = z.string().regex(/^[A-Za-z0-9_-]{43}$/, '需要 32 字节的 base64url / must be 32 bytes as base64url')
const box = '/ballots/:organisationId/:year' as const
/** A box is called by the year of its review, or as that of the appraisal of secretaries 民主测评. */
export const boxOfAppraisal = (year: number | string): string => `${year}-appraisal`
const BoxName = z.string().regex(/^(19|20|21)\d{2}(-appraisal)?$/, '需要四位年份，如 2026 / a year of four digits')
const boxParams = z.strictObject({ organisationId: Id, year: BoxName })

/** The bands of an appraisal, the best first like the grades. Written out: the phone's first visit carries this file, and no assessment. */
const bands = ['GOOD', 'FAIRLY_GOOD', 'AVERAGE', 'POOR'] as const
/** What a ballot of this box can say. */
export const scaleOf = (name: string): readonly string[] => (name.endsWith(boxOfAppraisal('')) ? bands : grades)

export const askingForToken = {
  body: z.strictObject({ blinded: bytes32 }),
  returns: z.object({ evaluated: z.string(), proof: z.string() }),
}

export const BallotRows = z.array(z.strictObject({ memberId: Id, grade: z.enum([...grades, ...bands]) })).max(500)

export const getBox = operation({
  id: 'reviews.getBox',
  method: 'GET',
  path: box,
  summary: { zh: '票箱：编号和验证凭证的公钥，对谁都一样', en: 'The box: its id and the public key of its tokens, the same for everybody' },
  access: { public: true },
  params: boxParams,
  returns: z.object({
    /** Another one when the box was lost: whoever kept their ballot hands it in again. */
    boxId: Id,
    publicKey: z.string(),
    /** A ballot is sealed to this point of P-256, whose private half is in the memory of the box only. */
    sealTo: z.object({ x: z.string(), y: z.string() }),
  }),
  fails: ['NOT_FOUND', 'BOX_ELSEWHERE'],
})

export const putMyToken = operation({
  id: 'reviews.putMyToken',
  method: 'PUT',
  path: '/me/reviews/:year/token',
  summary: { zh: '领投票凭证：每人一次，平台认不出是谁的', en: 'Take my token: one each, and the platform cannot tell whose it is' },
  access: { self: true },
  params: z.strictObject({ year: Year }),
  ...askingForToken,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'TOKEN_TAKEN'],
})

export const putBallot = operation({
  id: 'reviews.putBallot',
  method: 'PUT',
  path: box,
  summary: {
    zh: '投互评票：不带身份，只凭凭证；只累加票数，不留单张票',
    en: 'Put a ballot into the box, without a name; only sums are kept, no single ballot',
  },
  access: { public: true },
  params: boxParams,
  body: z.strictObject({
    /** Of the output its first half. */
    token: z.strictObject({ input: bytes32, output: bytes32 }),
    /** `BallotRows` as JSON, all of one length in a branch, as a compact JWE (ECDH-ES, A256GCM): nobody between phone and box reads it. */
    sealed: z.string().max(60_000),
  }),
  returns: z.object({
    boxId: Id,
    /** It was in the box already; the first one counts. */
    repeated: z.boolean(),
  }),
  fails: ['NOT_FOUND', 'BALLOT_INVALID', 'BOX_ELSEWHERE'],
})
