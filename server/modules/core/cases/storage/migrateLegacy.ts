/** Job that converts a legacy record into a case. A migration that drops a legacy table queues one job per row. */
import { findNodes } from '#modules/directory/organisations'
import { type Job, type Services, sql } from '#platform'
import { createCaseWithHistory, type PastStep } from '../open.ts'

interface LegacyCase {
  id: string
  organisationId: string
  procedure: string
  /** The steps in order, starting with the opening. */
  rows: PastStep[]
}

export const migrateLegacyCaseJob = (services: Services): Job => ({
  name: 'cases.openPast',
  async work(ctx, payload) {
    const { id, organisationId, procedure, rows } = payload as unknown as LegacyCase
    if ((await ctx.find(sql`select from cases.case where id = ${id}`)) !== undefined) return
    const [organisation] = await findNodes(ctx, [organisationId])
    if (organisation === undefined) throw new Error(`${procedure} ${id} has no organisation`)
    await createCaseWithHistory(ctx, services, { id, organisation, procedure, rows })
  },
})
