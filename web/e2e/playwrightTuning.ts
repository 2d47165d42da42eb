/** Two savings for which Playwright has no option, so they use its internal objects. devicePool.test.ts fails if a new version changes those. */
/* oxlint-disable no-underscore-dangle -- the names are Playwright's */
import type { Page } from 'playwright-core'

interface InternalFrame {
  retryWithProgressAndTimeouts(progress: unknown, delays: number[], action: unknown): Promise<unknown>
}

interface InternalPage {
  mainFrame(): InternalFrame
  delegate: { _mainFrameSession: { _client: { send(method: string): Promise<unknown> } } }
}

const toInternal = (page: Page): InternalPage =>
  (page as unknown as { _connection: { toImpl(page: Page): InternalPage } })._connection.toImpl(page)

const maxPollMilliseconds = 150

/** Playwright looks for a missing element only twice a second, which leaves the machine idle after most steps. */
export function pollMoreOften(page: Page): void {
  const frame = toInternal(page).mainFrame()
  const retry = frame.retryWithProgressAndTimeouts.bind(frame)
  frame.retryWithProgressAndTimeouts = (progress, delays, action) =>
    retry(
      progress,
      delays.map((delay) => Math.min(delay, maxPollMilliseconds)),
      action,
    )
}

const needsEvents = (event: unknown): boolean => /^(request|response|websocket|networkidle)/.test(String(event))

/**
 * Reports of requests take an eighth of a story's CPU time. This turns them on once a test listens, intercepts or goes offline.
 * @returns a function that turns the reports off until they are next needed
 */
export function reportRequestsOnDemand(page: Page): () => Promise<unknown> {
  const session = toInternal(page).delegate._mainFrameSession._client
  let isOn = true
  const turnOnBefore = (target: object, name: string, isNeeded: (firstArgument: unknown) => boolean): void => {
    const method = Reflect.get(target, name) as ((...args: unknown[]) => unknown) | undefined
    if (method === undefined) return
    Reflect.set(target, name, (...args: unknown[]) => {
      if (!isOn && isNeeded(args[0])) {
        isOn = true
        // Chromium takes commands in order, so this need not be awaited. It fails only if the page has closed.
        session.send('Network.enable').catch(() => {})
      }
      return method.apply(target, args)
    })
  }
  for (const target of [page, page.context()]) {
    for (const name of ['on', 'once', 'addListener', 'waitForEvent', 'waitForLoadState']) turnOnBefore(target, name, needsEvents)
    for (const name of ['route', 'setOffline', 'setExtraHTTPHeaders', 'waitForRequest', 'waitForResponse'])
      turnOnBefore(target, name, Boolean)
  }
  return () => {
    isOn = false
    return session.send('Network.disable')
  }
}
