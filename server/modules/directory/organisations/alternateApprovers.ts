/** Finds other users who can approve when separation of duties excludes a contributor. */
import { holds, ofMembership, type Permission, type Role, roleNames, roles } from '#contract/roles'
import {
  type Context,
  opaqueArray,
  type Contributors,
  isContributorSql,
  type Node,
  type LocalizedText,
  sql,
  isUsablePostSql,
} from '#platform'
import { superiorsOf, ancestorsOf } from './nodes.ts'
import { seatsOf } from './terms.ts'

export interface AlternateApprover {
  accountId: string
  name: string
  /** The post's display name. */
  role: LocalizedText
  organisationId: string
  organisationName: string
}

type NamedNode = Pick<Node, 'id' | 'name'>
type ApprovalNode = NamedNode & Pick<Node, 'path'> & { ended?: boolean | undefined; above?: readonly NamedNode[] | undefined }

/** Returns true if the caller is currently on this organisation's committee. */
export const isCallerOnCommittee = async (ctx: Context, organisationId: string): Promise<boolean> =>
  (await seatsOf(ctx, [organisationId])).some(({ memberId }) => memberId === ctx.account.subjectId)

/**
 * Lists users who have the permission today and are not contributors. Looks first at the organisation itself, where ordinary members
 * qualify only with a committee seat. If none qualifies or the organisation has ended, uses the nearest ancestor that has any. The list may
 * be empty.
 * @param place for an agency, pass its ancestors in `above`, nearest first
 * @param isAble an extra filter on roles that have the permission
 */
export async function listAlternateApprovers(
  ctx: Context,
  { id, name, path, ended, above }: ApprovalNode,
  permission: Permission,
  contributors: Contributors,
  isAble: (role: Role) => boolean = () => true,
): Promise<AlternateApprover[]> {
  const superiors = above ?? ancestorsOf(path, await superiorsOf(ctx, [path])).toReversed()
  const places = [...(ended === true ? [] : [{ id, name }]), ...superiors]
  const eligibleRoles = roleNames.filter((role) => holds(role, permission, true) && isAble(role))
  const seats = eligibleRoles.some((role) => ofMembership.includes(role)) ? await seatsOf(ctx, [id]) : []
  const rows = await ctx.query(sql<{ accountId: string; name: string; memberId: string; nodeId: string; role: (typeof roleNames)[number] }>`
    select distinct on (a.id, p.node_id) a.id as "accountId", a.name, a.subject_id as "memberId", p.node_id, p.role
    from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = any(${opaqueArray(
      places.map((place) => place.id),
      'uuid',
    )}) and p.role = any(${opaqueArray(eligibleRoles, 'text')})
      and ${isUsablePostSql} and not ${isContributorSql(contributors)}
      and (p.role <> all(${ofMembership}::text[]) or (p.node_id = ${id} and a.subject_id = any(${opaqueArray(
        seats.map(({ memberId }) => memberId),
        'uuid',
      )})))
    order by a.id, p.node_id, p.role = any(${ofMembership}::text[]), p.from_day limit 500`)
  for (const place of places) {
    const here = rows.filter(({ nodeId }) => nodeId === place.id)
    if (here.length === 0) continue
    return here.map(({ accountId, name: person, memberId, role }) => {
      const seat = ofMembership.includes(role) ? seats.find((held) => held.memberId === memberId) : undefined
      const { zh, en } = seat === undefined ? roles[role] : { zh: seat.role, en: 'Member of the committee' }
      return { accountId, name: person, role: { zh, en }, organisationId: place.id, organisationName: place.name }
    })
  }
  return []
}

/** Extends the contributors for `handleGuarded` with a message that names alternate approvers. */
export const withAlternateApprovers = (
  ctx: Context,
  node: ApprovalNode,
  permission: Permission,
  contributors: Contributors,
): Contributors => ({
  ...contributors,
  instead: async () => formatApprovers(await listAlternateApprovers(ctx, node, permission, contributors)),
})

function formatApprovers(approvers: readonly AlternateApprover[]): LocalizedText {
  if (approvers.length === 0) {
    return {
      zh: '暂无其他可办理人员，请联系上级党组织为其他同志授予岗位。',
      en: 'No other approver is available. Ask the superior organisation to assign the role to another person.',
    }
  }
  const named = approvers.slice(0, 3)
  return {
    zh: `可办理人员：${named.map(({ name, organisationName, role }) => `${name}（${organisationName}${role.zh}）`).join('、')}。`,
    en: `Available approvers: ${named.map(({ name, organisationName, role }) => `${name} (${role.en}, ${organisationName})`).join(', ')}.`,
  }
}
