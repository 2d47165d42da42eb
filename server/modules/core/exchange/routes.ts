import * as contract from '#contract/core/exchange'
import type { Operation, ReturnsOf } from '#contract/operation'
import { type Call, domainError, type Context, done, handle, type RouteHandler, type Services } from '#platform'
import { retryRejectedItems, importPackageFile, acceptReceiptCode } from './inbound.ts'
import { approvePackage, createPackage, requeueItem, summarisePackage, discardPackage, writePackage, writeReceipt } from './outbound.ts'
import { confirmPeerCard, offerPeerCard } from './pairing.ts'
import { getExchangeStatus, isAtTop } from './status.ts'

const handleAtTop = <O extends Operation>(operation: O, work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>) =>
  handle(operation, (ctx, call) => {
    if (isAtTop(call.node)) return work(ctx, call)
    throw domainError('NOT_AT_TOP', '内外网交换由最高一级党委的交换员办理。', 'Only exchange officers of the top committee can do this.')
  })

const mediaType = 'application/octet-stream'

export const exchangeHandlers = (services: Services): RouteHandler[] => [
  handleAtTop(contract.getExchange, (ctx) => getExchangeStatus(ctx, services)),
  handleAtTop(contract.offerCard, (ctx, { node, body }) => done(offerPeerCard(ctx, services, node, body.card))),
  handleAtTop(contract.confirmCard, (ctx, { node, body }) => done(confirmPeerCard(ctx, node, body.fingerprint))),
  handleAtTop(contract.makePackage, (ctx, { node, params }) => createPackage(ctx, services, node, params.packageId)),
  handleAtTop(contract.getSummary, (ctx, { node, params }) => summarisePackage(ctx, services, node, params.packageId)),
  handleAtTop(contract.approvePackage, (ctx, { node, params, body }) =>
    done(approvePackage(ctx, services, node, params.packageId, body.digest)),
  ),
  handleAtTop(contract.unpackPackage, (ctx, { node, params, body }) => done(discardPackage(ctx, node, params.packageId, body.keptBack))),
  handleAtTop(contract.putBack, (ctx, { node, body }) => done(requeueItem(ctx, node, body))),
  handleAtTop(contract.getPackageFile, async (ctx, { node, params, answer }) => {
    const { name, bytes } = await writePackage(ctx, services, params.packageId)
    ctx.audit({ operation: 'exchange.getPackageFile', county: node.county, subjectId: params.packageId, rows: 1 })
    answer.bytes(bytes, mediaType, name)
  }),
  handleAtTop(contract.getReceiptFile, async (ctx, { node, answer }) => {
    const { name, bytes } = await writeReceipt(ctx, services)
    ctx.audit({ operation: 'exchange.getReceiptFile', county: node.county, subjectId: null, rows: 1 })
    answer.bytes(bytes, mediaType, name)
  }),
  handleAtTop(contract.importFile, async (ctx, { node, body }) => {
    const upload: unknown = body
    ctx.happened('exchange.file.imported', node, node.id)
    return { findings: await importPackageFile(ctx, services, Buffer.isBuffer(upload) ? upload : Buffer.alloc(0)) }
  }),
  handleAtTop(contract.typeCode, async (ctx, { node, body }) => {
    ctx.happened('exchange.code.typed', node, node.id)
    return { findings: await acceptReceiptCode(ctx, services, body.code) }
  }),
  handleAtTop(contract.retryRefused, (ctx) => done(retryRejectedItems(ctx))),
]
