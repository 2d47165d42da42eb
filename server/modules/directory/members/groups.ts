/** Members and leaders of a branch's groups (党小组). Changes apply from today and do not affect past days. */
import type { z } from 'zod'
import type { Groups, putGroup } from '#contract/directory/groups'
import type { BodyOf } from '#contract/operation'
import { apart as apartFromOffices, roles } from '#contract/roles'
import { endGroup, findNode, groupsOf, setGroupLeader, createOrRenameGroup } from '#modules/directory/organisations'
import {
  findAccountsBySubject,
  type Context,
  DomainError,
  endPosts,
  hashOf,
  type Node,
  type Services,
  sql,
  listPostSubjects,
  notifyAll,
  validationError,
  advisoryLock,
} from '#platform'
import { dayOf } from '#rules'
import { setAffiliation } from './affiliation.ts'
import { disambiguateNames } from './disambiguateNames.ts'
import { rosterOf } from './roster.ts'
import { holdsMembers, noDirectMembersError } from './write.ts'

/** The version is a hash of the group's content, because many different operations change its members. */
const versionOf = ({ name, leaderId, memberIds }: Pick<BodyOf<typeof putGroup>, 'name' | 'leaderId' | 'memberIds'>): string =>
  hashOf([name, leaderId, memberIds.toSorted()]).toString('base64url')

/**
 * Lists a branch's groups and all members who can be assigned to one.
 * @throws DomainError KIND_NOT_APPLICABLE
 */
export async function listBranchGroups(ctx: Context, branch: Node): Promise<z.output<typeof Groups>> {
  if (!holdsMembers(branch.kind)) throw noDirectMembersError(branch.name)
  const [groups, people] = await Promise.all([groupsOf(ctx, branch.id), rosterOf(ctx, branch)])
  const namesakes = await disambiguateNames(ctx, branch.county, people, true)
  const leads = (leaderId: string | null, groupId: string) =>
    people.some((person) => person.memberId === leaderId && person.groupId === groupId)
  return {
    items: groups.map(({ id, name, leaderId: led }) => {
      const leaderId = leads(led, id) ? led : null
      const memberIds = people.filter(({ groupId }) => groupId === id).map(({ memberId }) => memberId)
      return { id, name, leaderId, version: versionOf({ name, leaderId, memberIds }) }
    }),
    people: people.map(({ memberId, name, groupId }) => ({ id: memberId, name, groupId, apart: namesakes.get(memberId) ?? null })),
  }
}

/**
 * Creates, updates or dissolves a group, including its members and leader. Idempotent.
 * @throws DomainError KIND_NOT_APPLICABLE, INVALID, ID_TAKEN, STALE_VERSION, CHANGE_NOT_POSSIBLE
 */
export async function saveGroup(
  ctx: Context,
  services: Services,
  branch: Node,
  groupId: string,
  input: BodyOf<typeof putGroup>,
): Promise<void> {
  await advisoryLock(ctx, `groups of ${branch.id}`)
  const { items, people } = await listBranchGroups(ctx, branch)
  const version = items.find(({ id }) => id === groupId)?.version
  const isSame = !input.ended && version === versionOf(input)
  if (version !== undefined && version !== input.version && !isSame)
    throw new DomainError(input.version === undefined ? 'ID_TAKEN' : 'STALE_VERSION')
  const memberIds = input.ended ? [] : input.memberIds
  const leaderId = input.ended ? null : input.leaderId
  if (memberIds.some((id) => !people.some((person) => person.id === id)))
    throw validationError('INVALID', 'body.memberIds', '名单中有非本支部人员，请重新选择', 'the list includes a person outside this branch')
  if (leaderId !== null && !memberIds.includes(leaderId))
    throw validationError('INVALID', 'body.leaderId', '组长须从本小组党员中选择', 'the leader must be a member of the group')
  if (!input.ended) await createOrRenameGroup(ctx, branch, groupId, input.name)
  const group = await findNode(ctx, groupId)
  if (group?.kind !== 'GROUP' || group.parentId !== branch.id) throw new DomainError('NOT_FOUND')
  if (group.ended && !input.ended) throw new DomainError('ENDED')
  const joined = people.filter(({ id, groupId: before }) => memberIds.includes(id) && before !== groupId).map(({ id }) => id)
  const left = people.filter(({ id, groupId: before }) => !memberIds.includes(id) && before === groupId).map(({ id }) => id)
  await assignToGroup(ctx, branch, joined, groupId)
  await assignToGroup(ctx, branch, left, null)
  await setGroupLeader(ctx, groupId, leaderId)
  await assignLeaderPost(ctx, services, group, leaderId)
  if (input.ended) await endGroup(ctx, group)
  await notifyNewMembers(ctx, group, joined, people.find(({ id }) => id === leaderId)?.name)
  ctx.audit({ operation: 'members.putGroup', county: branch.county, subjectId: groupId, rows: joined.length + left.length })
  ctx.after(() => services.forget())
}

