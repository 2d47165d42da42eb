/**
 * Choice providers (`among: { found }`) for the destination of a member transfer: any committee on the platform, and a branch of that
 * committee.
 */
import { isAgency } from '#contract/roles'
import { findNode, searchOrganisations, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { type Context, matchesSearch, type Node, Scope, sql } from '#platform'
import { isChosen, getMemberAnswers } from '#procedures'
import type { ChoiceProvider } from './choiceProviders.ts'

const committeeKinds: readonly string[] = ['GRASSROOTS_COMMITTEE', 'WORK_COMMITTEE', 'LOCAL_COMMITTEE']
const maxChoices = 100

/** Checks whether an organisation may issue and accept letters of introduction. Source: TRF-COMMITTEE. */
export const canTransferMembers = ({ kind }: { kind: string }): boolean => committeeKinds.includes(kind)

/** Finds the nearest committee at or above an organisation. */
export async function findNearestCommittee(ctx: Context, node: Node): Promise<Node | undefined> {
  if (canTransferMembers(node)) return node
  const above = ancestorsOf(node.path, await superiorsOf(ctx, [node.path])).findLast(canTransferMembers)
  return above && findNode(ctx, above.id)
}

interface OrganisationRow {
  id: string
  name: string
  kind: string
  path: string
}

const activeOrganisations = sql`select id, short_name as name, kind, path from organisations.organisation o where dissolved_on is null`

/**
 * Lists the committees of the caller's county. A search by name covers the platform and also returns the committees of matching branches,
 * because members often know only their new branch.
 */
export const listCommitteeChoices: ChoiceProvider = async (ctx, { from, q = '', id }) => {
  if (from === undefined || isAgency(from)) return []
  const province = new Scope(from.path.slice(0, from.path.indexOf('/') + 1))
  const named = id === undefined && q !== '' ? (await searchOrganisations(ctx, province, { q, limit: 30 })).items : undefined
  const ids = named?.map((one) => one.id) ?? (id === undefined ? undefined : [id])
  const rows = await ctx.query(
    ids === undefined
      ? sql<OrganisationRow>`${activeOrganisations} and county = ${from.county} and kind = 'GRASSROOTS_COMMITTEE' order by path limit ${maxChoices}`
      : sql<OrganisationRow>`${activeOrganisations} and id = any(${ids}::uuid[]) order by array_position(${ids}::uuid[], id)`,
  )
  const superiors = await superiorsOf(
    ctx,
    rows.map(({ path }) => path),
  )
  const found = rows.flatMap((row) => {
    const above = canTransferMembers(row) ? row : ancestorsOf(row.path, superiors).findLast(canTransferMembers)
    if (above === undefined || (id !== undefined && above !== row)) return []
    const trail = ancestorsOf(above.path, superiors).slice(1)
    const reason = above === row ? {} : { reason: { zh: `下辖${row.name}`, en: `parent of ${row.name}` } }
    return [
      {
        entryId: above.id,
        name: above.name,
        organisationId: above.id,
        organisationName: trail.map(({ name }) => name).join(' › '),
        ...reason,
      },
    ]
  })
  return found.filter((one, n) => found.findIndex(({ entryId }) => entryId === one.entryId) === n)
}

/**
 * Lists the permanent branches of the selected committee, or else of the case's organisation. A branch where the member is already a guest
 * comes first.
 */
export const listBranchChoices: ChoiceProvider = async (ctx, { from, answers = {}, q = '', id }) => {
  const chosen = answers['committee']
  const committee = isChosen(chosen) ? await findNode(ctx, chosen.entryId) : from
  if (committee === undefined) return []
  const [[, member] = []] = getMemberAnswers(answers)
  const isGuest = sql`exists (select from platform.account a join platform.post p on p.account_id = a.id
    where a.subject_id = ${member?.memberId ?? null}::uuid and p.node_id = o.id and p.role = 'GUEST' and coalesce(p.until_day >= platform.today(), true))`
  const rows = await ctx.query(sql<{ entryId: string; name: string; organisationId: string; guest: boolean }>`
    select o.id as "entryId", o.short_name as name, o.id as organisation_id, ${isGuest} as guest from organisations.organisation o
    where ${new Scope(committee.path).covers(sql`o.path`)} and o.dissolved_on is null and o.kind in ('BRANCH', 'JOINT_BRANCH', 'FLOATING_ORG') and o.id <> ${from?.id ?? null}::uuid
      and ${id === undefined ? matchesSearch({ names: [sql`o.name`, sql`o.short_name`] }, q) : sql`o.id = ${id}`}
    order by guest desc, o.pinyin limit ${maxChoices}`)
  const reason = { zh: '现参加该组织活动', en: 'currently attends here' }
  return rows.map(({ guest, ...branch }) => ({ ...branch, organisationName: '', ...(guest && { reason }) }))
}
