/** Finds other users who can approve when separation of duties excludes a contributor. */
import { holds, ofMembership, type Permission, type Role, roleNames, roles } from '#contract/roles'
import { type Context, opaqueArray, type Contributors, isOneOf, type Node, type LocalizedText, sql } from '#platform'
import { superiorsOf, ancestorsOf } from './nodes.ts'
import { seatsOf } from './terms.ts'

export interface Other {
  accountId: string
  name: string
  /** The post's display name. */
  role: LocalizedText
  organisationId: string
  organisationName: string
}

type Place = Pick<Node, 'id' | 'name'>
type Standing = Place & Pick<Node, 'path'> & { ended?: boolean | undefined; above?: readonly Place[] | undefined }

/** Returns true if the caller is currently on this organisation's committee. */
export const isSeated = async (ctx: Context, organisationId: string): Promise<boolean> =>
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
  { id, name, path, ended, above }: Standing,
  permission: Permission,
  hands: Contributors,
  isAble: (role: Role) => boolean = () => true,
): Promise<Other[]> {
  const superiors = above ?? ancestorsOf(path, await superiorsOf(ctx, [path])).toReversed()
  const places = [...(ended === true ? [] : [{ id, name }]), ...superiors]
  const able = roleNames.filter((role) => holds(role, permission, true) && isAble(role))
  const seats = able.some((role) => ofMembership.includes(role)) ? await seatsOf(ctx, [id]) : []
  const rows = await ctx.query(sql<{ accountId: string; name: string; memberId: string; nodeId: string; role: (typeof roleNames)[number] }>`
    select distinct on (a.id, p.node_id) a.id as "accountId", a.name, a.subject_id as "memberId", p.node_id, p.role
    from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = any(${opaqueArray(
      places.map((place) => place.id),
      'uuid',
    )}) and p.role = any(${opaqueArray(able, 'text')}) and a.closed_at is null
      and p.from_day <= platform.today() and (p.until_day is null or p.until_day >= platform.today()) and not ${isOneOf(hands)}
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
export const another = (ctx: Context, node: Standing, permission: Permission, hands: Contributors): Contributors => ({
  ...hands,
  instead: async () => inWords(await listAlternateApprovers(ctx, node, permission, hands)),
})

function inWords(others: readonly Other[]): LocalizedText {
  if (others.length === 0) {
    return {
      zh: '现在没有别人可以办理：请上级党组织为另一名同志授予岗位。',
      en: 'Nobody else holds such a post now: ask the superior organisation to give one to another person.',
    }
  }
  const named = others.slice(0, 3)
  return {
    zh: `可以办理的是${named.map(({ name, organisationName, role }) => `${name}（${organisationName}${role.zh}）`).join('、')}。`,
    en: `It is up to ${named.map(({ name, organisationName, role }) => `${name} (${role.en}, ${organisationName})`).join(', ')}.`,
  }
}
