/** Fixture for scenarios that span years. It signs users in, advances the clock, counts taps and keystrokes per task, and saves PDFs. */
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import type { Role } from '#contract/roles'
import { demoId, findNode } from '#modules/directory/organisations'
import { catchUp, type Context, type Node, setClock, transact } from '#platform'
import { dayOf } from '#rules'
import { runJobToEnd } from '../../../server/test/harness/passTime.ts'
import { readPdf } from '../../../server/test/readers/pdf.ts'
import { type Person, type SignInOptions, signInAs, signInByName } from '../../../server/test/harness/person.ts'
import { shareSession } from '../signInDevice.ts'
import { type TestSite, type DisplayOptions, createTestSite } from '../testSite.ts'
import { resetClock } from '../../../server/test/harness/testClock.ts'

const pdfDir = fileURLToPath(new URL('../../../test-results/papers', import.meta.url))

/** The input effort of a task. A typed character counts as one key. */
interface TaskEffort {
  taps: number
  keys: number
  /** The script's run time, without a person's reading or thinking time. */
  seconds: number
  /** The typed text by field label. */
  typed: Record<string, string>
}

/** Member names match those of the server's test app, so the server's test drivers accept this fixture too. */
export interface Scenario {
  faces: TestSite
  app: TestSite['app']
  /** 隔界村党支部 and 金水河镇党委. */
  village: Node
  township: Node
  nodeOf(id: string): Promise<Node>
  inside<T>(work: (ctx: Context) => Promise<T>): Promise<T>
  catchUp(): Promise<void>
  /** Creates a user and signs them in. Sessions expire, so use `again` or `named` after `passTo`. */
  signIn(role: Role, at: Node, more?: Pick<SignInOptions, 'name' | 'memberId'>): Promise<Person>
  again(person: Person): Promise<Person>
  /** Opens a new session for the user who has this name and holds this role today. */
  named(name: string, role: Role): Promise<Person>
  /** Opens a page on a new device whose clock matches the server's. `passTo` closes it. */
  open(person: Person, path: string, look?: DisplayOptions): Promise<Page>
  /** Today's date in Asia/Shanghai. */
  today(): string
  /**
   * Sets the clock to 09:00 on `day`.
   * @param jobs names of the nightly jobs to run
   */
  passTo(day: string, ...jobs: string[]): Promise<void>
  /** Runs `work` and records its input effort in `costs`. The page must not reload meanwhile. */
  task(name: string, page: Page, work: () => Promise<unknown>): Promise<void>
  costs: Record<string, TaskEffort>
  /**
   * Saves a PDF in test-results/papers.
   * @returns its text without spaces
   */
  keepPaper(name: string, file: unknown): Promise<string>
  close(): Promise<void>
}

/** Runs in the page and starts counting taps and keystrokes. Text inserted at once counts as one key per character. */
function startCountingInput(): void {
  const cost = { taps: 0, keys: 0, typed: {} as Record<string, string> }
  const stop = new AbortController()
  const listenerOptions = { capture: true, signal: stop.signal }
  Object.assign(globalThis, { counted: () => (stop.abort(), cost) })
  addEventListener('pointerdown', () => void (cost.taps += 1), listenerOptions)
  addEventListener('keydown', ({ key, target }) => void (cost.keys += key.length > 1 || !isText(target) ? 1 : 0), listenerOptions)
  const isText = (field: unknown): field is HTMLInputElement =>
    field instanceof HTMLTextAreaElement || (field instanceof HTMLInputElement && !['checkbox', 'radio', 'file'].includes(field.type))
  const note = ({ target }: Event) => {
    if (target instanceof HTMLSelectElement) cost.taps += 2
    if (!isText(target)) return
    const name = target.getAttribute('aria-label') ?? target.labels?.[0]?.textContent ?? target.placeholder
    cost.keys += Math.max(1, target.value.length - (cost.typed[name] ?? '').length)
    cost.typed[name] = target.value
  }
  addEventListener('input', note, listenerOptions)
}

export const createScenario = async (): Promise<Scenario> => createScenarioForSite(await createTestSite())

export async function createScenarioForSite(site: TestSite): Promise<Scenario> {
  const { app } = site
  const inside: Scenario['inside'] = (work) => transact(app.jobsPool, work)
  const nodeOf = async (id: string) => (await inside((ctx) => findNode(ctx, id))) ?? expect.unreachable(`no organisation ${id}`)
  const pages: Page[] = []
  const costs: Scenario['costs'] = {}
  let pdfCount = 0
  return {
    faces: site,
    app,
    village: await nodeOf(demoId('branch', '隔界村')),
    township: await nodeOf(demoId('committee', '532530102000')),
    nodeOf,
    inside,
    costs,
    catchUp: () => catchUp(app.jobsPool, app.projections),
    signIn: (role, node, more) => signInAs(app, { role, node, ...more }),
    again: (person) => person.elsewhere(app),
    named: (name, role) => signInByName(app, name, role),
    async open(person, path, look) {
      const page = await site.open(path, look, async (device) => shareSession(device, site.url, await person.elsewhere(app)))
      pages.push(page)
      return page
    },
    today: () => dayOf(new Date()),
    async passTo(day, ...jobs) {
      await Promise.all(pages.splice(0).map((page) => page.context().close()))
      await catchUp(app.jobsPool, app.projections)
      setClock(new Date(`${day}T09:00:00+08:00`))
      for (const job of jobs) await runJobToEnd(app, job)
      await catchUp(app.jobsPool, app.projections)
    },
    async task(name, page, work) {
      await page.evaluate(startCountingInput)
      const began = performance.now()
      await work()
      const seconds = Math.round((performance.now() - began) / 100) / 10
      costs[name] = {
        ...(await page.evaluate(() => (globalThis as unknown as { counted(): Omit<TaskEffort, 'seconds'> }).counted())),
        seconds,
      }
    },
    async keepPaper(name, file) {
      if (!Buffer.isBuffer(file)) return expect.unreachable(`${name} is no file: ${JSON.stringify(file)}`)
      pdfCount += 1
      await mkdir(pdfDir, { recursive: true })
      await writeFile(join(pdfDir, `${String(pdfCount).padStart(2, '0')}-${name}.pdf`), file)
      const { text } = readPdf(file)
      expect(text, name).not.toMatch(/□□□|undefined|null|NaN|\{\w+\}/)
      return text
    },
    async close() {
      try {
        await site.close()
      } finally {
        resetClock()
      }
    },
  }
}
