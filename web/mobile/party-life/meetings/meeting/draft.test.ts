import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { closeDrafts, countDrafts, type DraftStore, openDrafts } from '../../../../shared/offline/drafts.ts'
import { type Draft, useDraft } from './draft.ts'
import { may } from './gathering.ts'

/** What anybody who holds the phone can read. */
let inClear: Record<string, string>
beforeEach(() => {
  inClear = { 'yigongli.draft.白云芬.record.0': '饮水管道' }
  const hidden = { removeItem: (key: string) => delete inClear[key], setItem: (key: string, value: string) => (inClear[key] = value) }
  vi.stubGlobal('localStorage', Object.setPrototypeOf(inClear, hidden))
})
afterEach(() => {
  closeDrafts()
  vi.unstubAllGlobals()
})

/** What one person keeps on the phone. */
function newStore(): DraftStore {
  const kept = new Map<string, unknown>()
  return {
    drafts: () => Promise.resolve(new Map(kept)),
    async keepDraft(name, value) {
      if (value === null) kept.delete(name)
      else kept.set(name, value)
    },
  }
}

/** Opens the form as this person. */
function openedBy(owner: string): Draft<{ text: string }> {
  const opened: Draft<{ text: string }>[] = []
  function Form() {
    opened.push(useDraft('record.1', owner, { text: '' }))
    return null
  }
  renderToStaticMarkup(createElement(Form))
  return opened[0] as Draft<{ text: string }>
}

// Was: another person opened the same form on the same phone, and what the recorder had written was gone. Then: it stayed there for ever, in plain text.
test('on a shared phone everybody finds their own draft, and nobody that of another', async () => {
  const [own, other] = [newStore(), newStore()]
  await openDrafts('白云芬', own)
  openedBy('白云芬').change({ text: '讨论了饮水管道' })
  expect(Object.values(inClear).join()).not.toContain('饮水管道')
  expect(openedBy('李阿普').changed).toBe(false)
  await openDrafts('李阿普', other)
  expect(openedBy('李阿普')).toMatchObject({ changed: false, value: { text: '' } })
  expect(openedBy('白云芬').changed).toBe(false)
  await openDrafts('白云芬', own)
  expect(openedBy('白云芬').value.text).toBe('讨论了饮水管道')
  expect(countDrafts()).toBe(1)
  openedBy('白云芬').clear()
  await openDrafts('白云芬', own)
  expect([openedBy('白云芬').changed, countDrafts()]).toEqual([false, 0])
})

// Was: the phone refused a township's clerk the meetings of the committee, which the console let them plan.
test('a committee is written for by its clerk as on the console, and its branches are not', () => {
  const names = {
    roleName: { zh: '党委管理员', en: '' },
    organisationName: '金水河镇党委',
    organisationKind: 'GRASSROOTS_COMMITTEE',
    county: '532530',
  }
  const clerk = { id: 'p', role: 'COMMITTEE_ADMIN' as const, organisationId: 'committee', from: '2026-01-01', until: null, ...names }
  expect(['committee', 'branch'].map((at) => may(clerk, 'write:gathering', at))).toEqual([true, false])
})
