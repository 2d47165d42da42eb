/**
 * Talent review (人才评审): blind review of applications from the extranet. Only the result, selected or not, is sent back. Intranet only.
 */
import * as contract from '#contract/intranet/judging'
import { streamsHook } from '#modules/core/exchange'
import { lazySeed, done, handle, handleInSteps, type Module, postHolder } from '#platform'
import { incomingApplicationStream } from './application.ts'
import { decideApplication, getApplication, listApplications, putReviewers } from './office.ts'
import { checkPage, getOriginalPage, incomingPaperStream, pageVersionOf } from './papers.ts'
import { getReleasedPage } from './releasedPages.ts'
import { declareTies, listMyReviews, putVerdict } from './reviewer.ts'
import { tasks } from './tasks.ts'

export { seedApplication } from './demo/application.ts'

const byCounty = { placement: 'distributed', by: 'county' } as const

export const judging: Module = {
  name: 'judging',
  tables: [
    {
      table: 'judging.application',
      ...byCounty,
      values: { state: contract.judgingStates },
      sealed: [{ column: 'said_sealed' }, { column: 'text_sealed' }],
    },
    {
      table: 'judging.seat',
      ...byCounty,
      values: { verdict: contract.reviewerVerdicts },
      sealed: [{ column: 'opinion_sealed' }],
      references: { account_id: postHolder },
    },
    { table: 'judging.reviewer', ...byCounty, sealed: [{ column: 'declared_sealed' }], references: { account_id: postHolder } },
    { table: 'judging.paper', ...byCounty, sealed: [{ column: 'name_sealed' }] },
    { table: 'judging.page', ...byCounty, values: { state: contract.pageStates }, sealed: [{ column: 'picture_sealed' }] },
  ],
  handlers: (services) => [
    handle(contract.listJudged, (ctx, { node, query }) => listApplications(ctx, services, node, query)),
    handle(contract.getJudged, (ctx, { node, params }) => getApplication(ctx, services, node, params.applicationId)),
    handle(contract.getOriginalPage, (ctx, { node, params }) => getOriginalPage(ctx, services, node, params)),
    handle(contract.checkPage, async (ctx, { node, params, body }) => ({
      ...(await done(checkPage(ctx, services, node, params, body))),
      version: pageVersionOf(body),
    })),
    handle(contract.putReviewers, (ctx, { node, params, body }) => done(putReviewers(ctx, services, node, params.applicationId, body))),
    handle(contract.decideJudged, (ctx, { node, params, body }) =>
      done(decideApplication(ctx, services, node, params.applicationId, body.chosen)),
    ),
    handle(contract.listMyReviews, (ctx, { node }) => listMyReviews(ctx, services, node)),
    handleInSteps(contract.getReleasedPage, ({ node, params }, within) => getReleasedPage(within, services, node, params)),
    handle(contract.declareTies, (ctx, { node, body }) => done(declareTies(ctx, services, node, body))),
    handle(contract.putVerdict, (ctx, { node, params, body }) => done(putVerdict(ctx, services, node, params.seatId, body))),
  ],
  hooks: [
    streamsHook.implement(incomingApplicationStream.name, incomingApplicationStream),
    streamsHook.implement(incomingPaperStream.name, incomingPaperStream),
  ],
  tasks,
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
