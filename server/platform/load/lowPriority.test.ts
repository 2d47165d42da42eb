/** With fake timers: low-priority work runs between requests, sleeps under load and never starves. */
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

test('low-priority work runs in limited bursts under load, and continuously when the server is idle', async () => {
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

test('no low-priority statement starts while a request is active', async () => {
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

test('a long-running request delays low-priority work only once', async () => {
  const work = way.giveWay(9, statements)
  way.claim()
  void work(2).then(() => work(2))
  await pass(299)
  expect(done).toBe(0)
  await pass(45)
  expect(done).toBe(4)
})

test('back-to-back requests do not keep a low-priority transaction open indefinitely', async () => {
  void way.giveWay(9, statements)(10)
  for (let n = 0; n < 4; n += 1) {
    await pass(2)
    const leave = way.claim()
    await pass(98)
    leave()
  }
  expect(done).toBe(10)
})

test('one slow request does not disable pausing for later requests', async () => {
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

test('infrequent low-priority work never sleeps', async () => {
  const work = way.giveWay(9, statements)
  for (let n = 1; n <= 20; n += 1) {
    way.claim()()
    void work(1)
    await pass(15)
    expect(done).toBe(n)
    await pass(90)
  }
})

test('time spent paused does not count as work time', async () => {
  const work = way.giveWay(9, statements)
  const leave = way.claim()
  void work(1).then(() => work(1))
  await pass(200)
  leave()
  way.claim()()
  await pass(25)
  expect(done).toBe(2)
})

test('projections pause only shortly after low-priority work', async () => {
  expect(way.following()).toBeUndefined()
  await way.giveWay(9, statements)(0)
  way.claim()
  expect(way.following()?.()).toBeInstanceOf(Promise)
  await pass(1500)
  expect(way.following()).toBeUndefined()
})
