/** Runs the real sync loop, transport and client. The network and IndexedDB are replaced. */
import { afterEach, describe, expect, test, vi } from 'vitest'
import { listMyCases, openMyCase } from '#contract/core/cases'
import { getGathering, notifyGathering } from '#contract/party-life/meetings'
import { keyOf } from '#contract/portal/sync'
import type { CacheEntry, PendingCommand } from './syncProtocol.ts'
import { apiResponse } from '../../test/apiResponse.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.resetModules()
})

/** Reloads the sync module, with commands of these ids in the outbox. */
async function createSyncLoop(commandIds: string[], details: Record<string, Partial<PendingCommand>> = {}) {
  vi.resetModules()
  vi.stubGlobal('BroadcastChannel', undefined)
  const { EncryptedStore } = await import('./encryptedStore.ts')
  const { startOffline } = await import('./offline.ts')
  const { startAccountSync, sync } = await import('./syncLoop.ts')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  for (const name of ['window', 'document', 'navigator']) vi.stubGlobal(name, new EventTarget())

  const command = { operation: 'meetings.putGathering', params: {}, postId: null, deviceAt: new Date().toISOString(), offsetMs: null }
  let outbox: PendingCommand[] = commandIds.map((id, seq) => ({ ...command, ...details[id], id, seq }))
  const cached = new Map<string, CacheEntry>()
  const nothing = () => Promise.resolve(undefined)
  const store = {
    waiting: async () => outbox,
    arrived: async (id: string) => void (outbox = outbox.filter((each) => each.id !== id)),
    told: async () => [],
    shelf: async () => new Map([['', new Map(cached)]]),
    drafts: async () => new Map(),
    ...Object.fromEntries(['word', 'keepWord', 'cursor', 'keep', 'keepPosts', 'close'].map((name) => [name, nothing])),
  }
  vi.spyOn(EncryptedStore, 'open').mockResolvedValue(store as never)
  const forget = vi.spyOn(EncryptedStore, 'forget').mockResolvedValue()
  startOffline(
    () => true,
    ({ id }) => id === getGathering.id,
  )
  return { signIn: () => startAccountSync('account', [], () => {}), sync, forget, outbox: () => outbox, cached }
}

test('a pull that is requested during another one runs after it', async () => {
  const { signIn, sync } = await createSyncLoop([])
  const pull = vi.fn<typeof fetch>(async () => apiResponse({ entries: [], held: null, cursor: '' }))
  vi.stubGlobal('fetch', pull)
  await signIn()
  pull.mockClear()
  await Promise.all([sync(), sync(), sync(false)])
  expect(pull).toHaveBeenCalledTimes(2)
})

test('unsent commands survive a session that the server ended, and are sent after the next sign-in', async () => {
  const { signIn, forget, outbox } = await createSyncLoop(['first', 'second'])
  const refuse = vi.fn<typeof fetch>(async (url) =>
    url === '/health' ? apiResponse({}) : apiResponse({ code: 'NOT_SIGNED_IN', status: 401, title: '', fields: [] }, 401),
  )
  vi.stubGlobal('fetch', refuse)
  await signIn()
  expect(refuse.mock.calls.map(([url]) => url)).toEqual(['/health', '/api/me/acts/first'])
  expect(outbox()).toHaveLength(2)
  expect(forget).not.toHaveBeenCalled()

  const delivered: string[] = []
  vi.stubGlobal('fetch', async (url: string, { method }: RequestInit) => {
    if (method !== 'PUT') return apiResponse({ entries: [], held: null, cursor: '' })
    delivered.push(url)
    return apiResponse({ outcome: 'DONE', answer: null })
  })
  await signIn()
  expect(delivered).toEqual(['/api/me/acts/first', '/api/me/acts/second'])
  expect(outbox()).toEqual([])
})

test('a command of a locked staff post holds back only its own post and its own record', async () => {
  const commands = {
    plan: { postId: 'staff', params: { organisationId: 'branch', gatheringId: 'new' } },
    record: { postId: 'staff', params: { organisationId: 'branch', gatheringId: 'past' } },
    leave: { postId: 'member', params: { organisationId: 'branch', gatheringId: 'other' } },
    checkIn: { postId: 'member', params: { organisationId: 'branch', gatheringId: 'new' } },
  }
  const { signIn, sync } = await createSyncLoop(Object.keys(commands), commands)
  const delivered: string[] = []
  let isLocked = true
  vi.stubGlobal('fetch', async (url: string, { method, headers }: RequestInit) => {
    if (method !== 'PUT') return apiResponse({ entries: [], held: null, cursor: '' })
    if (isLocked && new Headers(headers).get('x-post') !== 'member') return apiResponse({ code: 'STAFF_SIGN_IN_NEEDED', title: '' }, 401)
    delivered.push(url.replace('/api/me/acts/', ''))
    return apiResponse({ outcome: 'MERGED', answer: null })
  })
  await signIn()
  expect(delivered).toEqual(['leave'])
  isLocked = false
  await sync()
  expect(delivered).toEqual(['leave', 'plan', 'record', 'checkIn'])
})

