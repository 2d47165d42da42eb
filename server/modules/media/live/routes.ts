import * as api from '#contract/media/live'
import { hasFfmpeg } from '#modules/media/library'
import { domainError, handle, handleInSteps, type RouteHandler, type Services, sql, validationError } from '#platform'
import { broadcastsWithOrganisation, isViewer } from './audience.ts'
import { cutOff, end, lockBroadcast, renewKey, saveBroadcast, setReplayShown } from './broadcasts.ts'
import type { Quality } from './encoder.ts'
import { ingestOf } from './ingest.ts'
import { deviceQuery, getView, listViews } from './read.ts'
import { rtmpSourceId } from './rtmp.ts'
import { getPlaylist, readSegment } from './segments.ts'

/** The first bytes of a WebM stream. */
const webmSignature = Buffer.from([0x1a, 0x45, 0xdf, 0xa3])

const viewerRoutes = (services: Services): RouteHandler[] => [
  handle(api.listBroadcasts, async (ctx, { query, device }) => ({ ...(await listViews(ctx, query, device.id)), hasFfmpeg: hasFfmpeg() })),
  handle(api.getBroadcast, (ctx, { params, device }) => getView(ctx, params.broadcastId, device.id)),
  handle(api.getStandbyPicture, async (ctx, { params: { broadcastId, fileId }, answer }) => {
    await ctx.get(sql`
      select from ${broadcastsWithOrganisation} where b.id = ${broadcastId} and b.standby_file_id = ${fileId} and ${isViewer(ctx)}`)
    answer.kept(await services.files.openHeld(ctx, fileId))
  }),
  handle(api.getLivePlaylist, async (ctx, { params, device, answer }) => {
    const playlist = await getPlaylist(ctx, params.broadcastId, params.name.split('.')[0] as Quality | 'master', deviceQuery(device.id))
    answer.bytes(Buffer.from(playlist), 'application/vnd.apple.mpegurl')
  }),
  handleInSteps(api.getLiveSegment, async ({ params, answer }, within) =>
    answer.bytes(await readSegment(within, services, params.broadcastId, params.name), 'video/mp2t'),
  ),
]

function organiserRoutes(services: Services): RouteHandler[] {
  const ingest = ingestOf(services)
  return [
    handle(api.putBroadcast, async (ctx, { node, params, body, device }) => {
      await saveBroadcast(ctx, node, params.broadcastId, body)
      return getView(ctx, params.broadcastId, device.id)
    }),
    handleInSteps(api.renewStreamKey, async ({ node, params: { broadcastId }, origin }, within) => {
      if (ingest.rtmpPort === undefined)
        throw domainError(
          'NOT_AVAILABLE',
          '服务器未开启 RTMP 推流。请使用浏览器直播，或联系系统管理员设置 RTMP_PORT。',
          'RTMP is off on this server. Broadcast from the browser, or ask the system administrator to set RTMP_PORT.',
        )
      const { streamKey, oldHash } = await within((ctx) => renewKey(ctx, node, broadcastId))
      if (ingest.find(broadcastId)?.id === rtmpSourceId(oldHash)) await ingest.close(broadcastId)
      return { serverUrl: `rtmp://${new URL(origin).hostname}:${ingest.rtmpPort}/live`, streamKey }
    }),
    handleInSteps(api.putLiveChunk, async ({ node, params: { broadcastId, sourceId }, query: { sequence }, body }, within) => {
      const bytes = (body as Buffer | undefined) ?? Buffer.alloc(0)
      // The organisation is part of the id, so that only its publishers can continue the source.
      const id = `${node.id} ${sourceId}`
      if (sequence === 0 && !bytes.subarray(0, 4).equals(webmSignature))
        throw validationError(
          'INVALID',
          'body',
          '信号须为 WebM 格式，请使用 Chrome 或 Edge 浏览器。',
          'The signal must be WebM. Use Chrome or Edge.',
        )
      const source =
        sequence === 0
          ? await ingest.open(within, sql`id = ${broadcastId} and organisation_id = ${node.id}`, id, 'matroska')
          : ingest.find(broadcastId)
      if (source?.id !== id || sequence > source.writes)
        throw domainError('SOURCE_CLOSED', '信号连接已断开，请重新开始发送。', 'The signal was disconnected. Start sending again.')
      if (sequence === source.writes) await source.write(bytes)
      return { done: true as const }
    }),
    handleInSteps(api.endBroadcast, async ({ node, params, device }, within) => {
      const { id } = await within((ctx) => lockBroadcast(ctx, node, params.broadcastId))
      await ingest.close(id)
      return within(async (ctx) => {
        await end(ctx, node, id)
        return getView(ctx, id, device.id)
      })
    }),
    handle(api.cutOffBroadcast, async (ctx, { node, params: { broadcastId }, body, device }) => {
      await cutOff(ctx, node, broadcastId, body.reason)
      ctx.after(() => ingest.find(broadcastId)?.encoder.kill())
      return getView(ctx, broadcastId, device.id)
    }),
    handle(api.putReplay, async (ctx, { node, params, body, device }) => {
      await setReplayShown(ctx, node, params.broadcastId, body.isShown)
      return getView(ctx, params.broadcastId, device.id)
    }),
  ]
}

export const routes = (services: Services): RouteHandler[] => [...viewerRoutes(services), ...organiserRoutes(services)]
