/** Checks the big screen's layout with the figures of a whole province, which no test database holds. */
import type { Page } from 'playwright-core'

/** By the name of the field in a response. `value` is a figure of a board. */
const totals: Record<string, number> = {
  members: 2_318_888,
  begun: 88_888,
  signIns: 1_288_888,
  received: 188_888,
  branches: 138_888,
  floating: 188_888,
  gatherings: 408_888,
  expected: 6_288_888,
  present: 5_888_888,
  duties: 426_664,
  dutiesMet: 288_888,
  dutiesDue: 118_888,
  dutiesMissed: 18_888,
  open: 188_888,
  late: 18_888,
  opened: 1_288_888,
  closed: 1_188_888,
}

/** A part of the province, such as a prefecture, gets a sixth of each total. */
function withTotals(value: unknown, share = 1): unknown {
  if (Array.isArray(value)) return value.map((each) => withTotals(each, share))
  if (typeof value !== 'object' || value === null) return value
  const { metric } = value as { metric?: { format: string } }
  const figures: Record<string, number> = { ...totals, ...(metric && metric.format !== 'percent' && { value: 32_888_888 }) }
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => {
      const total = typeof each === 'object' && each !== null ? undefined : figures[key]
      return [key, total === undefined ? withTotals(each, ['children', 'below'].includes(key) ? 1 / 6 : share) : Math.round(total * share)]
    }),
  )
}

/** Reloads the page with the server's figures replaced. */
export async function showProvinceTotals(page: Page): Promise<void> {
  await page.route(/\/api\/.*\/(overview|governance|board)(\?|$)/, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, json: withTotals(await response.json()) })
  })
  await page.reload()
  await page
    .getByText(/8,888|3,?289/)
    .first()
    .waitFor()
}

/** Lists the numbers that are broken across lines, or reach past the side of a box around them. */
export const listOverflowingNumbers = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const found: string[] = []
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let text = texts.nextNode(); text !== null; text = texts.nextNode())
      for (const { 0: number, index } of (text.textContent ?? '').matchAll(/\d[\d,.]{3,}/g)) {
        const range = new Range()
        range.setStart(text, index)
        range.setEnd(text, index + number.length)
        const [line, ...more] = range.getClientRects()
        for (let box = text.parentElement; box !== null && line !== undefined; box = box.parentElement) {
          const { left, right, width } = box.getBoundingClientRect()
          // Text for screen readers is one pixel wide.
          if (width === 1) break
          if (width === 0 || (more.length === 0 && line.left >= left - 1 && line.right <= right + 1)) continue
          found.push(`${number} in ${box.localName}.${box.getAttribute('class') ?? ''}`)
          break
        }
      }
    return found
  })
