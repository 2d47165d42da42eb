/** Applies a step: stores its entry and updates the case's state, turns and deadlines. */
import { randomUUID } from 'node:crypto'
import { audiencePathOf } from '#modules/directory/agencies'
import { type Context, type Services, sql } from '#platform'
import {
  after,
  type Answers,
  getChildAnswer,
  getChosenRecords,
  calculateCaseClocks,
  getEarliestDueDate,
  getEarliestDueTime,
  withDerivedAnswers,
  isChosen,
  isOfOrganisation,
  getMachineSide,
  findDueMachineStep,
  getMemberAnswers,
  partsOf,
  getPersonAnswers,
  validateStep,
  entriesInCurrentState,
  getCaseState,
} from '#procedures'
import { replaceName } from '#modules/directory/registers'
import { addDays, dayOf } from '#rules'
import { encryptAnswers } from '../storage/answers.ts'
import { findStepHooks } from './stepHooks.ts'
import { normalizePersonName } from '../list.ts'
import { updateTurnDeadlines, syncTurns } from './assignments.ts'
import { unpackCase } from '../storage/packed.ts'
import {
  copyFromSelectedCase,
  findSelectedCase,
  type EntryRow,
  latestAnswers,
  resolveOffices,
  type CaseDetail,
  listOwnerSides,
} from '../caseDetail.ts'

export interface StepInput {
  entryId: string
  step: string
  side: string
  /** The acting office. Null for the applicant and for automatic steps. */
  nodeId: string | null
  answers: Answers
  /** Values of the server-filled fields (marked `brought`), if the calling code knows them. */
  brought?: Answers
  /** The account to record as the actor when a system takes the step. */
  handOf?: string
}

/** Returns the acting account, or null if the caller uses a receipt secret, even when a user is signed in on that device. */
const actingAccountId = ({ caller }: Context): string | null => (caller.record === undefined ? (caller.account?.id ?? null) : null)

/**
 * Applies a validated step and any automatic steps that follow it, stores them, and assigns the next turns.
 * @param input null to run only automatic steps, after a timeout or on opening
 * @param isNew true for a new case, which has no pending turns yet
 * @returns the updated case
 */
export async function applyStep(
  ctx: Context,
  services: Services,
  detail: CaseDetail,
  input: StepInput | null,
  isNew = false,
): Promise<CaseDetail> {
  const { defined } = detail
  const today = dayOf(ctx.now)
  const added: EntryRow[] = []
  let { life } = detail
  const recordsNames = isOfOrganisation(defined)
  const hooks = findStepHooks(ctx, defined.code)
  const enter = async ({ step, side, entryId, nodeId, answers: sent, brought = {}, handOf }: StepInput) => {
    const accountId = defined.sides[side] === 'machine' ? null : (handOf ?? actingAccountId(ctx))
    const form = defined.forms[defined.steps[step]?.form ?? '']
    const formAnswers = withDerivedAnswers(form ?? {}, sent, today, brought)
    const answers = {
      ...formAnswers,
      ...(await hooks?.brings?.(ctx, { ...detail, life, rows: [...detail.rows, ...added] }, step, formAnswers, services)),
    }
    life = after(defined, life, { step, side, who: accountId ?? '', on: today, at: ctx.now.toISOString() }, answers)
    const byName = recordsNames && accountId !== null ? ctx.account.name : null
    added.push({
      id: entryId,
      step,
      side,
      nodeId,
      accountId,
      byName,
      on: today,
      at: ctx.now.toISOString(),
      state: getCaseState(life),
      answers,
    })
  }
  if (input !== null) await enter(input)
  for (let step = findDueMachineStep(defined, life, today); step !== undefined; step = findDueMachineStep(defined, life, today))
    await enter(await buildAutomaticStep(ctx, services, { defined, life }, step))
  const rows = [...detail.rows, ...added]
  const answers = latestAnswers(defined, rows)
  const next = {
    ...detail,
    rows,
    life: { ...life, answers },
    offices: input !== null && listOwnerSides(defined).length > 0 ? await resolveOffices(ctx, defined, detail, answers) : detail.offices,
    closedOn: defined.states[getCaseState(life)]?.end === undefined ? null : (detail.closedOn ?? rows.at(-1)?.on ?? today),
  }
  if (detail.closedOn !== null) await unpackCase(ctx, detail)
  // Insert the entries first, so that a reused id is reported as such and not hidden by a later statement's error.
  await addEntries(ctx, detail, detail.rows.length, added)
  await Promise.all([
    syncTurns(ctx, next, today, isNew ? undefined : detail),
    updateCaseRow(ctx, next),
    ...(input === null ? [] : [deleteRemovedPeople(ctx, detail, next), saveConcernedPeople(ctx, services, next, added[0]?.answers ?? {})]),
  ])
  emitCaseMoved(ctx, next)
  await hooks?.moved?.(ctx, services, next, added)
  await applyToRelatedCase(ctx, services, next, input?.step)
  const signed = partsOf(defined.steps[input?.step ?? '']?.signs ?? '')
  const entry = next.life.answers[signed.field]
  if (isChosen(entry)) await replaceName(ctx, entry.entryId, signed.name, rows[0]?.byName ?? '', ctx.account.name)
  return next
}

