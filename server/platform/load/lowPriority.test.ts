/** With fake timers: low-priority work runs between requests, sleeps under load and never starves. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Pause } from '../db/context.ts'
import { LowPriorityScheduler } from './lowPriority.ts'

let scheduler: LowPriorityScheduler
let done: number

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'performance'] })
  scheduler = new LowPriorityScheduler()
  done = 0
})
afterEach(() => void vi.useRealTimers())

const advanceTime = (milliseconds: number) => vi.advanceTimersByTimeAsync(milliseconds)

/** Statements of ten milliseconds each. */
async function runStatements(count: number, pause: Pause): Promise<void> {
  for (let n = 0; n < count; n += 1) {
    await new Promise((end) => setTimeout(end, 10))
    done += 1
    await pause()
  }
}

test('low-priority work runs in limited bursts under load, and continuously when the server is idle', async () => {
  const work = scheduler.giveWay(9, runStatements)
  void (async () => {
    for (let n = 0; n < 100; n += 1) await work(1)
  })()
  const seen = []
  for (let n = 0; n < 40; n += 1) {
    scheduler.claim()()
    await advanceTime(50)
    seen.push(done)
  }
  expect([...new Set(seen)]).toEqual([5, 10, 15, 20])
  await advanceTime(1000)
  expect(done).toBe(100)
})

test('no low-priority statement starts while a request is active', async () => {
  void scheduler.giveWay(9, runStatements)(3)
  await advanceTime(5)
  const [first, second] = [scheduler.claim(), scheduler.claim()]
  await advanceTime(50)
  first()
  await advanceTime(50)
  expect(done).toBe(1)
  second()
  await advanceTime(25)
  expect(done).toBe(3)
})

test('a long-running request delays low-priority work only once', async () => {
  const work = scheduler.giveWay(9, runStatements)
  scheduler.claim()
  void work(2).then(() => work(2))
  await advanceTime(299)
  expect(done).toBe(0)
  await advanceTime(45)
  expect(done).toBe(4)
})

test('back-to-back requests do not keep a low-priority transaction open indefinitely', async () => {
  void scheduler.giveWay(9, runStatements)(10)
  for (let n = 0; n < 4; n += 1) {
    await advanceTime(2)
    const release = scheduler.claim()
    await advanceTime(98)
    release()
  }
  expect(done).toBe(10)
})

test('one slow request does not disable pausing for later requests', async () => {
  scheduler.claim()
  await advanceTime(1000)
  const release = scheduler.claim()
  void scheduler.giveWay(9, runStatements)(1)
  await advanceTime(100)
  expect(done).toBe(0)
  release()
  await advanceTime(15)
  expect(done).toBe(1)
})

test('infrequent low-priority work never sleeps', async () => {
  const work = scheduler.giveWay(9, runStatements)
  for (let n = 1; n <= 20; n += 1) {
    scheduler.claim()()
    void work(1)
    await advanceTime(15)
    expect(done).toBe(n)
    await advanceTime(90)
  }
})

test('time spent paused does not count as work time', async () => {
  const work = scheduler.giveWay(9, runStatements)
  const release = scheduler.claim()
  void work(1).then(() => work(1))
  await advanceTime(200)
  release()
  scheduler.claim()()
  await advanceTime(25)
  expect(done).toBe(2)
})

test('projections pause only shortly after low-priority work', async () => {
  expect(scheduler.following()).toBeUndefined()
  await scheduler.giveWay(9, runStatements)(0)
  scheduler.claim()
  expect(scheduler.following()?.()).toBeInstanceOf(Promise)
  await advanceTime(1500)
  expect(scheduler.following()).toBeUndefined()
})
