/** A scheme's progress towards publication, and its next step. */
import type { z } from 'zod'
import type { SchemeComment, SchemeWork, Simulation } from '#contract/appraisal/schemes'
import { directlyBelow } from '#modules/directory/organisations'
import { type Context, type RawBuilder, sql } from '#platform'
import { formatDay, dayOf, type LocalizedText } from '#rules'
import { measureBurden } from './burden.ts'
import { type Fault, formatSchemeFault, findRangeFaults, findSchemeFaults } from './validate.ts'
import { type Assessment, serializeAssessment } from '../read.ts'

export type SchemeProgress = z.output<typeof SchemeWork>

/** Returns the last day of the consultation and the edition it was opened for. Both are null before the first consultation. */
export const getConsultation = (ctx: Context, { county, id }: Assessment) =>
  ctx.get(sql<{ commentsUntil: string | null; consulted: number | null }>`
    select comments_until, consulted from assessments.assessment where county = ${county} and id = ${id}`)

/** Lists the assessed units, ordered by area. `hasSpoken` is true if the unit responded in the latest consultation. */
export const listSchemeUnits = (ctx: Context, { county, id }: Assessment) =>
  ctx.query(sql<{ id: string; sessionId: string; name: string; path: string; isEnded: boolean; isDrawn: boolean; hasSpoken: boolean }>`
    select s.unit_id as id, s.id as session_id, s.unit_name as name, s.path, o.dissolved_on is not null as is_ended,
      s.panel is not null or s.starts_at is not null as is_drawn,
      exists (select from assessments.comment c where c.county = s.county and c.session_id = s.id and c.consulted = a.consulted) as has_spoken
    from assessments.session s join assessments.assessment a on a.county = s.county and a.id = s.assessment_id
    join organisations.organisation o on o.id = s.unit_id
    where s.county = ${county} and s.assessment_id = ${id} order by s.area_code, s.unit_name`)

/**
 * Lists comments, oldest first.
 * @param which SQL condition on the session `s`
 */
export const listSchemeComments = (ctx: Context, { county }: Assessment, which: RawBuilder<unknown>) =>
  ctx.query(sql<z.output<typeof SchemeComment>>`
    select c.id, s.unit_name, c.by_name, c.at, c.text, c.answer, c.answered_by
    from assessments.comment c join assessments.session s on s.county = c.county and s.id = c.session_id
    where s.county = ${county} and ${which} order by c.at, c.id`)

const unitFault = (zh: string, en: string): Fault => ({ place: null, field: 'units', says: { zh, en } })

function findUnitFaults(units: Awaited<ReturnType<typeof listSchemeUnits>>): Fault[] {
  if (units.length === 0) return [unitFault('请选择被考核单位。', 'Select the units to assess.')]
  return units
    .filter(({ isEnded }) => isEnded)
    .map(({ name }) => unitFault(`${name}已撤销或合并，请移出考核范围。`, `${name} was dissolved or merged. Remove it.`))
}

function nextStep(
  { assessment, faults, simulation, comments, commentsUntil, units }: Omit<SchemeProgress, 'next'>,
  today: string,
): SchemeProgress['next'] {
  const { state, scheme, year } = assessment
  const step = (which: NonNullable<SchemeProgress['next']>['step'], zh: string, en: string) => ({ step: which, says: { zh, en } })
  if (state !== 'DRAFT' && state !== 'CONSULTING') return null
  if (faults[0] !== undefined) return { step: 'MEND', says: formatSchemeFault(scheme, faults[0]) }
  if (simulation === null)
    return step('SIMULATE', `当前版本尚未试算，请先用${year - 1}年数据试算。`, `Simulate this version with ${year - 1} data first.`)
  if (state === 'DRAFT' || commentsUntil === null)
    return step('CONSULT', '发布前请先征求被考核单位意见。', 'Request comments from the units before publishing.')
  const open = comments.filter(({ text, answer }) => text !== null && answer === null).length
  if (open > 0) return step('ANSWER', `尚有${open}条意见待答复，答复后方可发布。`, `Unanswered comments: ${open}. Reply before publishing.`)
  const [awaitedUnits, until] = [units.filter(({ isChosen, hasSpoken }) => isChosen && !hasSpoken).length, formatDay(commentsUntil, today)]
  return awaitedUnits > 0 && today <= commentsUntil
    ? step(
        'WAIT',
        `征求意见截至${until.zh}，尚有${awaitedUnits}个单位未回复。全部回复后可提前发布。`,
        `Comments close on ${until.en}. Units yet to reply: ${awaitedUnits}. You can publish earlier once all have replied.`,
      )
    : step('PUBLISH', '试算已完成，意见均已答复，可发布方案。', 'Simulation and replies are complete. The scheme is ready to publish.')
}

export async function loadSchemeProgress(ctx: Context, assessment: Assessment): Promise<SchemeProgress> {
  const { county, id, organisationId, scheme, state } = assessment
  const [editions, { commentsUntil }, chosen, offered, comments] = await Promise.all([
    ctx.query(sql<SchemeProgress['editions'][number] & { changes: LocalizedText[]; simulation: z.output<typeof Simulation> | null }>`
      select number, by_name, at, changes, published_at is not null as is_published, case when number = max(number) over () then simulation end as simulation
      from assessments.edition where county = ${county} and assessment_id = ${id} order by number desc`),
    getConsultation(ctx, assessment),
    listSchemeUnits(ctx, assessment),
    ctx.query(sql<{ id: string; name: string }>`
      select id, name from (
        select id, short_name as name, area_code from (${directlyBelow([organisationId])}) o where kind <> 'GROUP'
          and id not in (select unit_id from assessments.session where county = ${county} and assessment_id = ${id})
        union all select unit_id, unit_name, area_code from assessments.session where county = ${county} and assessment_id = ${id}) u
      order by area_code, name`),
    listSchemeComments(ctx, assessment, sql`s.assessment_id = ${id}`),
  ])
  const chosenById = new Map(chosen.map((unit) => [unit.id, unit]))
  const simulation = editions[0]?.simulation ?? null
  const rangeFaults = simulation === null || state === 'PUBLISHED' ? [] : findRangeFaults(scheme, simulation)
  const progress = {
    assessment: serializeAssessment(assessment),
    edition: editions[0]?.number ?? 1,
    editions: editions.map(({ simulation: _simulation, ...each }) => each),
    units: offered.map((unit) => ({ ...unit, isChosen: chosenById.has(unit.id), hasSpoken: chosenById.get(unit.id)?.hasSpoken ?? false })),
    faults: state === 'BEGUN' || state === 'CLOSED' ? [] : [...findSchemeFaults(scheme), ...rangeFaults, ...findUnitFaults(chosen)],
    simulation,
    commentsUntil,
    comments,
    meter: measureBurden(scheme),
  }
  return { ...progress, next: nextStep(progress, dayOf(ctx.now)) }
}
