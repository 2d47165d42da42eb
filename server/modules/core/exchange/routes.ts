import * as contract from '#contract/core/exchange'
import type { Operation, ReturnsOf } from '#contract/operation'
import { type Call, domainError, type Context, done, handle, type RouteHandler, type Services } from '#platform'
import { retry, take, takeCode } from './inbound.ts'
import { approve, make, putBack, summarise, unpack, writePackage, writeReceipt } from './outbound.ts'
import { confirm, offer } from './pairing.ts'
import { exchangeOf, isAtTop } from './status.ts'

const atTop = <O extends Operation>(operation: O, work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>) =>
  handle(operation, (ctx, call) => {
    if (isAtTop(call.node)) return work(ctx, call)
    throw domainError(
      'NOT_AT_TOP',
      '内外网交换由最高一级党委的交换员办理。',
      'The exchange is up to the officers of the highest committee.',
    )
  })

const mediaType = 'application/octet-stream'

export const exchangeHandlers = (services: Services): RouteHandler[] => [
  atTop(contract.getExchange, (ctx) => exchangeOf(ctx, services)),
  atTop(contract.offerCard, (ctx, { node, body }) => done(offer(ctx, services, node, body.card))),
  atTop(contract.confirmCard, (ctx, { node, body }) => done(confirm(ctx, node, body.fingerprint))),
  atTop(contract.makePackage, (ctx, { node, params }) => make(ctx, services, node, params.packageId)),
  atTop(contract.getSummary, (ctx, { node, params }) => summarise(ctx, services, node, params.packageId)),
  atTop(contract.approvePackage, (ctx, { node, params, body }) => done(approve(ctx, services, node, params.packageId, body.digest))),
  atTop(contract.unpackPackage, (ctx, { node, params, body }) => done(unpack(ctx, node, params.packageId, body.keptBack))),
  atTop(contract.putBack, (ctx, { node, body }) => done(putBack(ctx, node, body))),
  atTop(contract.getPackageFile, async (ctx, { node, params, answer }) => {
    const { name, bytes } = await writePackage(ctx, services, params.packageId)
    ctx.audit({ operation: 'exchange.getPackageFile', county: node.county, subjectId: params.packageId, rows: 1 })
    answer.bytes(bytes, mediaType, name)
  }),
  atTop(contract.getReceiptFile, async (ctx, { node, answer }) => {
    const { name, bytes } = await writeReceipt(ctx, services)
    ctx.audit({ operation: 'exchange.getReceiptFile', county: node.county, subjectId: null, rows: 1 })
    answer.bytes(bytes, mediaType, name)
  }),
  atTop(contract.importFile, async (ctx, { node, body }) => {
    const given: unknown = body
    ctx.happened('exchange.file.imported', node, node.id)
    return { findings: await take(ctx, services, Buffer.isBuffer(given) ? given : Buffer.alloc(0)) }
  }),
  atTop(contract.typeCode, async (ctx, { node, body }) => {
    ctx.happened('exchange.code.typed', node, node.id)
    return { findings: await takeCode(ctx, services, body.code) }
  }),
  atTop(contract.retryRefused, (ctx) => done(retry(ctx))),
]
