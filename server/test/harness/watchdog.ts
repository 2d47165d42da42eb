/** Ends a hung test process. A story may take longer than the limit, as long as it keeps reaching assertions or pages. */
import { Worker } from 'node:worker_threads'

/** A separate thread, so that it also catches an endless synchronous loop. */
const threadSource = `
  let timer
  require('node:worker_threads').parentPort.on('message', ({ progress, milliseconds }) => {
    clearTimeout(timer)
    if (progress === undefined) return
    timer = setTimeout(() => {
      require('node:fs').writeSync(2, '\\nHung for ' + milliseconds / 1000 + ' s: ' + progress + '\\n')
      process.kill(process.pid, 'SIGKILL')
    }, milliseconds)
  })`

let thread: Worker | undefined
let poll: NodeJS.Timeout | undefined
let last: string | undefined

/** Restarts the time limit, for progress that the description does not show. */
export function reportProgress(): void {
  last = ''
}

/**
 * Kills this process, and prints where it was, if its progress stays the same for this long. Replaces an earlier watch.
 * @returns a stop function
 */
export function startWatchdog(describeProgress: () => string, milliseconds = 175_000): () => void {
  thread ??= new Worker(threadSource, { eval: true, execArgv: [] })
  thread.unref()
  const report = (progress?: string): void => {
    if (progress !== last) thread?.postMessage({ progress, milliseconds }, [])
    last = progress
  }
  clearInterval(poll)
  report(describeProgress())
  poll = setInterval(() => report(describeProgress()), milliseconds / 200).unref()
  return () => {
    clearInterval(poll)
    report()
  }
}
