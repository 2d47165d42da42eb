/**
 * Life events (一件事). After acceptance, each item starts as soon as its prerequisites are met. The life event ends when all are decided.
 */
import { randomUUID } from 'node:crypto'
import { letLook, moveByItself, openFrom, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { addJob, type Context, type Job, type Projection, type Services, sql } from '#platform'
import { type Answers, given, kindOf, stateOf } from '#procedures'
import { findItem, findLife, findProcedure } from '#procedures/definitions'
import { type Item, type Part, procedureCodeOf } from '#procedures/services'
import { dayOf } from '#rules'
import { mendsIn } from './correctTypos.ts'

/** Lists the parts that the applicant selected. */
const partsIn = ({ procedure, version, life }: CaseDetail): Part[] =>
  findLife(procedure, version)?.parts.filter(({ item }) => (life.answers['parts'] as string[]).includes(item.code)) ?? []

/** Lists the item of a service case, or the selected items of a life event. */
export const itemsIn = (whole: CaseDetail): Item[] =>
  [findItem(whole.procedure, whole.version) ?? partsIn(whole).map(({ item }) => item)].flat()

const name = 'services.advanceLives'

/** Queues a job to advance affected life events. It must be a job, because a department cannot read another department's case. */
export const tellLives: Projection = {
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
    for (const one of running) await addJob(ctx, name, one)
  },
  // A rebuild does not undo parts that have started.
  async reset() {},
  refills: true,
}

export const advanceLives = (keys: Services): Job => ({
  name,
  async work(ctx, payload) {
    const { county, id } = payload as { county: string; id: string }
    const whole = await readCaseDetail(ctx, keys, sql`k.county = ${county} and k.id = ${id}`, true)
    if (stateOf(whole.life) === 'RUNNING') await advance(ctx, keys, whole)
  },
})

async function advance(ctx: Context, keys: Services, whole: CaseDetail): Promise<void> {
  const parts = partsIn(whole)
  const begun = await ctx.query(sql<{ id: string; procedure: string; version: number; state: string }>`
    select id, procedure, version, state from cases.case where county = ${whole.county} and about_id = ${whole.id}`)
  const stands = (code: string) => {
    const found = begun.find(({ procedure }) => procedure === procedureCodeOf(code))
    return found && findProcedure(found.procedure, found.version)?.states[found.state]
  }
  /** Codes of the parts that have ended or can never start. */
  const over = new Set<string>()
  for (const { item, after } of parts) {
    const state = stands(item.code)
    const needed = after.filter((code) => parts.some((part) => part.item.code === code))
    const lacking = needed.filter((code) => stands(code)?.certificate === undefined && stands(code)?.end !== 'done')
    if (state?.end !== undefined || (state === undefined && lacking.some((code) => over.has(code)))) over.add(item.code)
    else if (state === undefined && lacking.length === 0) await begin(ctx, keys, whole, item, begun)
  }
  if (over.size < parts.length) return
  const left = parts.filter(({ item }) => stands(item.code) === undefined).map(({ item }) => item.name.zh)
  await moveByItself(ctx, keys, whole, 'finish', randomUUID(), left.length === 0 ? {} : { notBegun: left.join('、') })
}

/**
 * Opens the case for one part. Its department gets only the answers that its form asks for, and need not accept it again.
 * @param begun the earlier parts, whose typo corrections also apply here
 */
async function begin(ctx: Context, keys: Services, whole: CaseDetail, item: Item, begun: readonly { id: string }[]): Promise<void> {
  const defined = findProcedure(procedureCodeOf(item.code), item.version)
  if (defined === undefined) throw new Error(`no item ${item.code} ${item.version}`)
  const { situations = [], delivery, ...said } = whole.life.answers as Answers & { situations?: string[] }
  for (const { id } of begun)
    Object.assign(said, mendsIn(await readCaseDetail(ctx, keys, sql`k.county = ${whole.county} and k.id = ${id}`)))
  const own = {
    ...said,
    situations: situations.filter((key) => Object.hasOwn(item.situations ?? {}, key)),
    delivery: [delivery, 'ELECTRONIC', 'WINDOW', ...item.deliveries].find((way) => item.deliveries.some((offered) => offered === way)),
    promise: false,
  }
  const life = { entryId: whole.id, name: whole.defined.words.zh, organisationId: whole.receivedBy }
  const done = { accountId: null, byName: null, on: dayOf(ctx.now) }
  const [first] = whole.rows
  const answers = {
    ...given(defined.forms[defined.opens.form] ?? {}, own),
    life,
    ...('unproven' in said && { unproven: said['unproven'] }),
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
  const recused = whole.rows.flatMap((row) =>
    row.step === 'recuse' ? [{ ...row, id: randomUUID(), on: done.on, at: ctx.now.toISOString() }] : [],
  )
  const accepted = 'join' in defined.steps ? [{ ...done, id: randomUUID(), step: 'join', side: 'machine', nodeId: null, answers: {} }] : []
  const part = await openFrom(ctx, keys, whole, { id: randomUUID(), defined, rows: [opening, ...recused, ...accepted] })
  for (const office of whole.offices.values()) await letLook(ctx, part, office)
}
