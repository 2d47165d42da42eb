/** Voids a step. Its entry stays in place under a name that no rule knows and without a side, so that readers of a case need no filter. */
import { randomUUID } from 'node:crypto'
import { type Context, DomainError, domainError, type LocalizedText, type Services, sql } from '#platform'
import { findDueMachineStep, getCaseState, isOffice, parseVoidedName, toVoidedName, voidingStep } from '#procedures'
import { dayOf } from '#rules'
import { type CaseDetail, type EntryRow, toCaseHistory } from '../caseDetail.ts'
import { deleteConcernedSql, insertEntriesSql, putConcernedSql, updateCaseSql } from '../storage/caseRows.ts'
import { unpackCase } from '../storage/packed.ts'
import { applyStep, emitCaseMoved } from './applyStep.ts'
import { syncTurns } from './assignments.ts'
import { findBarredIds, isDecision } from './barred.ts'
import type { CaseReader } from './parties.ts'
import { syncVacancies } from './staffing.ts'
import { findStepHooks, type VoidingPlan } from './stepHooks.ts'
import { readOfficeCase } from './takeStep.ts'
import { assertNotOwnCase } from './validateStep.ts'
import { deleteVoidedTurns, restoreEscalations } from './voidedTurns.ts'
import { certificateVoidingHook, describeVoiding, findVoidingObstacle, isOwnStep, listVoidedDocuments, planVoiding } from './voidingPlan.ts'

function buildNote(ctx: Context, plan: VoidingPlan, reason: string): EntryRow {
  const { entry, after } = plan
  const [step, documents, { account, post }] = [after.defined.steps[entry.step]?.words, listVoidedDocuments(plan), ctx.caller]
  const label = {
    zh: `撤销“${step?.zh}”${documents.map(({ zh }) => `，《${zh}》作废`).join('')}（${reason}）`,
    en: `Voided “${step?.en}”${documents.map(({ en }) => ` and “${en}”`).join('')} (${reason})`,
  }
  return {
    id: randomUUID(),
    step: voidingStep,
    side: '',
    nodeId: post?.node.id ?? entry.nodeId,
    accountId: account?.id ?? null,
    byName: entry.byName === null ? null : (account?.name ?? null),
    on: dayOf(ctx.now),
    at: ctx.now.toISOString(),
    state: getCaseState(after.life),
    answers: { [voidingStep]: label },
  }
}

/** Stores a voiding. The case must be locked, and the plan free of obstacles. @returns the updated case */
export async function applyVoiding(ctx: Context, services: Services, plan: VoidingPlan, reason: string): Promise<CaseDetail> {
  const { before, after, entry, voided } = plan
  const { county, id, defined } = before
  const note = buildNote(ctx, plan, reason)
  const rows = [...after.rows, note]
  const next = { ...after, rows, life: toCaseHistory(defined, rows, county) }
  if (before.closedOn !== null) await unpackCase(ctx, before)
  await ctx.query(sql`
    update cases.entry set state = ${note.state}, side = '',
      step = case when id = any(${voided.map((row) => row.id)}::uuid[]) then ${toVoidedName('')} || step else step end
    where county = ${county} and case_id = ${id} and place > ${before.rows.indexOf(entry)}`)
  const writes = [
    insertEntriesSql(before, before.rows.length, [note]),
    updateCaseSql(ctx, next),
    deleteConcernedSql(before, next),
    putConcernedSql(services, next, next.life.answers),
  ]
  for (const write of writes) if (write) await ctx.query(write)
  await syncTurns(ctx, next, note.on, before)
  await syncVacancies(ctx, next, before)
  await restoreEscalations(ctx, plan)
  await deleteVoidedTurns(ctx, plan)
  emitCaseMoved(ctx, next, plan.reopens)
  await ctx.hooks.find(certificateVoidingHook)?.apply(ctx, plan)
  await findStepHooks(ctx, defined.code)?.stepsVoided?.(ctx, services, next, voided)
  // Otherwise a late voiding would give the office a choice, or a time limit, that it had lost.
  return findDueMachineStep(defined, next.life, note.on) === undefined ? next : applyStep(ctx, services, next, null)
}

/** @throws DomainError NOT_FOUND */
function getEntry({ rows }: CaseDetail, entryId: string): EntryRow {
  const entry = rows.find(({ id }) => id === entryId)
  if (entry === undefined) throw new DomainError('NOT_FOUND')
  return entry
}

/**
 * Plans a voiding by the caller, who must be able to take the step itself.
 * @throws DomainError WRONG_STATE or SAME_PERSON with the reason and the way forward
 */
