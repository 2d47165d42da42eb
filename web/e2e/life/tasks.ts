import type { Page } from 'playwright-core'

/** Goes from the phone's home page, which shows only the earliest tasks, to the full to-do list. */
export async function openAllTasks(home: Page): Promise<void> {
  await home.getByRole('region', { name: '待办事项' }).getByRole('link', { name: /^全部/ }).click()
  await home.getByRole('heading', { name: '待办事项', level: 1 }).waitFor()
}
