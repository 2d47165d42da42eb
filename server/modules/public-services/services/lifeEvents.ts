/**
 * Life events (一件事). After acceptance, each item starts as soon as its prerequisites are met. The life event ends when all are decided.
 */
import { randomUUID } from 'node:crypto'
import { grantReadAccess, applyAutomaticStep, createFollowUpCase, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { addJob, type Context, type Job, type Projection, type Services, sql } from '#platform'
import { type Answers, pickVisibleAnswers, kindOf, getCaseState } from '#procedures'
import { findItem, findLifeEvent, findProcedure } from '#procedures/definitions'
import { type Item, type LifeEventPart, procedureCodeOf } from '#procedures/services'
import { dayOf } from '#rules'
import { getCorrectedAnswers } from './correctTypos.ts'

/** Lists the parts that the applicant selected. */
const listSelectedParts = ({ procedure, version, life }: CaseDetail): LifeEventPart[] =>
  findLifeEvent(procedure, version)?.parts.filter(({ item }) => (life.answers['parts'] as string[]).includes(item.code)) ?? []

/** Lists the item of a service case, or the selected items of a life event. */
export const listCaseItems = (detail: CaseDetail): Item[] =>
  [findItem(detail.procedure, detail.version) ?? listSelectedParts(detail).map(({ item }) => item)].flat()

const jobName = 'services.advanceLives'

/** Queues a job to advance affected life events. It must be a job, because a department cannot read another department's case. */
export const lifeEventProjection: Projection = {
  name: 'services.tellLives',
  listens: ['cases.case.moved'],
  async apply(ctx, events) {
    const ids = events.flatMap(({ data, subjectId }) =>
      ['life', 'service'].includes(kindOf(String(data['procedure']))) ? [subjectId] : [],
    )
    if (ids.length === 0) return
    const running = await ctx.query(sql<{ county: string; id: string }>`
      select distinct l.county, l.id from cases.case k join cases.case l on l.county = k.county and l.id = coalesce(k.about_id, k.id)
      where k.id = any(${ids}::uuid[]) and l.state = 'RUNNING'`)
    for (const one of running) await addJob(ctx, jobName, one)
  },
  // A rebuild does not undo parts that have started.
  async reset() {},
  refills: true,
}

export const advanceLifeEventsJob = (keys: Services): Job => ({
  name: jobName,
  async work(ctx, payload) {
    const { county, id } = payload as { county: string; id: string }
    const detail = await readCaseDetail(ctx, keys, sql`k.county = ${county} and k.id = ${id}`, true)
    if (getCaseState(detail.life) === 'RUNNING') await advanceLifeEvent(ctx, keys, detail)
  },
})

async function advanceLifeEvent(ctx: Context, keys: Services, detail: CaseDetail): Promise<void> {
  const parts = listSelectedParts(detail)
  const begun = await ctx.query(sql<{ id: string; procedure: string; version: number; state: string }>`
    select id, procedure, version, state from cases.case where county = ${detail.county} and about_id = ${detail.id}`)
  const stateOfPart = (code: string) => {
    const found = begun.find(({ procedure }) => procedure === procedureCodeOf(code))
    return found && findProcedure(found.procedure, found.version)?.states[found.state]
  }
  /** Codes of the parts that have ended or can never start. */
  const finished = new Set<string>()
  for (const { item, after } of parts) {
    const state = stateOfPart(item.code)
    const needed = after.filter((code) => parts.some((part) => part.item.code === code))
    const lacking = needed.filter((code) => stateOfPart(code)?.certificate === undefined && stateOfPart(code)?.end !== 'done')
    if (state?.end !== undefined || (state === undefined && lacking.some((code) => finished.has(code)))) finished.add(item.code)
    else if (state === undefined && lacking.length === 0) await openPart(ctx, keys, detail, item, begun)
  }
  if (finished.size < parts.length) return
  const notStarted = parts.filter(({ item }) => stateOfPart(item.code) === undefined).map(({ item }) => item.name.zh)
  await applyAutomaticStep(ctx, keys, detail, 'finish', randomUUID(), notStarted.length === 0 ? {} : { notBegun: notStarted.join('、') })
}

/**
 * Opens the case for one part. Its department gets only the answers that its form asks for, and need not accept it again.
 * @param begun the earlier parts, whose typo corrections also apply here
 */
async function openPart(ctx: Context, keys: Services, detail: CaseDetail, item: Item, begun: readonly { id: string }[]): Promise<void> {
  const defined = findProcedure(procedureCodeOf(item.code), item.version)
  if (defined === undefined) throw new Error(`no item ${item.code} ${item.version}`)
  const { situations = [], delivery, ...sharedAnswers } = detail.life.answers as Answers & { situations?: string[] }
  for (const { id } of begun)
    Object.assign(sharedAnswers, getCorrectedAnswers(await readCaseDetail(ctx, keys, sql`k.county = ${detail.county} and k.id = ${id}`)))
  const partAnswers = {
    ...sharedAnswers,
    situations: situations.filter((key) => Object.hasOwn(item.situations ?? {}, key)),
    delivery: [delivery, 'ELECTRONIC', 'WINDOW', ...item.deliveries].find((way) => item.deliveries.some((offered) => offered === way)),
    promise: false,
  }
  const life = { entryId: detail.id, name: detail.defined.words.zh, organisationId: detail.receivedBy }
  const done = { accountId: null, byName: null, on: dayOf(ctx.now) }
  const [first] = detail.rows
  const answers = {
    ...pickVisibleAnswers(defined.forms[defined.opens.form] ?? {}, partAnswers),
    life,
    ...('unproven' in sharedAnswers && { unproven: sharedAnswers['unproven'] }),
  }
  const opening = {
    ...done,
    id: randomUUID(),
    step: 'open',
    side: 'citizen',
    nodeId: first?.nodeId ?? null,
    accountId: first?.accountId ?? null,
    answers,
  }
  const recused = detail.rows.flatMap((row) =>
    row.step === 'recuse' ? [{ ...row, id: randomUUID(), on: done.on, at: ctx.now.toISOString() }] : [],
  )
  const accepted = 'join' in defined.steps ? [{ ...done, id: randomUUID(), step: 'join', side: 'machine', nodeId: null, answers: {} }] : []
  const part = await createFollowUpCase(ctx, keys, detail, { id: randomUUID(), defined, rows: [opening, ...recused, ...accepted] })
  for (const office of detail.offices.values()) await grantReadAccess(ctx, part, office)
}
