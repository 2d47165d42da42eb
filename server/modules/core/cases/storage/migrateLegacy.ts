/** Opens a case that was lived elsewhere. A migration that drops a table whose rows have become cases adds a job for each. */
import { findNodes } from '#modules/directory/organisations'
import { type Job, type Services, sql } from '#platform'
import { openWithPast, type Past } from '../open.ts'

interface Lived {
  id: string
  organisationId: string
  procedure: string
  /** The steps in their order, the opening first. */
  rows: Past[]
}

export const openPast = (services: Services): Job => ({
  name: 'cases.openPast',
  async work(ctx, payload) {
    const { id, organisationId, procedure, rows } = payload as unknown as Lived
    if ((await ctx.find(sql`select from cases.case where id = ${id}`)) !== undefined) return
    const [organisation] = await findNodes(ctx, [organisationId])
    if (organisation === undefined) throw new Error(`${procedure} ${id} is of no organisation`)
    await openWithPast(ctx, services, { id, organisation, procedure, rows })
  },
})
