import * as ballots from '#contract/party-life/ballots'
import * as contract from '#contract/party-life/reviews'
import * as life from '#contract/party-life/anniversaries'
import * as talks from '#contract/party-life/talks'
import { findNode } from '#modules/directory/organisations'
import {
  type Context,
  handle,
  handleGuarded,
  type RouteHandler,
  handleInSteps,
  handleReading,
  type Node,
  type Services,
  validationError,
} from '#platform'
import { cast, openBallot, reachBox, seedOf } from './ballotBox.ts'
import { Keeper } from './ballotStore.ts'
import { myLetters, myLife, self } from './mine.ts'
import { amend, close, notOneself, opine } from './opinions.ts'
import { assess, myLetter, openPapers } from './documents.ts'
import { partyDays, putOath } from './partyDays.ts'
import { open, prepare, prepareStep } from './prepare.ts'
import { countRatings, enterTallies } from './ratings.ts'
import { get, list } from './serialize.ts'
import { listTalks, putTalk, removeTalk } from './talks.ts'
import { takeToken, Tokens } from './tokens.ts'

export const routes = (services: Services): RouteHandler[] => {
  const keeper = new Keeper(services)
  const tokens = new Tokens()
  return [...running(services, keeper), ...together(services), ...own(services, keeper, tokens), ...nameless(services, keeper, tokens)]
}

/** Routes for the officers who run a review. */
function running({ secrets }: Services, keeper: Keeper): RouteHandler[] {
  /** Waits for a step and returns the updated review. */
  const then = async (ctx: Context, node: Node, year: string, step: Promise<void>) => {
    await step
    return get(ctx, keeper, node, year)
  }
  return [
    handle(contract.listReviews, (ctx, { node }) => list(ctx, node)),
    handle(contract.getReview, (ctx, { node, params }) => get(ctx, keeper, node, params.year)),
    handle(contract.putReview, (ctx, { node, params: { year }, body }) => then(ctx, node, year, prepare(ctx, node, year, body))),
    handle(contract.putPreparation, (ctx, { node, params: { year }, body }) => then(ctx, node, year, prepareStep(ctx, node, year, body))),
    handle(contract.openRatings, (ctx, { node, params: { year }, body }) =>
      then(ctx, node, year, open(ctx, keeper, node, year, body.version)),
    ),
    handle(contract.putTallies, (ctx, { node, params: { year }, body }) => then(ctx, node, year, enterTallies(ctx, node, year, body))),
    handle(contract.closeRatings, (ctx, { node, params: { year }, body }) =>
      then(ctx, node, year, countRatings(ctx, keeper, node, year, body)),
    ),
    handleGuarded(
      contract.putOpinion,
      { hands: async (ctx, { node, params }) => notOneself(ctx, node, params.memberId) },
      (ctx, { node, params: { year, memberId }, body }) => then(ctx, node, year, opine(ctx, secrets, node, year, memberId, body)),
    ),
    handle(contract.closeReview, (ctx, { node, params: { year }, body }) => then(ctx, node, year, close(ctx, node, year, body))),
    handleGuarded(
      contract.amendReview,
      { hands: async (ctx, { node, body }) => notOneself(ctx, node, body.memberId) },
      (ctx, { node, params: { year, amendmentId }, body }) => then(ctx, node, year, amend(ctx, secrets, node, year, amendmentId, body)),
    ),
    handle(contract.openPapers, (ctx, { node, params: { year, memberId } }) => openPapers(ctx, secrets, node, year, memberId)),
  ]
}

/** Talks and party days of a branch. */
const together = (services: Services): RouteHandler[] => [
  handleReading(talks.listTalks, services, (ctx, { node, query }) => listTalks(ctx, node, query.year)),
  handle(talks.putTalk, (ctx, { node, params, body }) => putTalk(ctx, node, params.talkId, body)),
  handle(talks.removeTalk, async (ctx, { node, params }) => {
    await removeTalk(ctx, node, params.talkId)
    return { done: true as const }
  }),
  handle(life.getPartyDays, (ctx, { node, query }) => partyDays(ctx, node, query.month)),
  handle(life.putOath, (ctx, { node, params, body }) => putOath(ctx, node, params.gatheringId, body.note)),
]

/** Routes for the caller's own data, available in any post. */
function own({ secrets }: Services, keeper: Keeper, tokens: Tokens): RouteHandler[] {
  return [
    handle(life.getMyLife, (ctx) => myLife(ctx, secrets)),
    handle(contract.putMyAssessment, async (ctx, { params, body }) => {
      const { branch, memberId } = self(ctx)
      await assess(ctx, secrets, branch, params.year, memberId, body)
      return { done: true as const }
    }),
    handleInSteps(
      ballots.putMyToken,
      async ({ params, body }, within) => {
        const blinded = Buffer.from(body.blinded, 'base64url')
        const taking = (record: boolean) => (ctx: Context) => {
          const { branch, memberId } = self(ctx)
          return takeToken(ctx, keeper, branch, params.year, memberId, blinded, record)
        }
        const { seed, review } = await within(taking(false))
        const given = await tokens.evaluate(seed, review, blinded)
        // Record the voter only after the token is made, so that an invalid request does not use up their vote.
        await within(taking(true))
        return given
      },
      arithmetic,
    ),
    handle(contract.getMyLetter, async (ctx, { params }) => {
      const me = self(ctx)
      const written = (await myLetters(ctx, me)).find(({ year }) => year === params.year)
      const there = written && (await findNode(ctx, written.organisationId))
      return myLetter(ctx, secrets, there ?? me.branch, params.year, me.memberId)
    }),
    handle(talks.putMyTalk, (ctx, { params, body }) => {
      const { branch, memberId } = self(ctx)
      return putTalk(ctx, branch, params.talkId, { ...body, memberId })
    }),
  ]
}

/** Concurrency limits for token requests. The worker thread handles one at a time. */
const arithmetic = { atOnce: 4, mostWaiting: 2000 }

/** Anonymous routes for the ballot box. They write no event or audit row, and a ballot that identifies its sender is rejected. */
function nameless({ hierarchy }: Services, keeper: Keeper, tokens: Tokens): RouteHandler[] {
  const reviewOf = async (ctx: Context, { organisationId, year }: { organisationId: string; year: string }) => {
    const branch = await hierarchy.find(ctx, organisationId)
    return { county: branch?.county ?? '', organisationId: branch?.id ?? organisationId, year }
  }
  return [
    handleInSteps(ballots.getBox, async ({ params }, within) => {
      const box = await within(async (ctx) => reachBox(ctx, keeper, await reviewOf(ctx, params)))
      const { id, opens } = box.content
      return { boxId: id, publicKey: await tokens.publicKey(seedOf(box)), sealTo: { x: opens.x ?? '', y: opens.y ?? '' } }
    }),
    handleInSteps(
      ballots.putBallot,
      async ({ params, body, caller, device }, within) => {
        if (caller.account !== null || device.isKnown) throw named()
        const { review, box } = await within(async (ctx) => {
          const found = await reviewOf(ctx, params)
          return { review: found, box: await reachBox(ctx, keeper, found) }
        })
        await tokens.check(seedOf(box), review, body.token)
        const rows = await openBallot(box, body.sealed)
        return within((ctx) => cast(ctx, keeper, review, body.token.input, rows))
      },
      arithmetic,
    ),
  ]
}

const named = () =>
  validationError(
    'BALLOT_INVALID',
    'body.token',
    '选票不能带着登录身份投，请不带 Cookie 发送。',
    'A ballot comes from nobody: send it without a cookie.',
  )
