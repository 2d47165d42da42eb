/** Assessments 年终考核: a scheme, panels, sessions by video, results. */
import { followingMoves } from '#organisations'
import type { Module } from '#platform'
import { appraisalRoutes } from './appraisal.routes.ts'
import { appraisalTasks } from './appraisal.tasks.ts'
import { routes } from './routes.ts'
import { schemeRoutes } from './scheme.routes.ts'
import { sessionRoutes } from './sessions.routes.ts'
import { sessionTasks } from './sessions.tasks.ts'
import { tables, withPath } from './tables.ts'

export const assessments: Module = {
  name: 'assessments',
  tables,
  handlers: (services) => [...routes(), ...schemeRoutes(), ...sessionRoutes(), ...appraisalRoutes(services)],
  tasks: async (ctx) => (await Promise.all([sessionTasks(ctx), appraisalTasks(ctx)])).flat(),
  projections: [followingMoves('assessments', withPath)],
}
