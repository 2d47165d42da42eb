/** Job that converts a legacy record into a case. A migration that drops a legacy table queues one job per row. */
import { findNodes } from '#modules/directory/organisations'
import { type Job, type Services, sql } from '#platform'
import { openWithPast, type Past } from '../open.ts'

interface Lived {
  id: string
  organisationId: string
  procedure: string
  /** The steps in order, starting with the opening. */
  rows: Past[]
}

export const openPast = (services: Services): Job => ({
  name: 'cases.openPast',
  async work(ctx, payload) {
    const { id, organisationId, procedure, rows } = payload as unknown as Lived
    if ((await ctx.find(sql`select from cases.case where id = ${id}`)) !== undefined) return
    const [organisation] = await findNodes(ctx, [organisationId])
    if (organisation === undefined) throw new Error(`${procedure} ${id} has no organisation`)
    await openWithPast(ctx, services, { id, organisation, procedure, rows })
  },
})
