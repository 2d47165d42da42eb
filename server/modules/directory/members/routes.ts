import { listGroups, putGroup } from '#contract/directory/groups'
import { correctMemberChange, listMemberChanges, previewMemberCorrection } from '#contract/directory/memberChanges'
import * as merges from '#contract/directory/memberMerges'
import { applyMemberEdits, previewMemberEdits } from '#contract/directory/memberEdits'
import * as contract from '#contract/directory/members'
import { rateLimit, handle, type RouteHandler, handleAuditedRead, type Services } from '#platform'
import { applyEdits, previewEdits } from './bulk/edit.ts'
import { mergeDuplicate, previewMerge } from './duplicates/merge.ts'
import { getMerge, getRecord, listMerges } from './duplicates/rows.ts'
import { undoDuplicateMerge } from './duplicates/undo.ts'
import { correctMemberStatus } from './correct.ts'
import { listChanges } from './corrections/list.ts'
import { correctChange, previewCorrection } from './corrections/request.ts'
import * as groups from './groups.ts'
import { queryMembers } from './list.ts'
import { phoneChangeHook } from './phoneChanges.ts'
import { findMembersByNumber, getMemberDetail, findOwnMemberDetail, getEncryptedNumbers } from './read.ts'
import { transferOne } from './transfer.ts'
import { saveMember } from './write.ts'

/** Hourly limit per account, applied separately to revealed numbers and exact searches. */
const revealsPerHour = 60

const countMembers = ({ items }: { items: readonly { memberId: string }[] }): number => new Set(items.map(({ memberId }) => memberId)).size

export function routes(services: Services): RouteHandler[] {
  const { secrets } = services
  const perPerson = (accountId: string) => secrets.passing('account', accountId)
  const decryptPhone = (phone: Buffer | null) => (phone === null ? null : secrets.open(phone))
  const readNumbers: typeof getEncryptedNumbers = async (ctx, ...args) => {
    await rateLimit(ctx, 'reveal', perPerson(ctx.account.id), revealsPerHour, 3600)
    return getEncryptedNumbers(ctx, ...args)
  }
  return [
    handleAuditedRead(contract.listMembers, services, (ctx, { node, query }) => queryMembers(ctx, node, query)),
    handle(contract.getMember, (ctx, { node, params }) => getMemberDetail(ctx, services, node, params.memberId)),
    handle(contract.putMember, async (ctx, { node, params, body }) => {
      await saveMember(ctx, services, node, params.memberId, body)
      const issued = await ctx.hooks.find(phoneChangeHook)?.issueCode(ctx, services, params.memberId)
      return { ...(await getMemberDetail(ctx, services, node, params.memberId)), ...issued }
    }),
    handleAuditedRead(previewMemberEdits, services, (ctx, { node, body }) => previewEdits(ctx, services, node, body)),
    handle(applyMemberEdits, (ctx, { node, body }) => applyEdits(ctx, services, node, body)),
    handle(contract.putStanding, async (ctx, { node, params, body }) => {
      await correctMemberStatus(ctx, services, node, params.memberId, body)
      return getMemberDetail(ctx, services, node, params.memberId)
    }),
    handle(contract.transferMember, async (ctx, { node, params, body }) =>
      getMemberDetail(ctx, services, await transferOne(ctx, services, node, params.memberId, body), params.memberId),
    ),
    handleAuditedRead(listMemberChanges, services, (ctx, { node, query }) => listChanges(ctx, node, query), countMembers),
    handle(previewMemberCorrection, (ctx, { node, params, query }) => previewCorrection(ctx, services, node, params.changeId, query.on)),
    handle(correctMemberChange, (ctx, { node, params, body }) => correctChange(ctx, services, node, params, body)),
    handle(merges.listMemberMerges, async (ctx, { node, params }) => ({
      items: await listMerges(ctx, (await getRecord(ctx, node, params.memberId)).id),
    })),
    handle(merges.previewMemberMerge, (ctx, { node, params }) => previewMerge(ctx, services, node, params)),
    handle(merges.mergeMembers, async (ctx, { node, params, body }) => {
      await mergeDuplicate(ctx, services, node, params, body)
      return getMerge(ctx, params.mergeId)
    }),
    handle(merges.undoMemberMerge, async (ctx, { node, params, body }) => {
      await undoDuplicateMerge(ctx, services, node, params, body.reason)
      return getMerge(ctx, params.mergeId)
    }),
    handle(contract.revealIdentity, async (ctx, { node, params }) => {
      const { identity, phone } = await readNumbers(ctx, node, params.memberId, contract.revealIdentity.id)
      return { identityNumber: secrets.open(identity), phone: decryptPhone(phone) }
    }),
    handle(contract.revealPhone, async (ctx, { node, params }) => ({
      phone: decryptPhone((await readNumbers(ctx, node, params.memberId, contract.revealPhone.id)).phone),
    })),
    handle(contract.findMember, async (ctx, { body }) => {
      await rateLimit(ctx, 'find', perPerson(ctx.account.id), revealsPerHour, 3600)
      return findMembersByNumber(ctx, services, body)
    }),
    handle(contract.getMyMember, (ctx) => findOwnMemberDetail(ctx)),
    handleAuditedRead(
      listGroups,
      services,
      (ctx, { node }) => groups.listBranchGroups(ctx, node),
      ({ people }) => people.length,
    ),
    handle(putGroup, async (ctx, { node, params, body }) => {
      await groups.saveGroup(ctx, services, node, params.groupId, body)
      return groups.listBranchGroups(ctx, node)
    }),
  ]
}
