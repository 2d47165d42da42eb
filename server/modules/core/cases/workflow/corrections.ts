/** Corrects a step of a case. The step stays on the timeline, and a further entry says what was corrected and why. */
import { randomUUID } from 'node:crypto'
import { type MemberLedgerEntry, type SourceCase } from '#modules/directory/members'
import {
  type Consequence,
  consequenceHook,
  type Context,
  DomainError,
  type LocalizedText,
  recordConsequence,
  type Services,
  sql,
} from '#platform'
import { type Answers, correctionStep, getCaseState } from '#procedures'
import { dayOf, formatDayWithYear } from '#rules'
import { type CaseDetail, type EntryRow, nameCase, readCaseDetail, readCaseUnrestricted, toCaseHistory } from '../caseDetail.ts'
import { insertEntriesSql, updateCaseSql } from '../storage/caseRows.ts'
import { unpackCase } from '../storage/packed.ts'
import { applyAutomaticStep, emitCaseMoved } from './applyStep.ts'
import { syncTurns } from './assignments.ts'
import { syncVacancies } from './staffing.ts'
import { findStepHooks } from './stepHooks.ts'
import { describeVoiding, findReturnObstacle, planVoiding } from './voidingPlan.ts'
import { applyVoiding } from './voidStep.ts'

interface CaseCorrection {
  /** The entry that was wrong. Its document is void, and so are those issued since. */
  correctedEntryId: string
  /** The state afterwards. Its time limit starts again. */
  state: string
  /** The entry's label on the timeline. */
  label: LocalizedText
  /** The answers that are replaced. */
  answers?: Answers
}

/** Appends a correction to a locked case. The step hook `moved` runs with no added entries, so that it only updates its own copies. */
async function appendCorrection(ctx: Context, services: Services, detail: CaseDetail, correction: CaseCorrection): Promise<void> {
  const { defined, county } = detail
  const { correctedEntryId, state, label, answers } = correction
  const [today, { account }] = [dayOf(ctx.now), ctx.caller]
  const entry = {
    id: randomUUID(),
    step: correctionStep,
    side: '',
    nodeId: null,
    accountId: account?.id ?? null,
    byName: account?.name ?? null,
    on: today,
    at: ctx.now.toISOString(),
    state,
    answers: { ...answers, correctedEntryId, [correctionStep]: label },
  }
  const rows = [...detail.rows, entry]
  const closedOn = defined.states[state]?.end === undefined ? null : (detail.closedOn ?? today)
  const next = { ...detail, rows, life: toCaseHistory(defined, rows, county), closedOn }
  if (detail.closedOn !== null) await unpackCase(ctx, detail)
  for (const write of [insertEntriesSql(detail, detail.rows.length, [entry]), updateCaseSql(ctx, next)]) if (write) await ctx.query(write)
  await syncTurns(ctx, next, today, detail)
  await syncVacancies(ctx, next, detail)
  emitCaseMoved(ctx, next)
  await findStepHooks(ctx, defined.code)?.moved?.(ctx, services, next, [])
}

/** Finds the case that made a ledger entry. An entry of an earlier release has the case's number in its paper. */
async function findCaseOfEntry(ctx: Context, services: Services, entry: MemberLedgerEntry): Promise<CaseDetail | undefined> {
  const number = /\d{17}/.exec(entry.paper)?.[0]
  const isItsCase =
    entry.caseId === null || entry.caseId === undefined
      ? sql`k.county = ${entry.county} and k.number = ${number ?? ''}
        and exists (select from cases.concerned c where c.county = k.county and c.case_id = k.id and c.member_id = ${entry.memberId})`
      : sql`k.id = ${entry.caseId}`
  const key = await ctx.find(sql<{ county: string; id: string }>`select county, id from cases.case k where ${isItsCase}`)
  return key && readCaseUnrestricted(ctx, services, key)
}

/** Voids the step that made a ledger entry together with that entry. */
async function planVoidingWithEntry(ctx: Context, services: Services, detail: CaseDetail, source: EntryRow): Promise<SourceCase> {
  const { county, id } = detail
  const plan = await planVoiding(ctx, detail, source)
  const [effect = detail.defined.words] = await describeVoiding(ctx, plan)
  return {
    obstacle: await findReturnObstacle(ctx, services, plan),
    effect,
    correct: (writeCtx, reason) =>
      writeCtx.as({ ...writeCtx.caller, record: id }, async (caseCtx) => {
        const locked = await readCaseDetail(caseCtx, services, sql`k.county = ${county} and k.id = ${id}`, true)
        if (locked.rows.length !== detail.rows.length) throw new DomainError('WRONG_STATE')
        await applyVoiding(caseCtx, services, plan, reason)
      }),
  }
}

