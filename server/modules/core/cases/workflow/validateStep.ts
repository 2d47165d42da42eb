/** Validates a step: its answers, the state of the case, and the user who takes it. */
import { agenciesAbove } from '#modules/directory/agencies'
import { withAlternateApprovers } from '#modules/directory/organisations'
import { type Context, DomainError, type Contributors, isContributorSql, type LocalizedText, sql, validationError } from '#platform'
import {
  findViolation,
  getVisibleFields as askedIn,
  type Answers,
  type CompiledCondition,
  calculateDueDate,
  type Form,
  pickVisibleAnswers,
  isOffice,
  type Procedure,
  validateStep,
  formatTimeLimit,
  resolveTimeLimit,
} from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { dayOf, formatDayWithYear, nationalDefault } from '#rules'
import { findBarredIds, isDecision, isOwnCaseSql, recusedAccountIds, toContributors } from './barred.ts'
import { type EntryRow, toCaseHistory, type CaseDetail } from '../caseDetail.ts'
import type { StepInput } from './applyStep.ts'

/**
 * Validates the answers to a form.
 * @param side the side that answers
 * @param today omit to check only the structure of the answers
 * @param before the answers to earlier forms
 * @throws DomainError INVALID naming the invalid field
 */
export function assertValidAnswers(
  defined: Procedure<CompiledCondition>,
  side: string,
  form: Form<CompiledCondition>,
  answers: Answers,
  today?: string,
  before?: Answers,
): void {
  const fault =
    findViolation(form, answers, { today, byOffice: isOffice(defined.sides[side]) }, before) ?? findOutOfRangeDate(form, answers, today)
  if (fault !== undefined) throw validationError('INVALID', `body.answers.${fault.key}`, fault.sentence.zh, fault.sentence.en)
}

/** @throws DomainError INVALID if the answers include a field that only a counter clerk may fill in */
export function assertNoCounterOnlyFields(form: Form<CompiledCondition>, answers: Answers): void {
  const key = Object.keys(pickVisibleAnswers(form, answers)).find((one) => form[one]?.atCounter === true)
  if (key !== undefined)
    throw validationError(
      'INVALID',
      `body.answers.${key}`,
      '该项仅限窗口填写，请删除。',
      'This field is for counter staff only. Remove it.',
    )
}

/** @throws DomainError INVALID if a date marked `sinceOpening` lies before the case was opened */
export function assertDatesSinceOpening(form: Form<CompiledCondition>, answers: Answers, openedOn: string): void {
  for (const [key, day] of Object.entries(pickVisibleAnswers(form, answers))) {
    if (form[key]?.sinceOpening !== true || String(day) >= openedOn) continue
    const { zh, en } = formatDayWithYear(openedOn)
    throw validationError(
      'INVALID',
      `body.answers.${key}`,
      `不能早于申请日期（${zh}），请核对。`,
      `The case was opened on ${en}; choose that day or a later one.`,
    )
  }
}

/** Finds a date that is further from today than its rule allows. Checked on the server, because clients do not have the rules. */
function findOutOfRangeDate(form: Form<CompiledCondition>, answers: Answers, today: string | undefined): ReturnType<typeof findViolation> {
  for (const [key, { within }] of askedIn(form, answers)) {
    const day = answers[key]
    if (within === undefined || today === undefined || typeof day !== 'string') continue
    const time = resolveTimeLimit(within, { ...nationalDefault, on: today })
    const [first, last] = day < today ? [day, today] : [today, day]
    if (last <= (calculateDueDate(first, time, [], nationalDefault.at)?.day ?? last)) continue
    const { zh, en } = formatTimeLimit(time)
    return { key, sentence: { zh: `日期距今超过${zh}，请核对年份`, en: `This is more than ${en} from today; check the year` } }
  }
  return undefined
}

/** Attributes to the caller the entries made by other accounts of the same person (guards.ts). */
async function mergeCallerAccounts(ctx: Context, rows: readonly EntryRow[]): Promise<EntryRow[]> {
  const { id } = ctx.account
  const others = [...new Set(rows.flatMap(({ accountId }) => (accountId === null || accountId === id ? [] : [accountId])))]
  if (others.length === 0) return [...rows]
  const me: Contributors = { accounts: [id] }
  const same = await ctx.query(
    sql<{ id: string }>`select a.id from platform.account a where a.id = any(${others}::uuid[]) and ${isContributorSql(me)}`,
  )
  return rows.map((row) => (same.some((one) => one.id === row.accountId) ? { ...row, accountId: id } : row))
}

