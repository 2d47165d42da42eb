import type { Page } from 'playwright-core'

/** Opens a task from the phone's home page. It goes through the full list, because the home page shows only the earliest tasks. */
export async function openPhoneTask(phone: Page, action: string): Promise<void> {
  await phone.getByRole('region', { name: '待办事项' }).getByRole('link', { name: /^全部/ }).click()
  await phone.getByRole('heading', { name: '待办事项', level: 1 }).waitFor()
  await phone.getByRole('link', { name: action, exact: true }).click()
}
