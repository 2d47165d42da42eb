/** The load generator. It runs in its own process, so it never shares an event loop with the measured code. */
import { sendRequest, openSocket } from './socket.ts'
import type { LoadOptions, LoadResult, TemplateRows } from './load.ts'

let rows: TemplateRows = []

process.on('message', (message: { rows: TemplateRows } | { load: LoadOptions }) => {
  if ('rows' in message) {
    rows = message.rows
    process.send?.({ ready: true })
  } else void run(message.load).then((measured) => process.send?.({ measured }))
})
process.on('disconnect', () => process.exit(0))

/** Statistics of one run. */
class RunStats {
  readonly began = performance.now()
  readonly milliseconds: number[] = []
  readonly perSecond: number[] = []
  readonly statuses: Record<string, number> = {}
  readonly strange: string[] = []
  repeated = 0

  answered(status: string, took: number, body: string): void {
    this.milliseconds.push(took)
    this.statuses[status] = (this.statuses[status] ?? 0) + 1
    const second = Math.floor((performance.now() - this.began) / 1000)
    this.perSecond[second] = (this.perSecond[second] ?? 0) + 1
    if (!status.startsWith('2') && this.strange.length < 3) this.strange.push(`${status} ${body.slice(-300)}`)
    if (body.includes('"repeated":true')) this.repeated += 1
  }
}

async function run(load: LoadOptions): Promise<LoadResult> {
  const parts = load.template.split(/\{(\w)\}/)
  const counts = new RunStats()
  const end = counts.began + load.seconds * 1000
  let next = load.from
  /** At a fixed rate, returns the earliest start time of the next request. */
  const due = () => {
    if (load.perSecond === undefined) return 0
    const n = next - load.from
    return counts.began + (load.moments === undefined ? (n * 1000) / load.perSecond : (load.moments[n] ?? Infinity))
  }
  const fill = (position: number): string => {
    const row = rows[position % rows.length] ?? []
    const round = (load.round + Math.floor(position / rows.length)).toString(16).padStart(3, '0')
    return parts.map((part, i) => (i % 2 === 0 ? part : part === 'r' ? round : (row[Number(part)] ?? ''))).join('')
  }
  await Promise.all(
    Array.from({ length: load.connections }, async () => {
      let socket = await openSocket(load.port, load.host)
      for (let at = performance.now(); at < end; at = performance.now()) {
        const start = due()
        if (start >= end) break
        // Claim the position before waiting, or all idle connections would wait for the same start time.
        const text = fill(next++)
        if (start > at) await new Promise((resolve) => setTimeout(resolve, start - at))
        const sent = performance.now()
        // A proxy closes the connection after it has refused a request.
        if (socket.destroyed) socket = await openSocket(load.port, load.host)
        const { status, body } = await sendRequest(socket, text).catch(() => ({ status: 'closed', body: '' }))
        if (status === 'closed' || (status === '503' && load.host !== undefined)) socket.destroy()
        // At a fixed rate, latency includes the wait for a free connection, because a real caller would wait too.
        counts.answered(status, performance.now() - (load.perSecond === undefined ? sent : Math.max(start, counts.began)), body)
      }
      socket.destroy()
    }),
  )
  const sorted = counts.milliseconds.sort((a, b) => a - b)
  const percentile = (part: number) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))] ?? 0
  const seconds = (performance.now() - counts.began) / 1000
  const ok = Object.entries(counts.statuses).reduce((sum, [status, n]) => sum + (status.startsWith('2') ? n : 0), 0)
  // Leave out the last, incomplete second.
  const eachSecond = Array.from({ length: Math.floor(load.seconds) }, (_none, n) => counts.perSecond[n] ?? 0)
  return {
    next,
    ok,
    repeated: counts.repeated,
    began: performance.timeOrigin + counts.began,
    seconds,
    perSecond: ok / seconds,
    slowestSecond: Math.min(...eachSecond),
    eachSecond,
    p50: percentile(0.5),
    p95: percentile(0.95),
    p99: percentile(0.99),
    worst: sorted.at(-1) ?? 0,
    statuses: counts.statuses,
    strange: counts.strange,
  }
}