test('an application that the server fails on holds back only the same person’s later ones', async () => {
  const applicationOf = (caseId: string, idNumber: string) => ({ params: { caseId }, body: { answers: { applicant: { idNumber } } } })
  const commands = {
    first: applicationOf('one', '53010219500101002X'),
    again: applicationOf('two', '53010219500101002X'),
    other: applicationOf('three', '530102196002020011'),
  }
  const { signIn, outbox } = await createSyncLoop(Object.keys(commands), commands)
  vi.stubGlobal('fetch', async (url: string, { method }: RequestInit) => {
    if (method !== 'PUT') return apiResponse({ entries: [], held: null, cursor: '' })
    return url.endsWith('/first') ? apiResponse({ code: 'UNEXPECTED', title: '' }, 500) : apiResponse({ outcome: 'MERGED', answer: null })
  })
  await signIn()
  expect(outbox().map(({ id }) => id)).toEqual(['first', 'again'])
})

describe('on a hanging line', () => {
  const params = { organisationId: 'branch', gatheringId: 'meeting' }
  const gatheringOf = (title: string) => ({ id: params.gatheringId, title, state: 'PLANNED', may: [], roster: [] })

  /** Caches a meeting, and receives a newer version of it. */
  async function receiveNewerGathering() {
    const { signIn, sync, cached } = await createSyncLoop([])
    const { call } = await import('../client.ts')
    const accountStore = await import('./accountStore.ts')
    const syncState = await import('./syncState.ts')
    const store = (title: string): void => {
      const entry = { operation: getGathering.id, params, query: {}, answer: gatheringOf(title) }
      cached.set(keyOf(entry), entry)
    }
    const connect = (): void =>
      void vi.stubGlobal('fetch', async (url: string) =>
        apiResponse(url.endsWith('/meeting') ? gatheringOf('received') : { entries: [], held: null, cursor: '' }),
      )
    async function readWhileHanging(): Promise<unknown> {
      vi.stubGlobal('fetch', () => new Promise(() => {}))
      const reading = call(getGathering, { params })
      await vi.advanceTimersByTimeAsync(1200)
      connect()
      return reading
    }
    vi.stubGlobal('navigator', { onLine: true })
    store('cached')
    connect()
    await signIn()
    expect(await call(getGathering, { params })).toMatchObject({ title: 'received' })
    return { ...accountStore, ...syncState, sync, store, readWhileHanging }
  }

  test('a read returns the last response instead of the older cache', async () => {
    const { readWhileHanging } = await receiveNewerGathering()
    expect(await readWhileHanging()).toMatchObject({ title: 'received' })
  })

  test('a pending command is applied to the last response', async () => {
    const { readWhileHanging, setSyncState } = await receiveNewerGathering()
    const command = { id: 'notice', seq: 1, params, postId: null, deviceAt: new Date().toISOString(), offsetMs: null }
    setSyncState({ waiting: [{ ...command, operation: notifyGathering.id, body: undefined }] })
    expect(await readWhileHanging()).toMatchObject({ title: 'received', state: 'NOTIFIED' })
  })

  test('a pending application is added to the last list of cases', async () => {
    const { signIn, cached } = await createSyncLoop([])
    const { findNewestAnswer, rememberResponse } = await import('./accountStore.ts')
    const { setSyncState } = await import('./syncState.ts')
    const entry = { operation: listMyCases.id, params: {}, query: {}, answer: { items: [{ id: 'cached' }] } }
    cached.set(keyOf(entry), entry)
    vi.stubGlobal('fetch', async () => apiResponse({ entries: [], held: null, cursor: '' }))
    await signIn()
    rememberResponse(listMyCases, {}, { items: [{ id: 'received' }] })
    const command = { id: 'apply', seq: 1, params: { caseId: 'pending' }, postId: null, deviceAt: new Date().toISOString(), offsetMs: null }
    setSyncState({ waiting: [{ ...command, operation: openMyCase.id, body: { procedure: 'wish', version: 1, answers: {} } }] })
    expect(findNewestAnswer(listMyCases, {})).toMatchObject({ items: [{ id: 'pending' }, { id: 'received' }] })
  })

  test('a read returns the cache once another tab has changed it', async () => {
    const { readWhileHanging, store, reloadState } = await receiveNewerGathering()
    store('changed')
    await reloadState()
    expect(await readWhileHanging()).toMatchObject({ title: 'changed' })
  })

  test('a read returns the cache once a later pull has confirmed it', async () => {
    const { readWhileHanging, sync } = await receiveNewerGathering()
    await sync(true, Date.now() + 1)
    expect(await readWhileHanging()).toMatchObject({ title: 'cached' })
  })

  test('the last response is hidden from a locked post and from the next account', async () => {
    const { readWhileHanging, offlineFilter, openAccountStore } = await receiveNewerGathering()
    const shows = vi.spyOn(offlineFilter, 'shows').mockReturnValue(false)
    expect(await readWhileHanging()).toMatchObject({ title: 'cached' })
    shows.mockRestore()
    await openAccountStore('other')
    expect(await readWhileHanging()).toMatchObject({ title: 'cached' })
  })
})
