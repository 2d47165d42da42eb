/**
 * Checks that the rules give the same results in a browser as in Node. Runs `rules/vectors.test.ts` unchanged in Chromium with a different
 * time zone and locale. Also compares the duties for many generated records, including the rule wording.
 *
 * The test was confirmed to fail when working days use the device's time zone, and when one vector is changed.
 */
import { fileURLToPath } from 'node:url'
import type { Browser } from 'playwright-core'
import { build } from 'vite'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { addDays, type DutyContext, calculateDuties, type RecordedSegment } from '#rules'
import { launchBrowser } from './browser.ts'

const resolvePath = (path: string) => fileURLToPath(new URL(path, import.meta.url))

/** A minimal browser replacement for the vitest functions that the vectors use. */
const vitestShim = `
  export const ran = []
  const run = (name, work) => {
    try { work(); ran.push({ name, why: '' }) } catch (error) { ran.push({ name, why: String(error) }) }
  }
  const eachOf = (cases) => (name, work) => cases.forEach((of, n) => run(name + ' #' + n, () => work(...of)))
  const inOrder = (_key, value) => (value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort()) : value)
  export const test = Object.assign(run, { each: eachOf })
  export const expect = (answer) => ({
    toEqual(wanted) {
      const [got, want] = [JSON.stringify(answer, inOrder), JSON.stringify(wanted, inOrder)]
      if (got !== want) throw new Error(got + ' instead of ' + want)
    },
  })`

const entry = `
  import { ran } from 'vitest'
  import ${JSON.stringify(resolvePath('../../rules/vectors.test.ts'))}
  import ${JSON.stringify(resolvePath('../../procedures/vectors.test.ts'))}
  import { dutiesOf } from ${JSON.stringify(resolvePath('../../rules/index.ts'))}
  globalThis.ran = ran
  globalThis.dutiesOf = dutiesOf`

/** Bundles the vectors and the rules into one script. */
async function bundle(): Promise<string> {
  // Vite makes the entry an absolute path before resolving it.
  const partOf = (id: string) => id.split(/[\\/]/).at(-1) ?? ''
  const parts: Record<string, string> = { vitest: vitestShim, 'vectors-entry': entry }
  const built = await build({
    configFile: false,
    logLevel: 'error',
    plugins: [
      {
        name: 'parts',
        enforce: 'pre',
        resolveId: (id) => (partOf(id) in parts ? `\0${partOf(id)}` : null),
        load: (id) => (id.startsWith('\0') ? (parts[id.slice(1)] ?? null) : null),
      },
    ],
    build: { write: false, minify: true, target: 'es2022', lib: { entry: 'vectors-entry', formats: ['iife'], name: 'vectors' } },
  })
  const [first] = Array.isArray(built) ? built : [built]
  if (first === undefined || !('output' in first)) throw new Error('nothing was built')
  return first.output[0].code
}

let browser: Browser
beforeAll(async () => {
  browser = await launchBrowser()
})
afterAll(() => browser.close())

test('the vectors pass in a browser, and every duty equals the one calculated in Node', async () => {
  const context = await browser.newContext({ timezoneId: 'America/Los_Angeles', locale: 'de-DE' })
  const page = await context.newPage()
  page.on('pageerror', (e) => console.log(e))
  await page.addScriptTag({ content: await bundle() })
  const ran = await page.evaluate(() => (globalThis as unknown as { ran: { name: string; why: string }[] }).ran)
  expect(ran.filter(({ why }) => why !== '')).toEqual([])
  expect(ran.length).toBeGreaterThan(20)

  const branch: DutyContext = {
    county: '532530',
    kind: 'BRANCH',
    units: [],
    establishedOn: '2025-02-10',
    dissolvedOn: null,
    term: null,
    counts: { full: 11, all: 12 },
    committees: [{ from: '2025-05-01', until: '2026-08-31' }],
    groups: [{ from: '2025-06-01', until: null }],
    exceptions: [],
    recordsFrom: '2010-07-01',
  }
  const kinds = ['GENERAL_MEETING', 'COMMITTEE_MEETING', 'GROUP_MEETING', 'THEME_DAY', 'PARTY_LECTURE', 'ORG_LIFE_MEETING']
  const record = Array.from({ length: 60 }, (_, n): RecordedSegment => ({
    gatheringId: `g${n}`,
    groupId: null,
    kind: kinds[(n * 7) % kinds.length] ?? '',
    heldOn: addDays('2025-03-01', (n * 37) % 600),
    valid: n % 5 !== 0,
    lateEntry: n % 4 === 0,
  }))
  const days = Array.from({ length: 40 }, (_, n) => addDays('2025-06-20', n * 13))
  const inBrowser = await page.evaluate(
    ([organisation, held, todays]) => {
      const { dutiesOf: judge } = globalThis as unknown as { dutiesOf: typeof calculateDuties }
      return todays.map((today) => JSON.stringify(judge(organisation, held, today)))
    },
    [branch, record, days] as const,
  )
  expect(inBrowser).toEqual(days.map((today) => JSON.stringify(calculateDuties(branch, record, today))))
  await context.close()
})
