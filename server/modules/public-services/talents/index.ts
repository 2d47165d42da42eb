/** Talents (人才): the pool, local programmes, needs and visits, and what follows a provincial award. The procedures are defined in procedures/people. */
import { caseStepsHook, choicesHook } from '#modules/core/cases'
import { getMyTalentCard, getTalentOverview } from '#contract/public-services/talents'
import { streamsHook } from '#modules/core/exchange'
import { programmeAwardsHook } from '#modules/directory/registers'
import { lazySeed, handle, type Module } from '#platform'
import { assertWorkingAge } from './age.ts'
import { getMyCard, talentServiceHooks } from './card.ts'
import { needHooks } from './needs.ts'
import { getOverview } from './overview.ts'
import { addProvincialAwardee, describePoolVoiding, removeProvincialAwardee, listPoolChoices } from './pool.ts'
import { countAwards, listProgrammeChoices, programmeHooks } from './programmes.ts'
import { paperStream, sendPaperJob } from './papers.ts'
import { provinceHooks } from './province.ts'
import { syncToIntranet, eraseOnIntranet, outboundApplications, results } from './streams.ts'
import { trancheHooks } from './tranches.ts'
import { visitHooks } from './visits.ts'

export { type Paper, paperStream } from './papers.ts'
export { type Application, applications, results } from './streams.ts'

export const talents: Module = {
  name: 'talents',
  tables: [],
  handlers: (services) => [
    handle(getMyTalentCard, (ctx) => getMyCard(ctx, services)),
    handle(getTalentOverview, (ctx, { node }) => getOverview(ctx, node)),
  ],
  jobs: (services) => [sendPaperJob(services)],
  hooks: [
    // The intranet replaces the application and paper streams with its own, which can receive.
    streamsHook.implementDefault(outboundApplications.name, outboundApplications),
    streamsHook.implementDefault(paperStream.name, paperStream),
    streamsHook.implement(results.name, results),
    programmeAwardsHook.implement(countAwards),
    caseStepsHook.implement('talent', {
      ...trancheHooks,
      ...provinceHooks,
      async moved(ctx, services, detail, added) {
        // A correction can change the applicant.
        for (const { answers, on } of added) assertWorkingAge(answers, on)
        if (added.some(({ step }) => step === 'award')) await addProvincialAwardee(ctx, services, detail)
        await syncToIntranet(ctx, services, detail)
      },
      describeVoiding: describePoolVoiding,
      stepsVoided: removeProvincialAwardee,
      erased: eraseOnIntranet,
    }),
    caseStepsHook.implement('talent-service', talentServiceHooks),
    caseStepsHook.implement('talent-programme', programmeHooks),
    caseStepsHook.implement('talent-need', needHooks),
    caseStepsHook.implement('expert-visit', visitHooks),
    choicesHook.implement('talents.pool', listPoolChoices),
    choicesHook.implement('talents.programmes', listProgrammeChoices),
  ],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
