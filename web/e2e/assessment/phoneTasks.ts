import type { Page } from 'playwright-core'
import { openAllTasks } from '../life/tasks.ts'

/** Opens a task from the phone's home page, through the full to-do list. */
export async function openPhoneTask(phone: Page, action: string): Promise<void> {
  await openAllTasks(phone)
  await phone.getByRole('link', { name: action, exact: true }).click()
}
