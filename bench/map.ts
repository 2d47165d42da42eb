/**
 * `npm run bench -- map`: measures frame times while panning the command map of the demo's province in a real browser. Runs with all
 * stations alternate with runs on the same map without any layer. Frames are at least 16.7 ms apart, so 1.00 × means that none is dropped.
 *   --data <folder>  keeps the demo there for the next run
 *   --url <url>      uses a demo that is already running
 *   --frames <n>     frames per run; each view has three runs
 */
import { parseArgs } from 'node:util'
import type { Page } from 'playwright-core'
import { buildPages } from '../server/build.ts'
import { launchBrowser } from '../web/e2e/browser.ts'
import { signInDevice } from '../web/e2e/signInDevice.ts'
import { createBenchEnvironment } from './environment.ts'
import { startServer } from './server.ts'
import { describeMachine, formatMs, formatRatio, formatTable } from './table.ts'

const { values: options } = parseArgs({
  options: { data: { type: 'string' }, url: { type: 'string' }, frames: { type: 'string', default: '120' } },
})
const runs = 3

/** Pans by one key press per frame, back and forth. @returns the milliseconds between frames */
const pan = (page: Page): Promise<number[]> =>
  page.getByRole('application').evaluate(async (canvas, frames) => {
    const times: number[] = []
    let before = await new Promise<number>(requestAnimationFrame)
    for (let n = 0; n < frames; n++) {
      canvas.dispatchEvent(new KeyboardEvent('keydown', { key: (n + 10) % 40 < 20 ? 'ArrowLeft' : 'ArrowRight', bubbles: true }))
      const now = await new Promise<number>(requestAnimationFrame)
      times.push(now - before)
      before = now
    }
    return times
  }, Number(options.frames))

const meanOf = (times: readonly number[]) => times.reduce((sum, time) => sum + time, 0) / times.length
const p95Of = (times: readonly number[]) => times.toSorted((a, b) => a - b)[Math.floor(0.95 * times.length)] ?? 0

async function measure(url: string): Promise<void> {
  const browser = await launchBrowser()
  try {
    const context = await browser.newContext({ viewport: { width: 1920, height: 1080 }, locale: 'zh-CN', serviceWorkers: 'block' })
    await signInDevice(context, url, '张云峰')
    const page = await context.newPage()
    await page.goto(`${url}/console/command-map?hide=INCIDENT,GRID,REPORT,SUPPLY,TERMINAL`)
    const stations = page.getByRole('checkbox', { name: '站点' })
    const count = await page.locator('label', { has: stations }).locator('b').textContent()
    const rows: string[][] = []
    for (const zoom of [1, 2, 4]) {
      const [full, empty]: [number[], number[]] = [[], []]
      for (let run = 0; run < runs; run++)
        for (const times of [full, empty]) {
          await page.locator('.layer-list ul').waitFor({ state: 'attached' })
          times.push(...(await pan(page)))
          await stations.click()
        }
      const cells = [meanOf(empty), meanOf(full), p95Of(full)].map(formatMs)
      rows.push([`${zoom} ×`, ...cells, formatRatio(meanOf(full) / meanOf(empty))])
      await page.getByRole('button', { name: '放大' }).click()
    }
    console.log(`${count} stations at 1920 × 1080. ${describeMachine()}\n`)
    console.log(formatTable(['zoom', 'empty map, mean frame', 'with stations, mean frame', 'p95', 'ratio'], rows))
  } finally {
    await browser.close()
  }
}

if (options.url === undefined) {
  const environment = await createBenchEnvironment(options.data)
  try {
    const server = await startServer(environment.dataDir, environment.url, { demo: true, dist: await buildPages() })
    await measure(`http://127.0.0.1:${server.port}`).finally(() => server.stop())
  } finally {
    await environment.close()
  }
} else await measure(options.url)
