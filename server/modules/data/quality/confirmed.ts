/** Tells a rule's own module which findings an officer has confirmed as correct. */
import { confirmedFindingsHook, sql } from '#platform'

export const confirmedFindings = confirmedFindingsHook.implement(async (ctx, nodeId, ruleKey) => {
  const rows = await ctx.query(sql<{ recordId: string }>`
    select record_id from quality.finding where organisation_id = ${nodeId} and rule = ${ruleKey} and state = 'CONFIRMED'`)
  return rows.map(({ recordId }) => recordId)
})
