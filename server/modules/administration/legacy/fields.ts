/** Wraps current handlers to serve the deprecated inputs and response fields of contract/legacy/fields.ts. */
import type { z } from 'zod'
import { getOrganisation } from '#contract/directory/organisations'
import { withLegacyFields } from '#contract/legacy/index'
import type { Operation, ReturnsOf } from '#contract/operation'
import { getMyLife } from '#contract/party-life/anniversaries'
import { listToRing } from '#contract/party-life/duties'
import { takeMyStep, takeStep } from '#contract/party-life/floating'
import { segmentKinds } from '#contract/party-life/meetingLabels'
import { getGathering } from '#contract/party-life/meetings'
import { putPartner } from '#contract/party-life/passes'
import { listWhoLooked, prove, setPassword } from '#contract/portal/identity'
import { getOverview, type Measures } from '#contract/portal/overview'
import { getLetter } from '#contract/portal/papers'
import { listConflicts } from '#contract/portal/sync'
import { type Call, type Context, DomainError, type RouteHandler, type Services } from '#platform'
import { listOwnCommitments } from './commitments.ts'

/** Returns the fields to add to a response. It must not change the response, which may be cached. */
type FieldsOf<Response> = (response: Response, ctx: Context, services: Services) => object | Promise<object>

const fields = <O extends Operation>(operation: O, add: FieldsOf<ReturnsOf<O>>) => ({ operation, add: add as FieldsOf<unknown> })

const withKinds = (measures: z.output<typeof Measures>) => ({
  ...measures,
  gatheringsByKind: Object.fromEntries(segmentKinds.map((kind) => [kind, measures[`held.${kind}`]])),
})

/** An entry also serves the other extended operations that have the same response schema. */
const responseFields = [
  fields(getGathering, ({ may }) => ({ mayConfirm: may.includes('confirm'), maySign: may.includes('sign') })),
  fields(getOrganisation, ({ particulars: { contactName = '', contactPhone = '' } }) => ({ contactName, contactPhone })),
  fields(getMyLife, (_life, ctx, services) => listOwnCommitments(ctx, services)),
  fields(getOverview, ({ measures, children }) => ({
    measures: withKinds(measures),
    children: children.map((child) => ({ ...child, measures: withKinds(child.measures) })),
    today: { gatherings: measures.begun, signIns: measures.signIns },
  })),
  fields(listToRing, ({ items }) => ({ items: items.map((item) => ({ ...item, gatheringId: item.id })) })),
  fields(listWhoLooked, ({ items }) => ({ items: items.map((item) => ({ ...item, rows: item.times })) })),
  fields(listConflicts, ({ items }) => ({
    items: items.map((item) => ({ ...item, gatheringId: item.recordId, gatheringTitle: item.recordTitle })),
  })),
  fields(putPartner, ({ items }) => ({ items: items.map((item) => ({ ...item, since: item.validFrom, organisationName: item.name })) })),
]

/** The inputs that could be `TRANSFER`, by operation id. */
const transferInputs: Record<string, ['body' | 'query', string]> = {
  [takeStep.id]: ['body', 'action'],
  [takeMyStep.id]: ['body', 'action'],
  [getLetter.id]: ['query', 'kind'],
}

const inputOf = (call: Call<Operation>, where: 'body' | 'query', name: string): unknown => Reflect.get(call[where] ?? {}, name)

/** With these inputs, one officer could record or certify a transfer that no committee had approved. */
function assertNoTransfer({ id }: Operation, call: Call<Operation>): void {
  const input = transferInputs[id]
  if (input === undefined || inputOf(call, ...input) !== 'TRANSFER') return
  const zh = '组织关系转接须经审批，请发起转接办件（cases.openCase 或 cases.openMyCase），介绍信由该办件生成。'
  const en = 'A transfer needs approval. Open a transfer case with cases.openCase or cases.openMyCase; the case issues the letter.'
  throw new DomainError('REPLACED', { sentence: { zh, en }, fields: [{ path: input.join('.'), message: `${zh} / ${en}` }] })
}

/** @throws Error if an extended operation has a kind of handler that cannot be wrapped */
export function adaptHandlers(handlers: RouteHandler[], services: Services): RouteHandler[] {
  const proof = handlers.find(({ operation }) => operation.id === prove.id)
  return handlers.map((handler): RouteHandler => {
    const operation = withLegacyFields(handler.operation)
    if (operation === handler.operation) return handler
    const add = responseFields.find((each) => each.operation.returns === handler.operation.returns)?.add
    if (handler.kind === 'one') {
      const work: typeof handler.work = async (ctx, call) => {
        assertNoTransfer(operation, call)
        const response = await handler.work(ctx, call)
        return add ? { ...(response as object), ...(await add(response, ctx, services)) } : response
      }
      return { ...handler, operation, work }
    }
    if (handler.kind !== 'steps' || add || proof?.kind !== 'steps') throw new Error(`cannot add deprecated fields to ${operation.id}`)
    const work: typeof handler.work = async (call, within) => {
      assertNoTransfer(operation, call)
      const password = operation.id === setPassword.id ? inputOf(call, 'body', 'current') : undefined
      if (password) await proof.work({ ...call, body: { password } as never }, within)
      return handler.work(call, within)
    }
    return { ...handler, operation, work }
  })
}
