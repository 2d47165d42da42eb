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
  handleReading,
  type Node,
  type Services,
} from '#platform'
import { isSeated, seatGuests } from '#modules/directory/organisations'
import { checkRecord } from './check.ts'
import { amend } from './amend.ts'
import { archive, confirm } from './confirm.ts'
import { contribute, contributionsTo, decide } from './contributions.ts'
import { exempted, listExemptions, putExemption, putVisit } from './exemptions.ts'
import { leadersAbove } from './guests.ts'
import { type MeetingScope, reachOf } from './scope.ts'
import { giveBack, handsIn, waitsForMe } from './contributors.ts'
import { callRoll, sendNotice, start, takeBackStart } from './hold.ts'
import { answerComing, askLeave } from './leave.ts'
import { cancel, plan, postpone } from './plan.ts'
import { listMine, mustBeOpen, stored } from './read.ts'
import { record } from './record.ts'
import { list } from './search.ts'
import { sign } from './sign.ts'
import { currentCode, signIn } from './checkIn.ts'
import { assertMay, mayDo } from './states.ts'
import { openVideo, videoOf } from './video.ts'
import { get, read } from './meetingDetail.ts'

/** Returns the row with the group's id if it was requested through a group, because a group leader cannot use the branch's URLs. */
const through = <Row extends { organisationId: string }>(node: Node, row: Row): Row =>
  node.kind === 'GROUP' ? { ...row, organisationId: node.id } : row

type Step<O> = (ctx: Context, branch: MeetingScope, id: string, body: BodyOf<O>, call: Call<O>) => Promise<void>

/** Builds a handler that runs a step and responds with the updated gathering. */
const step = <O extends Operation>(operation: O, work: Step<O>, guards: Parameters<typeof handleGuarded<O>>[1] = {}): RouteHandler =>
  handleGuarded(operation, guards, async (ctx, call) => {
    const { gatheringId: id = '' } = call.params as Record<string, string>
    const branch = await reachOf(ctx, call.node)
    await work(ctx, branch, id, call.body, call)
    return through(call.node, await get(ctx, branch, id)) as ReturnsOf<O>
  })

/**
 * Checks that the file is an attachment or voice note of a gathering that the caller can read.
 * @throws DomainError NOT_FOUND
 */
async function requireHeld(ctx: Context, branch: MeetingScope, gatheringId: string, fileId: string): Promise<void> {
  await mustBeOpen(ctx, branch, gatheringId)
  if ((await stored(ctx, branch, gatheringId)).fileIds.includes(fileId)) return
  const spoken = await contributionsTo(ctx, branch.county, gatheringId)
  if (!spoken.some(({ file }) => file?.fileId === fileId)) throw new DomainError('NOT_FOUND')
}

/** Returns the counties of the caller's member and guest posts, or the current post's county if there are none. */
const ownCounties = (ctx: Context, { county }: Node): string[] => {
  const counties = ctx.account.posts.filter(({ role }) => role === 'MEMBER' || role === 'GUEST').map(({ node }) => node.county)
  return counties.length === 0 ? [county] : [...new Set(counties)]
}

/** Guards for confirming or returning a record: seat holders are allowed, and contributors are excluded. */
const byAnother = {
  named: async (ctx: Context, { node }: { node: Node }) => isSeated(ctx, (await reachOf(ctx, node)).id),
  hands: async (ctx: Context, { node, params }: { node: Node; params: { gatheringId: string } }) =>
    handsIn(ctx, await reachOf(ctx, node), params.gatheringId),
}

