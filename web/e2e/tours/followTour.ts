/** Follows a guided tour as a visitor does. It knows the guide and its highlight, and nothing about the pages. */
import type { Locator, Page } from 'playwright-core'

export const guideOf = (page: Page): Locator => page.locator('.tour-guide')
export const targetOf = (page: Page): Locator => page.locator('[data-tour-target]')

/** Runs in the browser. Checks that the start of the target is in the window, and that the guide does not cover it. */
function isTargetInView(): boolean {
  const { left, top, width, height } = document.querySelector('[data-tour-target]')?.getBoundingClientRect() ?? new DOMRect()
  return document.elementFromPoint(left + width / 2, top + Math.min(height / 2, 20))?.closest('[data-tour-target]') instanceof Element
}

/** Waits until the guide offers a step. @returns its heading, such as 居民随手拍（第 2/15 步） */
export async function waitForStep(page: Page, previous?: string): Promise<string> {
  const heading = page.locator('.tour-guide[data-status=ready] summary').filter({ hasNotText: previous ?? /^$/ })
  try {
    await heading.waitFor()
    await page.waitForFunction(isTargetInView)
  } catch (error) {
    throw new Error(`the tour stopped at ${page.url()}\n${(await page.locator('.tour-guide, [role=alert]').allInnerTexts()).join('\n')}`, {
      cause: error,
    })
  }
  return heading.innerText()
}

/**
 * Follows the running tour to its last step.
 * @param input `mouse` clicks each highlighted control that the guide asks for; `keyboard` only presses Enter
 * @returns the highlighted result
 */
export async function followTour(
  page: Page,
  input: 'mouse' | 'keyboard',
  onStep: (step: number) => Promise<void> = async () => {},
): Promise<Locator> {
  for (let heading = await waitForStep(page); ; heading = await waitForStep(page, heading)) {
    const [step = 0, total] = heading.match(/\d+/g)?.map(Number) ?? []
    await onStep(step)
    if (step === total) return targetOf(page)
    if (input === 'keyboard') await page.keyboard.press('Enter')
    else if (/请点击高亮处|Click the highlighted/.test(await guideOf(page).innerText())) await targetOf(page).click()
    else
      await guideOf(page)
        .getByText(/^(下一步|Next)$/)
        .click()
  }
}
