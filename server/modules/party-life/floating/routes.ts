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
  handleReading,
  type Node,
  type Services,
} from '#platform'
import { floatStepsOf } from '#rules'
import { takeInAt } from './arrive.ts'
import { listChecks, putCheck } from './entryCheck.ts'
import { importFile, introduction } from './exchange.ts'
import { listFlows } from './flows.ts'
import { homecoming } from './homecoming.ts'
import { isOpen, listHosts, openToGuests, putPlace } from './hosts.ts'
import { addKey, listKeys, withdrawKey } from './keys.ts'
import { ledgerOf, putOpinion } from './ledger.ts'
import { monthOf } from './month.ts'
import { answer, dispute, listAt } from './participations.ts'
import {
  answering,
  findAt,
  mayAt,
  opining,
  ownRegistration,
  registering,
  registrationAt,
  seenFrom,
  sidesAt,
  standing,
  stepping,
} from './parties.ts'
import { bindMine } from './passes.ts'
import { list } from './read.ts'
import { registerOut, registerSelf } from './register.ts'
import { present, type Stored, type RegistrationDetail } from './rows.ts'
import { takeStep } from './steps.ts'
import { putPartner } from './partners.ts'
import { myTurns } from './pendingSteps.ts'
import { publicKeys, statusesAsJwt, trustBytes } from './trust.ts'

/** The registration as this organisation sees it, with the steps it may take. */
const shownAt = async (ctx: Context, node: Node, id: string): Promise<RegistrationDetail> => {
  const stored = await registrationAt(ctx, node, id)
  return showTo(ctx, node, stored)
}

const showTo = async (ctx: Context, node: Node, stored: Stored): Promise<RegistrationDetail> =>
  seenFrom(ctx, node, stored, await present(ctx, stored, mayAt(ctx, node, stored)))

/** Returns the yearly ledger for this organisation. Hides the member's reports to home from the host. */
async function ledgerAt(ctx: Context, node: Node, stored: Stored, year: number) {
  const ledger = await ledgerOf(ctx, stored, year)
  return sidesAt(ctx, node, stored).includes('HOME') ? ledger : { ...ledger, reports: [], draft: '' }
}

/** Runs work in the caller's member post at the home branch, whichever post the request uses. */
const own = <T>(ctx: Context, work: (part: Context) => Promise<T>): Promise<T> => ctx.as(asMember(ctx.caller), work)

/** Hides from the member the prompts that ask the branch to check on them. */
const ownView = (whole: RegistrationDetail): RegistrationDetail => ({
  ...whole,
  clocks: whole.clocks.filter(({ ruleId }) => ruleId !== 'FLOW-RADAR'),
  toTry: [],
})

async function mine(ctx: Context) {
  const home = ctx.caller.post?.role === 'MEMBER' ? ctx.caller.post.node : undefined
  const stored = await ownRegistration(ctx)
  const contacts = home === undefined ? [] : await rosterOf(ctx, home)
  return {
    registration:
      stored === undefined ? null : ownView(await present(ctx, stored, { may: floatStepsOf(stored, ['MEMBER']), ownHand: false })),
    homeId: home?.id ?? stored?.homeId ?? null,
    homeName: home?.name ?? '',
    contacts: contacts.filter(({ memberId }) => memberId !== ctx.account.subjectId).map(({ memberId, name }) => ({ memberId, name })),
  }
}

/** @throws DomainError NOT_FOUND if the caller has no registration, or `id` is not their current one */
async function ownStored(ctx: Context, id?: string, lock = false): Promise<Stored> {
  const stored = await ownRegistration(ctx, lock)
  if (stored === undefined || (id !== undefined && stored.id !== id)) throw new DomainError('NOT_FOUND')
  return stored
}

