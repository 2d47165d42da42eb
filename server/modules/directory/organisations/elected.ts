/** Which organisations hold elections, and how an election result becomes a term. */
import type { Context, Node, LocalizedText, Services } from '#platform'
import { dayOf } from '#rules'
import { putChangeDocument } from './change.ts'
import { type Kind, kindRules, nameOfKind } from './kinds.ts'
import { alreadyDissolvedMessage } from './plan.ts'
import { assignPostsHook, syncCommitteeGuestPosts } from './committeePosts.ts'
import { findTerm, putTerm, type CommitteeTerm } from './terms.ts'

/** The reason why this organisation holds no member election, or undefined if it holds one. Source: 基层组织选举工作条例 2. */
export function findNoElectionReason({ kind, name, ended }: Node): LocalizedText | undefined {
  if (ended) return alreadyDissolvedMessage(name)
  if (!(kind in kindRules))
    return {
      zh: `${name}不是党组织。村（居）民委员会由村（居）民依法选举，不在本平台办理。`,
      en: `${name} is not a Party organisation. Villagers’ and residents’ committee elections are not handled here.`,
    }
  const { zh, en } = nameOfKind(kind as Kind)
  if (kind === 'LOCAL_COMMITTEE')
    return { zh: `${zh}由党的代表大会选举，不在本平台办理。`, en: `A ${en} is elected by its congress, not here.` }
  if (kind === 'GROUP')
    return { zh: '党小组长由支部指定或本组推荐，无需换届。', en: 'Group leaders are appointed by the branch. No election is required.' }
  if (kindRules[kind as Kind].elects) return undefined
  return {
    zh: `${zh}不进行换届，负责人由上级指定，请上级在“党组织设置与调整”中登记。`,
    en: `A ${en} holds no election. The superior appoints its leaders and records them under “Organisation changes”.`,
  }
}

/**
 * Records the superior's approval as the term's document. New seat holders listed in `vouched` get their posts immediately, and outgoing
 * holders lose theirs.
 * @throws DomainError CHANGE_NOT_POSSIBLE
 */
export async function installElectedTerm(
  ctx: Context,
  services: Services,
  node: Node,
  { id, documentNo, term, vouched }: { id: string; documentNo: string; term: CommitteeTerm; vouched: readonly string[] },
): Promise<void> {
  const today = dayOf(ctx.now)
  const before = await findTerm(ctx, node.id, today)
  await putChangeDocument(ctx, services, node, id, {
    documentNo,
    decidedOn: today,
    effectiveOn: today,
    note: '',
    change: { kind: 'TERM', term },
  })
  if (before !== null && before.seq !== term.seq) await putTerm(ctx, node.id, { ...before, seats: [] }, term.startOn)
  // An extension changes no posts.
  if (before?.seq === term.seq && before.extendedTo !== term.extendedTo) return
  await ctx.hooks.find(assignPostsHook)?.(ctx, services, node, { outgoing: before?.seats ?? [], vouched })
  await syncCommitteeGuestPosts(ctx, services, node)
  ctx.after(() => services.forget())
}
