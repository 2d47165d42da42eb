/** Site information 网站信息: the footer, the maintenance or shutdown notice, and feedback about the platform. Source: rule ANTI-7. */
import * as contract from '#contract/administration/site'
import { caseStepsHook } from '#modules/core/cases'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { done, handle, lazySeed, type Module } from '#platform'
import { feedbackHooks } from './feedback.ts'
import { loadSiteSettings, putDetails, putNotice } from './settings.ts'

export { getPublicSite, listFooterTexts } from './publicSite.ts'
export { loadSiteSettings }

export const site: Module = {
  name: 'site',
  tables: [{ table: 'site.settings', placement: 'local', open: 'no persons' }],
  handlers: () => [
    handle(contract.getSiteSettings, (ctx, { node }) => {
      assertTopOrganisation(node)
      return loadSiteSettings(ctx)
    }),
    handle(contract.putSiteDetails, (ctx, { node, body }) => done(putDetails(ctx, node, body))),
    handle(contract.putSiteNotice, (ctx, { node, body: { version, ...notice } }) => done(putNotice(ctx, node, notice, version))),
    handle(contract.withdrawSiteNotice, (ctx, { node }) => done(putNotice(ctx, node, null))),
  ],
  hooks: [caseStepsHook.implement('platform-feedback', feedbackHooks)],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
