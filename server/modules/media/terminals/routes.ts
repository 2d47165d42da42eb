import * as contract from '#contract/media/terminals'
import { openDownload, readCaptions, type ReleasedFilm } from '#modules/media/library'
import { getPlaylist, type Quality, readSegment } from '#modules/media/live'
import { type Context, DomainError, done, handle, handleInSteps, type RouteHandler, type Services } from '#platform'
import { getAudienceOfTicket, listBroadcasts } from './broadcasts.ts'
import { findFilms, listNewestFilms, rememberFilm, toTerminalFilm } from './films.ts'
import { asTerminal, issueCode, pair } from './pairing.ts'
import { removeSlot, resolveSchedule, saveSlot } from './schedule.ts'
import { listTotals } from './statistics.ts'
import { recordStatus } from './status.ts'
import { countByState, list, rename, repair, unpair } from './terminals.ts'

/** @throws DomainError NOT_PAIRED; NOT_FOUND unless the calling terminal may play the film today */
const withFilm = <T>(ctx: Context, filmId: string, work: (ctx: Context, film: ReleasedFilm) => Promise<T>): Promise<T> =>
  asTerminal(ctx, async (own, { node }) => {
    const [film] = await findFilms(own, node, [filmId])
    if (film === undefined) throw new DomainError('NOT_FOUND')
    await rememberFilm(own, film)
    return work(own, film)
  })

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.requestPairingCode, async (ctx, { network }) => ({ code: await issueCode(ctx, services.secrets, network) })),
  // After a power cut many terminals report at once. They must not take all connections.
  handle(contract.reportStatus, (ctx, { body }) => asTerminal(ctx, (own, terminal) => recordStatus(own, terminal, body)), {
    atOnce: 4,
    mostWaiting: 500,
  }),
  handle(contract.downloadFilm, (ctx, { params, answer }) =>
    withFilm(ctx, params.filmId, async (own, { assetId }) => answer.kept(await openDownload(own, services, assetId))),
  ),
  handle(contract.listFilmCaptions, (ctx, { params }) =>
    withFilm(ctx, params.filmId, async (own, { assetId }) => ({ items: await readCaptions(own, assetId) })),
  ),
  handle(contract.listTerminalBroadcasts, (ctx) => asTerminal(ctx, (own, terminal) => listBroadcasts(own, services.secrets, terminal))),
  handle(contract.getTerminalPlaylist, async (ctx, { params: { broadcastId, name }, query: { ticket }, answer }) => {
    const audience = await getAudienceOfTicket(ctx, services.secrets, broadcastId, ticket)
    const playlist = await getPlaylist(ctx, broadcastId, name.split('.')[0] as Quality | 'master', `?ticket=${ticket}`, audience)
    answer.bytes(Buffer.from(playlist), 'application/vnd.apple.mpegurl')
  }),
  handleInSteps(contract.getTerminalSegment, async ({ params: { broadcastId, name }, query: { ticket }, answer }, within) => {
    const audience = await within((ctx) => getAudienceOfTicket(ctx, services.secrets, broadcastId, ticket))
    answer.bytes(await readSegment(within, services, broadcastId, name, audience), 'video/mp2t')
  }),

  handle(contract.listTerminals, (ctx, { node, query }) => list(ctx, node, query)),
  handle(contract.countTerminals, (ctx, { node }) => countByState(ctx, node)),
  handle(contract.pairTerminal, (ctx, { node, body }) => pair(ctx, services.secrets, node, body)),
  handle(contract.renameTerminal, (ctx, { node, params, body }) => rename(ctx, node, params.terminalId, body)),
  handle(contract.recordRepair, (ctx, { node, params, body }) => repair(ctx, node, params.terminalId, body.note)),
  handle(contract.unpairTerminal, (ctx, { node, params }) => done(unpair(ctx, node, params.terminalId))),

  handle(contract.listSlots, async (ctx, { node }) => ({ items: (await resolveSchedule(ctx, node)).slots })),
  handle(contract.listSchedulableFilms, async (ctx, { node, query }) => ({
    items: (await listNewestFilms(ctx, node, query.q)).map(toTerminalFilm),
  })),
  handle(contract.putSlot, (ctx, { node, params, body }) => done(saveSlot(ctx, node, params.slotId, body))),
  handle(contract.deleteSlot, (ctx, { node, params }) => done(removeSlot(ctx, node, params.slotId))),
  handle(contract.listPlayTotals, (ctx, { node, query }) => listTotals(ctx, node, query), { atOnce: 2, mostWaiting: 50 }),
]
