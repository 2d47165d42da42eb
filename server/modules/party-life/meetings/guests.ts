/** Validates invitees. An invitee is either a person related to the branch or a plain name that is linked to no account. */
import type { z } from 'zod'
import type { Guest } from '#contract/party-life/meetings'
import { roles } from '#contract/roles'
import { findMember } from '#modules/directory/members'
import { superiorsOf } from '#modules/directory/organisations'
import { type Context, hashOf, uuidFromHash, type Node, sql, validationError } from '#platform'
import { floatingPeople } from './floatingPeople.ts'
import { dayOf } from '#rules'
import type { MeetingScope } from './scope.ts'

type Invitee = z.output<typeof Guest>

/** Lists, by name, the leaders of superior organisations who have a member file and so can be invited (双重组织生活). */
export async function listSuperiorLeaders(ctx: Context, organisation: Node) {
  const superiors = await superiorsOf(ctx, [organisation.path])
  const names = new Map([...superiors.values()].map(({ id, name }) => [id, name]))
  const rows = await ctx.query(sql<{ memberId: string; name: string; nodeId: string; role: 'COMMITTEE_ADMIN' | 'ORG_DEPARTMENT' }>`
    select distinct a.subject_id as "memberId", a.name, p.node_id, p.role from platform.post p
    join platform.account a on a.id = p.account_id
    where p.node_id = any(${[...names.keys()]}::uuid[]) and p.role in ('COMMITTEE_ADMIN', 'ORG_DEPARTMENT') and a.subject_id is not null
      and a.closed_at is null and p.from_day <= platform.today() and (p.until_day is null or p.until_day >= platform.today())
    order by a.name limit 200`)
  return rows.map(({ nodeId, role, ...leader }) => ({ ...leader, organisationName: names.get(nodeId) ?? '', role: roles[role].zh }))
}

/**
 * Validates invitees and replaces their names with the registered ones. Unrelated people are rejected, because everyone on the roster is
 * notified and sees the gathering.
 * @throws DomainError INVALID for a person unrelated to the branch
 */
export async function resolveInvitees(ctx: Context, branch: MeetingScope, guests: readonly Invitee[]): Promise<Invitee[]> {
  if (guests.every(({ memberId }) => memberId === null)) return [...guests]
  const candidates = [
    ...(await listSuperiorLeaders(ctx, branch)),
    ...(await floatingPeople(ctx).guestsOf(ctx, branch, null, dayOf(ctx.now))),
  ]
  return Promise.all(
    guests.map(async (guest, n) => {
      const { memberId } = guest
      if (memberId === null) return guest
      const person = candidates.find((each) => each.memberId === memberId) ?? (await findMember(ctx, branch, memberId))
      if (person !== undefined) return { ...guest, name: person.name }
      throw validationError(
        'INVALID',
        `body.guests.${n}.memberId`,
        '仅可邀请上级领导、本支部人员及编入本支部的流动党员；其他人员请仅填写姓名，由其所在支部通知。',
        'Only higher-level leaders, branch members and assigned floating members can be invited. Enter others by name; their own branch notifies them.',
      )
    }),
  )
}

/** Derives a roster id for a guest without a member file. It is a hash, so that a sender cannot choose a real member's id. */
export const deriveGuestId = (text: string): string => uuidFromHash(hashOf(text))
