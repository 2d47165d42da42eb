/** Members who have been at a fixed place, with one host or in another province, for so long that a transfer is due. Source: FLOW-TRANSFER. */
import { type Context, type Node, sql } from '#platform'
import { isAbsenceOver } from './rows.ts'

interface LongStay {
  memberId: string
  name: string
  county: string
  homeId: string
  /** Null if the host is outside the platform. */
  hostId: string | null
  areaCode: string
  cameOn: string
  /** The date from which the transfer is due. */
  since: string
  /** True if the branch has contacted the member since that date. */
  isTalkedOver: boolean
}

/** Lists the long stays of the given member and of the given branch's members. */
export const listLongStays = (ctx: Context, memberId: string | null, branch: Node | undefined): Promise<LongStay[]> =>
  ctx.query(sql<LongStay>`
    select member_id, name, county, organisation_id as "homeId", host_id, area_code,
      coalesce(reported_on, moved_on, out_on) as came_on, clocks ->> 'FLOW-TRANSFER' as since,
      coalesce(last_contact_on::text > clocks ->> 'FLOW-TRANSFER', false) as "isTalkedOver"
    from floating.registration r
    where (member_id = ${memberId}::uuid ${branch === undefined ? sql`` : sql`or (path = ${branch.path} and county = ${branch.county})`})
      and not ${isAbsenceOver} and clocks ->> 'FLOW-TRANSFER' <= platform.today()::text
    order by since, id limit 100`)
