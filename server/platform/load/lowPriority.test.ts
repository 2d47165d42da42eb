/** Given a clock that is moved by hand: what gives way goes in the gaps, rests, and is never kept for ever. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Pause } from '../db/context.ts'
import { LowPriorityScheduler } from './lowPriority.ts'

let way: LowPriorityScheduler
let done: number

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'performance'] })
  way = new LowPriorityScheduler()
  done = 0
})
afterEach(() => void vi.useRealTimers())

const pass = (milliseconds: number) => vi.advanceTimersByTimeAsync(milliseconds)

/** Statements of ten milliseconds each. */
async function statements(count: number, pause: Pause): Promise<void> {
  for (let n = 0; n < count; n += 1) {
    await new Promise((end) => setTimeout(end, 10))
    done += 1
    await pause()
  }
}

test('it takes its share of the time while others come, in stretches, and all of it once they are gone', async () => {
  const work = way.giveWay(9, statements)
  void (async () => {
    for (let n = 0; n < 100; n += 1) await work(1)
  })()
  const seen = []
  for (let n = 0; n < 40; n += 1) {
    way.claim()()
    await pass(50)
    seen.push(done)
  }
  expect([...new Set(seen)]).toEqual([5, 10, 15, 20])
  await pass(1000)
  expect(done).toBe(100)
})

test('no statement begins while somebody else is at work', async () => {
  void way.giveWay(9, statements)(3)
  await pass(5)
  const [first, second] = [way.claim(), way.claim()]
  await pass(50)
  first()
  await pass(50)
  expect(done).toBe(1)
  second()
  await pass(25)
  expect(done).toBe(3)
})

test('whoever stays at work is waited for once, and not by the work that comes later', async () => {
  const work = way.giveWay(9, statements)
  way.claim()
  void work(2).then(() => work(2))
  await pass(299)
  expect(done).toBe(0)
  await pass(45)
  expect(done).toBe(4)
})

test('however short the gaps are, a transaction is not kept open by them', async () => {
  void way.giveWay(9, statements)(10)
  for (let n = 0; n < 4; n += 1) {
    await pass(2)
    const leave = way.claim()
    await pass(98)
    leave()
  }
  expect(done).toBe(10)
})

test('one slow request does not end the pauses for others', async () => {
  way.claim()
  await pass(1000)
  const leave = way.claim()
  void way.giveWay(9, statements)(1)
  await pass(100)
  expect(done).toBe(0)
  leave()
  await pass(15)
  expect(done).toBe(1)
})

test('what comes seldom never rests', async () => {
  const work = way.giveWay(9, statements)
  for (let n = 1; n <= 20; n += 1) {
    way.claim()()
    void work(1)
    await pass(15)
    expect(done).toBe(n)
    await pass(90)
  }
})

test('waiting is no work, and earns no rest', async () => {
  const work = way.giveWay(9, statements)
  const leave = way.claim()
  void work(1).then(() => work(1))
  await pass(200)
  leave()
  way.claim()()
  await pass(25)
  expect(done).toBe(2)
})

test('projections pause only shortly after such work', async () => {
  expect(way.following()).toBeUndefined()
  await way.giveWay(9, statements)(0)
  way.claim()
  expect(way.following()?.()).toBeInstanceOf(Promise)
  await pass(1500)
  expect(way.following()).toBeUndefined()
})
