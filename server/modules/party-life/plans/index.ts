/** Plans: fixed days of a branch, market days of its town, theme-day kits from above. What to arrange is computed by `#rules`. */
import type { Module } from '#platform'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'

export const plans: Module = {
  name: 'plans',
  tables,
  handlers: routes,
  seed,
}
