/**
 * Anonymous voting tokens. The server signs a value that the phone has blinded, so it cannot link the token to the request. A token is
 * valid for one review, and the phone verifies that all voters' tokens use the same key.
 */
import { timingSafeEqual } from 'node:crypto'
import { aboutReview, type putBallot } from '#contract/party-life/ballots'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, type Node, sql, WorkerThread, validationError } from '#platform'
import type { TokenWorkerResponse, TokenWorkerRequest } from './blindSignature.worker.ts'
import { registerVoter, loadBox, seedOf } from './ballotBox.ts'
import type { BallotStore } from './ballotStore.ts'
import { ofReview, type StoredReview, loadReview } from './read.ts'
import { assertStepAllowed } from './states.ts'
import { notOnRosterError } from './steps.ts'

type Token = BodyOf<typeof putBallot>['token']
type ReviewKey = Pick<StoredReview, 'organisationId' | 'year'>

const maxCachedKeys = 1000

/** Half of the POPRF output is enough to verify a token. */
const outputBytes = 32

/** Issues and verifies tokens. The box's `seed` (ballotStore.ts) can create tokens, so it must never leave the machine's memory. */
export class TokenIssuer {
  readonly #thread = new WorkerThread<TokenWorkerRequest, TokenWorkerResponse>(
    new URL('./blindSignature.worker.ts', import.meta.url),
    'a token',
  )
  readonly #publicKeys = new Map<string, string>()

  /** Returns the box's public key, base64url. Cached, because every phone requests it. */
  async publicKey(seed: Buffer): Promise<string> {
    const name = seed.toString('base64')
    const cached = this.#publicKeys.get(name)
    if (cached !== undefined) return cached
    const key = Buffer.from((await this.#thread.ask({ seed, about: '' })) as Uint8Array).toString('base64url')
    if (this.#publicKeys.size >= maxCachedKeys) this.#publicKeys.clear()
    this.#publicKeys.set(name, key)
    return key
  }

  /** @throws DomainError BALLOT_INVALID when the token was not made for this review */
  async check(seed: Uint8Array, review: ReviewKey, { input, output }: Token): Promise<void> {
    const expected = (await this.#thread.ask({ seed, about: aboutReview(review), input: Buffer.from(input, 'base64url') })) as Uint8Array
    if (timingSafeEqual(expected.subarray(0, outputBytes), Buffer.from(output, 'base64url'))) return
    throw validationError('BALLOT_INVALID', 'body.token', '投票凭证与本次评议不符。', 'The voting token does not match this review.')
  }

  /** @throws DomainError INVALID */
  async evaluate(seed: Uint8Array, review: ReviewKey, blinded: Buffer): Promise<{ evaluated: string; proof: string }> {
    const result = await this.#thread.ask({ seed, about: aboutReview(review), blinded })
    if (result === undefined || !('proof' in result))
      throw validationError('INVALID', 'body.blinded', '投票凭证无效（非有效曲线点）。', 'Invalid voting token (not a curve point).')
    return { evaluated: Buffer.from(result.evaluated).toString('base64url'), proof: Buffer.from(result.proof).toString('base64url') }
  }
}

/**
 * Checks that a member may take their only token for a review, and stores that if `record` is set. The same blinded request can be retried,
 * because the response may have been lost.
 * @returns the seed and review needed to make the token
 * @throws DomainError NOT_FOUND, WRONG_STATE, NOT_ON_ROSTER, TOKEN_TAKEN, BOX_ELSEWHERE
 */
export async function takeToken(
  ctx: Context,
  store: BallotStore,
  branch: Node,
  year: string,
  memberId: string,
  blinded: Buffer,
  record: boolean,
): Promise<{ seed: Buffer; review: ReviewKey }> {
  const review = await loadReview(ctx, branch, year)
  const voter = await ctx.find(sql<{ blinded: Buffer | null }>`
    select blinded from reviews.voter where ${ofReview(review)} and member_id = ${memberId}`)
  if (voter === undefined) {
    assertStepAllowed('cast', review.state)
    const person = await ctx.find(sql`select 1 from reviews.person where ${ofReview(review)} and member_id = ${memberId}`)
    if (person === undefined) throw notOnRosterError('path.year')
    if (record)
      await ctx.query(sql`
      insert into reviews.voter (county, organisation_id, year, member_id, path, blinded)
      values (${branch.county}, ${branch.id}, ${year}, ${memberId}, ${branch.path}, ${blinded})`)
  } else if (voter.blinded?.equals(blinded) !== true) throw tokenTakenError()
  const box = await loadBox(ctx, store, review)
  if (!registerVoter(store, review, box, [memberId, ctx.account.id], blinded, record)) throw tokenTakenError()
  return { seed: seedOf(box), review }
}

/** Counts the members who have taken a token. */
export async function countTokens(ctx: Context, review: Pick<StoredReview, 'county' | 'organisationId' | 'year'>): Promise<number> {
  return (await ctx.get(sql<{ tokens: number }>`select count(*)::int as tokens from reviews.voter where ${ofReview(review)}`)).tokens
}

export const tokenTakenError = () =>
  new DomainError('TOKEN_TAKEN', {
    sentence: {
      zh: '您已在其他手机投票，不可重复投票。如原手机损坏，请向记录人领取纸质票。',
      en: 'You already voted on another phone. If it no longer works, ask the recorder for a paper ballot.',
    },
  })
