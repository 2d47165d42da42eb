/** Reports how long each phase of a run took, and how much of it the cores were idle. */
import { cpus } from 'node:os'
import { formatDuration } from './timings.ts'

interface Mark {
  name: string
  /** Milliseconds since this process started. */
  at: number
  /** Milliseconds that the average core has been idle since the machine started. */
  idle: number
}

const markNow = (name: string): Mark => ({
  name,
  at: performance.now(),
  idle: cpus().reduce((sum, { times }, _n, all) => sum + times.idle / all.length, 0),
})

export class Phases {
  readonly #marks: Mark[] = []

  /** Ends the current phase and begins this one, unless it has begun before. */
  begin(name: string): void {
    if (!this.#marks.some((mark) => mark.name === name)) this.#marks.push(markNow(name))
  }

  /** @param installSeconds the time that CI took before this process, or 0 */
  format(installSeconds: number): string {
    const end = markNow('')
    const row = (milliseconds: number, idle: string, name: string): string =>
      `${formatDuration(milliseconds).padStart(8)}${idle.padStart(8)}  ${name}`
    return [
      '各阶段用时 Time by phase:\n    time    idle',
      ...(installSeconds > 0 ? [row(installSeconds * 1000, '', 'installs')] : []),
      ...this.#marks.map(({ name, at, idle }, n) => {
        const next = this.#marks[n + 1] ?? end
        return row(next.at - at, `${Math.round((100 * (next.idle - idle)) / (next.at - at))} %`, name)
      }),
      row(installSeconds * 1000 + end.at, '', 'total'),
    ].join('\n')
  }
}
