/**
 * Gives the officers of the demo's county their accounts, so that reminders, records and dues have a responsible person.
 * `seed.ts` covers 金水河镇, whose general branches stay without an officer to show how a missing post is reported.
 */
import { listPhones } from '#modules/directory/members'
import { appointDemoActor, demoCounty, demoId, findNodes, seatsOf } from '#modules/directory/organisations'
import type { Role } from '#contract/roles'
import { type Context, type DemoPart, type Node, Scope, type Services } from '#platform'

type Member = Awaited<ReturnType<typeof listPhones>>[number]

const toPost = ({ memberId, name, phone }: Member, role: Role, nodeId: string) => ({
  accountId: demoId('account', memberId),
  name,
  phone,
  subjectId: memberId,
  // Posts granted at the same time sort by id, and the officer's post comes first.
  postId: `${role === 'MEMBER' ? 'f' : '0'}${demoId('post', memberId, role, nodeId).slice(1)}`,
  role,
  nodeId,
  from: '2024-01-01',
})

/** Appoints a township's administrator and the officers below it. Does nothing for a part outside the county. */
export async function seedPart(ctx: Context, services: Services, part: DemoPart): Promise<void> {
  if (!part.name.startsWith(demoCounty)) return
  const [township] = await findNodes(ctx, [demoId('committee', part.name.padEnd(12, '0'))])
  if (township === undefined || township.ended) return
  await appointDemoActor(ctx, services, township, 'COMMITTEE_ADMIN')
  await appointBranchOfficers(ctx, services, township, await findNodes(ctx, part.nodeIds))
}

/** Each branch gets a secretary and a recorder. One of a village's recorders also serves its general branch. */
async function appointBranchOfficers(ctx: Context, { identity, secrets }: Services, township: Node, nodes: readonly Node[]): Promise<void> {
  const branches = nodes.filter(({ kind }) => kind === 'BRANCH').toSorted((a, b) => a.id.localeCompare(b.id))
  const rosters = Map.groupBy(await listPhones(ctx, secrets, new Scope(township.path)), ({ organisationId }) => organisationId)
  const seats = await seatsOf(ctx, [...rosters.keys()])
  const posts = branches.flatMap(({ id, parentId }) => {
    const members = rosters.get(id) ?? []
    const findSeated = (role: string) =>
      members.find(({ memberId }) => seats.some((seat) => seat.memberId === memberId && seat.role === role))
    const secretary = findSeated('书记')
    const recorder = findSeated('组织委员') ?? members.find((member) => member !== secretary)
    if (secretary === undefined || recorder === undefined) return []
    const servesVillage = parentId !== null && parentId !== township.id && branches.find((each) => each.parentId === parentId)?.id === id
    return [
      toPost(secretary, 'BRANCH_SECRETARY', id),
      toPost(secretary, 'MEMBER', id),
      toPost(recorder, 'RECORDER', id),
      toPost(recorder, 'MEMBER', id),
      ...(servesVillage ? [toPost(recorder, 'RECORDER', parentId)] : []),
    ]
  })
  await identity.addPeople(ctx, posts)
}
