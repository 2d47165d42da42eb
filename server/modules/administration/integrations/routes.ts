import * as contract from '#contract/administration/integrations'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { done, type ErrorFormatter, handle, handleInSteps, type RouteHandler, type Services, sql, versionOf } from '#platform'
import { finish, startAuthorization } from './authorization.ts'
import { createDownloadLink, readDownload } from './downloads.ts'
import { listFaults } from './faults.ts'
import { listOwnLinks, unlinkIdentity } from './links.ts'
import { runTest } from './messages.ts'
import { loadSettings, nameOf, removeSettings, saveSettings, tenantOf, withoutSecret } from './settings.ts'
import { loadSmsFallback, saveSmsFallback } from './smsFallback.ts'
import * as verificationFiles from './verificationFiles.ts'

/** These calls mostly wait for a provider and hold no database connection. A low limit would let one slow provider block the others. */
const providerCalls = { atOnce: 200, mostWaiting: 500 }

/** A person opens a download link directly, so the error is a sentence. */
const asPlainText: ErrorFormatter = ({ status, sentence }, language) => ({
  status,
  mediaType: 'text/plain; charset=utf-8',
  text: sentence[language],
})

const settingsRoutes = (services: Services): RouteHandler[] => [
  handle(contract.getProviderSettings, async (ctx, { node, params: { provider }, origin }) => {
    assertTopOrganisation(node)
    const saved = (await loadSettings(ctx, services.secrets)).get(provider)
    const { linkedAccounts } = await ctx.get(sql<{ linkedAccounts: number }>`
      select count(*)::int as linked_accounts from platform.external_identity
      where provider = ${provider} and tenant = ${saved === undefined ? null : tenantOf(saved)}`)
    const fault = (await listFaults(ctx)).find((each) => each.provider === provider)?.explanation ?? null
    const settings = withoutSecret(saved)
    return { settings, version: versionOf(settings), callbackUrl: `${origin}${contract.callbackPath}`, linkedAccounts, fault }
  }),
  handle(contract.putProviderSettings, (ctx, { node, params, body }) => {
    assertTopOrganisation(node)
    ctx.after(() => services.circuitBreaker.reset(params.provider))
    return done(saveSettings(ctx, services.secrets, node, params.provider, body))
  }),
  handle(contract.removeProviderSettings, (ctx, { node, params }) => {
    assertTopOrganisation(node)
    return done(removeSettings(ctx, node, params.provider))
  }),
  handleInSteps(contract.testProvider, ({ node, params }, within) => {
    assertTopOrganisation(node)
    return runTest(services, within, params.provider)
  }),
  handle(contract.getSmsFallback, (ctx, { node }) => {
    assertTopOrganisation(node)
    return loadSmsFallback(ctx)
  }),
  handle(contract.putSmsFallback, (ctx, { node, body }) => {
    assertTopOrganisation(node)
    return done(saveSmsFallback(ctx, node, body))
  }),
]

const verificationRoutes: RouteHandler[] = [
  handle(contract.listVerificationFiles, async (ctx, { node, origin }) => {
    assertTopOrganisation(node)
    return { items: (await verificationFiles.listFiles(ctx)).map((file) => ({ ...file, url: `${origin}/${file.name}` })) }
  }),
  handle(contract.putVerificationFile, (ctx, { node, query, body }) => {
    assertTopOrganisation(node)
    return done(verificationFiles.putFile(ctx, node, query.name, body))
  }),
  handle(contract.removeVerificationFile, (ctx, { node, query }) => {
    assertTopOrganisation(node)
    return done(verificationFiles.removeFile(ctx, node, query.name))
  }),
  handle(contract.getWechatVerificationFile, async (ctx, { params, answer }) =>
    answer.bytes(await verificationFiles.getContent(ctx, `MP_verify_${params.token}.txt`), 'text/plain'),
  ),
  handle(contract.getWecomVerificationFile, async (ctx, { params, answer }) =>
    answer.bytes(await verificationFiles.getContent(ctx, `WW_verify_${params.token}.txt`), 'text/plain'),
  ),
]

export const routes = (services: Services): RouteHandler[] => [
  ...settingsRoutes(services),
  ...verificationRoutes,
  handle(contract.listSignInProviders, async (ctx) => ({
    items: Array.from(await loadSettings(ctx, services.secrets), ([provider, settings]) => ({
      provider,
      name: nameOf(provider, settings),
    })),
  })),
  handleInSteps(contract.startExternalSignIn, (call, within) => startAuthorization(services, call, within, null), providerCalls),
  handleInSteps(contract.startLinking, (call, within) => startAuthorization(services, call, within, call.caller.account?.id ?? '')),
  handleInSteps(contract.finishAuthorization, (call, within) => finish(services, call, within), providerCalls),
  handle(contract.listLinkedAccounts, (ctx) => listOwnLinks(ctx, services.secrets)),
  handle(contract.putLinkNotifications, (ctx, { params, body }) =>
    done(
      ctx.get(sql`
        update platform.external_identity set notifies = ${body.on} where account_id = ${ctx.account.id} and provider = ${params.provider} returning 1`),
    ),
  ),
  handle(contract.unlinkAccount, (ctx, { params }) => done(unlinkIdentity(ctx, params.provider))),
  handle(contract.createMyDownloadLink, (ctx, { query, body }) => createDownloadLink(ctx, services.secrets, query.name, body), {
    atOnce: 2,
    mostWaiting: 50,
  }),
  handle(contract.createVisitorDownloadLink, (ctx, { query, body, network }) =>
    createDownloadLink(ctx, services.secrets, query.name, body, network),
  ),
  {
    ...handle(contract.getDownload, async (ctx, { params, answer }) => {
      const { bytes, mediaType, name } = await readDownload(ctx, params.token)
      answer.bytes(bytes, mediaType, name)
      return undefined
    }),
    refusal: asPlainText,
  },
]
