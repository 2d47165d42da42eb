/**
 * Records the API requests of each page in a real browser, and replays them. A browser on the same two cores would slow the server down,
 * so only the replay is timed.
 */
import { setTimeout as pause } from 'node:timers/promises'
import type { Browser, Page, Request } from 'playwright-core'
import { type Board, getBoard } from '#contract/command/boards'
import type { z } from 'zod'
import { launchBrowser } from '../../web/e2e/browser.ts'
import { openMenuPages } from '../../web/e2e/consoleMenu.ts'
import { shareSession } from '../../web/e2e/signInDevice.ts'
import { send } from '../api.ts'
import type { RunningServer } from '../server.ts'
import type { DayUser } from './users.ts'

interface PageRequest {
  method: string
  /** With the query. */
  path: string
  body?: string
  /** The positions of the page's requests that had ended before this one began. */
  after: number[]
}

export interface RecordedPage {
  user: string
  name: string
  requests: PageRequest[]
}

export interface PageTiming {
  /** From the first request to the last response. */
  milliseconds: number
  slowestPath: string
  /** Each response with a status of 500 or more, as its status and path. */
  failures: string[]
}

/** A page is complete when it has had no open request for this long. */
const calmMilliseconds = 300

/** @returns a function that waits until the page is complete, and gives the requests since its last call */
function recordRequests(page: Page): () => Promise<PageRequest[]> {
  const pending = new Set<Request>()
  const recorded = new Map<Request, PageRequest>()
  let lastActivity = 0
  page.on('request', (request) => {
    if (request.resourceType() === 'eventsource') return
    const { pathname, search } = new URL(request.url())
    const after = [...recorded.keys()].flatMap((earlier, position) => (pending.has(earlier) ? [] : [position]))
    const body = request.postData()
    pending.add(request)
    if (pathname.startsWith('/api/'))
      recorded.set(request, { method: request.method(), path: pathname + search, after, ...(body !== null && { body }) })
  })
  const onEnd = (request: Request) => {
    pending.delete(request)
    lastActivity = performance.now()
  }
  page.on('requestfailed', onEnd)
  page.on('response', (response) => {
    if (response.headers()['content-type']?.startsWith('text/event-stream') === true) recorded.delete(response.request())
    onEnd(response.request())
  })
  return async () => {
    lastActivity = performance.now()
    await page.waitForFunction(`document.querySelector('#main [data-state=loading]') === null`, null, { timeout: 5000 }).catch(() => {})
    while (pending.size > 0 || performance.now() < lastActivity + calmMilliseconds) await pause(50)
    const requests = [...recorded.values()]
    recorded.clear()
    return requests
  }
}

async function recordMenu(browser: Browser, origin: string, { name: user, person }: DayUser): Promise<RecordedPage[]> {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    locale: 'zh-CN',
    serviceWorkers: 'block',
    reducedMotion: 'reduce',
  })
  await shareSession(context, origin, person)
  const page = await context.newPage()
  const complete = recordRequests(page)
  await page.goto(`${origin}/console`)
  await page.locator('.rail').waitFor()
  const pages: RecordedPage[] = [{ user, name: 'start', requests: await complete() }]
  for await (const _ of openMenuPages(page)) {
    const requests = await complete()
    pages.push({ user, name: withoutIds(new URL(page.url()).pathname), requests })
  }
  await context.close()
  return pages.filter(({ requests }) => requests.length > 0)
}

export const withoutIds = (path: string): string => path.replaceAll(/[\da-f]{8}-[\da-f-]{27}/g, ':id')

const pageOf = (user: string, name: string, path: string): RecordedPage => ({
  user,
  name,
  requests: [{ method: 'GET', path: encodeURI(`/api${path}`), after: [] }],
})

async function listBoards(server: RunningServer, { name, person }: DayUser): Promise<RecordedPage[]> {
  const response = await send(server, person.headers, getBoard, { params: {} })
  // The post has no boards.
  if ([403, 409].includes(response.status)) return []
  if (!response.ok) throw new Error(`${name}'s boards: ${response.status} ${await response.text()}`)
  const { boards } = (await response.json()) as z.output<typeof Board>
  return boards.map(({ key }) => pageOf(name, `board ${key}`, `${getBoard.path}?board=${key}`))
}

/** Searches are typed, so no menu entry opens them. */
function listSearches({ name, nodeId }: DayUser): RecordedPage[] {
  if (!['province', 'county', 'branch'].includes(name)) return []
  return [
    ...['张建', 'lzq', '查无此人'].map((q) => pageOf(name, `member search ${q}`, `/organisations/${nodeId}/members?q=${q}`)),
    pageOf(name, 'search', '/search?q=老年优待证怎么办'),
  ]
}

/** Lists a user's searches, menu pages and boards. */
export async function recordPages(server: RunningServer, user: DayUser): Promise<RecordedPage[]> {
  const browser = await launchBrowser()
  const menu = await recordMenu(browser, `http://127.0.0.1:${server.port}`, user).finally(() => browser.close())
  console.error(`recorded: ${user.name}, ${menu.length} pages`)
  return [...listSearches(user), ...menu, ...(await listBoards(server, user))]
}

/** Sends a page's requests as the browser did: each one as soon as those that it waited for have ended. */
export async function replayPage({ port }: RunningServer, { person }: DayUser, { requests }: RecordedPage): Promise<PageTiming> {
  const start = performance.now()
  const sent: Promise<{ path: string; status: number; milliseconds: number }>[] = []
  for (const { method, path, body, after } of requests) {
    const headers = body === undefined ? person.headers : { ...person.headers, 'content-type': 'application/json' }
    sent.push(
      Promise.all(after.flatMap((position) => sent[position] ?? [])).then(async () => {
        const began = performance.now()
        const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, headers, ...(body !== undefined && { body }) })
        await response.arrayBuffer()
        return { path: withoutIds(decodeURI(path)), status: response.status, milliseconds: performance.now() - began }
      }),
    )
  }
  const responses = await Promise.all(sent)
  const limited = responses.find(({ status }) => status === 401 || status === 429)
  if (limited !== undefined) throw new Error(`${limited.path} was refused with ${limited.status}, so it cannot be timed`)
  return {
    milliseconds: performance.now() - start,
    slowestPath: responses.reduce((a, b) => (b.milliseconds > a.milliseconds ? b : a)).path,
    failures: responses.flatMap(({ status, path }) => (status >= 500 ? [`${status} ${path}`] : [])),
  }
}
