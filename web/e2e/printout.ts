/** Reads what a print button puts on paper. Needs Poppler's `pdftotext`. */
import { execFileSync } from 'node:child_process'
import { mkdir, writeFile } from 'node:fs/promises'
import { basename } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'

interface Expected {
  /** Texts that the printout contains. White space is ignored. */
  has: readonly [string, ...string[]]
  /** Texts that it must not contain. */
  lacks?: readonly string[]
  pages?: number
}

const screenshotDir = new URL('../../test-results/screenshots/', import.meta.url)

/** NFKC, because a font may map a Chinese character to the radical that looks the same. */
const normalize = (text: string): string => text.normalize('NFKC').replaceAll(/\s/g, '')

/** Prints the page as Ctrl+P would, and checks the PDF. PICTURES=1 saves it as `print-<name>.pdf`. @returns the number of sheets */
export async function expectPdf(page: Page, name: string, expected: Expected): Promise<number> {
  await page.emulateMedia({ media: null })
  const pdf = await page.pdf({ preferCSSPageSize: true })
  return expectPdfText(pdf, page.context().browser()?.version().startsWith('92.') === true ? `old-${name}` : name, expected)
}

/** Like `expectPdf`, for a PDF from another browser. */
export async function expectPdfText(pdf: Buffer, name: string, { has, lacks = [], pages }: Expected): Promise<number> {
  if ((process.env['PICTURES'] ?? '') !== '') {
    await mkdir(screenshotDir, { recursive: true })
    await writeFile(new URL(`print-${name}.pdf`, screenshotDir), pdf)
  }
  const sheets = execFileSync('pdftotext', ['-raw', '-', '-'], { input: pdf, encoding: 'utf8' }).split('\f').slice(0, -1).map(normalize)
  const text = sheets.join('')
  expect.soft(sheets, `${name} has a blank sheet`).not.toContain('')
  for (const part of has) expect.soft(text, name).toContain(normalize(part))
  for (const part of lacks) expect.soft(text, name).not.toContain(normalize(part))
  if (pages !== undefined) expect.soft(sheets, name).toHaveLength(pages)
  return sheets.length
}

/**
 * Presses a print button, and checks that it asks the browser to print and that the PDF has the expected text.
 * @param source the button's file below `web/`, as a literal: server/test/static/printing.test.ts looks for it
 */
export async function expectPrintout(source: string, button: Locator, expected: Expected): Promise<void> {
  const page = button.page()
  await page.evaluate(() => {
    delete document.body.dataset['printed']
    window.print = () => void (document.body.dataset['printed'] = 'yes')
  })
  await button.click()
  await page.locator('body[data-printed]').waitFor({ state: 'attached' })
  await expectPdf(page, basename(source, '.tsx'), expected)
}
