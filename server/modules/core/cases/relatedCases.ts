/**
 * Handles cases that refer to another case, such as enrolments in a class: capacity limits, and automatic steps when the other case changes
 * or ends.
 */
import {
  addJob,
  type Context,
  DomainError,
  type Event,
  hashOf,
  uuidFromHash,
  type Job,
  type Projection,
  type Services,
  sql,
  validationError,
} from '#platform'
import { type Answers, list, getMemberAnswers, partsOf } from '#procedures'
import { procedures } from '#procedures/definitions'
import { applyAutomaticStep } from './workflow/applyStep.ts'
import { findSelectedCase, readCaseDetail, type CaseDetail } from './caseDetail.ts'

type Keys = Pick<Services, 'secrets'>

/**
 * Checks that the related case has a free place. Locks that case, so the last place is given only once and no member gets two. Cases that
 * can get a place through an `anytime` step form the waiting list, and have priority over new requests.
 * @throws DomainError WRONG_STATE
 */
export async function assertCapacity(ctx: Context, services: Keys, detail: CaseDetail, step: string): Promise<void> {
  const { steps, states } = detail.defined
  const { room, to, anytime } = steps[step] ?? {}
  if (room === undefined) return
  const moveUp =
    anytime === true ? undefined : Object.values(steps).find((other) => other.anytime && other.room === room && other.to === to)
  const queue = list(moveUp?.from ?? [])
  const { field, name } = partsOf(room)
  const related = await findSelectedCase(ctx, services, detail.life.answers, field, true)
  if (related === undefined) return
  const places = Number(related.life.answers[name])
  const members = getMemberAnswers(detail.life.answers).map(([, { memberId }]) => memberId)
  const { taken, twice, waiting } = await ctx.get(sql<{ taken: number; twice: boolean; waiting: number }>`
    select count(*) filter (where k.state = ${to})::int as taken, count(*) filter (where k.state <> ${to})::int as waiting,
      coalesce(bool_or(k.state = ${to} and exists (
        select from cases.concerned c where c.county = k.county and c.case_id = k.id and c.member_id = any(${members}::uuid[]))), false) as twice
    from cases.case k where k.about_id = ${related.id} and k.procedure = ${detail.procedure} and k.state = any(${[to, ...queue]}::text[])`)
  const waits = states[queue[0] ?? '']?.words
  const sentence =
    related.closedOn !== null
      ? { zh: '关联事项已结束或已取消。', en: 'The related item has ended or was cancelled.' }
      : twice
        ? { zh: '该人员已录取，请勿重复报名。', en: 'Duplicate enrolment: this person is already admitted.' }
        : taken >= places
          ? { zh: `名额已满（共${places}个）。`, en: `All ${places} places are taken.` }
          : waiting > 0
            ? {
                zh: `尚有${waiting}件处于“${waits?.zh}”状态，请先办理“${moveUp?.words.zh}”。`,
                en: `${waiting} still marked “${waits?.en}”. Use “${moveUp?.words.en}” on those first.`,
              }
            : undefined
  if (sentence !== undefined) throw new DomainError('WRONG_STATE', { sentence })
}

/** The fields that limit how many cases of another procedure can be in a state (`room` in the definition). */
const capacities = procedures.flatMap(({ code, forms, steps }) =>
  Object.values(steps).flatMap(({ room, to }) => {
    const { field, name } = partsOf(room ?? '')
    const { among } = Object.values(forms).find((form) => Object.hasOwn(form, field))?.[field] ?? {}
    return among !== undefined && 'shown' in among ? [{ owner: among.shown, key: name, procedure: code, state: to }] : []
  }),
)

/**
 * Checks that a changed capacity still covers the places already given. The caller must have locked the case.
 * @throws DomainError INVALID
 */
export async function assertCapacityCoversPlaces(ctx: Context, detail: CaseDetail, answers: Answers): Promise<void> {
  for (const { owner, key, procedure, state } of capacities) {
    const places = answers[key]
    if (owner !== detail.procedure || typeof places !== 'number') continue
    const { taken } = await ctx.get(sql<{ taken: number }>`
      select count(*)::int as taken from cases.case where about_id = ${detail.id} and procedure = ${procedure} and state = ${state}`)
    if (places < taken)
      throw validationError(
        'INVALID',
        `body.answers.${key}`,
        `已录取${taken}人，名额不能少于${taken}个。如需减少，请先由学员放弃名额。`,
        `${taken} places are taken. Enter at least ${taken}, or release places first.`,
      )
  }
}

/** Steps that are triggered by a step of another procedure (`follows` in the definition). */
const triggeredSteps = procedures.flatMap(({ code, forms, steps }) =>
  Object.entries(steps).flatMap(([step, { follows }]) => {
    if (follows === undefined) return []
    const { field, name } = partsOf(follows)
    const { among } = Object.values(forms).find((form) => Object.hasOwn(form, field))?.[field] ?? {}
    return among !== undefined && 'shown' in among ? [{ procedure: code, step, cause: `${among.shown} ${name}` }] : []
  }),
)

/** Queues one job per dependent case. A class may have hundreds of enrolments, and cancelling it should not wait for them. */
export const relatedCasesProjection: Projection = {
  name: 'cases.follow',
  listens: ['cases.case.moved'],
  async apply(ctx, events) {
    for (const event of events) await queueTriggeredSteps(ctx, event)
  },
  // Steps already taken are not undone.
  async reset() {},
  refills: true,
}

async function queueTriggeredSteps(ctx: Context, { id: eventId, subjectId, data }: Event): Promise<void> {
  const matching = triggeredSteps.filter(({ cause }) => cause === `${String(data['procedure'])} ${String(data['step'])}`)
  if (matching.length === 0) return
  const cases = await ctx.query(sql<{ county: string; id: string; procedure: string }>`
    select county, id, procedure from cases.case
    where about_id = ${subjectId} and closed_on is null and procedure = any(${matching.map(({ procedure }) => procedure)}::text[])`)
  for (const { county, id, procedure } of cases)
    for (const { step } of matching.filter((triggered) => triggered.procedure === procedure))
      await addJob(ctx, 'cases.follow', { county, id, step, entryId: uuidFromHash(hashOf([eventId, id, step])) })
}

/** Job that takes the triggered step in one dependent case. It is idempotent. */
export const triggeredStepJob = (services: Services): Job => ({
  name: 'cases.follow',
  async work(ctx, payload) {
    const { county, id, step, entryId } = payload as { county: string; id: string; step: string; entryId: string }
    const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
    if (!detail.rows.some((row) => row.id === entryId)) await applyAutomaticStep(ctx, services, detail, step, entryId)
  },
})
