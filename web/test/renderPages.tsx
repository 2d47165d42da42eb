/** Component tests: pages are rendered without a browser or a build, and call the real API on a copy of the demo. */
import { type QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { configure, fireEvent, screen, waitFor } from '@testing-library/dom'
import type { ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import { afterAll, beforeAll, expect, onTestFinished, vi } from 'vitest'
import { listDemoPeople, requestCode, signIn } from '#contract/portal/identity'
import type { Role } from '#contract/roles'
import { type DemoApp, type DemoAppOptions, openDemoApp } from '../../server/test/harness/demoApp.ts'
import { type Person, signInByName } from '../../server/test/harness/person.ts'
import { call } from '../shared/client.ts'
import { deviceId } from '../shared/device.ts'
import { initTranslations, type Translations } from '../shared/i18n.ts'
import shared from '../shared/i18n/zh/shared.json'
import { newQueryClient } from '../shared/query.ts'

configure({ asyncUtilTimeout: Number(process.env['WAIT'] ?? 90_000) })

const nodeFetch = fetch

/** Sends the pages' requests to the server, with the cookies that a browser would keep. Event streams stay silent. */
function connect(origin: string): void {
  const cookies = new Map<string, string>()
  vi.stubGlobal(
    'EventSource',
    class extends EventTarget {
      close(): void {}
    },
  )
  vi.stubGlobal('fetch', async (path: string | URL, init: RequestInit = {}) => {
    if (!String(path).startsWith('/')) return nodeFetch(path, init)
    const headers = new Headers(init.headers)
    if (init.credentials !== 'omit') headers.set('cookie', [...cookies.values()].join('; '))
    const response = await nodeFetch(new URL(path, origin), { ...init, headers })
    for (const cookie of response.headers.getSetCookie()) cookies.set(cookie.replace(/=.*/, ''), cookie.replace(/;.*/, ''))
    return response
  })
}

async function signInDemoUser(name: string): Promise<void> {
  const phone = (await call(listDemoPeople, {})).items.find((person) => person.name === name)?.phone
  if (phone === undefined) throw new Error(`${name} is not a demo user`)
  const { demoCode } = await call(requestCode, { body: { phone } })
  await call(signIn, { body: { phone, code: demoCode ?? '', deviceId: deviceId(), deviceName: '测试设备' } })
}

export interface Pages {
  /** Loads the page's data again, as when the user returns to the tab. */
  refetch: () => Promise<void>
  /** Shows a path until the test ends. Call it once per test. @param user a demo user's name; default: a visitor */
  render: (path: string, user?: string) => Promise<void>
  /** An API client for a demo user, who prepares records or changes them meanwhile. */
  signInApi: (name: string, role: Role) => Promise<Person>
}

/** Starts the server for a test file. Call it at the top of the file. @param translations the app's own Chinese texts */
export function setUpPages(pages: ReactNode, translations: Translations, options?: DemoAppOptions): Pages {
  let demo: DemoApp
  let origin: string
  let queries: QueryClient
  beforeAll(async () => {
    demo = await openDemoApp(options)
    origin = await demo.app.http.listen({ port: 0, host: '127.0.0.1' })
    await initTranslations({ shared, ...translations }, () => Promise.resolve({}))
  })
  afterAll(() => demo.close())
  const render: Pages['render'] = async (path, user) => {
    connect(origin)
    localStorage.clear()
    sessionStorage.clear()
    if (user !== undefined) await signInDemoUser(user)
    history.replaceState(null, '', path)
    queries = newQueryClient()
    const root = createRoot(document.body.appendChild(document.createElement('div')))
    root.render(<QueryClientProvider client={queries}>{pages}</QueryClientProvider>)
    onTestFinished(async () => {
      root.unmount()
      queries.clear()
      document.body.replaceChildren()
      await vi.dynamicImportSettled()
      vi.unstubAllGlobals()
    })
  }
  return {
    render,
    refetch: () => queries.refetchQueries({ type: 'active' }),
    signInApi: (name, role) => signInByName(demo.app, name, role),
  }
}

/** The text of each element that matches a CSS selector. */
export const textsOf = (selector: string): string[] => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent)

/** Waits until the page has a heading and shows no loading state. */
export const waitForLoaded = (): Promise<void> =>
  expect.poll(() => textsOf('h1').length > 0 && textsOf('[data-state=loading]').length === 0).toBe(true)

export const fill = async (label: string | RegExp, value: string): Promise<unknown> =>
  fireEvent.change(await screen.findByLabelText(label), { target: { value } })

/** Clicks as soon as the control accepts it. A page that shows a saved change may still be busy, and a click would then be lost. */
export async function click(element: Element): Promise<void> {
  await waitFor(() => {
    if (element.closest(':disabled, .ant-btn-loading') !== null) throw new Error(`“${element.textContent}” is disabled`)
  })
  fireEvent.click(element)
}

export const press = async (name: string | RegExp): Promise<void> => click(await screen.findByRole('button', { name }))

/** Presses a key in the focused element. */
export const pressKey = (key: string, modifiers: { ctrlKey?: boolean } = {}): boolean =>
  fireEvent.keyDown(document.activeElement ?? document.body, { key, ...modifiers })
