/** Sends a camera or screen to the server as WebM chunks, in order, and recovers from network and server outages. */
import { putLiveChunk } from '#contract/media/live'
import { call, type Problem } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'

export type SignalStatus = 'connecting' | 'sending' | 'reconnecting'

interface SendOptions {
  params: { organisationId: string; broadcastId: string }
  onStatus: (status: SignalStatus) => void
  /** Stops recording. What is already recorded is still sent. */
  stop: AbortSignal
}

/** H.264 is often encoded in hardware. */
const mediaTypes = ['video/webm;codecs=h264,opus', 'video/webm;codecs=vp8,opus']
const chunkMilliseconds = 500
const retryMilliseconds = 1000
const requestTimeoutMilliseconds = 20_000
/** One minute. A longer backlog is dropped, and the stream restarts. */
const maxBacklogChunks = 120
const maxChunksPerRequest = 10

const sleep = (milliseconds: number) => new Promise((resolve) => void setTimeout(resolve, milliseconds))

/** The format that this browser can send, if any. */
export const findMediaType = (): string | undefined =>
  'mediaDevices' in navigator && 'MediaRecorder' in window ? mediaTypes.find((type) => MediaRecorder.isTypeSupported(type)) : undefined

/** Sends until `stop` fires. @throws Problem when the server refuses the signal */
export async function sendSignal(stream: MediaStream, options: SendOptions): Promise<void> {
  const sourceId = newId()
  while (!options.stop.aborted) await sendStream(stream, sourceId, options)
}

/** Records and sends one WebM stream. Returns when it is complete, or when it cannot be continued. */
async function sendStream(stream: MediaStream, sourceId: string, { params, onStatus, stop }: SendOptions): Promise<void> {
  const recorder = new MediaRecorder(stream, { mimeType: findMediaType() ?? '', videoBitsPerSecond: 1_200_000, audioBitsPerSecond: 64_000 })
  const backlog: Blob[] = []
  let isRecording = true
  let wake = () => {}
  recorder.addEventListener('dataavailable', ({ data }) => {
    backlog.push(data)
    wake()
  })
  recorder.addEventListener('stop', () => {
    isRecording = false
    wake()
  })
  const stopRecorder = () => void (recorder.state !== 'inactive' && recorder.stop())
  stop.addEventListener('abort', stopRecorder)
  recorder.start(chunkMilliseconds)

  /** @returns false if the stream cannot be continued */
  async function deliver(body: Blob, sequence: number): Promise<boolean> {
    while (backlog.length < maxBacklogChunks) {
      const timeout = new AbortController()
      const timer = setTimeout(() => timeout.abort(), requestTimeoutMilliseconds)
      try {
        await call(putLiveChunk, { params: { ...params, sourceId }, query: { sequence }, body }, timeout.signal)
        onStatus('sending')
        return true
      } catch (error) {
        const { code, status } = error as Problem
        if (!timeout.signal.aborted && status < 500 && code !== 'OFFLINE' && code !== 'SOURCE_CLOSED') throw error
        onStatus('reconnecting')
        await sleep(retryMilliseconds)
        if (code === 'SOURCE_CLOSED' || stop.aborted) return false
      } finally {
        clearTimeout(timer)
      }
    }
    return false
  }

  try {
    for (let sequence = 0; isRecording || backlog.length > 0;) {
      // The first chunk can be shorter than the signature by which the server recognises WebM.
      if (new Blob(backlog).size < 4 && isRecording) await new Promise<void>((resolve) => (wake = resolve))
      else if (!(await deliver(new Blob(backlog.splice(0, maxChunksPerRequest)), sequence++))) return
    }
  } finally {
    stop.removeEventListener('abort', stopRecorder)
    stopRecorder()
  }
}
