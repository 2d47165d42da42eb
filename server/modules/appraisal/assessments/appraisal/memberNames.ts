/** Applies corrected member names to an appraisal until its results are given to the secretaries. */
import { createMemberNamesProjection } from '#modules/directory/members'
import { sql } from '#platform'

export const memberNamesProjection = createMemberNamesProjection('assessments', async (ctx, members) => {
  for (const table of [sql`assessments.secretary`, sql`assessments.voter`])
    await ctx.query(sql`
      update ${table} c set name = m.name from ${members} m, assessments.appraisal a
      where c.member_id = m.id and c.name <> m.name and a.county = c.county and a.assessment_id = c.assessment_id and a.state <> 'TOLD'`)
})
