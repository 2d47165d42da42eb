import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { StaffSignInStep } from '#contract/portal/identity'
import { DeviceLock } from './deviceLock.ts'
import { StepMonitor } from './stepMonitor.ts'
import { apiResponse } from '../../../../test/apiResponse.ts'
import './translations.ts'

const pin = '739184'
const userAt = (step: StaffSignInStep | null, sessionId = 'first') => ({
  accountId: 'clerk',
  sessionId,
  staffSignIn: { step, idleMinutes: 30, passwordExpiresAt: null },
})
/** The offline cache still holds the user as unlocked. */
const reload = () => new DeviceLock(userAt(null))

beforeEach(() => {
  const values = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => values.get(key) ?? null,
    setItem: (key: string, value: string) => values.set(key, value),
    removeItem: (key: string) => values.delete(key),
  })
  for (const name of ['window', 'document']) vi.stubGlobal(name, Object.assign(new EventTarget(), { hidden: true }))
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('a lock outlasts a reload, and only the PIN that was set before opens it', async () => {
  await reload().setPin(pin)
  reload().applyServerState(userAt('prove'))
  await expect(reload().setPin('582047')).rejects.toMatchObject({ code: 'NOT_ALLOWED' })
  await expect(reload().unlockWithPin('582047')).rejects.toMatchObject({ code: 'INVALID' })
  expect(reload().step).toBe('prove')
  await reload().unlockWithPin(pin)
  expect(reload().step).toBeNull()
})

test.each([
  ['a suspension', userAt('suspended'), 0],
  ['a new sign-in', userAt('verify', 'second'), 0],
  ['ten wrong attempts', userAt('unlock'), 10],
])('the PIN is refused after %s', async (_, user, length) => {
  await reload().setPin(pin)
  reload().applyServerState(user)
  await Promise.allSettled(Array.from({ length }, () => reload().unlockWithPin('0')))
  await expect(reload().unlockWithPin(pin)).rejects.toMatchObject({ code: 'NOT_ALLOWED' })
})

test.each(['73918', '888888', '123456', '654321', '520520', 'abcdef'])('%s cannot be the PIN', async (weak) => {
  await expect(reload().setPin(weak)).rejects.toMatchObject({ code: 'INVALID' })
})

test('turning the policy off removes the lock', () => {
  const lock = new DeviceLock(userAt('unlock'))
  lock.applyServerState({ accountId: 'clerk', sessionId: 'first' })
  expect(lock.step).toBeNull()
})

test.each([
  ['has not locked yet', () => Promise.resolve(apiResponse(userAt(null)))],
  ['is unreachable', () => Promise.reject(new TypeError('offline'))],
])('the page locks on time if the server %s', async (_, respond) => {
  vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'] })
  vi.stubGlobal('fetch', respond)
  const onStep = vi.fn<(step: StaffSignInStep | null) => void>()
  const monitor = new StepMonitor(reload(), { onStep, onChecked: () => {} })
  const stop = monitor.start()
  vi.advanceTimersByTime(30 * 60_000 - 1000)
  await monitor.check()
  expect(onStep).toHaveBeenLastCalledWith(null)
  vi.advanceTimersByTime(1000)
  expect(onStep).toHaveBeenLastCalledWith('unlock')
  await monitor.check()
  expect(onStep).toHaveBeenLastCalledWith('unlock')
  stop()
})
