/** Follows a wall's stream over a real connection, for tests and benchmarks. */
import type { Board, BoardAlarms } from '#contract/command/boards'
import { followWall, WallEvent } from '#contract/command/walls'
import { placeOf } from '#contract/operation'

/** Holds the latest event of each type. */
export interface WallStream {
  board?: Board
  alarms?: BoardAlarms
  status?: { name: string; focusId: string | null }
  /** All that was received; empty if there is a listener. */
  text: string
  ended: Promise<void>
  close(): void
}

/** @param listener called after each event. With it, events are neither checked against their schema nor kept as text */
export function followWallStream(url: string, secret: string, listener?: (stream: WallStream) => void): WallStream {
  const controller = new AbortController()
  const stream: WallStream = { text: '', ended: Promise.resolve(), close: () => controller.abort() }
  async function read(): Promise<void> {
    const response = await fetch(url + placeOf(followWall), { headers: { 'x-secret': secret }, signal: controller.signal })
    let rest = ''
    for await (const part of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
      if (listener === undefined) stream.text += part
      const lines = (rest + part).split('\n')
      rest = lines.pop() ?? ''
      for (const line of lines.filter((each) => each.startsWith('data: '))) {
        const data: unknown = JSON.parse(line.slice('data: '.length))
        const { type, ...content } = listener === undefined ? WallEvent.parse(data) : (data as WallEvent)
        Object.assign(stream, type === 'status' ? { status: content } : content)
        listener?.(stream)
      }
    }
  }
  stream.ended = read().catch((error: unknown) => {
    if (!controller.signal.aborted) throw error
  })
  return stream
}
