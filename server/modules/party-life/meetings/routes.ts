import * as contract from '#contract/party-life/meetings'
import type { BodyOf, Operation, ReturnsOf } from '#contract/operation'
import * as recording from '#contract/party-life/record'
import * as attendance from '#contract/party-life/attendance'
import * as exemptions from '#contract/party-life/exemptions'
import * as hybrid from '#contract/party-life/hybrid'
import {
  type Call,
  type Context,
  DomainError,
  done,
  handle,
  handleGuarded,
  type RouteHandler,
  handleInBatches,
  handleAuditedRead,
  type Node,
  type Services,
} from '#platform'
import { isCallerOnCommittee, syncCommitteeGuestPosts } from '#modules/directory/organisations'
import { checkRecord } from './check.ts'
import { amend } from './amend.ts'
import { archiveGathering, confirmGathering } from './confirm.ts'
import { previewDayCorrection } from './correctDay.ts'
import { addContribution, listContributions, decideContribution } from './contributions.ts'
import { excludedFromExempting, listExemptions, putExemption, putVisit } from './exemptions.ts'
import { listSuperiorLeaders } from './guests.ts'
import { type MeetingScope, getMeetingScope } from './scope.ts'
import { returnRecord, lockAndGetContributors, awaitsCallerConfirmation } from './contributors.ts'
import { recordRollCall, sendNotice, startGathering, undoStart } from './hold.ts'
import { acceptNotice, requestLeave } from './leave.ts'
import { cancelGathering, planGathering, postponeGathering } from './plan.ts'
import { listCallerGatherings, assertCanReadGathering, loadGathering } from './read.ts'
import { writeRecord } from './record.ts'
import { countByDay, list } from './search.ts'
import { signRecord } from './sign.ts'
import { currentCode, checkInBatch } from './checkIn.ts'
import { assertStepAllowed, allowedGatheringSteps } from './states.ts'
import { openVideo, getGatheringVideo } from './video.ts'
import { previewVoiding, voidGathering } from './void.ts'
import { getGatheringDetail, getVerifiedGathering } from './meetingDetail.ts'
import { listActivityPhotos, listFellowMembers, getHeldThisYear } from './branchLife.ts'

/** Returns the row with the group's id if it was requested through a group, because a group leader cannot use the branch's URLs. */
const withGroupAddress = <Row extends { organisationId: string }>(node: Node, row: Row): Row =>
  node.kind === 'GROUP' ? { ...row, organisationId: node.id } : row

type Step<O> = (ctx: Context, branch: MeetingScope, id: string, body: BodyOf<O>, call: Call<O>) => Promise<void>

/** Builds a handler that runs a step and responds with the updated gathering. */
const handleStep = <O extends Operation>(operation: O, work: Step<O>, guards: Parameters<typeof handleGuarded<O>>[1] = {}): RouteHandler =>
  handleGuarded(operation, guards, async (ctx, call) => {
    const { gatheringId: id = '' } = call.params as Record<string, string>
    const branch = await getMeetingScope(ctx, call.node)
    await work(ctx, branch, id, call.body, call)
    return withGroupAddress(call.node, await getGatheringDetail(ctx, branch, id)) as ReturnsOf<O>
  })

/**
 * Checks that the file is an attachment or voice note of a gathering that the caller can read.
 * @throws DomainError NOT_FOUND
 */
async function assertGatheringFile(ctx: Context, branch: MeetingScope, gatheringId: string, fileId: string): Promise<void> {
  await assertCanReadGathering(ctx, branch, gatheringId)
  if ((await loadGathering(ctx, branch, gatheringId)).fileIds.includes(fileId)) return
  const contributions = await listContributions(ctx, branch.county, gatheringId)
  if (!contributions.some(({ file }) => file?.fileId === fileId)) throw new DomainError('NOT_FOUND')
}

/** Returns the counties of the caller's member and guest posts, or the current post's county if there are none. */
const ownCounties = (ctx: Context, { county }: Node): string[] => {
  const counties = ctx.account.posts.filter(({ role }) => role === 'MEMBER' || role === 'GUEST').map(({ node }) => node.county)
  return counties.length === 0 ? [county] : [...new Set(counties)]
}

/** Guards for confirming or returning a record: seat holders are allowed, and contributors are excluded. */
const confirmerGuards = {
  named: async (ctx: Context, { node }: { node: Node }) => isCallerOnCommittee(ctx, (await getMeetingScope(ctx, node)).id),
  hands: async (ctx: Context, { node, params }: { node: Node; params: { gatheringId: string } }) =>
    lockAndGetContributors(ctx, await getMeetingScope(ctx, node), params.gatheringId),
}

