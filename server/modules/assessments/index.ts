/** Assessments 年终考核: a scheme, panels, sessions by video, results. */
import { followingMoves } from '#organisations'
import type { Module } from '#platform'
import { routes } from './routes.ts'
import { schemeRoutes } from './scheme.routes.ts'
import { sessionRoutes } from './sessions.routes.ts'
import { sessionTasks } from './sessions.tasks.ts'
import { tables, withPath } from './tables.ts'

export const assessments: Module = {
  name: 'assessments',
  tables,
  handlers: () => [...routes(), ...schemeRoutes(), ...sessionRoutes()],
  tasks: sessionTasks,
  projections: [followingMoves('assessments', withPath)],
}
