import { afterEach, expect, test, vi } from 'vitest'
import { abortOnPageHide } from './openIndexedDb.ts'

afterEach(() => void vi.unstubAllGlobals())

test.each([
  ['running', true, 1],
  ['running', false, 0],
  ['complete', true, 0],
  ['abort', true, 0],
])('a transaction in the state %s, on a page that is cached (%s), is aborted %i times', (state, persisted, times) => {
  vi.stubGlobal('window', new EventTarget())
  const transaction = Object.assign(new EventTarget(), { abort: vi.fn<() => void>() })
  const database = { transaction: (_store: unknown) => transaction as unknown as IDBTransaction }
  abortOnPageHide(database)
  database.transaction('words').dispatchEvent(new Event(state))
  window.dispatchEvent(Object.assign(new Event('pagehide'), { persisted }))
  expect(transaction.abort).toHaveBeenCalledTimes(times)
})