/** Checks that the caller has no personal interest in the case. @throws DomainError SAME_PERSON */
export async function assertNotOwnCase(
  ctx: Context,
  detail: CaseDetail,
  decides: boolean,
  act: Pick<StepInput, 'step' | 'side'> = { step: '', side: '' },
): Promise<void> {
  const { isOwn } = await ctx.get(sql<{ isOwn: boolean }>`
    select exists (select from platform.account a where a.id = ${ctx.account.id} and ${isOwnCaseSql(detail, decides)}) as is_own`)
  if (isOwn)
    throw await samePersonError(ctx, detail, act, {
      zh: '本人办件须由其他人员办理。',
      en: 'Another person must handle your own case.',
    })
}

/** Builds a SAME_PERSON error that names the users who may act instead, if known. */
async function samePersonError(
  ctx: Context,
  detail: CaseDetail,
  { step, side: name }: Pick<StepInput, 'step' | 'side'>,
  why: LocalizedText,
): Promise<DomainError> {
  const [office, side] = [detail.offices.get(name), detail.defined.sides[name]]
  const hasPermissionSide = office !== undefined && isOffice(side) && 'may' in side
  const place = office && { ...office, above: await agenciesAbove(ctx, office.path) }
  const others =
    hasPermissionSide && place
      ? await withAlternateApprovers(
          ctx,
          place,
          side.may,
          toContributors([...(await findBarredIds(ctx, detail, name, [step])), ctx.account.id]),
        ).instead?.()
      : undefined
  return new DomainError('SAME_PERSON', { sentence: { zh: `${why.zh}${others?.zh ?? ''}`, en: `${why.en} ${others?.en ?? ''}`.trim() } })
}

/**
 * Checks that the caller may take this step now.
 * @throws DomainError WRONG_STATE or SAME_PERSON with the reason, ENDED if the case was erased
 */
export async function assertStepAllowed(ctx: Context, detail: CaseDetail, { step, side }: Pick<StepInput, 'step' | 'side'>): Promise<void> {
  if (detail.keySealed === null) throw new DomainError('ENDED')
  const { each, notWhoDid, unless, recuses } = detail.defined.steps[step] ?? {}
  if (unless !== undefined) await assertNoOpenRelatedCases(ctx, detail, unless)
  const separatesDuties = notWhoDid !== undefined || each === true || recusedAccountIds(detail).length > 0
  if (isOffice(detail.defined.sides[side]) && recuses !== true)
    await assertNotOwnCase(ctx, detail, isDecision(detail.defined, step), { step, side })
  const who = ctx.caller.account?.id ?? ''
  const life =
    separatesDuties && who !== '' ? toCaseHistory(detail.defined, await mergeCallerAccounts(ctx, detail.rows), detail.county) : detail.life
  const act = { step, side, who, on: dayOf(ctx.now), at: ctx.now.toISOString() }
  const message = validateStep(detail.defined, life, act)
  if (message === undefined) return
  const allowedForOthers = separatesDuties && validateStep(detail.defined, life, { ...act, who: '' }) === undefined
  throw allowedForOthers
    ? await samePersonError(ctx, detail, { step, side }, message)
    : new DomainError('WRONG_STATE', { sentence: message })
}

/** @throws DomainError WRONG_STATE if an open case of the given procedure refers to this case */
async function assertNoOpenRelatedCases(ctx: Context, { id }: CaseDetail, procedure: string): Promise<void> {
  const others = await ctx.query(sql`select from cases.case where about_id = ${id} and procedure = ${procedure} and closed_on is null`)
  const { zh, en } = findProcedure(procedure)?.words ?? { zh: '', en: '' }
  if (others.length === 0) return
  const message = { zh: `尚有${others.length}件“${zh}”未办结，请先办理。`, en: `“${en}”: ${others.length} must be closed first.` }
  throw new DomainError('WRONG_STATE', { sentence: message })
}
