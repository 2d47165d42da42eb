/** Member data for the floating-member module: summaries for a registration, and the status fields that a registration updates. */
import { type Context, type Node, Scope, sql } from '#platform'
import { dayOf } from '#rules'
import { floatingPaper, recordMemberChange } from './ledger.ts'
import { recountBranch } from './tallies.ts'

export interface MemberSummary {
  memberId: string
  name: string
  phoneMasked: string
  organisationId: string
  path: string
  county: string
  /** True for a full or probationary member whose membership is normal. */
  attends: boolean
}

const summaryColumns = sql`m.id as "memberId", m.name, m.phone_masked, m.organisation_id, m.path, m.county,
  m.stage in ('FULL', 'PROBATIONARY') and m.membership = 'NORMAL' as attends`

/** Finds a member of this organisation or its descendants. */
export const findMember = (ctx: Context, node: Node, memberId: string): Promise<MemberSummary | undefined> =>
  ctx.find(sql<MemberSummary>`
    select ${summaryColumns} from members.member m where m.id = ${memberId} and m.county = ${node.county} and ${new Scope(node.path).covers(sql`m.path`)}`)

/** Finds a member in any organisation of a county. Projections see all members; row-level security limits other callers. */
export const findMemberInCounty = (ctx: Context, county: string, memberId: string): Promise<MemberSummary | undefined> =>
  ctx.find(sql<MemberSummary>`select ${summaryColumns} from members.member m where m.county = ${county} and m.id = ${memberId}`)

/** Finds the caller's own member record. */
export const findOwnMember = (ctx: Context): Promise<MemberSummary | undefined> =>
  ctx.find(sql<MemberSummary>`select ${summaryColumns} from members.member m where m.id = ${ctx.account.subjectId}`)

export interface MobilityStatus {
  mobility: 'RESIDENT' | 'FLOW_OUT'
  destination: string
  /** First day without contact; null while there is contact. */
  lostSince: string | null
}

/**
 * Updates a member's mobility and contact status from a floating registration, and recounts the branch. Only for projections, which can see
 * all members.
 */
export async function syncMobilityStatus(
  ctx: Context,
  county: string,
  memberId: string,
  { mobility, destination, lostSince }: MobilityStatus,
): Promise<void> {
  const wasLost = await ctx.find(sql`select from members.member where county = ${county} and id = ${memberId} and contact = 'LOST_CONTACT'`)
  const branch = await ctx.find(sql<{ organisationId: string; path: string }>`
    update members.member set mobility = ${mobility}, flow_destination = ${destination}, version = version + 1,
      contact = ${lostSince === null ? 'IN_CONTACT' : 'LOST_CONTACT'}, lost_contact_since = ${lostSince}, content_hash = ''::bytea
    where county = ${county} and id = ${memberId}
      and (mobility, flow_destination, lost_contact_since) is distinct from (${mobility}, ${destination}, ${lostSince}::date)
    returning organisation_id, path`)
  if (branch === undefined) return
  if ((wasLost === undefined) !== (lostSince === null)) {
    const change = { county, memberId, organisationId: branch.organisationId, gain: 0, paper: floatingPaper }
    await recordMemberChange(ctx, { ...change, kind: lostSince === null ? 'FOUND' : 'LOST_CONTACT', on: lostSince ?? dayOf(ctx.now) })
  }
  await recountBranch(ctx, county, branch.organisationId, branch.path)
  ctx.emit({ type: 'members.member.changed', county, nodeId: branch.organisationId, path: branch.path, subjectId: memberId })
}

/** Lists all floating members with their stated destination, for bulk set-up. */
export const listAwayMembers = (ctx: Context): Promise<(Omit<MemberSummary, 'attends'> & { destination: string })[]> =>
  ctx.query(sql<Omit<MemberSummary, 'attends'> & { destination: string }>`
    select m.id as "memberId", m.name, m.phone_masked, m.organisation_id, m.path, m.county, m.flow_destination as destination
    from members.member m where m.mobility = 'FLOW_OUT' and m.stage in ('FULL', 'PROBATIONARY') and m.membership = 'NORMAL' order by m.id`)
