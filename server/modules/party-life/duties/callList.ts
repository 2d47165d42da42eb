/**
 * The secretary's read-only call list: members who are expected at a gathering soon or asked for a peer rating, but who cannot be reached
 * by app or SMS.
 */
import type { listToRing as contract } from '#contract/party-life/duties'
import type { ReturnsOf } from '#contract/operation'
import { listExpectedAttendees } from '#modules/party-life/meetings'
import { type Context, type Node, findNotifiableSubjects } from '#platform'
import { findOpenRating } from '#modules/party-life/reviews'

/** Lists the members to phone, grouped by gathering or review. Omits a group if all its members can be reached by app or SMS. */
export async function listMembersToCall(ctx: Context, node: Node): Promise<ReturnsOf<typeof contract>> {
  const [awaited, rating] = [await listExpectedAttendees(ctx, node), await findOpenRating(ctx, node)]
  const reached = await findNotifiableSubjects(ctx, [...new Set([...awaited, ...(rating?.people ?? [])].map(({ memberId }) => memberId))])
  const unreached = <Person extends { memberId: string; name: string }>(people: readonly Person[]) =>
    people.filter(({ memberId }) => !reached.has(memberId))
  const gatherings = Map.groupBy(unreached(awaited), ({ gatheringId }) => gatheringId)
  const toNames = (people: readonly { memberId: string; name: string }[]) => people.map(({ memberId, name }) => ({ memberId, name }))
  const voters = toNames(unreached(rating?.people ?? []))
  const items = [...gatherings].flatMap(([id, people]) =>
    people.slice(0, 1).map(({ title, plannedStart, place, calledOff }) => ({
      id,
      review: null,
      title,
      plannedStart,
      place,
      calledOff,
      people: toNames(people),
    })),
  )
  const review = { id: node.id, review: rating?.year ?? '', title: '', plannedStart: null, place: '', calledOff: false, people: voters }
  const all = voters.length === 0 ? items : [review, ...items]
  ctx.audit({
    operation: 'duties.listToRing',
    county: node.county,
    subjectId: null,
    rows: all.reduce((sum, { people }) => sum + people.length, 0),
  })
  return { items: all }
}