export function routes(services: Services): RouteHandler[] {
  return [
    handleReading(contract.listFloating, services, (ctx, { node, query }) => list(ctx, node, query)),
    handleGuarded(contract.getRegistration, standing, async (ctx, { node, params }) => {
      const shown = await shownAt(ctx, node, params.registrationId)
      // A registration reveals where the member lives and works, so each read is audited.
      ctx.audit({ operation: contract.getRegistration.id, county: shown.county, subjectId: shown.memberId, rows: 1 })
      return shown
    }),
    handleGuarded(contract.putRegistration, registering, async (ctx, { node, params, body: { memberId, ...input } }) => {
      await registerOut(ctx, node, params.registrationId, memberId, input)
      return shownAt(ctx, node, params.registrationId)
    }),
    handleGuarded(contract.takeStep, stepping, async (ctx, { node, params: { registrationId, stepId: id }, body: input }) => {
      const stored = await registrationAt(ctx, node, registrationId, true)
      await takeStep({ ctx, services, stored, node, id, input }, sidesAt(ctx, node, stored))
      // After recording a move the host can no longer read the registration, so the response is built from the old row.
      const gone = { state: 'MOVED', movedOn: input.on, hostId: null, hostPath: null, branchId: null, branchPath: null } as const
      return showTo(ctx, node, (await findAt(ctx, node, registrationId)) ?? { ...stored, ...gone })
    }),
    handle(contract.takeIn, async (ctx, { node, params, body }) => {
      const stored = await takeInAt(ctx, services, node, params.stepId, body)
      return showTo(ctx, node, stored)
    }),
    handle(contract.getMyFloating, (ctx) => own(ctx, mine)),
    handle(contract.registerMyself, (ctx, { params, body }) =>
      own(ctx, async (part) => {
        await registerSelf(part, params.registrationId, body)
        return mine(part)
      }),
    ),
    handle(contract.takeMyStep, (ctx, { params: { registrationId, stepId: id }, body: input }) =>
      own(ctx, async (part) => {
        const stored = await ownStored(part, registrationId, true)
        await takeStep({ ctx: part, services, stored, node: part.post.node, id, input }, ['MEMBER'])
        return mine(part)
      }),
    ),
    handle(contract.listFloatTurns, async (ctx) => ({ items: await myTurns(ctx) })),
    handle(contract.listFlows, (ctx, { node, query }) => listFlows(ctx, node, query.side)),
    handle(hosting.listHosts, (ctx, { query }) => listHosts(ctx, query)),
    handle(hosting.putHostPlace, (ctx, { node, body }) => putPlace(ctx, node, body)),
    handle(hosting.openToGuests, (ctx, { node, params, body }) => openToGuests(ctx, node, params.gatheringId, body.open)),
    handle(hosting.getOpening, (ctx, { node, params }) => isOpen(ctx, node, params.gatheringId)),
    handle(passes.bindPass, (ctx, { params, body, origin }) =>
      own(ctx, (part) => bindMine(part, services.secrets, params.copyId, body, origin)),
    ),
    handle(passes.getPassTrust, async (ctx, { answer: reply }) => {
      reply.bytes(Buffer.from(await trustBytes(ctx, services)), 'application/cbor')
      return undefined
    }),
    handle(passes.getPassStatuses, async (ctx, { params, origin, answer: reply }) => {
      reply.bytes(Buffer.from(await statusesAsJwt(ctx, services, params, origin)), 'application/statuslist+jwt')
      return undefined
    }),
    handle(passes.getPassIssuer, async (ctx, { origin }) => ({ issuer: origin, jwks: { keys: await publicKeys(ctx) } })),
    handle(passes.putPartner, async (ctx, { node, params, body }) => {
      await putPartner(ctx, services, node, params.kid, body)
      return listKeys(ctx, node)
    }),
    handle(passes.listTrustedKeys, (ctx, { node }) => listKeys(ctx, node)),
    handle(passes.rotateIssuerKey, async (ctx, { node, params }) => {
      await addKey(ctx, services.secrets, node, params.keyId)
      return listKeys(ctx, node)
    }),
    handle(passes.withdrawKey, async (ctx, { node, body }) => {
      await withdrawKey(ctx, services.secrets, node, body)
      return listKeys(ctx, node)
    }),
    handle(passes.putDoorCheck, (ctx, { node, params: { gatheringId, checkId }, body }) =>
      putCheck(ctx, services, node, gatheringId, checkId, body),
    ),
    handle(passes.listDoorChecks, (ctx, { node, query }) => listChecks(ctx, node, query)),
    handleGuarded(passes.getExchangeFile, standing, async (ctx, { node, params, answer: reply }: Call<typeof passes.getExchangeFile>) => {
      const stored = await registrationAt(ctx, node, params.registrationId)
      const file = await introduction(ctx, services.secrets, stored)
      reply.bytes(Buffer.from(file), 'application/jose', `流动党员介绍-${stored.name}.jws`)
      return undefined
    }),
    handle(passes.importExchange, (ctx, { node, body }) => importFile(ctx, node, body.file)),
    handleReading(participations.listParticipations, services, async (ctx, { node, query }) => ({ items: await listAt(ctx, node, query) })),
    handleGuarded(participations.answerDispute, answering, (ctx, { node, params, body }) =>
      answer(ctx, node, params.participationId, body),
    ),
    handle(participations.disputeParticipation, (ctx, { params, body }) =>
      own(ctx, (part) => dispute(part, params.participationId, body.text)),
    ),
    handle(participations.getMyLedger, (ctx, { params }) => own(ctx, async (part) => ledgerOf(part, await ownStored(part), params.year))),
    handleGuarded(participations.getLedger, standing, async (ctx, { node, params }) =>
      ledgerAt(ctx, node, await registrationAt(ctx, node, params.registrationId), params.year),
    ),
    handleGuarded(participations.putOpinion, opining, async (ctx, { node, params, body }) => {
      const stored = await registrationAt(ctx, node, params.registrationId)
      await putOpinion(ctx, stored, params.year, body.text)
      return ledgerAt(ctx, node, stored, params.year)
    }),
    handle(participations.getMyMonth, (ctx, { params }) =>
      own(ctx, async (part) => monthOf(part, await ownRegistration(part), params.month)),
    ),
    handleReading(participations.getHomecoming, services, (ctx, { node }) => homecoming(ctx, node)),
  ]
}
