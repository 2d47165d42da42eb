import * as contract from '#contract/media/library'
import * as playback from '#contract/media/playback'
import type { Operation } from '#contract/operation'
import { type Call, type Context, done, handle, handleInSteps, type RouteHandler, type Services, type StreamBody } from '#platform'
import { cancelTranscoding, deleteAsset, getAsset, listAssets, retryTranscoding, trimAsset, updateAsset } from './assets.ts'
import { deleteComment, listComments, putComment } from './comments.ts'
import { getFilm, listFilms } from './films.ts'
import { getPlayback, sendMediaFile } from './playback.ts'
import { deleteTrack, putAudioTrack, putCaptions } from './tracks.ts'
import { appendUpload, getUploadProgress, putAsset } from './uploads.ts'

const tusVersion = { 'tus-resumable': '1.0.0' }

export function routes(services: Services): RouteHandler[] {
  /** Handles an operation that changes an asset and responds with it. */
  const change = <O extends Operation>(operation: O, work: (ctx: Context, call: Call<O>, assetId: string) => Promise<void>) =>
    handle<Operation>(operation, async (ctx, call) => {
      const { assetId = '' } = call.params
      await work(ctx, call, assetId)
      return getAsset(ctx, call.node, assetId, call)
    })
  return [
    handle(contract.listAssets, (ctx, call) => listAssets(ctx, call.node, call.query, call)),
    handle(contract.getAsset, (ctx, call) => getAsset(ctx, call.node, call.params.assetId, call)),
    change(contract.putAsset, (ctx, { node, body }, id) => putAsset(ctx, services, node, id, body)),
    change(contract.updateAsset, (ctx, { node, body }, id) => updateAsset(ctx, node, id, body)),
    change(contract.cancelTranscoding, (ctx, { node }, id) => cancelTranscoding(ctx, node, id)),
    change(contract.retryTranscoding, (ctx, { node }, id) => retryTranscoding(ctx, node, id)),
    change(contract.trimAsset, (ctx, { node, body }, id) => trimAsset(ctx, node, id, body)),
    change(contract.putCaptions, (ctx, { node, params, body }) =>
      putCaptions(ctx, node, params, (body as Buffer | undefined) ?? Buffer.alloc(0)),
    ),
    change(contract.deleteCaptions, (ctx, { node, params }) => deleteTrack(ctx, node, 'library.caption', params)),
    change(contract.putAudioTrack, (ctx, { node, params, body }) => putAudioTrack(ctx, node, params, body.audioAssetId)),
    change(contract.deleteAudioTrack, (ctx, { node, params }) => deleteTrack(ctx, node, 'library.audio_track', params)),
    handle(contract.deleteAsset, (ctx, { node, params }) => done(deleteAsset(ctx, node, params.assetId))),
    handle(contract.getUploadOffset, async (ctx, { node, params, answer }) => {
      const { offset, length } = await getUploadProgress(ctx, node, params.assetId)
      answer.headers({ ...tusVersion, 'upload-offset': offset, 'upload-length': length })
      answer.noContent()
    }),
    handleInSteps(contract.appendUpload, async ({ node, params, body, answer }, within) => {
      const offset = await appendUpload(within, services, node, params.assetId, body as unknown as StreamBody)
      answer.headers({ ...tusVersion, 'upload-offset': offset })
      answer.noContent()
    }),
    handle(contract.listAssetComments, async (ctx, { node, params }) => ({ items: await listComments(ctx, node, params.assetId) })),
    handle(contract.putAssetComment, (ctx, { node, params, body }) => putComment(ctx, node, params, body)),
    handle(contract.deleteAssetComment, (ctx, { node, params }) => done(deleteComment(ctx, node, params))),
    handle(playback.getPlayback, (ctx, call) => getPlayback(ctx, call.params.assetId, call)),
    handle(playback.getMediaFile, (ctx, call) => sendMediaFile(ctx, services, call)),
    handle(playback.listFilms, (ctx, call) => listFilms(ctx, call.query, call)),
    handle(playback.getFilm, (ctx, call) => getFilm(ctx, call.params.caseId, call)),
  ]
}