/** Assigns members to a group from today; null removes them from their group. */
async function assignToGroup(ctx: Context, branch: Node, memberIds: readonly string[], groupId: string | null): Promise<void> {
  const { id: organisationId, county, path } = branch
  // Clear the idempotency hash, because the record no longer matches the last request.
  await ctx.query(sql`
    update members.member set group_id = ${groupId}, content_hash = ''::bytea, version = version + 1
    where county = ${county} and id = any(${memberIds}::uuid[]) and organisation_id = ${organisationId}`)
  for (const memberId of memberIds) {
    await setAffiliation(ctx, county, memberId, { organisationId, groupId }, dayOf(ctx.now))
    ctx.emit({ type: 'members.member.changed', county, nodeId: organisationId, path, subjectId: memberId })
  }
}

/**
 * Moves the GROUP_LEADER post, which plans and records group meetings, to the new leader. If the leader has no account, the branch does
 * that work.
 */
async function assignLeaderPost(ctx: Context, services: Services, group: Node, leaderId: string | null): Promise<void> {
  const role = 'GROUP_LEADER'
  const holders = await listPostSubjects(ctx, group.id, role)
  const former = holders.filter((memberId) => memberId !== leaderId)
  await endPosts(ctx, former, { roles: [role], nodeId: group.id })
  if (leaderId === null || holders.length > former.length) return
  const accountId = (await findAccountsBySubject(ctx, [leaderId])).get(leaderId)
  if (accountId === undefined) return
  // System, security and audit administrators (三员) may not have another office.
  if ((await services.identity.posts(ctx, accountId)).some((post) => apartFromOffices.includes(post.role))) return
  const postId = await services.identity.putPost(ctx, { accountId, role, nodeId: group.id })
  if (accountId === ctx.account.id) return
  await notifyAll(ctx, [accountId], {
    kind: 'members.group',
    title: { zh: `您担任${group.name}的${roles[role].zh}`, en: `You are now the leader of ${group.name}` },
    body: {
      zh: '请在首页切换至该岗位，召集首次党小组会。',
      en: 'Switch to this role on Home to convene the first group meeting.',
    },
    because: { zh: '您的岗位已变更。', en: 'Your roles have changed.' },
    href: '/',
    once: `members.leads:${postId}`,
  })
}

/** Notifies new members of their group and its leader. */
async function notifyNewMembers(ctx: Context, group: Node, memberIds: readonly string[], leader: string | undefined): Promise<void> {
  const accounts = [...(await findAccountsBySubject(ctx, memberIds)).values()].filter((id) => id !== ctx.account.id)
  await notifyAll(ctx, accounts, {
    kind: 'members.group',
    title: { zh: `您已编入${group.name}`, en: `You have been assigned to ${group.name}` },
    body:
      leader === undefined
        ? { zh: '会议安排将另行通知。', en: 'You will be notified of meetings.' }
        : { zh: `组长为${leader}，会议安排将另行通知。`, en: `The group leader is ${leader}. You will be notified of meetings.` },
    because: { zh: '涉及您的个人信息。', en: 'This concerns your record.' },
    href: '/meetings',
    once: `members.group:${group.id}:${ctx.now.toISOString()}`,
  })
}
