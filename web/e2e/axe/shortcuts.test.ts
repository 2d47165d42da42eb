/** The shortcuts that make axe faster must not hide a violation. */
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

test('a form field is checked, although it has no text of its own', async () => {
  await page.setContent('<input value="text" style="color: #ccc; background: #fff">')
  expect(await runAxe(page, { runOnly: { type: 'rule', values: ['color-contrast'] } })).toHaveLength(1)
})

test.each([
  ['large and apart', '', []],
  ['small and close', 'button { width: 12px; height: 12px } #b { left: 12px }', ['#a', '#b']],
  ['large, but mostly covered', '#b { left: 10px }', ['#a']],
])('the size of targets that are %s', async (_name, css, reported) => {
  await page.setContent(`<style>button { position: absolute; top: 0; left: 0; width: 30px; height: 30px; padding: 0 } #b { left: 60px } ${css}</style>
    <button id="a"></button><button id="b"></button>`)
  const violations = await runAxe(page, { runOnly: { type: 'rule', values: ['target-size'] } })
  expect(violations.map((line) => line.split(' ')[1])).toEqual(reported)
})
