import { getBoard, listBoardAlarms } from '#contract/command/boards'
import * as contract from '#contract/command/walls'
import { displayIdOf, isDisplaySecret, PairingCodes } from '#modules/media/terminals'
import { done, handle, handleInSteps, handleStream, type RouteHandler, type Services } from '#platform'
import { listAlarms } from './alarms.ts'
import { AnswerCache } from './answerCache.ts'
import { readBoard } from './board.ts'
import { getViewerTrail } from './place.ts'
import { sendEvent } from './stream/topics.ts'
import { WallStreams } from './stream/wallStreams.ts'
import { issueCode, listWalls, pair, steer, unpair } from './walls.ts'

export function routes(services: Services): RouteHandler[] {
  const answers = new AnswerCache(services)
  const streams = new WallStreams(services, answers)
  const codes = new PairingCodes('boards.pairing', services.secrets)
  return [
    handleInSteps(
      getBoard,
      ({ node, caller, query }, within) => readBoard(within, answers, { ...query, viewer: node, role: caller.post?.role }),
      { atOnce: 4, mostWaiting: 200 },
    ),
    handle(listBoardAlarms, async (ctx, { node, query }) => listAlarms(ctx, (await getViewerTrail(ctx, node, query.area)).at(-1)?.code)),

    handle(contract.requestWallCode, async (ctx, { network }) => ({ code: await issueCode(ctx, codes, network) })),
    handleStream(contract.followWall, ({ caller: { secret }, query }, channel) => {
      if (isDisplaySecret(secret)) return streams.follow(displayIdOf(secret), channel, query.period === 'DEFAULT')
      sendEvent(channel, { type: 'unpaired' })
      channel.close()
    }),
    handle(contract.listWalls, async (ctx) => ({ items: await listWalls(ctx) })),
    handle(contract.pairWall, (ctx, { body }) => pair(ctx, codes, body)),
    handle(contract.steerWall, (ctx, { params, body }) => steer(ctx, params.wallId, body)),
    handle(contract.unpairWall, (ctx, { params }) => done(unpair(ctx, params.wallId))),
  ]
}
