/** A stuck worker thread is replaced. Without the timeout, later tasks would wait forever. */
import { expect, test } from 'vitest'
import { WorkerThread } from './workerThread.ts'

const program = `import { parentPort } from 'node:worker_threads'
parentPort.on('message', (question) => { while (question === 'endless'); parentPort.postMessage(question) })`

test('an endless task times out, and the next task succeeds', async () => {
  const thread = new WorkerThread<string, string>(new URL(`data:text/javascript,${encodeURIComponent(program)}`), 'a test', 3000)
  await expect(thread.ask('endless')).rejects.toThrow('no answer for a test')
  expect(await thread.ask('short')).toBe('short')
})
