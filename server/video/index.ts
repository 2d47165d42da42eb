/** The entry point of the video engine. See README.md. */
export type { Grant, OpenRoom, VideoEngine, VideoEvent } from './engine.ts'
export { bytesOf as entryOfTape } from './media/recording.ts'
export { type Intercom, Video, type VideoSettings } from './video.ts'
