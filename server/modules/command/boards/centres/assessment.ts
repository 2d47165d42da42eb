/** The centre of the assessment board: one day's announced sessions, without experts or scores. */
import type { CentreOf } from '#contract/command/boardCentres'
import { nameOf } from '#modules/directory/organisations'
import { sql } from '#platform'
import { dayOf } from '#rules'
import { readSessions } from '../widgets/assessment.ts'
import type { Source } from '../widgets/widget.ts'

type Centre = CentreOf<'assessment'>

const [maxSessions, maxOthers] = [60, 4]

/** Each level sees only its own assessment, so a session of another one has its area instead of its unit. */
function describeSessions({ ctx, viewer }: Source, keys: readonly { county: string; id: string }[]): Promise<Centre['sessions']> {
  return ctx.query(sql<Centre['sessions'][number]>`
    select s.id, s.starts_at, s.panel, s.state, ${nameOf(sql`a.organisation_id`)} as organiser_name,
      case when ${viewer.id}::uuid in (a.organisation_id, s.unit_id) then ${nameOf(sql`s.unit_id`)} end as unit_name,
      (select short_name from areas.area where code = s.area_code collate "default") as area_name
    from unnest(${keys.map(({ county }) => county)}::text[], ${keys.map(({ id }) => id)}::uuid[]) with ordinality k(county, id, position)
      join assessments.session s on s.county = k.county and s.id = k.id
      join assessments.assessment a on a.county = s.county and a.id = s.assessment_id
    order by k.position`)
}

/** Chooses among the sessions that the board's figures count. */
export async function readAssessmentCentre(source: Source): Promise<Centre> {
  const today = dayOf(source.ctx.now)
  const announced = (await readSessions(source)).sessions
    .flatMap(({ county, id, state, day, startsAt }) => (day && startsAt ? { county, id, state, day, time: Date.parse(startsAt) } : []))
    .toSorted((a, b) => a.time - b.time || (a.id < b.id ? -1 : 1))
  const nearestFirst = [...announced.filter((each) => each.day >= today), ...announced.filter((each) => each.day < today).toReversed()]
  const day = nearestFirst[0]?.day ?? null
  const ofDay = announced.filter((each) => each.day === day)
  const kept = ofDay
    .toSorted((a, b) => Number(a.state === 'SETTLED') - Number(b.state === 'SETTLED'))
    .slice(0, maxSessions)
    .toSorted((a, b) => a.time - b.time)
  return {
    kind: 'assessment',
    day,
    total: ofDay.length,
    sessions: await describeSessions(source, kept),
    others: await describeSessions(source, nearestFirst.slice(ofDay.length, ofDay.length + maxOthers)),
  }
}