/** Takes the step that this decision triggers in the related case (`moves` in the definition). */
async function applyToRelatedCase(ctx: Context, services: Services, { defined, life }: CaseDetail, stepName = ''): Promise<void> {
  const { field, name } = partsOf(defined.steps[stepName]?.moves ?? '')
  const related = await findSelectedCase(ctx, services, life.answers, field, true)
  if (related !== undefined) await applyAutomaticStep(ctx, services, related, name)
}

/** Takes an automatic step. Does nothing if the step is not allowed now. */
export async function applyAutomaticStep(
  ctx: Context,
  services: Services,
  detail: CaseDetail,
  step: string,
  entryId: string = randomUUID(),
  brought: Answers = {},
): Promise<void> {
  const { defined, life } = detail
  const side = getMachineSide(defined, step)
  if (validateStep(defined, life, { step, side, who: '', on: dayOf(ctx.now) }) !== undefined) return
  await applyStep(ctx, services, detail, { ...(await buildAutomaticStep(ctx, services, detail, step)), entryId, brought })
}

const buildAutomaticStep = async (
  ctx: Context,
  services: Services,
  { defined, life }: Pick<CaseDetail, 'defined' | 'life'>,
  step: string,
): Promise<StepInput> => ({
  entryId: randomUUID(),
  step,
  side: getMachineSide(defined, step),
  nodeId: null,
  answers: await copyFromSelectedCase(ctx, services, defined, step, life.answers),
})

/**
 * Inserts entries.
 * @param before the number of entries that the case already has
 */
export async function addEntries(
  ctx: Context,
  { county, id, key }: Pick<CaseDetail, 'county' | 'id' | 'key'>,
  before: number,
  added: readonly EntryRow[],
): Promise<void> {
  if (added.length === 0) return
  await ctx.query(sql`
    insert into cases.entry (county, id, case_id, place, step, side, node_id, account_id, by_name, on_day, at, state, answers)
    select ${county}, e.id, e.case_id, e.place, e.step, e.side, e.node_id, e.account_id, e.by_name, e.on_day, coalesce(e.at, platform.now()), e.state, e.answers from unnest(${added.map((e) => e.id)}::uuid[], ${added.map(() => id)}::uuid[],
      ${added.map((_, i) => before + i + 1)}::int[], ${added.map((e) => e.step)}::text[], ${added.map((e) => e.side)}::text[],
      ${added.map((e) => e.nodeId)}::uuid[], ${added.map((e) => e.accountId)}::uuid[], ${added.map((e) => e.byName)}::text[], ${added.map((e) => e.on)}::date[],
      ${added.map((e) => e.at ?? null)}::timestamptz[], ${added.map((e) => e.state)}::text[], ${added.map((e) => (key === undefined ? null : encryptAnswers(key, e.id, e.answers)))}::bytea[])
      as e(id, case_id, place, step, side, node_id, account_id, by_name, on_day, at, state, answers)`)
}

/** Emits `cases.case.moved`, which triggers the notifications. */
export function emitCaseMoved(ctx: Context, { county, id, procedure, receivedBy, offices, rows, life }: CaseDetail): void {
  const from = [...offices.values()].find((office) => office.id === receivedBy)
  const data = { procedure, step: rows.at(-1)?.step, state: getCaseState(life) }
  ctx.emit({ type: 'cases.case.moved', county, nodeId: receivedBy, path: from?.path ?? '', subjectId: id, data })
}

/** Recomputes a case's deadlines with the current working-day calendar. */
export async function recomputeCaseDeadlines(ctx: Context, detail: CaseDetail): Promise<void> {
  await updateTurnDeadlines(ctx, detail)
  await updateCaseRow(ctx, detail)
}