export function routes(services: Services): RouteHandler[] {
  return [
    handle(contract.countGatheringsByDay, async (ctx, { node, query }) => ({ days: await countByDay(ctx, node, query) })),
    handle(contract.listGatherings, async (ctx, { node, query }) => {
      const { items, next } = await list(ctx, node, query)
      const withAllowedSteps = items.map(async (row) => {
        const may = allowedGatheringSteps(
          ctx,
          { ...row, hostId: null, roster: [], signatures: [] },
          await awaitsCallerConfirmation(ctx, row),
        )
        return { ...withGroupAddress(node, row), may }
      })
      return { items: await Promise.all(withAllowedSteps), next }
    }),
    handleAuditedRead(
      contract.getGathering,
      services,
      async (ctx, { node, params }) =>
        withGroupAddress(node, await getVerifiedGathering(ctx, await getMeetingScope(ctx, node), params.gatheringId)),
      // Attendance and leave reasons are personal data. Reads by a superior are audited; the branch's own reads are not.
      ({ roster }, ctx, { node }) => (ctx.post.node.id === node.id ? undefined : roster.length),
    ),
    handle(contract.getGatheringFile, async (ctx, { node, params: { gatheringId, fileId }, answer }) => {
      await assertGatheringFile(ctx, await getMeetingScope(ctx, node), gatheringId, fileId)
      answer.kept(await services.files.openHeld(ctx, fileId))
      return undefined
    }),
    handle(contract.getBranchLife, async (ctx, { node }) => {
      const branch = await getMeetingScope(ctx, node)
      return {
        members: await listFellowMembers(ctx, branch),
        photos: await listActivityPhotos(ctx, branch),
        heldThisYear: await getHeldThisYear(ctx, branch),
      }
    }),
    handleStep(contract.putGathering, planGathering),
    handle(contract.listLeaders, async (ctx, { node }) => ({ items: await listSuperiorLeaders(ctx, await getMeetingScope(ctx, node)) })),
    handleStep(contract.notifyGathering, async (ctx, branch, id, _body, { node }) => {
      // A seat holder may have got an account after the seat was entered.
      await syncCommitteeGuestPosts(ctx, services, node)
      await sendNotice(ctx, branch, id)
    }),
    handle(attendance.answerNotice, (ctx, { node, params }) => done(acceptNotice(ctx, node, params.gatheringId, params.memberId))),
    handleStep(contract.startGathering, (ctx, branch, id, { at }) => startGathering(ctx, branch, id, at)),
    handleStep(contract.takeBackStart, undoStart),
    handleStep(attendance.putAttendance, (ctx, branch, id, { rows }) => recordRollCall(ctx, branch, id, rows)),
    handleInBatches(attendance.signInToGathering, 200, (ctx, calls) => checkInBatch(ctx, services.secrets, calls)),
    handle(attendance.getSignInCode, async (ctx, { node, params: { gatheringId }, origin }) => {
      const branch = await getMeetingScope(ctx, node)
      assertStepAllowed('callRoll', (await loadGathering(ctx, branch, gatheringId)).state)
      const code = currentCode(services.secrets, gatheringId, ctx.now)
      return { ...code, url: `${origin}/meetings/${branch.id}/${gatheringId}/sign-in?token=${code.token}` }
    }),
    handle(attendance.askLeave, (ctx, { node, params, body }) => done(requestLeave(ctx, node, params.gatheringId, params.memberId, body))),
    handle(attendance.putContribution, (ctx, { node, params, body }) =>
      addContribution(ctx, node, params.gatheringId, params.contributionId, body),
    ),
    handleStep(attendance.decideContribution, (ctx, branch, id, { counts }, { params }) =>
      decideContribution(ctx, branch, id, params.contributionId, counts),
    ),
    handle(hybrid.getVideo, async (ctx, { node, params }) => getGatheringVideo(ctx, await getMeetingScope(ctx, node), params.gatheringId)),
    handle(hybrid.openVideo, async (ctx, { node, params }) => openVideo(ctx, await getMeetingScope(ctx, node), params.gatheringId)),
    handleStep(recording.putRecord, writeRecord),
    handleStep(recording.signRecord, (ctx, branch, id, { version }) => signRecord(ctx, branch, id, version)),
    handleGuarded(
      recording.checkRecord,
      {
        named: async (ctx, { node, params }) => {
          const branch = await getMeetingScope(ctx, node)
          return (
            (await isCallerOnCommittee(ctx, branch.id)) ||
            (await loadGathering(ctx, branch, params.gatheringId)).hostId === ctx.account.subjectId
          )
        },
      },
      async (ctx, { node, params }) => ({ items: await checkRecord(ctx, await getMeetingScope(ctx, node), params.gatheringId) }),
    ),
    handleStep(recording.confirmGathering, (ctx, branch, id, { version }) => confirmGathering(ctx, branch, id, version), confirmerGuards),
    handleStep(recording.giveRecordBack, returnRecord, confirmerGuards),
    handleStep(recording.archiveGathering, archiveGathering),
    handleStep(contract.cancelGathering, (ctx, branch, id, { reason }) => cancelGathering(ctx, branch, id, reason)),
    handleStep(contract.postponeGathering, postponeGathering),
    handleStep(recording.amendGathering, (ctx, branch, id, body, { params }) => amend(ctx, services, branch, id, params.amendmentId, body)),
    handleStep(recording.voidGathering, (ctx, branch, id, { reason }) => voidGathering(ctx, services, branch, id, reason)),
    handle(recording.previewGatheringCorrection, async (ctx, { node, params, query: { heldOn } }) => {
      const branch = await getMeetingScope(ctx, node)
      const gathering = await loadGathering(ctx, branch, params.gatheringId)
      return heldOn === undefined
        ? previewVoiding(ctx, services, branch, gathering)
        : previewDayCorrection(ctx, services, branch, gathering, heldOn)
    }),
    handle(exemptions.listExemptions, (ctx, { node, query }) => listExemptions(ctx, node, query.year)),
    handleGuarded(
      exemptions.putExemption,
      { hands: async (ctx, { node, body }) => excludedFromExempting(ctx, await getMeetingScope(ctx, node), body) },
      async (ctx, { node, params, body }) => putExemption(ctx, await getMeetingScope(ctx, node), params.exemptionId, body),
    ),
    handle(exemptions.putHomeVisit, async (ctx, { node, params, body }) =>
      putVisit(ctx, await getMeetingScope(ctx, node), params.exemptionId, { id: params.visitId, ...body }),
    ),
    handle(contract.listMyGatherings, (ctx, { node, query }) => listCallerGatherings(ctx, ownCounties(ctx, node), query)),
  ]
}