export function routes(services: Services): RouteHandler[] {
  return [
    handle(contract.listGatherings, async (ctx, { node, query }) => {
      const { items, next } = await list(ctx, node, query)
      const shown = items.map(async (row) => {
        const may = mayDo(ctx, { ...row, hostId: null, roster: [], signatures: [] }, await waitsForMe(ctx, row))
        return { ...through(node, row), may }
      })
      return { items: await Promise.all(shown), next }
    }),
    handleReading(
      contract.getGathering,
      services,
      async (ctx, { node, params }) => through(node, await read(ctx, await reachOf(ctx, node), params.gatheringId)),
      // Attendance and leave reasons are personal data. Reads by a superior are audited; the branch's own reads are not.
      ({ roster }, ctx, { node }) => (ctx.post.node.id === node.id ? undefined : roster.length),
    ),
    handle(contract.getGatheringFile, async (ctx, { node, params: { gatheringId, fileId }, answer }) => {
      await requireHeld(ctx, await reachOf(ctx, node), gatheringId, fileId)
      answer.kept(await services.files.openHeld(ctx, fileId))
      return undefined
    }),
    step(contract.putGathering, plan),
    handle(contract.listLeaders, async (ctx, { node }) => ({ items: await leadersAbove(ctx, await reachOf(ctx, node)) })),
    step(contract.notifyGathering, async (ctx, branch, id, _body, { node }) => {
      // A seat holder may have got an account after the seat was entered.
      await seatGuests(ctx, services, node)
      await sendNotice(ctx, branch, id)
    }),
    handle(attendance.answerNotice, (ctx, { node, params }) => done(answerComing(ctx, node, params.gatheringId, params.memberId))),
    step(contract.startGathering, (ctx, branch, id, { at }) => start(ctx, branch, id, at)),
    step(contract.takeBackStart, takeBackStart),
    step(attendance.putAttendance, (ctx, branch, id, { rows }) => callRoll(ctx, branch, id, rows)),
    handleInBatches(attendance.signInToGathering, 200, (ctx, calls) => signIn(ctx, services.secrets, calls)),
    handle(attendance.getSignInCode, async (ctx, { node, params: { gatheringId }, origin }) => {
      const branch = await reachOf(ctx, node)
      assertMay('callRoll', (await stored(ctx, branch, gatheringId)).state)
      const code = currentCode(services.secrets, gatheringId, ctx.now)
      return { ...code, url: `${origin}/meetings/${branch.id}/${gatheringId}/sign-in?token=${code.token}` }
    }),
    handle(attendance.askLeave, (ctx, { node, params, body }) => done(askLeave(ctx, node, params.gatheringId, params.memberId, body))),
    handle(attendance.putContribution, (ctx, { node, params, body }) =>
      contribute(ctx, node, params.gatheringId, params.contributionId, body),
    ),
    step(attendance.decideContribution, (ctx, branch, id, { counts }, { params }) =>
      decide(ctx, branch, id, params.contributionId, counts),
    ),
    handle(hybrid.getVideo, async (ctx, { node, params }) => videoOf(ctx, await reachOf(ctx, node), params.gatheringId)),
    handle(hybrid.openVideo, async (ctx, { node, params }) => openVideo(ctx, await reachOf(ctx, node), params.gatheringId)),
    step(recording.putRecord, record),
    step(recording.signRecord, (ctx, branch, id, { version }) => sign(ctx, branch, id, version)),
    handleGuarded(
      recording.checkRecord,
      {
        named: async (ctx, { node, params }) => {
          const branch = await reachOf(ctx, node)
          return (await isSeated(ctx, branch.id)) || (await stored(ctx, branch, params.gatheringId)).hostId === ctx.account.subjectId
        },
      },
      async (ctx, { node, params }) => ({ items: await checkRecord(ctx, await reachOf(ctx, node), params.gatheringId) }),
    ),
    step(recording.confirmGathering, (ctx, branch, id, { version }) => confirm(ctx, branch, id, version), byAnother),
    step(recording.giveRecordBack, giveBack, byAnother),
    step(recording.archiveGathering, archive),
    step(contract.cancelGathering, (ctx, branch, id, { reason }) => cancel(ctx, branch, id, reason)),
    step(contract.postponeGathering, postpone),
    step(recording.amendGathering, (ctx, branch, id, body, { params }) => amend(ctx, services, branch, id, params.amendmentId, body)),
    handle(exemptions.listExemptions, (ctx, { node, query }) => listExemptions(ctx, node, query.year)),
    handleGuarded(
      exemptions.putExemption,
      { hands: async (ctx, { node, body }) => exempted(ctx, await reachOf(ctx, node), body) },
      async (ctx, { node, params, body }) => putExemption(ctx, await reachOf(ctx, node), params.exemptionId, body),
    ),
    handle(exemptions.putHomeVisit, async (ctx, { node, params, body }) =>
      putVisit(ctx, await reachOf(ctx, node), params.exemptionId, { id: params.visitId, ...body }),
    ),
    handle(contract.listMyGatherings, (ctx, { node, query }) => listMine(ctx, ownCounties(ctx, node), query)),
  ]
}
