/** Enters paper tallies and counts the phone ballots. After the count, only totals remain. */
import type { closeRatings, putTallies } from '#contract/party-life/reviews'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, type Node, sql, validationError, assertVersion } from '#platform'
import { minBallotsToCount, citationOf } from '#rules'
import { canBeCounted, closeBox, destroyBox, findBox, type LoadedBox, loadBox } from './ballotBox.ts'
import type { BallotStore } from './ballotStore.ts'
import { noVotes, ofReview, listReviewedMembers, type StoredReview, type StoredPerson, loadReview, sumOf, type Votes } from './read.ts'
import { assertStepAllowed } from './states.ts'
import { notOnRosterError } from './steps.ts'
import { notifySubstitutes, notifyReviewedMembers } from './notifications.ts'
import { countTokens } from './tokens.ts'

const areVotesEqual = (a: Votes | null, b: Votes) => a !== null && JSON.stringify(ordered(a)) === JSON.stringify(ordered(b))
const ordered = (votes: Votes) => [votes.EXCELLENT, votes.QUALIFIED, votes.BASICALLY_QUALIFIED, votes.UNQUALIFIED]

/**
 * Stores the tallies of secret paper ballots. They can be corrected until the review is closed, within the limits of `assertTallyEditable`.
 * @throws DomainError STALE_VERSION, NOT_ON_ROSTER, VOTES_DO_NOT_ADD_UP
 */
