/** Seeds the demo's members, committees and member counts with bulk statements. */
import { demoId, findNode, findTerm, type Kind, listNodes, type CommitteeSeat, setSeats } from '#modules/directory/organisations'
import { personNameToPinyin } from '#modules/directory/areas'
import { type Context, type DemoPart, insert, type Node, type Services, sql } from '#platform'
import { dayOf, nationalDefault, rule } from '#rules'
import { type DemoMember, generateBranchMembers } from './people.ts'
import { encryptPersonalNumbers } from '../personalNumbers.ts'
import { hasActiveRecord } from '../membership.ts'
import { tallyAggregates } from '../tallies.ts'

const kindsWithMembers: readonly Kind[] = ['BRANCH', 'FLOATING_ORG']
/** Members written with one statement. */
const batchSize = 1500
/** Each branch of an earlier part reserves this many identity and phone numbers. */
const maxBranchSize = 60

const latest = (one: string, other: string) => (one > other ? one : other)

const isFull = ({ stage, membership }: DemoMember) => stage === 'FULL' && membership === 'NORMAL'
/** Only the first members of a branch, up to this number, get committee seats. */
const maxSeats = 5

type Branch = Node & { establishedOn: string; members: DemoMember[] }

export async function seed(ctx: Context, services: Services, part?: DemoPart): Promise<void> {
  const province = await findNode(ctx, demoId('committee', '530000000000'))
  if (province === undefined) throw new Error('the organisations of the demo come before its members')
  const today = dayOf(ctx.now)
  const { earlierBranches } = await ctx.get(sql<{ earlierBranches: number }>`select count(*) as earlier_branches from members.tally`)
  let memberCount = earlierBranches * maxBranchSize
  const nodes = (await listNodes(ctx, province.path, kindsWithMembers)).filter(({ id }) => part?.nodeIds.includes(id) ?? true)
  const branches = nodes.map((node): Branch => {
    const members = generateBranchMembers(node, memberCount, today)
    memberCount += members.length
    return { ...node, members }
  })
  await addMembers(ctx, services, branches)
  await addTallies(ctx, branches)
  const committees = await listNodes(ctx, province.path, ['LOCAL_COMMITTEE', 'GRASSROOTS_COMMITTEE'])
  const highways = await listNodes(ctx, (await findNode(ctx, demoId('highways')))?.path ?? '', ['GENERAL_BRANCH'])
  await fillSeats(ctx, [...branches, ...pickCommitteeLeaders([...committees.slice(1), ...highways], branches)], today)
}

/** Encrypts the next batch while PostgreSQL writes the previous one. */
async function addMembers(ctx: Context, { secrets }: Services, branches: readonly Branch[]): Promise<void> {
  const people = branches.flatMap((branch) => branch.members.map((member) => ({ branch, member })))
  let writing: Promise<unknown> = Promise.resolve()
  for (let from = 0; from < people.length; from += batchSize) {
    const batch = people.slice(from, from + batchSize)
    const rows = batch.map(({ branch: { county, id: organisationId, path }, member }) => {
      const { identityNumber, phone, branchSince: _since, ...columns } = member
      const sealed = { ...personNameToPinyin(member.name), ...encryptPersonalNumbers(secrets, identityNumber, phone) }
      // No request created these rows, so the idempotency hash is empty.
      return { county, organisationId, path, ...columns, ...sealed, contentHash: Buffer.alloc(0) }
    })
    const affiliations = batch.map(({ branch: { county, id: organisationId }, member }) => ({
      county,
      memberId: member.id,
      organisationId,
      validFrom: member.branchSince,
      validTo: hasActiveRecord(member) ? null : latest(member.branchSince, member.lostContactSince ?? ''),
      said: true,
    }))
    await writing
    writing = Promise.all([ctx.query(insert('members.member', rows)), ctx.query(insert('members.affiliation', affiliations))])
  }
  await writing
}

/** Computes the tallies of these branches, as `recount` does for one. */
async function addTallies(ctx: Context, branches: readonly Branch[]): Promise<void> {
  await ctx.query(sql`
    insert into members.tally (county, organisation_id, path, all_members, full_members, floating)
    select county, organisation_id, path, ${tallyAggregates} from members.member
    where organisation_id = any(${branches.map(({ id }) => id)}::uuid[]) group by county, organisation_id, path`)
}

/** Picks a leader for each committee above branch level from members without another seat, so that superiors have a contact to call. */
function pickCommitteeLeaders(committees: readonly Node[], branches: readonly Branch[]): Pick<Branch, 'id' | 'members'>[] {
  const candidates = branches.map(({ path, members }) => ({
    path,
    free: members.filter((member, n) => n >= maxSeats && isFull(member) && member.phone !== null),
  }))
  return committees.flatMap(({ id, path }) => {
    const leader = candidates.find((branch) => branch.free.length > 0 && branch.path.startsWith(path))?.free.shift()
    return leader === undefined ? [] : [{ id, members: [leader] }]
  })
}

async function fillSeats(ctx: Context, branches: readonly Pick<Branch, 'id' | 'members'>[], today: string): Promise<void> {
  const committees = await Promise.all(
    branches.map(async ({ id, members }) => {
      const term = await findTerm(ctx, id, today)
      // A committee keeps the leader that an earlier part gave it.
      return term?.seats.length === 0 ? [{ organisationId: id, seats: seatsFor(members, term.startOn) }] : []
    }),
  )
  await setSeats(ctx, committees.flat())
}

/**
 * Builds a committee of three or five if there are enough full members (ORG-COMMITTEE-MIN); otherwise only a secretary (ORG-NO-COMMITTEE).
 */
function seatsFor(members: readonly DemoMember[], from: string): CommitteeSeat[] {
  const full = members.filter(isFull)
  const { min, seats } = rule('ORG-COMMITTEE-MIN', nationalDefault).params as { min: number; seats: { min: number; max: number } }
  const roles: readonly CommitteeSeat['role'][] =
    full.length < min
      ? ['书记']
      : full.length < 3 * seats.max
        ? ['书记', '组织委员', '宣传委员']
        : ['书记', '组织委员', '宣传委员', '纪检委员', '副书记']
  return roles.flatMap((role, n) => {
    const member = full[n]
    return member === undefined ? [] : [{ role, memberId: member.id, name: member.name, from, until: null, source: 'ELECTED' as const }]
  })
}
