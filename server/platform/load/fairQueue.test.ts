/** A busy client delays only itself. With a single FIFO queue, one user's 46 document requests would block all other users. */
import { expect, test } from 'vitest'
import { DomainError } from '../runtime/errors.ts'
import { FairQueue } from './fairQueue.ts'

/** Creates work that runs until the test ends it. */
function createControlledWork() {
  const running: string[] = []
  const ends: (() => void)[] = []
  return {
    running,
    work: (name: string) => async () => {
      running.push(name)
      await new Promise<void>((end) => ends.push(end))
      return name
    },
    async endFirst() {
      ends.shift()?.()
      await new Promise((next) => setImmediate(next))
    },
  }
}
const countRejected = (results: PromiseSettledResult<string>[]) => results.filter(({ status }) => status === 'rejected').length

test('when one client sends 46 requests, the excess is rejected and other clients are still served', async () => {
  const queue = new FairQueue(2, 40)
  const job = createControlledWork()
  const many = Array.from({ length: 46 }, (_, n) => queue.run('one', job.work(`one ${n}`)))
  const settled = Promise.allSettled(many)
  const other = queue.run('other', job.work('other'))
  expect(job.running, 'one slot is left for another client').toEqual(['one 0', 'other'])
  await job.endFirst()
  await job.endFirst()
  expect(await other).toBe('other')
  const late = queue.run('late', job.work('late'))
  expect(job.running).toEqual(['one 0', 'other', 'one 1', 'late'])
  for (let n = 0; n < 50; n += 1) await job.endFirst()
  expect(await late).toBe('late')
  expect(countRejected(await settled), 'one running, ten waiting').toBe(35)
})

test('waiting clients are served round-robin', async () => {
  const queue = new FairQueue(1, 40)
  const job = createControlledWork()
  const all = ['a', 'a', 'a', 'b', 'b', 'c'].map((client, n) => queue.run(client, job.work(`${client}${n}`)))
  for (let n = 0; n < 6; n += 1) await job.endFirst()
  await Promise.all(all)
  expect(job.running).toEqual(['a0', 'a1', 'b3', 'c5', 'a2', 'b4'])
})

test('new requests get BUSY when the queue is full', async () => {
  const queue = new FairQueue(1, 4)
  const job = createControlledWork()
  const all = ['a', 'b', 'c', 'd', 'e'].map((client) => queue.run(client, job.work(client)))
  await expect(queue.run('f', job.work('f'))).rejects.toEqual(new DomainError('BUSY', { retryAfter: 5 }))
  for (let n = 0; n < 5; n += 1) await job.endFirst()
  expect(await Promise.all(all)).toEqual(['a', 'b', 'c', 'd', 'e'])
})
