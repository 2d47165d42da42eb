/** Enters paper tallies and counts the phone ballots. After the count, only totals remain. */
import type { closeRatings, putTallies } from '#contract/party-life/reviews'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, type Node, sql, validationError } from '#platform'
import { ballotsToCount, citationOf } from '#rules'
import { canBeCounted, closeBox, destroyBox, findBox, type Reached, reachBox } from './ballotBox.ts'
import type { Keeper } from './ballotStore.ts'
import { checkVersion } from './prepare.ts'
import { noVotes, ofReview, peopleOf, type Stored, type StoredPerson, stored, sumOf, type Votes } from './read.ts'
import { assertMay } from './states.ts'
import { notOnRoster } from './steps.ts'
import { tellOthers, tellReviewed } from './notifications.ts'
import { countTokens } from './tokens.ts'

const same = (a: Votes | null, b: Votes) => a !== null && JSON.stringify(ordered(a)) === JSON.stringify(ordered(b))
const ordered = (votes: Votes) => [votes.EXCELLENT, votes.QUALIFIED, votes.BASICALLY_QUALIFIED, votes.UNQUALIFIED]

/**
 * Stores the tallies of secret paper ballots. They can be corrected until the review is closed, within the limits of `checkHand`.
 * @throws DomainError NOT_ON_ROSTER, VOTES_DO_NOT_ADD_UP
 */
export async function enterTallies(
  ctx: Context,
  branch: Node,
  year: string,
  { massVoters, rows }: BodyOf<typeof putTallies>,
): Promise<void> {
  const review = await stored(ctx, branch, year, true)
  const people = await peopleOf(ctx, review)
  const byId = new Map(people.map((person) => [person.memberId, person]))
  const changed = rows.filter(({ memberId, paper, masses }) => {
    const before = byId.get(memberId)
    return !same(before?.paper ?? null, paper) || !same(before?.masses ?? null, masses)
  })
  if (changed.length === 0 && massVoters === review.massVoters) return
  assertMay('tally', review.state)
  for (const [n, row] of rows.entries()) {
    const person = byId.get(row.memberId)
    if (person === undefined) throw notOnRoster(`body.rows.${n}.memberId`)
    if (changed.includes(row)) checkHand(ctx, review, row, person, n)
    checkPapers(person.name, sumOf(row.paper), people.length - review.ballots, `body.rows.${n}.paper`)
    const masses = sumOf(row.masses)
    if (masses > massVoters) {
      const zh = `${person.name}的群众测评票合计${masses}张，多于参加测评的${massVoters}人，请核对。`
      throw validationError(
        'VOTES_DO_NOT_ADD_UP',
        `body.rows.${n}.masses`,
        zh,
        `${person.name}: ${masses} votes of the masses, but ${massVoters} took part.`,
      )
    }
  }
  // Members not in this request keep their tallies, so check those against the new number of voters too.
  const left = people.find(
    ({ memberId, masses }) => masses !== null && sumOf(masses) > massVoters && !rows.some((row) => row.memberId === memberId),
  )
  if (left !== undefined) {
    const zh = `${left.name}已有群众测评票${sumOf(left.masses ?? noVotes())}张，多于参加测评的${massVoters}人，请核对。`
    throw validationError(
      'VOTES_DO_NOT_ADD_UP',
      'body.massVoters',
      zh,
      `${left.name} has more votes of the masses than ${massVoters} people.`,
    )
  }
  await ctx.query(sql`
    update reviews.person p set paper = t.paper, masses = t.masses, version = version + 1
    from unnest(${changed.map(({ memberId }) => memberId)}::uuid[], ${changed.map(({ paper }) => JSON.stringify(paper))}::jsonb[],
      ${changed.map(({ masses }) => JSON.stringify(masses))}::jsonb[]) as t(member_id, paper, masses)
    where p.county = ${review.county} and p.organisation_id = ${review.organisationId} and p.year = ${review.year} and p.member_id = t.member_id`)
  await ctx.query(sql`update reviews.review set mass_voters = ${massVoters}, version = version + 1 where ${ofReview(review)}`)
  await tellOthers(ctx, branch, year, 'toTally', await peopleOf(ctx, review), ({ paper }) => paper === null)
  ctx.happened('reviews.review.tallied', branch, branch.id, { data: { year } })
}

/** Rejects an officer's own tally, and changes to paper peer votes after the phone ballots were counted. */
function checkHand(ctx: Context, review: Stored, row: { paper: Votes }, person: StoredPerson, n: number): void {
  if (person.memberId === ctx.account.subjectId) {
    throw validationError(
      'SAME_PERSON',
      `body.rows.${n}.memberId`,
      '自己的票数由支部里的另一个人录入。',
      'Your own votes are entered by somebody else of the branch.',
    )
  }
  if (review.state === 'OPINION' && review.ballots > 0 && !same(person.paper ?? noVotes(), row.paper)) {
    const zh = '手机票已经计出，纸质互评票不能再改。'
    throw validationError(
      'WRONG_STATE',
      `body.rows.${n}.paper`,
      zh,
      'The ballots from phones are counted, so votes on paper no longer change.',
    )
  }
}

/**
 * Checks that paper votes do not exceed the number of members who did not vote by phone. Uses the public number of ballots, never their
 * content.
 */
function checkPapers(name: string, papers: number, most: number, path: string): void {
  if (papers <= most) return
  const zh = `${name}的纸质互评票合计${papers}张，多于还能投纸质票的${most}人，请核对纸质票（手机投过的不能再投纸质票）。`
  throw validationError(
    'VOTES_DO_NOT_ADD_UP',
    path,
    zh,
    `${name}: ${papers} votes on paper, but ${most} people may vote on paper; whoever voted on a phone does not.`,
  )
}

