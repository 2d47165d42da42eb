import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { closeDrafts, countDrafts, type DraftStore, openDrafts } from '../../../../shared/offline/drafts.ts'
import { type Draft, useDraft } from './draft.ts'
import { postHasPermission } from './gathering.ts'

/** The contents of localStorage, which any user of the device can read. */
let plainStorage: Record<string, string>
beforeEach(() => {
  plainStorage = { 'yigongli.draft.白云芬.record.0': '饮水管道' }
  const hidden = {
    removeItem: (key: string) => delete plainStorage[key],
    setItem: (key: string, value: string) => (plainStorage[key] = value),
  }
  vi.stubGlobal('localStorage', Object.setPrototypeOf(plainStorage, hidden))
})
afterEach(() => {
  closeDrafts()
  vi.unstubAllGlobals()
})

/** Creates an in-memory draft store for one user. */
function newStore(): DraftStore {
  const stored = new Map<string, unknown>()
  return {
    drafts: () => Promise.resolve(new Map(stored)),
    async keepDraft(name, value) {
      if (value === null) stored.delete(name)
      else stored.set(name, value)
    },
  }
}

/** Renders the form as this user and returns its draft. */
function openDraftAs(owner: string): Draft<{ text: string }> {
  const opened: Draft<{ text: string }>[] = []
  function Form() {
    opened.push(useDraft('record.1', owner, { text: '' }))
    return null
  }
  renderToStaticMarkup(createElement(Form))
  return opened[0] as Draft<{ text: string }>
}

// A second user opening the form must not erase the first user's draft, and no draft may stay in plain text.
test('on a shared device, each user sees only their own draft', async () => {
  const [own, other] = [newStore(), newStore()]
  await openDrafts('白云芬', own)
  openDraftAs('白云芬').change({ text: '讨论了饮水管道' })
  expect(Object.values(plainStorage).join()).not.toContain('饮水管道')
  expect(openDraftAs('李阿普').changed).toBe(false)
  await openDrafts('李阿普', other)
  expect(openDraftAs('李阿普')).toMatchObject({ changed: false, value: { text: '' } })
  expect(openDraftAs('白云芬').changed).toBe(false)
  await openDrafts('白云芬', own)
  expect(openDraftAs('白云芬').value.text).toBe('讨论了饮水管道')
  expect(countDrafts()).toBe(1)
  openDraftAs('白云芬').clear()
  await openDrafts('白云芬', own)
  expect([openDraftAs('白云芬').changed, countDrafts()]).toEqual([false, 0])
})

// The mobile app must apply the same permissions as the console.
test("a committee administrator can write the committee's gatherings but not a branch's", () => {
  const names = {
    roleName: { zh: '党委管理员', en: '' },
    organisationName: '金水河镇党委',
    organisationKind: 'GRASSROOTS_COMMITTEE',
    county: '532530',
  }
  const clerk = { id: 'p', role: 'COMMITTEE_ADMIN' as const, organisationId: 'committee', from: '2026-01-01', until: null, ...names }
  expect(['committee', 'branch'].map((at) => postHasPermission(clerk, 'write:gathering', at))).toEqual([true, false])
})
