/** The officers who hear about a case, for both the inbox and urgent pushes. */
import { holds, roleNames } from '#contract/roles'
import { type Context, type Event, type Notice, sql, type TableRow, isUsablePostSql } from '#platform'
import { getProcedureDefinition } from '../caseDetail.ts'
import { formatStillWaiting, overdueOfficesSql } from './overdue.ts'

/** Roles that handle cases at their own node. */
const caseHandlingRoles = roleNames.filter((role) => holds(role, 'take:case', true))
/** SQL: true if post `p` has such a role and is valid today. */
export const isActiveHandler = sql`p.role = any(${caseHandlingRoles}::text[]) and ${isUsablePostSql}`

/** Builds the notifications that name the overdue units to a case's followers. Each replaces the previous one about the case. */
export async function listFollowerNotices(
  ctx: Context,
  { id: eventId, county, subjectId: id }: Pick<Event, 'id' | 'county' | 'subjectId'>,
): Promise<Notice[]> {
  const followers = await ctx.query(sql<
    Pick<TableRow<'cases.case'>, 'number' | 'procedure' | 'version'> & { accountId: string; nodeId: string; late: string }
  >`
    select distinct on (p.account_id) k.number, k.procedure, k.version, p.account_id, t.node_id, l.late
    from cases.case k join cases.turn t on t.county = k.county and t.case_id = k.id and t.follows join platform.post p on p.node_id = t.node_id, ${overdueOfficesSql(ctx)} l
    where k.county = ${county} and k.id = ${id} and l.late is not null and ${isActiveHandler}
      and not exists (select from cases.turn o where o.county = k.county and o.case_id = k.id and o.node_id = t.node_id and o.done_on is null)`)
  return followers.map(({ number, procedure, version, accountId, nodeId, late }) => {
    const [{ words }, { zh, en }] = [getProcedureDefinition(procedure, version), formatStillWaiting(late)]
    return {
      accountId,
      kind: 'cases.moved',
      title: { zh: `${words.zh}（尾号${number.slice(-4)}）：已超时`, en: `${words.en} (…${number.slice(-4)}): overdue` },
      body: { zh: `${zh}。已通知上级，紧急事项请电话联系。`, en: `${en}. The higher level has been notified. Call if urgent.` },
      because: { zh: '本单位正在跟进该事项。', en: 'Your office is following this case.' },
      href: `/cases/${id}?of=${nodeId}`,
      once: `cases.moved:${id}:${eventId}`,
      insteadOf: `cases.moved:${id}`,
    }
  })
}
