/** Work that would hold the one thread of the platform, done in a thread of its own: everybody else is answered meanwhile. */
import { Worker } from 'node:worker_threads'
import { assertNoTransaction } from '../db/transact.ts'

/** Nothing asked of a thread takes nearly as long: one that does not answer is caught in what it was given. */
const patienceMilliseconds = 60_000

export class WorkerThread<Question, Answer> {
  readonly #program: URL
  readonly #what: string
  readonly #patience: number
  /** Answers come in the order of the questions. */
  readonly #waiting: { question: Question; done: (answer: Answer) => void; fail: (error: Error) => void }[] = []
  #worker: Worker | undefined
  #timer: NodeJS.Timeout | undefined

  /** @param program answers each message with one @param what it makes, in the words of whoever waits for it inside a transaction */
  constructor(program: URL, what: string, patience = patienceMilliseconds) {
    this.#program = program
    this.#what = what
    this.#patience = patience
  }

  /** Starts the thread with the first question, and again after one that ended it. */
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

  /** Gives the question that is worked on its time. */
  #wait(): void {
    clearTimeout(this.#timer)
    if (this.#waiting.length > 0)
      this.#timer = setTimeout(() => this.#end(new Error(`no answer for ${this.#what}`)), this.#patience).unref()
  }

  /** The question that is worked on has no answer; the others are asked anew. */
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
    // The process may end whenever it wants to.
    worker.unref()
    return worker
  }
}
