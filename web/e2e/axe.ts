/** Runs axe in a page. */
import { readFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import type axe from 'axe-core'
import type { Page } from 'playwright-core'

const axeSource = await readFile(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8')

interface Colour {
  r: number
  g: number
  b: number
  alpha: number
  parseString: (this: Colour, text: string) => Colour
}

type WithAxe = typeof globalThis & { axe: typeof axe & { commons: { color: { Color: { prototype: Colour } } } } }

/** Runs in the browser. Without a cache, axe spends a quarter of its time parsing the same few colours for each element. */
function speedUpAxe(): void {
  const { axe: loaded } = globalThis as WithAxe
  // The reports name elements by selector, so their HTML is not needed.
  loaded.configure({ noHtml: true })
  const { prototype } = loaded.commons.color.Color
  const parse = prototype.parseString
  const parsed = new Map<string, Omit<Colour, 'parseString'>>()
  prototype.parseString = function (text) {
    const known = parsed.get(text)
    if (known !== undefined) return Object.assign(this, known)
    const { r, g, b, alpha } = parse.call(this, text)
    parsed.set(text, { r, g, b, alpha })
    return this
  }
}

/** Runs in the browser. Finishes CSS transitions first, so that axe sees the final colours. */
async function listViolations(options: axe.RunOptions): Promise<string[]> {
  // Some transitions start a few frames later.
  for (let frame = 0; frame < 4; frame += 1) {
    await new Promise((resolve) => void requestAnimationFrame(resolve))
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish()
  }
  const { violations } = await (globalThis as WithAxe).axe.run(document, { ...options, resultTypes: ['violations'] })
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.target.join(' ')} ${node.failureSummary ?? ''}`))
}

/** @returns one string per violation */
export async function runAxe(page: Page, options: axe.RunOptions): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) {
    await page.evaluate(axeSource)
    await page.evaluate(speedUpAxe)
  }
  return page.evaluate(listViolations, options)
}
