/** Set-up 初始化: the wizard, the display name and logo, and the go-live checklist. */
import { displayNameHook } from '#modules/portal/identity'
import type { Module } from '#platform'
import { getDisplayName } from './branding.ts'
import { listTasks } from './checklist.ts'
import { routes } from './routes.ts'
import { listStarterTasks } from './starter/request.ts'

export { createSetupToken, linkValidHours } from './link.ts'
export { markUnofficial, starterId, type StarterOffer, starterPlansHook } from './starter/offer.ts'
export { createTopOrganisation } from './topOrganisation.ts'

export const setup: Module = {
  name: 'setup',
  tables: [{ table: 'setup.installation', placement: 'local', open: 'no persons' }],
  handlers: routes,
  hooks: [displayNameHook.implement(getDisplayName)],
  tasks: async (ctx) => [...(await listTasks(ctx)), ...(await listStarterTasks(ctx))],
}
