/** Fills in a procedure's form in the console. */
import type { Locator } from 'playwright-core'
import { expect } from 'vitest'

/** Form values, keyed by part of the field's short label. A string is typed, or picked in a combobox. An array lists the options to click. */
export type FormAnswers = Readonly<Record<string, string | readonly string[]>>

export async function fillForm(form: Locator, answers: FormAnswers): Promise<void> {
  for (const [question, answer] of Object.entries(answers)) {
    const field = form
      .locator('.field')
      .filter({ has: form.page().locator('label', { hasText: question }) })
      .first()
    if (typeof answer !== 'string') {
      for (const each of answer) await field.getByText(each, { exact: true }).click()
      continue
    }
    const combobox = field.getByRole('combobox')
    const isCombobox = (await combobox.count()) > 0
    await (isCombobox ? combobox : field.locator('input, textarea').first()).fill(answer)
    if (!isCombobox) continue
    const options = form.page().locator('.ant-select-dropdown:not(.ant-select-dropdown-hidden) .ant-select-item-option')
    const select = field.locator('.ant-select').first()
    // Retry, because search results may replace the options during the click.
    await expect
      .poll(
        async () => {
          const chosen = await select.innerText()
          if (!chosen.includes(answer)) await options.filter({ hasText: answer }).first().click({ timeout: 2000 })
          return select.innerText()
        },
        { timeout: 20_000, interval: 300 },
      )
      .toContain(answer)
  }
}