export async function enterTallies(
  ctx: Context,
  branch: Node,
  year: string,
  { massVoters, rows, version }: BodyOf<typeof putTallies>,
): Promise<void> {
  const review = await loadReview(ctx, branch, year, true)
  const people = await listReviewedMembers(ctx, review)
  const byId = new Map(people.map((person) => [person.memberId, person]))
  const changed = rows.filter(({ memberId, paper, masses }) => {
    const before = byId.get(memberId)
    return !areVotesEqual(before?.paper ?? null, paper) || !areVotesEqual(before?.masses ?? null, masses)
  })
  if (changed.length === 0 && massVoters === review.massVoters) return
  assertStepAllowed('tally', review.state)
  assertVersion(review.version, version)
  for (const [n, row] of rows.entries()) {
    const person = byId.get(row.memberId)
    if (person === undefined) throw notOnRosterError(`body.rows.${n}.memberId`)
    if (changed.includes(row)) assertTallyEditable(ctx, review, row, person, n)
    assertPaperVoteLimit(person.name, sumOf(row.paper), people.length - review.ballots, `body.rows.${n}.paper`)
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
  const overLimit = people.find(
    ({ memberId, masses }) => masses !== null && sumOf(masses) > massVoters && !rows.some((row) => row.memberId === memberId),
  )
  if (overLimit !== undefined) {
    const zh = `${overLimit.name}已有群众测评票${sumOf(overLimit.masses ?? noVotes())}张，多于参加测评的${massVoters}人，请核对。`
    throw validationError(
      'VOTES_DO_NOT_ADD_UP',
      'body.massVoters',
      zh,
      `${overLimit.name} has more votes of the masses than ${massVoters} people.`,
    )
  }
  await ctx.query(sql`
    update reviews.person p set paper = t.paper, masses = t.masses, version = version + 1
    from unnest(${changed.map(({ memberId }) => memberId)}::uuid[], ${changed.map(({ paper }) => JSON.stringify(paper))}::jsonb[],
      ${changed.map(({ masses }) => JSON.stringify(masses))}::jsonb[]) as t(member_id, paper, masses)
    where p.county = ${review.county} and p.organisation_id = ${review.organisationId} and p.year = ${review.year} and p.member_id = t.member_id`)
  await ctx.query(sql`update reviews.review set mass_voters = ${massVoters}, version = version + 1 where ${ofReview(review)}`)
  await notifySubstitutes(ctx, branch, year, 'toTally', await listReviewedMembers(ctx, review), ({ paper }) => paper === null)
  ctx.happened('reviews.review.tallied', branch, branch.id, { data: { year } })
}

/** Rejects an officer's own tally, and changes to paper peer votes after the phone ballots were counted. */
function assertTallyEditable(ctx: Context, review: StoredReview, row: { paper: Votes }, person: StoredPerson, n: number): void {
  if (person.memberId === ctx.account.subjectId) {
    throw validationError(
      'SAME_PERSON',
      `body.rows.${n}.memberId`,
      '本人票数须由支部其他人员录入。',
      'Another branch member must enter your votes.',
    )
  }
  if (review.state === 'OPINION' && review.ballots > 0 && !areVotesEqual(person.paper ?? noVotes(), row.paper)) {
    const zh = '线上选票已计票，纸质互评票不可修改。'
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
function assertPaperVoteLimit(name: string, papers: number, max: number, path: string): void {
  if (papers <= max) return
  const zh = `${name}的纸质互评票合计${papers}张，多于可投纸质票的${max}人，请核对（已线上投票的不得重复投票）。`
  throw validationError(
    'VOTES_DO_NOT_ADD_UP',
    path,
    zh,
    `${name}: ${papers} votes on paper, but ${max} people may vote on paper; whoever voted on a phone does not.`,
  )
}

/**
 * Closes the ratings, stores the totals and destroys the box. Too few phone ballots are not counted, because the totals could identify the
 * voters.
 * @throws DomainError STALE_VERSION, TOO_FEW_BALLOTS, BALLOTS_FORGED, VOTES_DO_NOT_ADD_UP, BOX_ELSEWHERE
 */
export async function countRatings(
  ctx: Context,
  store: BallotStore,
  branch: Node,
  year: string,
  { version, withoutPhones }: BodyOf<typeof closeRatings>,
): Promise<void> {
  const review = await loadReview(ctx, branch, year, true)
  if (review.state === 'OPINION' && version < review.version) return
  assertStepAllowed('count', review.state)
  assertVersion(review.version, version)
  const people = await listReviewedMembers(ctx, review)
  const { ballots, votes } = withoutPhones
    ? await discardPhoneBallots(ctx, store, branch, review)
    : await closeAndReadTotals(ctx, store, review, people)
  await storePhoneVotes(
    ctx,
    review,
    // Probationary members vote but get no totals. Their only vote would be the row about themselves on their own ballot.
    people.map(({ memberId, probationary }) => ({ memberId, phones: (probationary ? undefined : votes.get(memberId)) ?? noVotes() })),
  )
  await ctx.query(sql`update reviews.review set state = 'OPINION', ballots = ${ballots}, version = version + 1 where ${ofReview(review)}`)
  await destroyBox(ctx, store, review)
  ctx.happened('reviews.review.counted', branch, branch.id, { data: { year, ballots } })
}

/** Discards phone ballots that cannot be counted and asks the voters to use paper. Countable ballots cannot be discarded. */
async function discardPhoneBallots(ctx: Context, store: BallotStore, branch: Node, review: StoredReview) {
  // The box is missing if a backup from before the count was restored. The branch then continues on paper.
  const box = await findBox(ctx, store, review)
  if (box !== undefined && box.content.tokens.length > 0 && findCountError(box, await countTokens(ctx, review)) === undefined) {
    throw new DomainError('WRONG_STATE', {
      sentence: {
        zh: '线上选票已达计票数量，不可作废，请截止并计票。',
        en: 'There are enough online ballots, so they cannot be voided. Close voting and count them.',
      },
    })
  }
  store.close(review)
  const voters = await ctx.query(sql<{ memberId: string }>`select member_id from reviews.voter where ${ofReview(review)}`)
  await notifyReviewedMembers(ctx, branch, review.year, voters, 'destroyed')
  return { ballots: 0, votes: new Map<string, Votes>() }
}

/**
 * Returns the error that prevents counting these ballots, or undefined.
 * @param issuedTokens number of members who took a token
 */
export function findCountError(box: LoadedBox, issuedTokens: number): DomainError | undefined {
  const ballots = box.content.tokens.length
  if (ballots > issuedTokens) return forgedBallotsError(ballots, issuedTokens)
  // An empty box is also too few if tokens were issued, because phones may still resubmit their ballots.
  return issuedTokens > 0 && !canBeCounted(box) ? tooFewBallotsError(ballots) : undefined
}

/**
 * Validates the count, then closes the box and returns its totals. All checks come first, so that totals are never written twice with one
 * ballot's difference.
 */
async function closeAndReadTotals(
  ctx: Context,
  store: BallotStore,
  review: StoredReview,
  people: readonly StoredPerson[],
): Promise<{ ballots: number; votes: Map<string, Votes> }> {
  const box = await loadBox(ctx, store, review)
  const ballots = box.content.tokens.length
  const error = findCountError(box, await countTokens(ctx, review))
  if (error !== undefined) throw error
  for (const { name, paper } of people) assertPaperVoteLimit(name, sumOf(paper ?? noVotes()), people.length - ballots, 'path.year')
  return { ballots, votes: closeBox(store, review, box) }
}

/** Error for more ballots than tokens. The platform issues one token per member, so the box or the voter list was tampered with. */
const forgedBallotsError = (ballots: number, issuedTokens: number) =>
  new DomainError('BALLOTS_FORGED', {
    sentence: {
      zh: `收到选票${ballots}张，领票仅${issuedTokens}人，数据已被篡改。请报告上级党组织，作废线上选票并改用纸质票。`,
      en: `${ballots} ballots received but only ${issuedTokens} issued: the data was tampered with. Report this to the parent organisation, void the ballots and use paper.`,
    },
  })

export function tooFewBallotsError(cast: number): DomainError {
  const minimum = minBallotsToCount()
  return new DomainError('TOO_FEW_BALLOTS', {
    sentence: {
      zh: `已收到线上选票${cast}张，非弃权票不足${minimum}张，无法匿名计票。请继续等待，或作废后改用纸质票。（${citationOf('LIFE-BALLOT')}）`,
      en: `Fewer than ${minimum} of the ${cast} online ballots contain ratings, too few to stay anonymous. Wait for more, or void them and use paper.`,
    },
  })
}

async function storePhoneVotes(ctx: Context, review: StoredReview, people: readonly { memberId: string; phones: Votes }[]): Promise<void> {
  await ctx.query(sql`
    update reviews.person p set phones = t.phones, version = version + 1
    from unnest(${people.map(({ memberId }) => memberId)}::uuid[], ${people.map(({ phones }) => JSON.stringify(phones))}::jsonb[]) as t(member_id, phones)
    where p.county = ${review.county} and p.organisation_id = ${review.organisationId} and p.year = ${review.year} and p.member_id = t.member_id`)
}
