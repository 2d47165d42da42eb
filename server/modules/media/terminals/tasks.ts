/** Repair tasks. A fault goes to the officers of the terminal's organisation, and to the nearest superior that has an administrator. */
import { terminalFaults } from '#contract/media/terminals'
import { holds, type Role } from '#contract/roles'
import { nameOf, superiorPathsOf } from '#modules/directory/organisations'
import { sql, type TaskSource, isUsablePostSql } from '#platform'
import { dayOf } from '#rules'
import { faultSql, isPairedWithin, silentFromSql, type Terminal } from './terminals.ts'

type Faulty = Pick<Terminal, 'id' | 'name' | 'organisationId' | 'organisationName'> & {
  fault: NonNullable<Terminal['fault']>
  since: string
}

const administrators: readonly Role[] = ['ORG_DEPARTMENT', 'COMMITTEE_ADMIN']
/** The oldest faults of a post. The console lists all. */
const maxTasks = 20

export const repairTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'manage:terminal')) return []
  const isNearestAdministrator = sql`not exists (
    select from organisations.organisation o join platform.post p on p.node_id = o.id
    where o.path = any(${superiorPathsOf(sql`t.path`)}) and o.path > ${post.node.path}
      and p.role = any(${administrators}::text[]) and ${isUsablePostSql})`
  const faulty = await ctx.query(sql<Faulty>`
    select t.id, t.name, t.organisation_id, ${nameOf(sql`t.organisation_id`)} as organisation_name, ${faultSql} as fault,
      coalesce(t.fault_since, ${silentFromSql}) as since
    from terminals.terminal t
    where ${isPairedWithin(post.node)} and ${faultSql} is not null
      and (t.organisation_id = ${post.node.id} or ${administrators.includes(post.role) ? isNearestAdministrator : sql`false`})
    order by since, t.id limit ${maxTasks}`)
  return faulty.map(({ id, name, organisationId, organisationName, fault, since }) => ({
    key: `terminal ${id}`,
    kind: 'terminals.repair',
    title: { zh: `维修远程教育终端：${organisationName}（${name}）`, en: `Repair the terminal “${name}” of ${organisationName}` },
    note: terminalFaults.words[fault],
    act: { zh: '登记维修', en: 'Record repair' },
    href: `/console/o/${organisationId}/terminals?state=FAILING&terminal=${id}`,
    postId: post.id,
    since: dayOf(new Date(since)),
    due: null,
  }))
}
