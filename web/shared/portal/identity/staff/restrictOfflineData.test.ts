import { afterEach, expect, test, vi } from 'vitest'
import { getGathering } from '#contract/party-life/meetings'
import { me } from '#contract/portal/identity'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import { offlineFilter } from '../../../offline/syncState.ts'
import type { Me } from '../../../sessionContext.ts'
import { restrictOfflineData } from './restrictOfflineData.ts'

const unrestricted = { ...offlineFilter }
afterEach(() => {
  Object.assign(offlineFilter, unrestricted)
  vi.unstubAllGlobals()
})

const user = {
  accountId: 'secretary',
  posts: [
    { id: 'staff', role: 'BRANCH_SECRETARY' },
    { id: 'member', role: 'MEMBER' },
  ],
} as Me
const entries = new Map(
  [me, getGathering, listMyTasks, listNotifications].map(({ id }) => [id, { operation: id, params: {}, query: {}, answer: {} }]),
)
const cache = new Map(user.posts.map(({ id }) => [id, entries]))

test('a locked device shows only the user, and the member’s own data and commands', () => {
  vi.stubGlobal('localStorage', { getItem: () => user.accountId })
  restrictOfflineData(user, { step: 'unlock' })
  expect([...offlineFilter.entries(cache).values()].map((visible) => Array.from(visible.keys()))).toEqual([
    [me.id],
    [me.id, getGathering.id],
  ])
  expect(user.posts.map(({ id }) => offlineFilter.shows({ postId: id }))).toEqual([false, true])
})

test('the lock does not hide the data of the next account on the device', () => {
  vi.stubGlobal('localStorage', { getItem: () => 'resident' })
  restrictOfflineData(user, { step: 'unlock' })
  expect(offlineFilter.entries(cache)).toBe(cache)
})
