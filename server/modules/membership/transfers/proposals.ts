/** Proposes a prefilled transfer for a floating member who has stayed in one place for six months (应转尽转). Source: FLOW-TRANSFER. */
import { findNearestCommittee } from '#modules/core/cases'
import { provinces } from '#contract/codes'
import type { ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import type { listProposals } from '#contract/membership/transfers'
import { listLongStays } from '#modules/party-life/floating'
import { findNode } from '#modules/directory/organisations'
import { type Context, sql, type Task } from '#platform'
import { findProcedure } from '#procedures/definitions'
import { cite, formatDayWithYear } from '#rules'
import { findAreaChoice } from './areaChoices.ts'

type Proposal = ReturnsOf<typeof listProposals>['items'][number] & { since: string; isTalkedOver: boolean }

/** Lists proposals for the caller and for the members of the branch of their post. Members with an open transfer are left out. */
export async function listTransferProposals(ctx: Context): Promise<Proposal[]> {
  const { post } = ctx.caller
  const { subjectId } = ctx.account
  const settled = await listLongStays(ctx, subjectId, post !== null && holds(post.role, 'take:case') ? post.node : undefined)
  if (settled.length === 0) return []
  const openTransfers = await ctx.query(sql<{ memberId: string }>`
    select member_id from transfers.transfer where is_open and member_id = any(${settled.map(({ memberId }) => memberId)}::uuid[])`)
  const proposals: Proposal[] = []
  for (const { memberId, name, county, homeId, hostId, areaCode, cameOn, since, isTalkedOver } of settled) {
    const destination = openTransfers.some((one) => one.memberId === memberId)
      ? undefined
      : await destinationOf(ctx, county, hostId, areaCode)
    if (destination === undefined) continue
    const [came, source] = [formatDayWithYear(cameOn), cite('FLOW-TRANSFER')]
    const answers = { member: { memberId, name }, ...destination.answers, cause: 'SETTLED' }
    proposals.push({
      memberId,
      name,
      since,
      isTalkedOver,
      branchId: memberId === subjectId ? null : homeId,
      to: destination.to,
      asksAddressee: hostId === null,
      why: {
        zh: `自${came.zh}起流入${destination.at.zh}，地点固定且已满 6 个月。${source.zh}`,
        en: `At a fixed location in ${destination.at.en} since ${came.en}, for six months or more. ${source.en}`,
      },
      opening: { procedure: 'transfer', version: findProcedure('transfer')?.version ?? 1, answers },
    })
  }
  return proposals
}

/** Returns the member's location and the letter's destination: the host's committee, or a place outside the platform. */
async function destinationOf(ctx: Context, county: string, hostId: string | null, areaCode: string) {
  if (hostId === null) {
    const province = areaCode.slice(0, 2)
    const area = county.startsWith(province) ? await findAreaChoice(ctx, areaCode) : undefined
    if (area !== undefined) {
      const name = { zh: area.name, en: area.name }
      return { at: name, to: name, answers: { where: 'ELSEWHERE', area } }
    }
    const to = provinces.words[province]
    return to && { at: to, to, answers: { where: 'OUTSIDE', province } }
  }
  const host = await findNode(ctx, hostId)
  const above = host && (await findNearestCommittee(ctx, host))
  if (host === undefined || above === undefined) return undefined
  const committee = { entryId: above.id, name: above.name, organisationId: above.id }
  return { at: { zh: host.name, en: host.name }, to: { zh: above.name, en: above.name }, answers: { where: 'INSIDE', committee } }
}

/** Shows the proposal on the member's Today page (今天) until they request the transfer or their branch has discussed it with them. */
export const proposedTasks = async (ctx: Context): Promise<Task[]> =>
  (await listTransferProposals(ctx))
    .filter(({ isTalkedOver }) => !isTalkedOver)
    .map(({ memberId, to, since }) => ({
      key: `transfers ${memberId}`,
      kind: 'transfers.proposed',
      title: { zh: `建议将组织关系转至${to.zh}`, en: `Suggested membership transfer to ${to.en}` },
      note: { zh: '您外出已满 6 个月，可申请转接组织关系。', en: 'You have been away for six months and can apply for a transfer.' },
      act: { zh: '查看详情', en: 'View details' },
      href: '/transfers',
      postId: null,
      since,
      due: null,
    }))
