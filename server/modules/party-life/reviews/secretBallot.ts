/**
 * Secret ballots for other modules. The caller decides who may vote. Tokens, box and count work as in a review (docs/adr/0018-ballots.md).
 */
import { type Context, type Services, sql, type RunInTransaction } from '#platform'
import { canBeCounted, closeBox, destroyBox, findBox, registerVoter, loadBox, seedOf, setUpBox } from './ballotBox.ts'
import { BallotStore } from './ballotStore.ts'
import { findCountError, tooFewBallotsError } from './ratings.ts'
import { ofReview } from './read.ts'
import { tokenTakenError, TokenIssuer } from './tokens.ts'

/** `year` is the name of the box, as `BoxName` in contract/party-life/ballots.ts. */
export interface Box {
  county: string
  organisationId: string
  year: string
}

/** Returns the box's id, which changes if the box is lost. Null while no machine stores it. */
export const boxIdOf = async (ctx: Context, box: Box): Promise<string | null> =>
  (await ctx.find(sql<{ id: string }>`select id from reviews.box where ${ofReview(box)} and keeper_id is not null`))?.id ?? null

export class Boxes {
  readonly #keeper: BallotStore
  readonly #tokens = new TokenIssuer()

  constructor(services: Services) {
    this.#keeper = new BallotStore(services)
  }

  setUp(ctx: Context, box: Box): Promise<void> {
    return setUpBox(ctx, this.#keeper, box)
  }

  /** Returns the number of ballots in the box, or null if another machine stores it. */
  async ballots(ctx: Context, box: Box): Promise<number | null> {
    const found = await ctx.as(ctx.caller, (innerCtx) => findBox(innerCtx, this.#keeper, box)).catch(nullIfBoxElsewhere)
    return found === null ? null : (found?.content.tokens.length ?? 0)
  }

  /**
   * Issues the caller's only token. The same blinded request can be retried.
   * @param voter throws if the caller may not vote, and returns the box. Given a box id, it also records that the token was taken.
   * @throws DomainError TOKEN_TAKEN, NOT_FOUND, BOX_ELSEWHERE
   */
  async giveToken(within: RunInTransaction, blinded: Buffer, voter: (ctx: Context, boxId?: string) => Promise<Box>) {
    const take = (record: boolean) => async (ctx: Context) => {
      const box = await voter(ctx)
      const loaded = await loadBox(ctx, this.#keeper, box)
      if (record) await voter(ctx, loaded.content.id)
      if (!registerVoter(this.#keeper, box, loaded, [ctx.account.subjectId ?? '', ctx.account.id], blinded, record)) throw tokenTakenError()
      return { box, seed: seedOf(loaded) }
    }
    const { box, seed } = await within(take(false))
    const evaluation = await this.#tokens.evaluate(seed, box, blinded)
    await within(take(true))
    return evaluation
  }

  /**
   * Counts, closes and destroys the box. Uncountable ballots cause an error, unless the caller allows discarding them. Countable ballots
   * are never discarded.
   * @param check receives the number of counted ballots, and can throw to abort before the box closes
   * @returns votes by person, best grade first, without people rated on too few ballots
   * @throws DomainError TOO_FEW_BALLOTS, BALLOTS_FORGED, BOX_ELSEWHERE
   */
  async count(ctx: Context, box: Box, tokens: number, allowDiscard: boolean, check: (ballots: number) => void) {
    const loaded = await findBox(ctx, this.#keeper, box)
    const countError = loaded === undefined ? tooFewBallotsError(0) : findCountError(loaded, tokens)
    if (countError !== undefined && !allowDiscard) throw countError
    const countable = countError === undefined && loaded !== undefined && canBeCounted(loaded) ? loaded : undefined
    const ballots = countable?.content.tokens.length ?? 0
    check(ballots)
    this.#keeper.close(box)
    const sums = countable === undefined ? [] : [...closeBox(this.#keeper, box, countable)]
    await destroyBox(ctx, this.#keeper, box)
    return { ballots, votes: new Map(sums.map(([memberId, votes]) => [memberId, Object.values(votes)])) }
  }
}

function nullIfBoxElsewhere(error: unknown): null {
  if ((error as { code?: unknown }).code === 'BOX_ELSEWHERE') return null
  throw error
}