/** Says how the case that made a ledger entry follows its correction, as its procedure declares. @param on the corrected day */
export async function findSourceCase(
  ctx: Context,
  services: Services,
  entry: MemberLedgerEntry,
  on: string | undefined,
): Promise<SourceCase | undefined> {
  const detail = await findCaseOfEntry(ctx, services, entry)
  const declared = detail?.defined.correction
  if (detail === undefined || declared === undefined) return undefined
  if ('remedy' in declared) {
    // An entry of an earlier release has no case id, and not the values that it replaced either.
    const source = on === undefined && entry.caseId ? detail.rows.findLast(({ step }) => declared.voids?.includes(step)) : undefined
    return source === undefined
      ? { obstacle: declared.remedy, effect: declared.remedy, correct: async () => {} }
      : planVoidingWithEntry(ctx, services, detail, source)
  }
  const { defined, county, id, rows } = detail
  const at = rows.findLastIndex(({ step }) => ('reopens' in declared ? declared.reopens.includes(step) : step !== correctionStep))
  const voidedState = 'voidedState' in declared ? declared.voidedState : (rows[at - 1]?.state ?? '')
  const [state, correctedEntryId] = [on === undefined ? voidedState : getCaseState(detail.life), rows[at]?.id ?? '']
  const [name, now, day] = [nameCase(detail), defined.states[state]?.words, formatDayWithYear(on ?? entry.on)]
  const [zh, en] = [name.zh, `The case ${name.en}`]
  const answers = on !== undefined && declared.dayField !== undefined ? { [declared.dayField]: on } : {}
  const labelOf = (reason: string): LocalizedText =>
    on === undefined
      ? { zh: `录入有误，已撤销（${reason}）`, en: `Voided as an entry error (${reason})` }
      : { zh: `变动日期更正为${day.zh}（${reason}）`, en: `Date corrected to ${day.en} (${reason})` }
  const hooks = findStepHooks(ctx, defined.code)
  const reopens = defined.states[state]?.end === undefined
  return {
    obstacle:
      (await hooks?.findCorrectionObstacle?.(ctx, detail, on)) ??
      (reopens ? await hooks?.findReopeningObstacle?.(ctx, detail, services) : undefined),
    effect:
      on === undefined
        ? { zh: `${zh}改为“${now?.zh}”，该环节所发文书作废。`, en: `${en} becomes “${now?.en}”, and that step’s document is void.` }
        : { zh: `${zh}记载更正，所发文书须重新下载。`, en: `${en} notes the correction. Download its document again.` },
    correct: (writeCtx, reason) =>
      writeCtx.as({ ...writeCtx.caller, record: id }, async (caseCtx) => {
        const locked = await readCaseDetail(caseCtx, services, sql`k.county = ${county} and k.id = ${id}`, true)
        await appendCorrection(caseCtx, services, locked, { correctedEntryId, state, label: labelOf(reason), answers })
        if (on === undefined) await hooks?.voided?.(caseCtx, locked, entry.memberId)
      }),
  }
}

const [resumedKind, endedKind, placeKind] = ['cases.case', 'cases.case.ended', 'cases.case.place']

/**
 * Takes an automatic step because a person has left or died, and records it. If that change is voided, a case about a member goes on, unless
 * it has a limited number of places, which may have gone to others.
 * @param causeId the member, or the record of the death
 */
export async function applyStepForDeparture(
  ctx: Context,
  services: Services,
  detail: CaseDetail,
  { step, causeId, answers = {} }: { step: string; causeId: string; answers?: Answers },
): Promise<void> {
  const { county, id, defined, life } = detail
  const entryId = randomUUID()
  await applyAutomaticStep(ctx, services, detail, step, entryId, answers)
  const hasPlaces = Object.values(defined.steps).some(({ room }) => room !== undefined)
  const finalKind = hasPlaces ? placeKind : defined.steps[step]?.onDeath === true ? endedKind : undefined
  const resumption = { record: { county, id }, before: { state: getCaseState(life) }, after: { entryId } }
  await recordConsequence(ctx, finalKind === undefined ? { causeId, kind: resumedKind, ...resumption } : { causeId, kind: finalKind })
}

async function resumeCase(ctx: Context, { record, before, after }: Consequence, services: Services): Promise<void> {
  const isThisCase = sql`k.county = ${record['county']} and k.id = ${record['id']}`
  if ((await ctx.find(sql`select from cases.case k where ${isThisCase}`)) === undefined) return
  const detail = await readCaseDetail(ctx, services, isThisCase, true)
  if (detail.rows.at(-1)?.id !== after['entryId']) return
  if ((await findStepHooks(ctx, detail.procedure)?.findReopeningObstacle?.(ctx, detail, services)) !== undefined) return
  const label = { zh: '党员变动已撤销，恢复办理', en: 'Resumed: the member’s change was voided' }
  await appendCorrection(ctx, services, detail, { correctedEntryId: String(after['entryId']), state: String(before['state']), label })
}

export const endedCasesHooks = [
  consequenceHook.implement(resumedKind, {
    describe: (count) => ({ zh: `因此终止的${count}件党务事项恢复办理。`, en: `Party cases that it ended (${count}) are resumed.` }),
    undo: resumeCase,
  }),
  consequenceHook.implement(placeKind, {
    describe: (count) => ({
      zh: `因此退出的${count}项培训报名不能自动恢复，名额可能已递补，请重新报名。`,
      en: `Class enrolments that it ended (${count}) are not restored, because others may have the places. Enrol again.`,
    }),
  }),
  consequenceHook.implement(endedKind, {
    isPrivate: true,
    describe: (count) => ({
      zh: `因此终止的${count}件微心愿、预约或委托不能自动恢复，如仍需要请重新提交。`,
      en: `Wishes, bookings and mandates that it ended (${count}) are not restored. Submit them again if you need them.`,
    }),
  }),
]
