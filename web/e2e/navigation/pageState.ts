/** Waits for a console page to load, and tells whether it has content. */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'

type PageState = 'loading' | 'crashed' | 'refused' | 'blank' | 'empty' | 'filled'

/** Pages that open on the work that waits for this user, on a search field, or on a file to upload. */
const inboxes = ['', 'cases', 'reports', 'sessions', 'counter', 'post-batches', 'posts', 'posts-people', 'imports', 'o-national']

/** A name that is the same for all organisations, and fits into a file name. @param path below `/console` */
export const pageNameOf = (path: string): string =>
  path
    .replace(/^\//, '')
    .replace(/^o\/[:\w-]+/, 'o')
    .replaceAll(/\W/g, '-')

/** The pages of a user's own account may be empty too. @param path below `/console` */
export const mayBeEmpty = (path: string): boolean => inboxes.includes(pageNameOf(path)) || path.startsWith('/me/')

/** Runs in the browser. A page with a table row, a chart or a form is not empty, even if one of its sections is. */
function readPageState(): PageState {
  const has = (selector: string): boolean => document.querySelector(`#main :is(${selector})`) !== null
  const text = [...document.querySelectorAll('#main .selected > :not(header)')].map((part) => part.textContent).join('')
  if (document.querySelector('[data-state=unexpected]') !== null) return 'crashed'
  if (has('[data-state=loading]')) return 'loading'
  if (has('[data-state=error]') || /无权|页面不存在/.test(text)) return 'refused'
  if (text.trim() === '') return 'blank'
  const hasContent = has('tbody tr:not(.ant-table-placeholder), canvas, form, dd, .ant-statistic')
  return has('[data-state=empty], .ant-empty') && !hasContent ? 'empty' : 'filled'
}

/** Tracks the page's requests. Returns a function that waits for them, and then gives the page's state. */
export function watchPage(page: Page, onFault: (fault: string) => void): () => Promise<PageState> {
  const pending = new Set<unknown>()
  page.on('request', (request) => request.resourceType() !== 'eventsource' && pending.add(request))
  page.on('requestfailed', (request) => pending.delete(request))
  page.on('response', (response) => {
    pending.delete(response.request())
    if ([400, 403].includes(response.status()) || response.status() >= 500) onFault(`${response.status()} from ${response.url()}`)
  })
  page.on('pageerror', ({ message }) => onFault(message))
  // React logs an error that a boundary has caught, and does not throw it.
  let lastLoggedError = ''
  page.on('console', (message) => message.type() === 'error' && (lastLoggedError = message.text().split('\n', 2).join('')))
  return async () => {
    let state: PageState = 'loading'
    let calmPolls = 0
    // One response can start the next request, so a fault must last for several polls.
    const isSettled = async (): Promise<boolean> => {
      state = await page.evaluate(readPageState)
      calmPolls = state === 'loading' || pending.size > 0 ? 0 : calmPolls + 1
      return calmPolls > (state === 'filled' ? 0 : 4)
    }
    await expect.poll(isSettled, { interval: 30, timeout: 60_000 }).toBe(true)
    if ((state as PageState) === 'crashed') onFault(lastLoggedError)
    return state
  }
}
