/**
 * Worker thread that copies the tracks of audio and video files and drops location, time, author and device metadata. Nothing is
 * re-encoded; twenty megabytes take about a second.
 */
import { parentPort } from 'node:worker_threads'
import {
  ADTS,
  BufferSource,
  BufferTarget,
  Conversion,
  Input,
  Logging,
  LogLevel,
  MATROSKA,
  MP3,
  Mp3OutputFormat,
  MP4,
  Mp4OutputFormat,
  OGG,
  OggOutputFormat,
  Output,
  QTFF,
  UnsupportedInputFormatError,
  WAVE,
  WavOutputFormat,
  WEBM,
  WebMOutputFormat,
} from 'mediabunny'

/** `FORMAT`: an unsupported container, or a codec that browsers do not play. `BROKEN`: truncated or damaged. */
export type StripResult = { mediaType: string; content: Uint8Array } | 'FORMAT' | 'BROKEN'

// File errors are reported to the uploader instead of the log.
Logging.level = LogLevel.Silent

const formats = [MP4, QTFF, WEBM, MATROSKA, MP3, WAVE, OGG, ADTS]

/** Chooses the output format; recordings of iPhones (MOV), Android recorders (AAC) and old telephones (3GP) become MP4. */
async function chooseOutputFormat(input: Input) {
  const format = await input.getFormat()
  if (format === MP3) return { type: 'mpeg', output: new Mp3OutputFormat() }
  if (format === WAVE) return { type: 'wav', output: new WavOutputFormat() }
  if (format === OGG) return { type: 'ogg', output: new OggOutputFormat() }
  if (format === WEBM || format === MATROSKA) return { type: 'webm', output: new WebMOutputFormat() }
  return { type: 'mp4', output: new Mp4OutputFormat({ fastStart: 'in-memory' }) }
}

async function stripMetadata(upload: Uint8Array): Promise<StripResult> {
  const input = new Input({ source: new BufferSource(upload), formats })
  try {
    const { type, output: format } = await chooseOutputFormat(input)
    const target = new BufferTarget()
    // Limit the output: a small file can reference the same samples a thousand times.
    const maxBytes = 2 * upload.length + 1_000_000
    target.onwrite = (_start, end) => {
      if (end > maxBytes) throw new Error('the output is much larger than the upload')
    }
    const output = new Output({ format, target })
    const conversion = await Conversion.init({ input, output, tags: {}, copy: { mode: 'forced', shiftTolerance: Infinity } })
    // An iPhone adds spatial sound in a codec of its own, beside the stereo track.
    const isLost = conversion.discardedTracks.some(({ track }) => conversion.utilizedTracks.every((kept) => kept.type !== track.type))
    if (!conversion.isValid || isLost) return 'FORMAT'
    // Track names would otherwise be copied.
    for (const { metadata } of output.tracks) delete metadata.name
    await conversion.execute()
    const hasVideo = conversion.utilizedTracks.some((track) => track.isVideoTrack())
    return { mediaType: `${hasVideo ? 'video' : 'audio'}/${type}`, content: new Uint8Array(target.buffer ?? []) }
  } catch (error) {
    return error instanceof UnsupportedInputFormatError ? 'FORMAT' : 'BROKEN'
  } finally {
    input.dispose()
  }
}

let queue = Promise.resolve()
parentPort?.on('message', (upload: Uint8Array) => {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
  queue = queue.then(async () => parentPort?.postMessage(await stripMetadata(upload)))
})