async function planOwnVoiding(ctx: Context, services: Services, detail: CaseDetail, reader: CaseReader, entry: EntryRow) {
  if (parseVoidedName(entry.step) !== undefined)
    throw domainError('WRONG_STATE', '该步骤已撤销，请刷新后查看。', 'This step has already been voided. Refresh the page.')
  if (!isOwnStep(ctx, detail, reader, entry))
    throw domainError('WRONG_STATE', '只有可办理该步骤的工作人员才能撤销。', 'Only staff who may take this step can void it.')
  const plan = await planVoiding(ctx, detail, entry)
  const obstacle = await findVoidingObstacle(ctx, services, plan)
  if (obstacle !== undefined) throw domainError('WRONG_STATE', obstacle.zh, obstacle.en)
  if (!isOffice(detail.defined.sides[entry.side])) return plan
  await assertNotOwnCase(ctx, detail, isDecision(detail.defined, entry.step), entry)
  if ((await findBarredIds(ctx, plan.after, entry.side, [entry.step])).includes(ctx.account.id))
    throw domainError('SAME_PERSON', '您不能办理该步骤，须由其他人员撤销。', 'You may not take this step, so another person must void it.')
  return plan
}

/**
 * Plans the voidings in other cases that must go with this one.
 * @param lock locks those cases
 * @throws DomainError WRONG_STATE if the caller cannot void one of them
 */
async function planJointVoidings(ctx: Context, services: Services, plan: VoidingPlan, lock: boolean): Promise<VoidingPlan[]> {
  const plans: VoidingPlan[] = []
  for (const { office, caseId, entryId } of (await findStepHooks(ctx, plan.before.procedure)?.listJointVoidings?.(ctx, plan)) ?? []) {
    try {
      const { whole, reader } = await readOfficeCase(ctx, services, office, caseId, lock)
      plans.push(await planOwnVoiding(ctx, services, whole, reader, getEntry(whole, entryId)))
    } catch (error) {
      if (!(error instanceof DomainError)) throw error
      const { zh, en } =
        error.code === 'NOT_FOUND'
          ? { zh: '您无权办理，请由其他人员撤销。', en: 'You may not handle it. Ask a colleague.' }
          : error.sentence
      throw domainError('WRONG_STATE', `另有办件须一并撤销：${zh}`, `A step of another case must be voided with this one. ${en}`)
    }
  }
  return plans
}

/** Lists the effects of a voiding and of its joint ones. A sentence that they share is listed once. */
async function describeVoidings(ctx: Context, plan: VoidingPlan, joint: readonly VoidingPlan[]): Promise<LocalizedText[]> {
  const effects = joint.map(({ before: { number } }) => ({
    zh: `办件${number}的相应步骤一并撤销。`,
    en: `The matching step of case ${number} is voided too.`,
  }))
  for (const each of [plan, ...joint]) effects.push(...(await describeVoiding(ctx, each)))
  return joint.length === 0 ? effects : effects.filter(({ zh }, n) => effects.findLastIndex((other) => other.zh === zh) === n)
}

/** @throws DomainError NOT_FOUND */
export async function previewVoiding(
  ctx: Context,
  services: Services,
  { whole, reader }: { whole: CaseDetail; reader: CaseReader },
  entryId: string,
): Promise<{ effects: LocalizedText[]; obstacle: LocalizedText | null }> {
  const entry = getEntry(whole, entryId)
  try {
    const plan = await planOwnVoiding(ctx, services, whole, reader, entry)
    return { effects: await describeVoidings(ctx, plan, await planJointVoidings(ctx, services, plan, false)), obstacle: null }
  } catch (error) {
    if (!(error instanceof DomainError)) throw error
    return { effects: [], obstacle: error.sentence }
  }
}

/**
 * Voids a step of a locked case. Voiding a voided step has no effect.
 * @throws DomainError NOT_FOUND, WRONG_STATE, SAME_PERSON, PROOF_NEEDED, AGREEMENT_NEEDED
 */
export async function voidOwnStep(
  ctx: Context,
  services: Services,
  { whole, reader }: { whole: CaseDetail; reader: CaseReader },
  entryId: string,
  reason: string,
): Promise<CaseDetail> {
  const entry = getEntry(whole, entryId)
  if (parseVoidedName(entry.step) !== undefined) return whole
  const plan = await planOwnVoiding(ctx, services, whole, reader, entry)
  const joint = await planJointVoidings(ctx, services, plan, true)
  await findStepHooks(ctx, whole.procedure)?.approveVoiding?.(ctx, services, [plan, ...joint], reason)
  for (const each of joint) await applyVoiding(ctx, services, each, reason)
  return applyVoiding(ctx, services, plan, reason)
}
