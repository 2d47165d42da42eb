/** Exhibition centre 展示体验中心: online halls, their kiosks, and the booking calendar. */
import * as contract from '#contract/education/exhibition'
import { caseStepsHook } from '#modules/core/cases'
import { holderAccessHook } from '#modules/media/library'
import { lazySeed, done, handle, handleInSteps, type Module, nodeReference } from '#platform'
import { closedDayTasks, getCalendar, indexBookingsJob, visitHooks } from './bookings.ts'
import { getKioskStep, stepKiosk } from './kiosks.ts'
import { getHall, isAnyOpen, listHalls, listOpenHalls, openHallFile } from './read.ts'
import { closeHall, hallReviewHooks, putHall } from './write.ts'

export const exhibition: Module = {
  name: 'exhibition',
  tables: [
    {
      table: 'exhibition.hall',
      placement: 'local',
      open: 'no persons; read by visitors',
      files: { held: ['draft', 'published'] },
      references: {
        organisation_id: nodeReference({
          on: ['merged', 'dissolved'],
          policy: 'follow',
          what: { zh: '个网上展馆', en: 'online exhibitions' },
        }),
      },
    },
    { table: 'exhibition.kiosk_step', placement: 'local', open: 'no persons' },
    { table: 'exhibition.booking', placement: 'local', open: 'times and numbers only' },
  ],
  handlers: (services) => [
    handle(contract.listOpenHalls, (ctx, { query }) => listOpenHalls(ctx, query)),
    handle(contract.getHall, (ctx, { params, query }) => getHall(ctx, params.hallId, query.draft !== undefined)),
    handleInSteps(contract.getHallFile, async ({ params, query, answer }, within) => {
      answer.kept(await openHallFile(services, within, params, query))
      answer.headers({ 'cache-control': 'private, max-age=600' })
    }),
    handle(contract.listHalls, (ctx, { node, query }) => listHalls(ctx, node, query)),
    handle(contract.putHall, (ctx, { node, params, body }) => putHall(ctx, services, node, params.hallId, body)),
    handle(contract.closeHall, (ctx, { node, params }) => done(closeHall(ctx, services, node, params.hallId))),
    handle(contract.stepKiosk, (ctx, { params, body }) => done(stepKiosk(ctx, params, body.exhibitId))),
    handle(contract.getKioskStep, (ctx, { params }) => getKioskStep(ctx, params)),
    handle(contract.getVisitCalendar, (ctx, { params, query }) => getCalendar(ctx, services, params.venueId, query.month)),
  ],
  hooks: [
    caseStepsHook.implement('exhibition-hall', hallReviewHooks),
    caseStepsHook.implement('visit', visitHooks),
    caseStepsHook.implement('branch-visit', visitHooks),
    holderAccessHook.implement('exhibition', isAnyOpen),
  ],
  tasks: closedDayTasks,
  jobs: (services) => [indexBookingsJob(services)],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
