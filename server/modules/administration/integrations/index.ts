/** Integrations 第三方接入: sign-in and notifications through OpenID Connect, WeChat, 企业微信 and 钉钉. */
import { identityProviders } from '#contract/administration/integrations'
import { lazySeed, type Job, type Module, publicPdfHook, sql } from '#platform'
import { createChatGateway } from './chatGateway.ts'
import { recordServedPdf } from './downloads.ts'
import { listFaultTasks } from './faults.ts'
import { routes } from './routes.ts'

export { listLinks } from './links.ts'
export { inAppAuthorizationUrl } from './providers/wechat.ts'
export { loadSettings as loadProviderSettings } from './settings.ts'

const deleteExpired: Job = {
  name: 'integrations.deleteExpired',
  cron: '*/10 * * * *',
  async work(ctx) {
    await ctx.query(sql`delete from integrations.attempt where expires_at < ${ctx.now}`)
    await ctx.query(sql`delete from integrations.download where expires_at < ${ctx.now}`)
    await ctx.query(sql`delete from integrations.served_pdf where day < platform.today() - 1`)
  },
}

export const integrations: Module = {
  name: 'integrations',
  tables: [
    {
      table: 'integrations.setting',
      placement: 'local',
      open: 'encrypted; read before anybody has signed in',
      values: { provider: identityProviders },
      sealed: [{ column: 'sealed' }, { column: 'token_sealed' }],
    },
    {
      table: 'integrations.attempt',
      placement: 'local',
      open: 'encrypted; read before anybody has signed in',
      sealed: [{ column: 'sealed' }],
    },
    { table: 'integrations.download', placement: 'local', open: 'encrypted with a key that only the link holds' },
    { table: 'integrations.served_pdf', placement: 'local', open: 'hashes only' },
    { table: 'integrations.sms_fallback', placement: 'local', open: 'a limit and a counter for the whole installation' },
    { table: 'integrations.verification_file', placement: 'local', open: 'served to anybody' },
  ],
  handlers: routes,
  hooks: [publicPdfHook.implement(recordServedPdf)],
  chatGateway: createChatGateway,
  tasks: listFaultTasks,
  jobs: () => [deleteExpired],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
