/** Runs CPU-heavy work in a worker thread, so that it does not block the event loop. */
import { Worker } from 'node:worker_threads'
import { assertNoTransaction } from '../db/transact.ts'

/** Far longer than any normal task: a thread that exceeds it is stuck on its input. */
const patienceMilliseconds = 60_000

export class WorkerThread<Question, Answer> {
  readonly #program: URL
  readonly #what: string
  readonly #patience: number
  /** Results arrive in the order of the tasks. */
  readonly #waiting: { question: Question; done: (answer: Answer) => void; fail: (error: Error) => void }[] = []
  #worker: Worker | undefined
  #timer: NodeJS.Timeout | undefined

  /** @param program replies once to each message @param what names the work in error messages */
  constructor(program: URL, what: string, patience = patienceMilliseconds) {
    this.#program = program
    this.#what = what
    this.#patience = patience
  }

  /** Runs a task. Starts the thread on first use, and again after a failure. */
  ask(question: Question): Promise<Answer> {
    assertNoTransaction(this.#what)
    this.#worker ??= this.#start()
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
    this.#worker.postMessage(question)
    return new Promise<Answer>((done, fail) => {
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
    worker.on('message', (answer: Answer) => {
      if (worker !== this.#worker) return
      this.#waiting.shift()?.done(answer)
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
