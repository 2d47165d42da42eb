/** Partners (对接系统): APIs and webhooks for external systems that submit or handle reports and cases, plus public open data. */
import type { Module } from '#platform'
import { announceReports } from './announce.ts'
import { forgetOld, toReplay } from './deliveries.ts'
import { open311 } from './open311.ts'
import { openData } from './openData.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { deliver } from './webhooks.ts'

export const partners: Module = {
  name: 'partners',
  tables,
  handlers: (services) => [...routes(services), ...open311(services), ...openData],
  tasks: toReplay,
  projections: [announceReports],
  jobs: (services) => [deliver(services), forgetOld],
}
