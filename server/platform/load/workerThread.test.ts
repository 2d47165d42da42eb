/** A thread that is caught in what it was given is given up, and the next question is answered. Seen to fail: for ever, without its time. */
import { expect, test } from 'vitest'
import { WorkerThread } from './workerThread.ts'

const program = `import { parentPort } from 'node:worker_threads'
parentPort.on('message', (question) => { while (question === 'endless'); parentPort.postMessage(question) })`

test('a question without end is given up, and the next one is answered', async () => {
  const thread = new WorkerThread<string, string>(new URL(`data:text/javascript,${encodeURIComponent(program)}`), 'a test', 3000)
  await expect(thread.ask('endless')).rejects.toThrow('no answer for a test')
  expect(await thread.ask('short')).toBe('short')
})
