/** Reading and writing workbooks takes seconds and much memory, so each file gets a worker thread that ends with it. */
import { Worker } from 'node:worker_threads'
import { assertNoTransaction } from '#platform'

/** Heap of one worker. A file that needs more ends the worker, not the server. */
const resourceLimits = { maxOldGenerationSizeMb: 1024, maxYoungGenerationSizeMb: 16 }
const timeoutMilliseconds = 180_000

/**
 * Runs a program that reads `workerData` and posts one message. The platform's `WorkerThread` would keep the heap of the largest file.
 * @throws Error when the program fails, runs out of memory, or takes more than three minutes
 */
export async function runInWorker<Output>(program: URL, workerData: unknown): Promise<Output> {
  assertNoTransaction('a workbook')
  const worker = new Worker(program, { workerData, resourceLimits })
  const timer = setTimeout(() => void worker.terminate(), timeoutMilliseconds)
  try {
    return await new Promise<Output>((resolve, reject) => {
      worker.once('message', resolve)
      worker.once('error', reject)
      worker.once('exit', () => reject(new Error('the worker ended without an answer')))
    })
  } finally {
    clearTimeout(timer)
    await worker.terminate()
  }
}
