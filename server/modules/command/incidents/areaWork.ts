/** An incident is never handed over without its commander, so it blocks the retirement of an office that works on it. */
import { activeAssignmentStates } from '#contract/command/incidentTerms'
import type { OpenWork } from '#modules/directory/organisations'
import { type Context, sql } from '#platform'

/** Returns a blocker for each open incident that the office commands or is assigned to. */
export async function findIncidentBlockers(ctx: Context, { officeId }: { officeId: string }): Promise<OpenWork> {
  const open = await ctx.query(sql<{ number: string }>`
    select number from incidents.incident where closed_at is null and (desk_unit_id = ${officeId}
      or id in (select incident_id from incidents.assignment where unit_id = ${officeId} and state = any(${activeAssignmentStates}::text[])))
    order by number`)
  const blockers = open.map(({ number }) => ({
    zh: `事件${number}尚在处置，请值班员先办结或改派。`,
    en: `Incident ${number} is open. Ask the duty officer to close or reassign it first.`,
  }))
  return { effects: [], blockers }
}
