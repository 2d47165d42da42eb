import { readDivisions, shortName } from '#modules/directory/areas'
import * as contract from '#contract/administration/setup'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { getPublicSite } from '#modules/administration/site'
import { findDemoPercent, findOldDemoDay } from '#modules/portal/identity'
import { done, handle, type RouteHandler, handleInSteps, type Services } from '#platform'
import { displayNameVersionOf, getBranding, getLogo, manifestOf, resizeLogo, saveBranding, saveDisplayName } from './branding.ts'
import { finishSetup, getChecklist } from './checklist.ts'
import { initialise } from './initialise.ts'
import { assertSetupToken } from './link.ts'
import { putStarterRequest } from './starter/request.ts'

const loadStarter = () => import('./starter/adopt.ts')

export const routes = (services: Services): RouteHandler[] => [
  handleInSteps(contract.getSetupOptions, async ({ caller }, within) => {
    await within((ctx) => assertSetupToken(ctx, caller.secret ?? ''))
    const divisions = await readDivisions('', 'COUNTY')
    return { areas: divisions.map(({ code, name, parentCode }) => ({ code, name, shortName: shortName(name), parentCode })) }
  }),
  handleInSteps(contract.initialise, async ({ caller, body }, within) => ({
    organisationId: await initialise(within, services, caller.secret ?? '', body),
  })),
  handle(contract.getBranding, async (ctx) => {
    const [branding, site] = await Promise.all([getBranding(ctx), getPublicSite(ctx)])
    return {
      ...branding,
      displayNameVersion: branding.needsSetup ? undefined : displayNameVersionOf(branding),
      site: branding.needsSetup ? undefined : site,
      ...(services.demo && { isDemo: true as const, demoPercent: await findDemoPercent(ctx), oldDemoCreatedOn: await findOldDemoDay(ctx) }),
    }
  }),
  handle(contract.getLogo, async (ctx, { answer }) => answer.bytes(await getLogo(ctx), 'image/png')),
  handle(contract.getManifest, async (ctx, { query }) => manifestOf(await getBranding(ctx), query.app)),
  handle(contract.putDisplayName, (ctx, { node, body }) => {
    assertTopOrganisation(node)
    return done(saveDisplayName(ctx, node, body))
  }),
  handleInSteps(contract.putLogo, async ({ node, body }, within) => {
    assertTopOrganisation(node)
    const logo = await resizeLogo(body as unknown as Buffer)
    return done(within((ctx) => saveBranding(ctx, node, { logo })))
  }),
  handle(contract.removeLogo, (ctx, { node }) => {
    assertTopOrganisation(node)
    return done(saveBranding(ctx, node, { logo: null }))
  }),
  handle(contract.getChecklist, (ctx, { node }) => {
    assertTopOrganisation(node)
    return getChecklist(ctx, services, node)
  }),
  handle(contract.finishSetup, (ctx, { node }) => {
    assertTopOrganisation(node)
    return done(finishSetup(ctx, node))
  }),
  handle(contract.getStarterContent, async (ctx, { node }) => {
    assertTopOrganisation(node)
    return (await loadStarter()).getStarterContent(ctx, node)
  }),
  handle(contract.adoptStarterContent, async (ctx, { node, body }) => {
    assertTopOrganisation(node)
    return { adopted: await (await loadStarter()).adoptStarterContent(ctx, node, body.keys) }
  }),
  handle(contract.putStarterRequest, (ctx, { node, body }) => {
    assertTopOrganisation(node)
    return done(putStarterRequest(ctx, node, body.isRequested))
  }),
]
