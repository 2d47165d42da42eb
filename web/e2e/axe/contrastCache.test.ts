/** A text that has passed must not hide a similar one with too little contrast. */
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runAxe } from '../axe.ts'
import { launchBrowser } from '../browser.ts'

let browser: Browser
let page: Page
beforeAll(async () => {
  browser = await launchBrowser()
  page = await browser.newPage()
})
afterAll(() => browser.close())

async function check(css: string, rule = 'color-contrast') {
  await page.setContent(`<style>div, p { position: relative; color: #666 } ${css}</style>
    <div id="a"><i></i><p>First row</p></div><div id="b"><i></i><p>Second row</p></div>`)
  return runAxe(page, { runOnly: { type: 'rule', values: [rule] } })
}

test.each([
  '#b p { color: #aaa }',
  '#b { background: #888 }',
  '#b { opacity: 0.3 }',
  '#b i { position: absolute; inset: -4px; background: #888 }',
  'p { color: #888 } #a p { font-size: 30px }',
  'p { color: #aaa } #a p { position: absolute; left: -9999px }',
])('%s is reported each time, after the plain page has passed', async (css) => {
  expect(await check('')).toEqual([])
  for (let run = 0; run < 2; run += 1) expect(await check(css)).toEqual([expect.stringContaining('color-contrast: #b > p')])
})

test('passing 4.5:1 does not count for 7:1', async () => {
  expect(await check('')).toEqual([])
  expect(await check('', 'color-contrast-enhanced')).toHaveLength(2)
})
