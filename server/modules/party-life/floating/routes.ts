import { asMember } from '#modules/core/cases'
import * as contract from '#contract/party-life/floating'
import * as hosting from '#contract/party-life/hosts'
import * as passes from '#contract/party-life/passes'
import * as participations from '#contract/party-life/participations'
import { rosterOf } from '#modules/directory/members'
import {
  type Call,
  type Context,
  DomainError,
  handle,
  type RouteHandler,
  handleGuarded,
  handleAuditedRead,
  type Node,
  type Services,
} from '#platform'
import { allowedFloatActions } from '#rules'
import { recordArrival } from './arrive.ts'
import { listEntryChecks, putEntryCheck } from './entryCheck.ts'
import { importParticipationFile, buildIntroductionFile } from './exchange.ts'
import { listFlows } from './flows.ts'
import { getHomecoming } from './homecoming.ts'
import { getOpenToGuests, listHosts, setOpenToGuests, putHostPlace } from './hosts.ts'
import { createIssuerKey, listKeys, withdrawKey } from './keys.ts'
import { getYearLedger, putOpinion } from './ledger.ts'
import { getMonthCalendar } from './month.ts'
import { answerDispute, disputeParticipation, listParticipationsInScope } from './participations.ts'
import {
  disputeAnswerGuard,
  findRegistrationAt,
  allowedRegistrationSteps,
  opinionGuard,
  findOwnRegistration,
  putRegistrationGuard,
  getRegistrationAt,
  redactForHost,
  sidesAt,
  registrationGuard,
  stepGuard,
} from './parties.ts'
import { bindOwnPass } from './passes.ts'
import { list } from './read.ts'
import { registerOut, registerSelf } from './register.ts'
import { serializeRegistration, type StoredRegistration, type RegistrationDetail } from './rows.ts'
import { takeStep } from './steps.ts'
import { putPartner } from './partners.ts'
import { listPendingFloatingSteps } from './pendingSteps.ts'
import { listIssuerJwks, statusesAsJwt, getTrustBundleBytes } from './trust.ts'

/** The registration as this organisation sees it, with the steps it may take. */
const getRegistrationDetail = async (ctx: Context, node: Node, id: string): Promise<RegistrationDetail> => {
  const stored = await getRegistrationAt(ctx, node, id)
  return serializeForOrganisation(ctx, node, stored)
}

const serializeForOrganisation = async (ctx: Context, node: Node, stored: StoredRegistration): Promise<RegistrationDetail> =>
  redactForHost(ctx, node, stored, await serializeRegistration(ctx, stored, allowedRegistrationSteps(ctx, node, stored)))

/** Returns the yearly ledger for this organisation. Hides the member's reports to home from the host. */
async function ledgerAt(ctx: Context, node: Node, stored: StoredRegistration, year: number) {
  const ledger = await getYearLedger(ctx, stored, year)
  return sidesAt(ctx, node, stored).includes('HOME') ? ledger : { ...ledger, reports: [], draft: '' }
}

/** Runs work in the caller's member post at the home branch, whichever post the request uses. */
const runAsMember = <T>(ctx: Context, work: (memberCtx: Context) => Promise<T>): Promise<T> => ctx.as(asMember(ctx.caller), work)

/** Hides from the member the prompts that ask the branch to check on them. */
const redactForMember = (detail: RegistrationDetail): RegistrationDetail => ({
  ...detail,
  clocks: detail.clocks.filter(({ ruleId }) => ruleId !== 'FLOW-RADAR'),
  toTry: [],
})

async function getOwnOverview(ctx: Context) {
  const home = ctx.caller.post?.role === 'MEMBER' ? ctx.caller.post.node : undefined
  const stored = await findOwnRegistration(ctx)
  const contacts = home === undefined ? [] : await rosterOf(ctx, home)
  return {
    registration:
      stored === undefined
        ? null
        : redactForMember(await serializeRegistration(ctx, stored, { may: allowedFloatActions(stored, ['MEMBER']), ownHand: false })),
    homeId: home?.id ?? stored?.homeId ?? null,
    homeName: home?.name ?? '',
    contacts: contacts.filter(({ memberId }) => memberId !== ctx.account.subjectId).map(({ memberId, name }) => ({ memberId, name })),
  }
}

