import { randomInt, randomUUID } from 'node:crypto'
import type { ReturnsOf } from '#contract/operation'
import * as contract from '#contract/administration/sms'
import { smsContent } from '#contract/administration/smsTemplates'
import { assertTopOrganisation } from '#modules/directory/organisations'
import {
  rateLimit,
  domainError,
  type Context,
  DomainError,
  done,
  handle,
  type RouteHandler,
  handleInSteps,
  sendRequest,
  type Services,
  sql,
  type RunInTransaction,
  versionOf,
} from '#platform'
import { defaultTimeoutMs } from './gateway.ts'
import { resolveLink } from './links.ts'
import { findEntry, findFault, findLastTest, recordTry, searchLog } from './log.ts'
import { providers } from './providers/index.ts'
import { explain } from './reasons.ts'
import { findSavedSettings, findSettings, removeSettings, saveSettings, withoutSecret } from './settings.ts'

const testsAnHour = 20

async function getOverview(ctx: Context, services: Services): Promise<ReturnsOf<typeof contract.getSmsSettings>> {
  const settings = withoutSecret(await findSavedSettings(ctx, services))
  return {
    settings,
    version: versionOf(settings),
    hasSmsUrl: services.smsUrl !== undefined,
    lastTest: (await findLastTest(ctx, services.secrets)) ?? null,
    fault: (await findFault(ctx))?.explanation ?? null,
    site: services.origin(),
  }
}

/** Sends a dummy code, since the code template is the one that every installation has registered. */
async function sendTest(services: Services, phone: string, within: RunInTransaction): Promise<ReturnsOf<typeof contract.sendTestSms>> {
  const { secrets, outgoing, demo } = services
  const id = randomUUID()
  await within(async (ctx) => {
    const settings = await findSettings(ctx, services)
    if (settings === undefined) throw domainError('SMS_NOT_CONFIGURED', '请先保存短信设置。', 'Save the SMS settings first.')
    await rateLimit(ctx, 'sms test', secrets.passing('account', ctx.account.id), testsAnHour, 3600)
    ctx.audit({ operation: contract.sendTestSms.id, county: ctx.post.node.county, subjectId: null, rows: 1 })
    if (demo) await recordTry(ctx, secrets, { id, phone, template: 'TEST', provider: settings.provider, result: { reason: 'demo' } })
  })
  const content = smsContent('CODE', { code: String(randomInt(100_000, 1_000_000)) })
  const outcome = await outgoing.sendNow(phone, { ...content, id, template: 'TEST' })
  const entry = await within((ctx) => findEntry(ctx, secrets, sql`id = ${id}`))
  const explanation = entry?.explanation ?? explain(outcome === 'ACCEPTED' ? 'accepted' : 'providerBusy')
  return { outcome, explanation, providerCode: entry?.providerCode ?? '' }
}

const reportUnavailable = () =>
  domainError(
    'SMS_REPORT_UNAVAILABLE',
    '未能查到回执：服务商不支持、已更换，或已超过查询期限。请到服务商控制台查询。',
    'No delivery report: the provider offers none, was changed, or no longer keeps it. Look in the provider’s console.',
  )

async function checkDelivery(
  services: Services,
  id: string,
  within: RunInTransaction,
): Promise<ReturnsOf<typeof contract.checkSmsDelivery>> {
  const { secrets, demo } = services
  const [row, settings] = await within(
    async (ctx) =>
      [
        await ctx.get(sql<{ at: string; provider: string; providerId: string; phoneSealed: Buffer | null; delivery: string | null }>`
      select at, provider, provider_id, phone_sealed, delivery from sms.message where id = ${id}`),
        await findSettings(ctx, services),
      ] as const,
  )
  const reports = settings && providers[settings.provider].reports
  if (row.delivery === null || row.phoneSealed === null || settings?.provider !== row.provider || reports === undefined)
    throw reportUnavailable()
  const message = { phone: secrets.open(row.phoneSealed), providerId: row.providerId, at: new Date(row.at) }
  const delivery = demo
    ? 'DELIVERED'
    : await sendRequest(reports.request(settings, message), {
        certificateSha256: settings.certificateSha256,
        timeoutMs: defaultTimeoutMs,
      }).then(
        (response) => reports.read(response, message),
        () => undefined,
      )
  if (delivery === undefined) throw reportUnavailable()
  return within(async (ctx) => {
    await ctx.query(sql`update sms.message set delivery = ${delivery} where id = ${id}`)
    const entry = await findEntry(ctx, secrets, sql`id = ${id}`)
    if (entry === undefined) throw new DomainError('NOT_FOUND')
    return entry
  })
}

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.getSmsSettings, (ctx, { node }) => {
    assertTopOrganisation(node)
    return getOverview(ctx, services)
  }),
  handle(contract.putSmsSettings, async (ctx, { node, body }) => {
    assertTopOrganisation(node)
    await saveSettings(ctx, services, node, body)
    return getOverview(ctx, services)
  }),
  handle(contract.removeSmsSettings, (ctx, { node }) => {
    assertTopOrganisation(node)
    return done(removeSettings(ctx, node))
  }),
  handleInSteps(contract.sendTestSms, ({ node, body }, within) => {
    assertTopOrganisation(node)
    return sendTest(services, body.phone, within)
  }),
  handle(contract.searchSmsLog, async (ctx, { node, body, query }) => {
    assertTopOrganisation(node)
    const page = await searchLog(ctx, services.secrets, body, query)
    if (body.phone !== undefined)
      ctx.audit({ operation: contract.searchSmsLog.id, county: node.county, subjectId: null, rows: page.items.length })
    return page
  }),
  handleInSteps(contract.checkSmsDelivery, ({ node, params }, within) => {
    assertTopOrganisation(node)
    return checkDelivery(services, params.messageId, within)
  }),
  handle(contract.openSmsLink, async (ctx, { body, network }) => ({
    link: await resolveLink(ctx, services.secrets, body.phone, body.key, network),
  })),
]
