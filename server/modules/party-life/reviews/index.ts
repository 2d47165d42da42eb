/** Annual member reviews (民主评议), talks (谈心谈话) and admission anniversaries (政治生日). */
import { openWorkHook } from '#modules/directory/organisations'
import { lazySeed, type Module } from '#platform'
import { departedReviewees, memberNamesProjection, memberTransfersProjection } from './projections.ts'
import { replaceLostBoxes, startBallotStoreHeartbeat } from './ballotStoreHealth.ts'
import { linkedReviews } from './linkedReviews.ts'
import { findReviewBlockers } from './mergers.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { listReviewTasks } from './tasks.ts'

export { type Box, Boxes, boxIdOf } from './secretBallot.ts'
export { type ClosedReview, closedReviews, lastReviewOf, findOpenRating } from './closed.ts'
export { listReviewProgress } from './summary.ts'

export const reviews: Module = {
  name: 'reviews',
  tables,
  handlers: routes,
  hooks: [openWorkHook.implement('reviews', findReviewBlockers), departedReviewees.hook, linkedReviews],
  whileServing: startBallotStoreHeartbeat,
  projections: [memberNamesProjection, memberTransfersProjection],
  jobs: () => [{ name: 'reviews.replaceLostBoxes', cron: '* * * * *', work: (ctx) => replaceLostBoxes(ctx) }],
  tasks: listReviewTasks,
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedHistory: lazySeed(async () => (await import('./demo/seed.ts')).seedHistory),
}
export * from './deprecated.ts'
