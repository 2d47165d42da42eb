import * as contract from '#contract/membership/admission'
import { holds } from '#contract/roles'
import { handlePaper } from '#modules/portal/papers'
import { DomainError, handle, type RouteHandler, handleReading, type Services } from '#platform'
import { setBooks, setQuota } from './booklets.ts'
import { fileOf } from './documents.ts'
import { join } from './join.ts'
import { get, getOwn, list, readWithin } from './read.ts'
import { putItem } from './votes.ts'

export const routes = (services: Services): RouteHandler[] => [
  handleReading(contract.listAdmissions, services, (ctx, { node, query }) => list(ctx, services, node, query.ended !== undefined)),
  handle(contract.getAdmission, async (ctx, { node, params }) =>
    get(ctx, services, await readWithin(ctx, services, node, params.admissionId)),
  ),
  handlePaper(contract.getAdmissionFile, async (ctx, { node, params, query }) =>
    fileOf(ctx, await readWithin(ctx, services, node, params.admissionId), query.paper),
  ),
  handle(contract.joinAdmission, async (ctx, { node, params, body }) => {
    await join(ctx, services, node, params.admissionId, body)
    return get(ctx, services, await readWithin(ctx, services, node, params.admissionId))
  }),
  handle(contract.putOnAgenda, async (ctx, { node, params, body }) => {
    // A group leader can also plan meetings but must not read admissions.
    if (!holds(ctx.post.role, 'read:member')) throw new DomainError('NOT_FOUND')
    const whole = await readWithin(ctx, services, node, params.admissionId)
    if (whole.organisationId !== node.id) throw new DomainError('NOT_FOUND')
    await putItem(ctx, services, node, whole, params.gatheringId, body)
    return get(ctx, services, whole)
  }),
  handle(contract.putBooks, async (ctx, { node, body }) => ({ count: await setBooks(ctx, node, body) })),
  handle(contract.putQuota, async (ctx, { node, body }) => {
    await setQuota(ctx, node, body)
    return { planned: body.planned }
  }),
  handle(contract.getMyAdmission, (ctx) => getOwn(ctx, services)),
]
