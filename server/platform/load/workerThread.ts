/** Runs CPU-heavy work in a worker thread, so that it does not block the event loop. */
import { Worker } from 'node:worker_threads'
import { assertNoTransaction } from '../db/transact.ts'

/** Far longer than any normal task: a thread that exceeds it is stuck on its input. */
const timeoutMilliseconds = 60_000

export class WorkerThread<Input, Output> {
  readonly #program: URL
  readonly #what: string
  readonly #patience: number
  /** Results arrive in the order of the tasks. */
  readonly #waiting: { question: Input; done: (result: Output) => void; fail: (error: Error) => void }[] = []
  #worker: Worker | undefined
  #timer: NodeJS.Timeout | undefined

  /** @param program replies once to each message @param description names the work in error messages */
  constructor(program: URL, description: string, timeout = timeoutMilliseconds) {
    this.#program = program
    this.#what = description
    this.#patience = timeout
  }

  /** Runs a task. Starts the thread on first use, and again after a failure. */
  ask(question: Input): Promise<Output> {
    assertNoTransaction(this.#what)
    this.#worker ??= this.#start()
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
    this.#worker.postMessage(question)
    return new Promise<Output>((done, fail) => {
      this.#waiting.push({ question, done, fail })
      if (this.#waiting.length === 1) this.#wait()
    })
  }

  /** Restarts the timeout for the current task. */
  #wait(): void {
    clearTimeout(this.#timer)
    if (this.#waiting.length > 0)
      this.#timer = setTimeout(() => this.#end(new Error(`no answer for ${this.#what}`)), this.#patience).unref()
  }

  /** Fails the current task and resends the others to a new thread. */
  #end(error: Error): void {
    void this.#worker?.terminate()
    this.#worker = undefined
    this.#waiting.shift()?.fail(error)
    if (this.#waiting.length > 0) {
      const worker = (this.#worker = this.#start())
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
      for (const { question } of this.#waiting) worker.postMessage(question)
    }
    this.#wait()
  }

  #start(): Worker {
    const worker = new Worker(this.#program)
    worker.on('message', (result: Output) => {
      if (worker !== this.#worker) return
      this.#waiting.shift()?.done(result)
      this.#wait()
    })
    worker.on('error', (error: Error) => {
      if (worker === this.#worker) this.#end(error)
    })
    // The thread must not keep the process alive.
    worker.unref()
    return worker
  }
}
