/** Set-up 初始化: the wizard, the display name and logo, and the go-live checklist. */
import type { Module } from '#platform'
import { listTasks } from './checklist.ts'
import { routes } from './routes.ts'

export { createSetupToken, linkValidHours } from './link.ts'
export { createTopOrganisation } from './topOrganisation.ts'

export const setup: Module = {
  name: 'setup',
  tables: [{ table: 'setup.installation', placement: 'local', open: 'no persons' }],
  handlers: routes,
  tasks: listTasks,
}