/** Updates the case row: state, deadline, visibility, and the date of the next timeout check. */
function updateCaseRow(ctx: Context, { defined, county, id, life, rows, closedOn, receivedBy, offices }: CaseDetail): Promise<unknown> {
  const [promised] = calculateCaseClocks(defined, life)
  const stateDue = getEarliestDueDate(defined, life)
  const due = promised === undefined ? stateDue : promised.due
  const filed = life.answers[defined.filed ?? '']
  const { shown, end } = defined.states[getCaseState(life)] ?? {}
  const trips = end === 'done' ? defined.trips : undefined
  const from = [...offices.values()].find((office) => office.id === receivedBy)
  const below = shown === undefined ? null : shown === 'everybody' ? '' : from === undefined ? null : audiencePathOf(from.path)
  const dueAt = getEarliestDueTime(defined, life) ?? null
  const hasPassed = dueAt !== null && dueAt <= ctx.now
  const late = closedOn === null && due !== null && (due.day < dayOf(ctx.now) || (promised === undefined && hasPassed))
  return ctx.query(sql`
    update cases.case set due_at = ${dueAt}::timestamptz,
      state = ${getCaseState(life)}, entries = ${rows.length}, closed_on = ${closedOn}, due_on = ${due?.day ?? null}, late = ${late},
      look_on = ${closedOn !== null || stateDue === null ? null : addDays(stateDue.day, 1)},
      trips_before = ${trips?.before ?? null}, trips_now = ${trips?.now ?? null},
      filed = ${typeof filed === 'string' ? filed : null}, about_id = ${getChosenRecords(life.answers)[0]?.[1].entryId ?? null},
      shown_at = case when ${below}::text is null then shown_at else ${entriesInCurrentState(life)[0]?.at ?? null}::timestamptz end,
      shown_on = case when ${below}::text is null then null else ${entriesInCurrentState(life)[0]?.on ?? dayOf(ctx.now)}::date end, shown_below = ${below}
    where county = ${county} and id = ${id}`)
}

/** Removes from `cases.concerned` the people whom a correction removed from the answers. */
async function deleteRemovedPeople(ctx: Context, { county, id, life }: CaseDetail, next: CaseDetail): Promise<void> {
  const gone = [...getPersonAnswers(life.answers), ...getChildAnswer(life.answers), ...getMemberAnswers(life.answers)].flatMap(([field]) =>
    field in next.life.answers ? [] : [field],
  )
  if (gone.length > 0)
    await ctx.query(sql`delete from cases.concerned where county = ${county} and case_id = ${id} and field = any(${gone}::text[])`)
}

/** Stores the people named in the answers in `cases.concerned`, replacing earlier values. */
export async function saveConcernedPeople(
  ctx: Context,
  { secrets }: Pick<Services, 'secrets'>,
  { county, id, openedOn }: Pick<CaseDetail, 'county' | 'id' | 'openedOn'>,
  answers: Answers,
): Promise<void> {
  const encrypt = (kind: 'identity' | 'phone', text: string) =>
    text === '' ? { text: null, hash: null } : { text: secrets.seal(text), hash: secrets.lookup(kind, text) }
  const nothing = { text: null, hash: null }
  const concerned = [
    ...[...getPersonAnswers(answers), ...getChildAnswer(answers)].map(([field, { name, identityNumber, phone }]) => {
      return {
        field,
        name: normalizePersonName(name),
        memberId: null,
        identity: encrypt('identity', identityNumber),
        phone: encrypt('phone', phone),
      }
    }),
    ...getMemberAnswers(answers).map(([field, { name, memberId }]) => ({ field, name, memberId, identity: nothing, phone: nothing })),
  ]
  if (concerned.length === 0) return
  await ctx.query(sql`
    insert into cases.concerned (county, case_id, opened_on, field, name, member_id, identity_sealed, identity_hash, phone_sealed, phone_hash)
    select ${county}, ${id}, ${openedOn}::date, c.* from unnest(${concerned.map(({ field }) => field)}::text[], ${concerned.map(({ name }) => name)}::text[],
      ${concerned.map(({ memberId }) => memberId)}::uuid[],
      ${concerned.map(({ identity }) => identity.text)}::bytea[], ${concerned.map(({ identity }) => identity.hash)}::bytea[],
      ${concerned.map(({ phone }) => phone.text)}::bytea[], ${concerned.map(({ phone }) => phone.hash)}::bytea[]) as c
    on conflict (county, case_id, field) do update set name = excluded.name, member_id = excluded.member_id, identity_sealed = excluded.identity_sealed,
      identity_hash = excluded.identity_hash, phone_sealed = excluded.phone_sealed, phone_hash = excluded.phone_hash`)
}
