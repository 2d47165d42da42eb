/** Reading and writing workbooks takes seconds and much memory, so each file gets a worker thread to itself. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { assertNoTransaction } from '#platform'

/** Heap of one worker. A file that needs more ends the worker, not the server. */
const resourceLimits = { maxOldGenerationSizeMb: 1024, maxYoungGenerationSizeMb: 16 }
const timeoutMilliseconds = 180_000
/** Starting a worker costs more than reading a small file. So one for each program waits for the next file, unless its heap has grown. */
const reuse = { milliseconds: 30_000, maxHeapBytes: 100 * 2 ** 20 }
const idleWorkers = new Map<string, { worker: Worker; timer: NodeJS.Timeout }>()

function takeIdleWorker({ href }: URL): Worker | undefined {
  const idle = idleWorkers.get(href)
  idleWorkers.delete(href)
  clearTimeout(idle?.timer)
  idle?.worker.ref()
  // The id is -1 once a thread has ended.
  return idle?.worker.threadId === -1 ? undefined : idle?.worker
}

async function release(program: URL, worker: Worker): Promise<unknown> {
  const heap = await worker.getHeapStatistics()
  if (heap.used_heap_size + heap.external_memory > reuse.maxHeapBytes || idleWorkers.has(program.href)) return worker.terminate()
  worker.unref()
  const timer = setTimeout(() => void takeIdleWorker(program)?.terminate(), reuse.milliseconds).unref()
  return idleWorkers.set(program.href, { worker, timer })
}

/**
 * Runs a program that replies once to each message. The platform's `WorkerThread` would keep the heap of the largest file.
 * @throws Error when the program fails, runs out of memory, or takes more than three minutes
 */
export async function runInWorker<Output>(program: URL, input: unknown): Promise<Output> {
  assertNoTransaction('a workbook')
  // Without a listener, an error in an idle worker would end the server.
  const worker = takeIdleWorker(program) ?? new Worker(program, { resourceLimits }).on('error', () => {})
  try {
    worker.postMessage(input, [])
    const [output] = (await once(worker, 'message', { signal: AbortSignal.timeout(timeoutMilliseconds) })) as [Output]
    await release(program, worker)
    return output
  } catch (error) {
    await worker.terminate()
    throw error
  }
}
