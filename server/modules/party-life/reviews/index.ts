/** Annual member reviews (民主评议), talks (谈心谈话) and admission anniversaries (政治生日). */
import type { Module } from '#platform'
import { followMembers, followOrganisations } from './projections.ts'
import { replaceLostBoxes, sayWeKeep } from './ballotStoreHealth.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'
import { tasksOf } from './tasks.ts'

export { type Box, Boxes, boxIdOf } from './secretBallot.ts'
export { type ClosedReview, closedReviews, lastReviewOf, ratingNow } from './closed.ts'

export const reviews: Module = {
  name: 'reviews',
  tables,
  handlers: routes,
  whileServing: sayWeKeep,
  projections: [followOrganisations, followMembers],
  jobs: () => [{ name: 'reviews.replaceLostBoxes', cron: '* * * * *', work: (ctx) => replaceLostBoxes(ctx) }],
  tasks: tasksOf,
  seed,
}
