import * as national from '#contract/membership/national'
import * as contract from '#contract/membership/statistics'
import { excel, fileName, handlePaper } from '#modules/portal/papers'
import { done, handle, type RouteHandler, handleReading, type Services } from '#platform'
import * as compare from './compare.ts'
import { askCount, lock } from './lock.ts'
import { titleOf, writeExcel, writePdf } from './documents.ts'
import { readBook, takeSheet } from './sheet.ts'
import { getYear, listNames, notCounted } from './year.ts'

/** Concurrency limits for requests that may take a second or more. */
const large = { atOnce: 2, mostWaiting: 40 }

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.getStatistics, (ctx, { node, params }) => getYear(ctx, node, params.year), large),
  handle(
    contract.countStatistics,
    async (ctx, { node, params }) => {
      await askCount(ctx, node, params.year)
      return getYear(ctx, node, params.year)
    },
    large,
  ),
  handle(
    contract.lockStatistics,
    async (ctx, { node, params }) => {
      await lock(ctx, node, params.year, ctx.account.name)
      return getYear(ctx, node, params.year)
    },
    large,
  ),
  handleReading(contract.listCounted, services, (ctx, { node, params, query }) => listNames(ctx, node, params.year, query)),
  handlePaper(contract.getStatisticsPaper, async (ctx, { node, params, query }) => {
    const year = await getYear(ctx, node, params.year)
    const { figures } = year
    if (figures === null) throw notCounted()
    const name = [year.name, titleOf(year)]
    return async () =>
      query.form === 'PDF'
        ? { content: await writePdf(year, figures, ctx.now), name: fileName(name, 'pdf') }
        : { content: await writeExcel(year, figures, ctx.now), name: fileName(name, 'xlsx'), mediaType: excel }
  }),
  handlePaper(national.getRosterBook, (ctx, { node }) => readBook(ctx, services, national.getRosterBook, node, false), large),
  handlePaper(national.getFullRosterBook, (ctx, { node }) => readBook(ctx, services, national.getFullRosterBook, node, true), large),
  handle(national.putRosterSheet, async (ctx, { node, body }) => ({ verdicts: await takeSheet(ctx, services, node, body) }), large),
  handle(national.putNationalRoster, (ctx, { node, body }) => done(compare.upload(ctx, services, node, body)), large),
  handle(national.dropNationalRoster, (ctx, { node }) => {
    ctx.happened('statistics.national.dropped', node, node.id)
    return done(compare.drop(ctx, node))
  }),
  handleReading(national.listDifferences, services, (ctx, { node, query }) => compare.list(ctx, services, node, query)),
  handle(national.takeItem, (ctx, { node, params, body }) => done(compare.take(ctx, services, node, params.memberId, body))),
]