/**
 * Closes the ratings, stores the totals and destroys the box. Too few phone ballots are not counted, because the totals could identify the
 * voters.
 * @throws DomainError STALE_VERSION, TOO_FEW_BALLOTS, BALLOTS_FORGED, VOTES_DO_NOT_ADD_UP, BOX_ELSEWHERE
 */
export async function countRatings(
  ctx: Context,
  keeper: Keeper,
  branch: Node,
  year: string,
  { version, withoutPhones }: BodyOf<typeof closeRatings>,
): Promise<void> {
  const review = await stored(ctx, branch, year, true)
  if (review.state === 'OPINION' && version < review.version) return
  assertMay('count', review.state)
  checkVersion(review, version)
  const people = await peopleOf(ctx, review)
  const { ballots, votes } = withoutPhones ? await giveUpBox(ctx, keeper, branch, review) : await emptyBox(ctx, keeper, review, people)
  await write(
    ctx,
    review,
    // Probationary members vote but get no totals. Their only vote would be the row about themselves on their own ballot.
    people.map(({ memberId, probationary }) => ({ memberId, phones: (probationary ? undefined : votes.get(memberId)) ?? noVotes() })),
  )
  await ctx.query(sql`update reviews.review set state = 'OPINION', ballots = ${ballots}, version = version + 1 where ${ofReview(review)}`)
  await destroyBox(ctx, keeper, review)
  ctx.happened('reviews.review.counted', branch, branch.id, { data: { year, ballots } })
}

/** Discards phone ballots that cannot be counted and asks the voters to use paper. Countable ballots cannot be discarded. */
async function giveUpBox(ctx: Context, keeper: Keeper, branch: Node, review: Stored) {
  // The box is missing if a backup from before the count was restored. The branch then continues on paper.
  const box = await findBox(ctx, keeper, review)
  if (box !== undefined && box.content.tokens.length > 0 && amiss(box, await countTokens(ctx, review)) === undefined) {
    throw new DomainError('WRONG_STATE', {
      sentence: {
        zh: '箱里的手机票够数，请直接截止并计票，不能作废。',
        en: 'There are enough ballots from phones: count them, they are not destroyed.',
      },
    })
  }
  keeper.close(review)
  const voters = await ctx.query(sql<{ memberId: string }>`select member_id from reviews.voter where ${ofReview(review)}`)
  await tellReviewed(ctx, branch, review.year, voters, 'destroyed')
  return { ballots: 0, votes: new Map<string, Votes>() }
}

/**
 * Returns the error that prevents counting these ballots, or undefined.
 * @param issuedTokens number of members who took a token
 */
export function amiss(box: Reached, taken: number): DomainError | undefined {
  const ballots = box.content.tokens.length
  if (ballots > taken) return tooMany(ballots, taken)
  // An empty box is also too few if tokens were issued, because phones may still resubmit their ballots.
  return taken > 0 && !canBeCounted(box) ? tooFew(ballots) : undefined
}

/**
 * Validates the count, then closes the box and returns its totals. All checks come first, so that totals are never written twice with one
 * ballot's difference.
 */
async function emptyBox(
  ctx: Context,
  keeper: Keeper,
  review: Stored,
  people: readonly StoredPerson[],
): Promise<{ ballots: number; votes: Map<string, Votes> }> {
  const box = await reachBox(ctx, keeper, review)
  const ballots = box.content.tokens.length
  const wrongly = amiss(box, await countTokens(ctx, review))
  if (wrongly !== undefined) throw wrongly
  for (const { name, paper } of people) checkPapers(name, sumOf(paper ?? noVotes()), people.length - ballots, 'path.year')
  return { ballots, votes: closeBox(keeper, review, box) }
}

/** Error for more ballots than tokens. The platform issues one token per member, so the box or the voter list was tampered with. */
const tooMany = (ballots: number, taken: number) =>
  new DomainError('BALLOTS_FORGED', {
    sentence: {
      zh: `票箱里有${ballots}张票，却只有${taken}人领过票：有人动过数据，这些票不能用。请报告上级党组织，作废手机票、改用纸质票。`,
      en: `There are ${ballots} ballots in the box, but only ${taken} people took a token: somebody has tampered with the data. Tell the superior organisation, destroy these ballots and use paper.`,
    },
  })

export function tooFew(cast: number): DomainError {
  const least = ballotsToCount()
  return new DomainError('TOO_FEW_BALLOTS', {
    sentence: {
      zh: `票箱里有${cast}张手机票，写了评价的不足${least}张，一计票就看得出是谁投的。请等更多人投票，或者作废手机票、改用纸质票。（${citationOf('LIFE-BALLOT')}）`,
      en: `${cast} ballots from phones are in the box, and fewer than ${least} of them rate anybody: the sum would tell who wrote what. Wait for more, or destroy these ballots and use paper.`,
    },
  })
}

async function write(ctx: Context, review: Stored, people: readonly { memberId: string; phones: Votes }[]): Promise<void> {
  await ctx.query(sql`
    update reviews.person p set phones = t.phones, version = version + 1
    from unnest(${people.map(({ memberId }) => memberId)}::uuid[], ${people.map(({ phones }) => JSON.stringify(phones))}::jsonb[]) as t(member_id, phones)
    where p.county = ${review.county} and p.organisation_id = ${review.organisationId} and p.year = ${review.year} and p.member_id = t.member_id`)
}
