import * as contract from '#contract/membership/dues'
import { findNode } from '#modules/directory/organisations'
import { handlePaper } from '#modules/portal/papers'
import { domainError, type Context, DomainError, done, handle, type RouteHandler, type RawBuilder, type Services, sql } from '#platform'
import { accountsAt, present } from './accounts.ts'
import { assess } from './assess.ts'
import { mustKeep, nameClerks, readBook, setBankAccount } from './clerks.ts'
import { collect } from './collect.ts'
import { getEntry } from './entries.ts'
import { order, payForTest, takeNotice } from './orders.ts'
import { readLedger, writeBankFile, writePublication, writeReceipt } from './documents.ts'
import { listPublications, publish } from './publish.ts'
import { readOwn, showBook } from './read.ts'
import { write } from './write.ts'

async function receiptOf(ctx: Context, entryId: string, whose: RawBuilder<unknown>) {
  const entry = await getEntry(ctx, entryId, whose)
  return () => writeReceipt(entry)
}

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.getMyDues, (ctx) => readOwn(ctx, services)),
  handlePaper(contract.getMyReceipt, (ctx, { params }) => receiptOf(ctx, params.entryId, sql`e.member_id = ${ctx.account.subjectId}`)),
  handle(contract.putMyOrder, async (ctx, { params, body }) => ({ payAt: await order(ctx, services, params.orderId, body) })),
  handle(contract.tellPaid, (ctx, { params, body }) => done(takeNotice(ctx, services, params.code, body))),
  handle(contract.payForTest, (ctx, { params }) => payForTest(ctx, services, params.orderId)),
  handle(contract.getBook, (ctx, { node }) => showBook(ctx, services.secrets, node)),
  handle(contract.putClerks, (ctx, { node, body }) => done(nameClerks(ctx, node, body))),
  handle(contract.putBankAccount, (ctx, { node, body }) => done(setBankAccount(ctx, node, body))),
  handle(contract.putAssessments, async (ctx, { node, params, body }) => {
    await mustKeep(ctx, node)
    return done(assess(ctx, services.secrets, node, params.batchId, body))
  }),
  handle(contract.putCollection, async (ctx, { node, params, body }) => {
    await mustKeep(ctx, node)
    return collect(ctx, node, params.batchId, body)
  }),
  handle(contract.putEntry, async (ctx, { node, params, body }) => {
    await mustKeep(ctx, node)
    return write(ctx, node, params.entryId, body)
  }),
  handle(contract.getAccount, async (ctx, { node, params: { memberId } }) => {
    await mustKeep(ctx, node)
    const [account] = await accountsAt(ctx, node, [memberId])
    if (account === undefined) throw new DomainError('NOT_FOUND')
    ctx.audit({ operation: 'dues.getAccount', county: node.county, subjectId: memberId, rows: 1 })
    return present(ctx, services.secrets, account)
  }),
  handlePaper(contract.getReceipt, async (ctx, { node, params }) => {
    await mustKeep(ctx, node)
    const isOurs = sql`e.member_id in (select id from members.member where county = ${node.county} and organisation_id = ${node.id})`
    return receiptOf(ctx, params.entryId, sql`(e.organisation_id = ${node.id} or ${isOurs})`)
  }),
  handlePaper(contract.getBankFile, async (ctx, { node, params: { entryId } }) => {
    const own = await mustKeep(ctx, node)
    const entry = await getEntry(ctx, entryId, sql`e.organisation_id = ${node.id} and e.kind = 'REMITTED' and e.reverses is null`)
    if (entry.reversed) throw domainError('WRONG_STATE', '这一笔已经冲销，不要转账。', 'It was reversed; transfer nothing.')
    const { otherId } = await ctx.get(sql<{ otherId: string | null }>`select other_id from dues.entry where id = ${entryId}`)
    const superior = otherId === null ? undefined : await findNode(ctx, otherId)
    const to = superior === undefined ? null : (await readBook(ctx, superior)).account
    if (to === null)
      throw domainError(
        'NOTHING_ON_RECORD',
        `${entry.name}还没有登记党费专户，请问他们。`,
        `${entry.name} has not said its account yet; ask them.`,
      )
    return () => Promise.resolve(writeBankFile(entry, to, own.account))
  }),
  handlePaper(contract.getLedger, async (ctx, { node, params }) => {
    await mustKeep(ctx, node)
    ctx.audit({ operation: 'dues.getLedger', county: node.county, subjectId: node.id, rows: 1 })
    return readLedger(ctx, node, params.year)
  }),
  handle(contract.publishYear, async (ctx, { node, params }) => {
    await mustKeep(ctx, node)
    return publish(ctx, node, Number(params.year))
  }),
  handlePaper(contract.getPublicationPaper, async (ctx, { node, params }) => {
    const published = (await listPublications(ctx, [node.id])).find(({ year }) => year === Number(params.year))
    if (published === undefined) throw domainError('NOTHING_ON_RECORD', '这一年还没有公布。', 'That year is not published yet.')
    return () => writePublication(published)
  }),
]
