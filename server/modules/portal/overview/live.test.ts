/** The live activity stream (SSE) delivers each entry in scope exactly once, also after a reconnect. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { z } from 'zod'
import { followHappenings, getOverview, type Happening } from '#contract/portal/overview'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { rebuildProjection, transact } from '#platform'
import { holdThemeDay } from '../../../test/drivers/gathering.ts'
import { rollupsProjection } from './projection.ts'

let testApp: TestApp
let closed = false
let address: string
let admin: Person
let recorders: Record<string, [recorder: Person, secretary: Person]>

type FeedEntry = z.output<typeof Happening>

/** An SSE client that collects the entries it receives. */
class SseClient {
  readonly heard: (FeedEntry & { number: string })[] = []
  ended = false
  readonly #gone = new AbortController()
  #told = () => {}

  static async open(person: Person, organisation: string, lastId?: string): Promise<SseClient> {
    const stream = new SseClient()
    const path = followHappenings.path.replace(':organisationId', testApp.node(organisation).id)
    const response = await fetch(`${address}/api${path}`, {
      headers: { ...person.headers, ...(lastId === undefined ? {} : { 'last-event-id': lastId }) },
      signal: stream.#gone.signal,
    })
    const isStream = response.headers.get('content-type') === 'text/event-stream'
    if (response.status !== 200 || !isStream || response.body === null) throw new Error(`${response.status}`)
    void stream.#read(response.body)
    return stream
  }

  async #read(body: ReadableStream<Uint8Array>): Promise<void> {
    const decoder = new TextDecoder()
    let text = ''
    try {
      for await (const part of body) {
        text += decoder.decode(part, { stream: true })
        const messages = text.split('\n\n')
        text = messages.pop() ?? ''
        for (const message of messages) {
          const match = /^id: (\d+)\nevent: happening\ndata: (.+)$/.exec(message)
          if (match !== null) this.heard.push({ ...(JSON.parse(match[2] ?? '') as FeedEntry), number: match[1] ?? '' })
        }
        this.#told()
      }
    } catch {
      // The server or the test closed the connection.
    }
    this.ended = true
    this.#told()
  }

  /** Waits until the condition is true. */
  async until(condition: (stream: SseClient) => boolean): Promise<void> {
    while (!condition(this)) {
      const updated = new Promise<void>((resolve) => {
        this.#told = resolve
      })
      if (!condition(this)) await updated
    }
  }

  /** Waits for an entry of this type about the gathering. */
  async hears(gatheringId: string, what: string): Promise<void> {
    await this.until((s) => s.heard.some((entry) => entry.gatheringId === gatheringId && entry.type === `meetings.gathering.${what}`))
  }

  cut(): void {
    this.#gone.abort()
  }
}

const holdMeeting = async (branch: string, absent = 0) => {
  const [recorder, secretary] = recorders[branch] ?? []
  if (recorder === undefined || secretary === undefined) throw new Error(branch)
  return (await holdThemeDay(recorder, secretary, testApp.node(branch), absent)).gatheringId
}

beforeAll(async () => {
  testApp = await createTestApp()
  await rebuildProjection(testApp.app.jobsPool, rollupsProjection)
  recorders = {}
  for (const branch of ['甲村党支部', '丙村党支部']) {
    recorders[branch] = [await testApp.signIn('RECORDER', branch), await testApp.signIn('BRANCH_SECRETARY', branch)]
    await testApp.addMembers(branch, 3)
  }
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委')
  await testApp.catchUp()
  address = await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  await testApp.app.startWorker()
})
afterAll(() => (closed ? undefined : testApp.close()))

test('the overview has the new numbers by the time an entry arrives', async () => {
  const params = { organisationId: testApp.node('省委').id }
  const before = await admin.call(getOverview, { params })
  const stream = await SseClient.open(admin, '省委')
  const gatheringId = await holdMeeting('甲村党支部', 1)
  await stream.hears(gatheringId, 'confirmed')
  const { measures } = await admin.call(getOverview, { params })
  expect(measures.gatherings).toBe(before.measures.gatherings + 1)
  expect(measures.present).toBe(before.measures.present + 2)
  expect(stream.heard.map((entry) => entry.type)).toEqual(['notified', 'started', 'confirmed'].map((what) => `meetings.gathering.${what}`))
  expect(stream.heard.at(-1)?.text.zh).toBe('甲村党支部确认主题党日“学习新党章”，应到 3 人，实到 2 人')
  stream.cut()
})

test('after a reconnect the stream resumes without gaps or duplicates', async () => {
  const whole = await SseClient.open(admin, '省委')
  let part = await SseClient.open(admin, '省委')
  const heard: string[] = []
  for (let round = 0; round < 3; round += 1) {
    await part.hears(await holdMeeting('甲村党支部'), 'confirmed')
    heard.push(...part.heard.map((entry) => entry.number))
    part.cut()
    await holdMeeting('丙村党支部')
    part = await SseClient.open(admin, '省委', heard.at(-1))
  }
  await whole.until((s) => s.heard.length === 18)
  await part.until((s) => s.heard.length === 3)
  heard.push(...part.heard.map((entry) => entry.number))
  expect(heard).toEqual(whole.heard.map((entry) => entry.number))
  whole.cut()
  part.cut()
})

test('an unknown Last-Event-ID starts the stream at the next entry', async () => {
  const stream = await SseClient.open(admin, '省委', '999999999')
  const gatheringId = await holdMeeting('甲村党支部')
  await stream.hears(gatheringId, 'confirmed')
  expect(new Set(stream.heard.map((entry) => entry.gatheringId))).toEqual(new Set([gatheringId]))
  stream.cut()
})

test("entries outside the subscriber's scope are not delivered", async () => {
  const other = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  const [everything, part] = [await SseClient.open(admin, '省委'), await SseClient.open(other, '乙县委', '0')]
  await everything.hears(await holdMeeting('甲村党支部'), 'confirmed')
  await part.hears(await holdMeeting('丙村党支部'), 'confirmed')
  expect(new Set(part.heard.map((entry) => entry.organisationName))).toEqual(new Set(['丙村党支部']))
  await expect(SseClient.open(other, '甲县委')).rejects.toThrow('404')
  await expect(SseClient.open(testApp.stranger, '乙县委')).rejects.toThrow('401')
  everything.cut()
  part.cut()
})

test('delivers events written by another process', async () => {
  const stream = await SseClient.open(admin, '省委')
  const node = testApp.node('丙村党支部')
  const id = randomUUID()
  // Emit directly, as another process would, so that the web process gets no in-process signal.
  await transact(testApp.app.jobsPool, async (ctx) => {
    ctx.emit({ type: 'organisations.organisation.renamed', county: node.county, nodeId: node.id, path: node.path, subjectId: id })
  })
  await stream.until((s) => s.heard.some((entry) => entry.type === 'organisations.organisation.renamed'))
  expect(stream.heard).toHaveLength(1)
  stream.cut()
})

test('closing the app ends open streams without waiting for clients', async () => {
  const streams = await Promise.all([SseClient.open(admin, '省委'), SseClient.open(admin, '甲县委')])
  await testApp.close()
  closed = true
  for (const stream of streams) await stream.until((s) => s.ended)
  expect(streams.map((stream) => stream.ended)).toEqual([true, true])
})
