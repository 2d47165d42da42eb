/**
 * Life events (一件事). After acceptance, each item starts as soon as its prerequisites are met. The life event ends when all are decided.
 */
import { randomUUID } from 'node:crypto'
import {
  grantReadAccess,
  applyAutomaticStep,
  createFollowUpCase,
  readCaseDetail,
  type CaseDetail,
  type VoidingPlan,
} from '#modules/core/cases'
import { addJob, type Context, type Job, type LocalizedText, type Projection, type Services, sql } from '#platform'
import { type Answers, isChosen, pickVisibleAnswers, kindOf, getCaseState } from '#procedures'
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

const isGranted = ({ defined, rows }: CaseDetail): boolean =>
  rows.some(({ state }) => defined.states[state]?.certificate !== undefined || defined.states[state]?.end === 'done')

/** Prevents voiding a step on which a life event has gone on: it has ended, or has started a part that needs this step. */
export async function findLifeEventObstacle(ctx: Context, { after: detail }: VoidingPlan): Promise<LocalizedText | undefined> {
  const { county, id, procedure } = detail
  const lifeEventId = kindOf(procedure) === 'life' ? id : [detail.life.answers['life']].find(isChosen)?.entryId
  if (lifeEventId === undefined) return undefined
  const lifeEvent = await ctx.get(sql<{ procedure: string; version: number; hasEnded: boolean; started: string[] }>`
    select procedure, version, closed_on is not null as has_ended,
      array(select p.procedure from cases.case p where p.county = k.county and p.about_id = k.id) as started
    from cases.case k where county = ${county} and id = ${lifeEventId}`)
  if (lifeEventId !== id && lifeEvent.hasEnded)
    return {
      zh: '所属“一件事”已办结，不能撤销。请单独重新申请该事项；已发证照的，由发证单位撤销证照。',
      en: 'Its life event has closed. Apply for this service again on its own; the issuing office can revoke a certificate.',
    }
  const dependent = findLifeEvent(lifeEvent.procedure, lifeEvent.version)?.parts.find(
    ({ item, after }) =>
      lifeEvent.started.includes(procedureCodeOf(item.code)) &&
      (lifeEventId === id || (!isGranted(detail) && after.map(procedureCodeOf).includes(procedure))),
  )?.item.name
  return (
    dependent && {
      zh: `“${dependent.zh}”已据此开始办理，不能撤销。请终止有误的事项；已发证照的，由发证单位撤销证照。`,
      en: `“${dependent.en}” has started because of this step. Stop the wrong service; the issuing office can revoke a certificate.`,
    }
  )
}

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
