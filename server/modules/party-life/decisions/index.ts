/** 四议两公开: links a village's major matter to its meetings and disclosures. */
import * as contract from '#contract/party-life/decisions'
import { caseStepsHook, choicesHook } from '#modules/core/cases'
import { gatheringUseHook } from '#modules/party-life/meetings'
import { handle, lazySeed, type Module } from '#platform'
import { disclosuresProjection, followDisclosureJob } from './disclosures.ts'
import { listLinkedDecisions, listDecisionStages } from './links.ts'
import { createItemChoices, meetingStages } from './meetings.ts'
import { decisionHooks } from './steps.ts'

export { isVillage } from './steps.ts'

export const decisions: Module = {
  name: 'decisions',
  tables: [],
  handlers: (services) => [
    handle(contract.listDecisionStages, (ctx, { node, params }) => listDecisionStages(ctx, services, node, params.caseId)),
    handle(contract.listLinkedDecisions, (ctx, { node, params }) => listLinkedDecisions(ctx, services, node, params.recordId)),
  ],
  hooks: [
    caseStepsHook.implement('village-decision', decisionHooks),
    gatheringUseHook.implement('village-decision', {
      decidedBy: ['announce'],
      remedy: { zh: '决议已公开，记录有误的，请更正会议记录。', en: 'The decision is published. Amend the minutes where they are wrong.' },
    }),
    ...meetingStages.map((stage) => choicesHook.implement(`decisions.${stage}`, createItemChoices(stage))),
  ],
  projections: [disclosuresProjection],
  jobs: (services) => [followDisclosureJob(services)],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
