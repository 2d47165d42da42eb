/** Ends the offices of members who leave a branch, and records them so that voiding the departure brings them back. */
import type { Role } from '#contract/roles'
import { type CommitteeSeat, directlyBelow, restoreSeat, superiorPaths } from '#modules/directory/organisations'
import { consequenceHook, type Context, endPosts, recordConsequence, sql } from '#platform'

/** Elected branch offices, which end when the holder leaves. */
const branchOfficeRoles: readonly Role[] = ['BRANCH_SECRETARY', 'RECORDER', 'GROUP_LEADER']

/** Ends these members' offices in a branch. A group leader's post is at the group. */
export async function endBranchOffices(ctx: Context, branchId: string, memberIds: readonly string[]): Promise<void> {
  const groups = await ctx.query(sql<{ id: string }>`select o.id from (${directlyBelow([branchId])}) o where o.kind = 'GROUP'`)
  for (const nodeId of [branchId, ...groups.map(({ id }) => id)]) await endPosts(ctx, memberIds, { roles: branchOfficeRoles, nodeId })
}

interface Office {
  kind: string
  record: Record<string, unknown>
  before: Record<string, unknown>
}

/** Lists a member's posts and seats. A floating member's post at their host belongs to the registration, and is left out. */
function listOffices(ctx: Context, memberId: string, branchPath: string): Promise<Office[]> {
  const line = sql`select id from organisations.organisation where path = any(${[...superiorPaths(branchPath), branchPath]}::text[])`
  return ctx.query(sql<Office>`
    select 'platform.post' as kind, jsonb_build_object('id', p.id) as record, '{}'::jsonb as before
    from platform.account a join platform.post p on p.account_id = a.id
    where a.subject_id = ${memberId} and coalesce(p.until_day >= platform.today(), true) and p.role <> 'MEMBER' and (p.role <> 'GUEST' or p.node_id in (${line}))
    union all
    select 'organisations.term', jsonb_build_object('organisationId', o.id, 'seq', t.seq), seat - 'name' from (${line}) o,
      lateral (select seq, seats from organisations.term where organisation_id = o.id and start_on <= platform.today() order by seq desc limit 1) t,
      jsonb_array_elements(t.seats) seat
    where seat ->> 'memberId' = ${memberId} and coalesce((seat ->> 'until')::date >= platform.today(), true)`)
}

/** Runs the departure of these members, and records the posts and seats that it ends. */
export async function withEndedOfficesRecorded<T>(
  ctx: Context,
  memberIds: readonly string[],
  branchPath: string,
  depart: () => Promise<T>,
): Promise<T> {
  const heldBy = new Map<string, Office[]>()
  for (const memberId of memberIds) heldBy.set(memberId, await listOffices(ctx, memberId, branchPath))
  const result = await depart()
  for (const [memberId, held] of heldBy) {
    const kept = held.length === 0 ? [] : (await listOffices(ctx, memberId, branchPath)).map((office) => JSON.stringify(office))
    for (const office of held) if (!kept.includes(JSON.stringify(office))) await recordConsequence(ctx, { ...office, causeId: memberId })
  }
  return result
}

export const endedSeatsHook = consequenceHook.implement('organisations.term', {
  describe: (count) => ({
    zh: `恢复${count}项班子职务（已换届或已另有书记的除外）。`,
    en: `Committee seats (${count}) are restored, unless there is a new term or a new secretary.`,
  }),
  async undo(ctx, { causeId, record, before }) {
    const member = await ctx.find(sql<{ name: string }>`select name from members.member where id = ${causeId}`)
    if (member !== undefined)
      await restoreSeat(ctx, String(record['organisationId']), Number(record['seq']), { ...(before as CommitteeSeat), ...member })
  },
})
