/** Elections (换届选举): step hooks and documents for procedures/membership/election.ts. Source: 基层组织选举工作条例 (2020). */
import { caseStepsHook } from '#modules/core/cases'
import { getElection, getElectionOutlook, getElectionPaper } from '#contract/membership/elections'
import { handlePaper } from '#modules/portal/papers'
import { handle, type Module } from '#platform'
import { paperOf } from './documents.ts'
import { presentElection, readElection } from './read.ts'
import { outlookOf } from './request.ts'
import { endLapsed, followEnds } from './seat.ts'
import { ofElections } from './steps.ts'

export const elections: Module = {
  name: 'elections',
  tables: [],
  handlers: (services) => [
    handle(getElectionOutlook, (ctx, { node }) => outlookOf(ctx, node)),
    handle(getElection, async (ctx, { node, params, query }) =>
      presentElection(ctx, await readElection(ctx, services, node, params.caseId), query.on),
    ),
    handlePaper(getElectionPaper, async (ctx, { node, params, query }) =>
      paperOf(ctx, await readElection(ctx, services, node, params.caseId), query.paper),
    ),
  ],
  hooks: [caseStepsHook.implement('election', ofElections)],
  projections: [followEnds],
  jobs: (services) => [endLapsed(services)],
}
