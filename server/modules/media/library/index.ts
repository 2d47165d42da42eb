/** Media library 媒体库: uploads, transcoding and playback of video and audio, and the released films. */
import { caseStepsHook, choicesHook } from '#modules/core/cases'
import { lazySeed, type Module } from '#platform'
import { holderAccessHook } from './access.ts'
import { assetChoices, filmHooks, indexFilmsJob, mayReadFilms } from './films.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { libraryTasks } from './tasks.ts'
import { stopTranscodingOnClose, transcodeJob } from './transcoding/job.ts'
import { sweepUploadsJob } from './uploads.ts'

export { getPlayableAsset, holdAssets, holderAccessHook, releaseAssets } from './access.ts'
export { listReleasedFilms, type ReleasedFilm } from './films.ts'
export { describeDownloads, openDownload, readCaptions } from './playback.ts'
export { seedAsset } from './seedAsset.ts'
export { hasFfmpeg, hasFilter, runProgram } from './transcoding/ffmpeg.ts'
export { ladderArguments, transcode } from './transcoding/ladder.ts'
export { probe } from './transcoding/probe.ts'
export { importAsset } from './uploads.ts'

export const library: Module = {
  name: 'library',
  tables,
  handlers: routes,
  hooks: [
    caseStepsHook.implement('film', filmHooks),
    choicesHook.implement('library.assets', assetChoices),
    holderAccessHook.implement('library', mayReadFilms),
  ],
  tasks: libraryTasks,
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  whileOpen: stopTranscodingOnClose,
  jobs: (services) => [transcodeJob(services), sweepUploadsJob(services), indexFilmsJob(services)],
}