/** @throws DomainError NOT_FOUND if the caller has no registration, or `id` is not their current one */
async function getOwnRegistration(ctx: Context, id?: string, lock = false): Promise<StoredRegistration> {
  const stored = await findOwnRegistration(ctx, lock)
  if (stored === undefined || (id !== undefined && stored.id !== id)) throw new DomainError('NOT_FOUND')
  return stored
}

export function routes(services: Services): RouteHandler[] {
  return [
    handleAuditedRead(contract.listFloating, services, (ctx, { node, query }) => list(ctx, node, query)),
    handleGuarded(contract.getRegistration, registrationGuard, async (ctx, { node, params }) => {
      const detail = await getRegistrationDetail(ctx, node, params.registrationId)
      // A registration reveals where the member lives and works, so each read is audited.
      ctx.audit({ operation: contract.getRegistration.id, county: detail.county, subjectId: detail.memberId, rows: 1 })
      return detail
    }),
    handleGuarded(contract.putRegistration, putRegistrationGuard, async (ctx, { node, params, body: { memberId, ...input } }) => {
      await registerOut(ctx, node, params.registrationId, memberId, input)
      return getRegistrationDetail(ctx, node, params.registrationId)
    }),
    handleGuarded(contract.takeStep, stepGuard, async (ctx, { node, params: { registrationId, stepId: id }, body: input }) => {
      const stored = await getRegistrationAt(ctx, node, registrationId, true)
      await takeStep({ ctx, services, stored, node, id, input }, sidesAt(ctx, node, stored))
      // After recording a move the host can no longer read the registration, so the response is built from the old row.
      const movedFields = { state: 'MOVED', movedOn: input.on, hostId: null, hostPath: null, branchId: null, branchPath: null } as const
      return serializeForOrganisation(ctx, node, (await findRegistrationAt(ctx, node, registrationId)) ?? { ...stored, ...movedFields })
    }),
    handle(contract.takeIn, async (ctx, { node, params, body }) => {
      const stored = await recordArrival(ctx, services, node, params.stepId, body)
      return serializeForOrganisation(ctx, node, stored)
    }),
    handle(contract.getMyFloating, (ctx) => runAsMember(ctx, getOwnOverview)),
    handle(contract.registerMyself, (ctx, { params, body }) =>
      runAsMember(ctx, async (memberCtx) => {
        await registerSelf(memberCtx, params.registrationId, body)
        return getOwnOverview(memberCtx)
      }),
    ),
    handle(contract.takeMyStep, (ctx, { params: { registrationId, stepId: id }, body: input }) =>
      runAsMember(ctx, async (memberCtx) => {
        const stored = await getOwnRegistration(memberCtx, registrationId, true)
        await takeStep({ ctx: memberCtx, services, stored, node: memberCtx.post.node, id, input }, ['MEMBER'])
        return getOwnOverview(memberCtx)
      }),
    ),
    handle(contract.listFloatTurns, async (ctx) => ({ items: await listPendingFloatingSteps(ctx) })),
    handle(contract.listFlows, (ctx, { node, query }) => listFlows(ctx, node, query.side)),
    handle(hosting.listHosts, (ctx, { query }) => listHosts(ctx, query)),
    handle(hosting.putHostPlace, (ctx, { node, body }) => putHostPlace(ctx, node, body)),
    handle(hosting.openToGuests, (ctx, { node, params, body }) => setOpenToGuests(ctx, node, params.gatheringId, body.open)),
    handle(hosting.getOpening, (ctx, { node, params }) => getOpenToGuests(ctx, node, params.gatheringId)),
    handle(passes.bindPass, (ctx, { params, body, origin }) =>
      runAsMember(ctx, (memberCtx) => bindOwnPass(memberCtx, services.secrets, params.copyId, body, origin)),
    ),
    handle(passes.getPassTrust, async (ctx, { answer: reply }) => {
      reply.bytes(Buffer.from(await getTrustBundleBytes(ctx, services)), 'application/cbor')
      return undefined
    }),
    handle(passes.getPassStatuses, async (ctx, { params, origin, answer: reply }) => {
      reply.bytes(Buffer.from(await statusesAsJwt(ctx, services, params, origin)), 'application/statuslist+jwt')
      return undefined
    }),
    handle(passes.getPassIssuer, async (ctx, { origin }) => ({ issuer: origin, jwks: { keys: await listIssuerJwks(ctx) } })),
    handle(passes.putPartner, async (ctx, { node, params, body }) => {
      await putPartner(ctx, services, node, params.kid, body)
      return listKeys(ctx, node)
    }),
    handle(passes.listTrustedKeys, (ctx, { node }) => listKeys(ctx, node)),
    handle(passes.rotateIssuerKey, async (ctx, { node, params }) => {
      await createIssuerKey(ctx, services.secrets, node, params.keyId)
      return listKeys(ctx, node)
    }),
    handle(passes.withdrawKey, async (ctx, { node, body }) => {
      await withdrawKey(ctx, services.secrets, node, body)
      return listKeys(ctx, node)
    }),
    handle(passes.putDoorCheck, (ctx, { node, params: { gatheringId, checkId }, body }) =>
      putEntryCheck(ctx, services, node, gatheringId, checkId, body),
    ),
    handle(passes.listDoorChecks, (ctx, { node, query }) => listEntryChecks(ctx, node, query)),
    handleGuarded(
      passes.getExchangeFile,
      registrationGuard,
      async (ctx, { node, params, answer: reply }: Call<typeof passes.getExchangeFile>) => {
        const stored = await getRegistrationAt(ctx, node, params.registrationId)
        const file = await buildIntroductionFile(ctx, services.secrets, stored)
        reply.bytes(Buffer.from(file), 'application/jose', `流动党员介绍-${stored.name}.jws`)
        return undefined
      },
    ),
    handle(passes.importExchange, (ctx, { node, body }) => importParticipationFile(ctx, node, body.file)),
    handleAuditedRead(participations.listParticipations, services, (ctx, { node, query }) => listParticipationsInScope(ctx, node, query)),
    handleGuarded(participations.answerDispute, disputeAnswerGuard, (ctx, { node, params, body }) =>
      answerDispute(ctx, node, params.participationId, body),
    ),
    handle(participations.disputeParticipation, (ctx, { params, body }) =>
      runAsMember(ctx, (memberCtx) => disputeParticipation(memberCtx, params.participationId, body.text)),
    ),
    handle(participations.getMyLedger, (ctx, { params }) =>
      runAsMember(ctx, async (memberCtx) => getYearLedger(memberCtx, await getOwnRegistration(memberCtx), params.year)),
    ),
    handleGuarded(participations.getLedger, registrationGuard, async (ctx, { node, params }) =>
      ledgerAt(ctx, node, await getRegistrationAt(ctx, node, params.registrationId), params.year),
    ),
    handleGuarded(participations.putOpinion, opinionGuard, async (ctx, { node, params, body }) => {
      const stored = await getRegistrationAt(ctx, node, params.registrationId)
      await putOpinion(ctx, stored, params.year, body.text, body.version)
      return ledgerAt(ctx, node, stored, params.year)
    }),
    handle(participations.getMyMonth, (ctx, { params }) =>
      runAsMember(ctx, async (memberCtx) => getMonthCalendar(memberCtx, await findOwnRegistration(memberCtx), params.month)),
    ),
    handleAuditedRead(participations.getHomecoming, services, (ctx, { node }) => getHomecoming(ctx, node)),
  ]
}
