/** Partners (对接系统): APIs and webhooks for external systems that submit or handle reports and cases, plus public open data. */
import { lazySeed, type Module } from '#platform'
import { webhookProjection } from './announce.ts'
import { purgeDeliveriesJob, listDeadLetterTasks } from './deliveries.ts'
import { open311Routes } from './open311.ts'
import { openDataRoutes } from './openData.ts'
import { listKeyRenewalTasks } from './partners.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { deliverWebhooksJob } from './webhooks.ts'

export { authenticateSubmitter, type Partner } from './partners.ts'

export const partners: Module = {
  name: 'partners',
  tables,
  handlers: (services) => [...routes(services), ...open311Routes(services), ...openDataRoutes],
  tasks: async (...input) => [...(await listDeadLetterTasks(...input)), ...(await listKeyRenewalTasks(...input))],
  projections: [webhookProjection],
  jobs: (services) => [deliverWebhooksJob(services), purgeDeliveriesJob],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
