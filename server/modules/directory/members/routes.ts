import { listGroups, putGroup } from '#contract/directory/groups'
import * as contract from '#contract/directory/members'
import { rateLimit, handle, type RouteHandler, handleReading, type Services } from '#platform'
import { correct } from './correct.ts'
import * as groups from './groups.ts'
import { list } from './list.ts'
import { findExactly, get, getOwn, sealedOf } from './read.ts'
import { transferOne } from './transfer.ts'
import { write } from './write.ts'

/** Hourly limit per account, applied separately to revealed numbers and exact searches. */
const revealsPerHour = 60

export function routes(services: Services): RouteHandler[] {
  const { secrets } = services
  const perPerson = (accountId: string) => secrets.passing('account', accountId)
  const openPhone = (phone: Buffer | null) => (phone === null ? null : secrets.open(phone))
  const look: typeof sealedOf = async (ctx, ...of) => {
    await rateLimit(ctx, 'reveal', perPerson(ctx.account.id), revealsPerHour, 3600)
    return sealedOf(ctx, ...of)
  }
  return [
    handleReading(contract.listMembers, services, (ctx, { node, query }) => list(ctx, node, query)),
    handle(contract.getMember, (ctx, { node, params }) => get(ctx, node, params.memberId)),
    handle(contract.putMember, async (ctx, { node, params, body }) => {
      await write(ctx, services, node, params.memberId, body)
      return get(ctx, node, params.memberId)
    }),
    handle(contract.putStanding, async (ctx, { node, params, body }) => {
      await correct(ctx, services, node, params.memberId, body)
      return get(ctx, node, params.memberId)
    }),
    handle(contract.transferMember, async (ctx, { node, params, body }) =>
      get(ctx, await transferOne(ctx, services, node, params.memberId, body), params.memberId),
    ),
    handle(contract.revealIdentity, async (ctx, { node, params }) => {
      const { identity, phone } = await look(ctx, node, params.memberId, contract.revealIdentity.id)
      return { identityNumber: secrets.open(identity), phone: openPhone(phone) }
    }),
    handle(contract.revealPhone, async (ctx, { node, params }) => ({
      phone: openPhone((await look(ctx, node, params.memberId, contract.revealPhone.id)).phone),
    })),
    handle(contract.findMember, async (ctx, { body }) => {
      await rateLimit(ctx, 'find', perPerson(ctx.account.id), revealsPerHour, 3600)
      return findExactly(ctx, services, body)
    }),
    handle(contract.getMyMember, (ctx) => getOwn(ctx)),
    handleReading(
      listGroups,
      services,
      (ctx, { node }) => groups.list(ctx, node),
      ({ people }) => people.length,
    ),
    handle(putGroup, async (ctx, { node, params, body }) => {
      await groups.put(ctx, services, node, params.groupId, body)
      return groups.list(ctx, node)
    }),
  ]
}
