/**
 * Secret ballots for other modules. The caller decides who may vote. Tokens, box and count work as in a review (docs/adr/0018-ballots.md).
 */
import { type Context, type Services, sql, type RunInTransaction } from '#platform'
import { canBeCounted, closeBox, destroyBox, findBox, noteVoter, reachBox, seedOf, setUpBox } from './ballotBox.ts'
import { Keeper } from './ballotStore.ts'
import { amiss, tooFew } from './ratings.ts'
import { ofReview } from './read.ts'
import { taken, Tokens } from './tokens.ts'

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
  readonly #keeper: Keeper
  readonly #tokens = new Tokens()

  constructor(services: Services) {
    this.#keeper = new Keeper(services)
  }

  setUp(ctx: Context, box: Box): Promise<void> {
    return setUpBox(ctx, this.#keeper, box)
  }

  /** Returns the number of ballots in the box, or null if another machine stores it. */
  async ballots(ctx: Context, box: Box): Promise<number | null> {
    const found = await ctx.as(ctx.caller, (part) => findBox(part, this.#keeper, box)).catch(elsewhereIsNull)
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
      const reached = await reachBox(ctx, this.#keeper, box)
      if (record) await voter(ctx, reached.content.id)
      if (!noteVoter(this.#keeper, box, reached, [ctx.account.subjectId ?? '', ctx.account.id], blinded, record)) throw taken()
      return { box, seed: seedOf(reached) }
    }
    const { box, seed } = await within(take(false))
    const given = await this.#tokens.evaluate(seed, box, blinded)
    await within(take(true))
    return given
  }

  /**
   * Counts, closes and destroys the box. Uncountable ballots cause an error, unless the caller allows discarding them. Countable ballots
   * are never discarded.
   * @param check receives the number of counted ballots, and can throw to abort before the box closes
   * @returns votes by person, best grade first, without people rated on too few ballots
   * @throws DomainError TOO_FEW_BALLOTS, BALLOTS_FORGED, BOX_ELSEWHERE
   */
  async count(ctx: Context, box: Box, tokens: number, givesUp: boolean, check: (ballots: number) => void) {
    const reached = await findBox(ctx, this.#keeper, box)
    const fault = reached === undefined ? tooFew(0) : amiss(reached, tokens)
    if (fault !== undefined && !givesUp) throw fault
    const good = fault === undefined && reached !== undefined && canBeCounted(reached) ? reached : undefined
    const ballots = good?.content.tokens.length ?? 0
    check(ballots)
    this.#keeper.close(box)
    const sums = good === undefined ? [] : [...closeBox(this.#keeper, box, good)]
    await destroyBox(ctx, this.#keeper, box)
    return { ballots, votes: new Map(sums.map(([memberId, votes]) => [memberId, Object.values(votes)])) }
  }
}

function elsewhereIsNull(error: unknown): null {
  if ((error as { code?: unknown }).code === 'BOX_ELSEWHERE') return null
  throw error
}
