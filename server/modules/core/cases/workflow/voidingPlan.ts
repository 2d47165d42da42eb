/** Decides whether a step can be voided, and computes the case without it. Nothing here writes. */
import { holds } from '#contract/roles'
import { findPlaces } from '#modules/directory/agencies'
import { type Context, defineSingleHook, DomainError, type LocalizedText, type Services, sql } from '#platform'
import {
  correctionStep,
  findCaseSubject,
  findDueMachineStep,
  findVoidingRemedy,
  getCaseState,
  isEffective,
  isOffice,
  permissionOf,
  toVoidedName,
} from '#procedures'
import { addDays, dayOf, formatDayWithYear, ruleInteger } from '#rules'
import { type CaseDetail, type EntryRow, resolveOffices, toCaseHistory } from '../caseDetail.ts'
import { findIssuedDocument } from '../issuedDocuments.ts'
import { assertOncePerYear, assertOneOpenAtATime } from '../openingChecks.ts'
import { findCasesOfPerson } from '../otherCases.ts'
import type { CaseReader } from './parties.ts'
import { findStepHooks, type VoidingPlan } from './stepHooks.ts'

/** Lets the certificates module follow a voiding. */
export const certificateVoidingHook = defineSingleHook<{
  findObstacle(ctx: Context, plan: VoidingPlan): Promise<LocalizedText | undefined>
  describe(plan: VoidingPlan): LocalizedText[]
  apply(ctx: Context, plan: VoidingPlan): Promise<void>
}>('cases.certificateVoiding')

/** Checks whether an office took this step on a side for which the caller acts, as a stand-in too. */
export function isOwnStep({ caller: { post } }: Context, { defined }: CaseDetail, reader: CaseReader, entry: EntryRow): boolean {
  if (post === null || reader.own || entry.nodeId === null || !Object.hasOwn(defined.steps, entry.step)) return false
  const side = defined.sides[entry.side]
  return (
    reader.sides.includes(entry.side) || (entry.nodeId === post.node.id && isOffice(side) && holds(post.role, permissionOf(side), true))
  )
}

/** Leaves out a departure that ended the case and was voided, together with the entry that resumed the case. */
function omitResumedEnds(rows: readonly EntryRow[]): EntryRow[] {
  const resumes = (n: number) =>
    n > 1 && rows[n]?.step === correctionStep && rows[n]?.state === rows[n - 2]?.state && rows[n - 1]?.nodeId === null
  return rows.filter((_row, n) => !resumes(n) && !resumes(n + 1))
}

export async function planVoiding(ctx: Context, before: CaseDetail, entry: EntryRow): Promise<VoidingPlan> {
  const { defined, county } = before
  const at = before.rows.indexOf(entry)
  // An automatic note, such as that the case came with a transferred member, does not rest on the step.
  const isNote = ({ step, nodeId }: EntryRow) =>
    nodeId === null && defined.steps[step]?.to === 'same' && defined.steps[step].by === 'machine'
  const since = omitResumedEnds(before.rows.slice(at).filter((row) => isEffective(row) && !isNote(row)))
  const isSetOff = (row: EntryRow) =>
    findDueMachineStep(defined, toCaseHistory(defined, before.rows.slice(0, before.rows.indexOf(row)), county), entry.on) === row.step
  const later = since.slice(1).find((row) => !isSetOff(row))
  const voided = since.slice(0, later && since.indexOf(later))
  const state = before.rows[at - 1]?.state ?? defined.opens.state
  const rows = before.rows.map((row, n): EntryRow => {
    if (n < at) return row
    const reset = { ...row, state, side: '' }
    return voided.includes(row) ? { ...reset, step: toVoidedName(row.step), answers: {}, voidedAnswers: row.answers } : reset
  })
  const life = toCaseHistory(defined, rows, county)
  const closedOn = defined.states[state]?.end === undefined ? null : before.closedOn
  const after = { ...before, rows, life, closedOn, offices: await resolveOffices(ctx, defined, before, life.answers) }
  return { before, after, entry, voided, later, reopens: before.closedOn !== null && closedOn === null }
}

function describeLaterEntry({ defined, offices }: CaseDetail, { step, side, on }: EntryRow): LocalizedText {
  const { zh, en } = step === correctionStep ? { zh: '更正', en: 'Corrected' } : (defined.steps[step]?.words ?? defined.words)
  const [day, office] = [formatDayWithYear(on), offices.get(side)?.name]
  if (office !== undefined)
    return {
      zh: `${office}已于${day.zh}办理“${zh}”，须先撤销该步骤。`,
      en: `${office} took the step “${en}” on ${day.en}. That step must be voided first.`,
    }
  return {
    zh: `此后已有“${zh}”（${day.zh}），不能撤销。请在后续环节中处理；已办结的，请重新申请。`,
    en: `“${en}” has followed (${day.en}), so this cannot be voided. Deal with it in a later step, or apply again if the case is closed.`,
  }
}

export const newerCaseObstacle = {
  zh: '此后已重新申请，请在新的办件中继续办理。',
  en: 'A new application has followed. Continue with that case.',
}

/** Checks whether the subject of a refused or withdrawn case has applied for the same again, and that case is open or granted. */
async function hasReapplied(ctx: Context, { county, id, procedure, defined, life, closedOn }: CaseDetail): Promise<boolean> {
  const [field] = findCaseSubject(life.answers) ?? []
  const failed = Object.keys(defined.states).filter((state) => (defined.states[state]?.end ?? 'done') !== 'done')
  if (field === undefined || !failed.includes(getCaseState(life))) return false
  const newer = await findCasesOfPerson(
    ctx,
    sql`array(select identity_hash from cases.concerned where county = ${county} and case_id = ${id} and field = ${field})`,
    sql`c.field = ${field} and k.procedure = ${procedure} and k.id <> ${id} and k.opened_on >= ${closedOn} and k.state <> all(${failed}::text[])
      and k.about_id is not distinct from (select about_id from cases.case where county = ${county} and id = ${id})`,
  )
  return newer.length > 0
}

/** A closed case may have been replaced by a newer one, which must stay the only one. */
async function findNewerCase(ctx: Context, services: Services, { before, after }: VoidingPlan): Promise<LocalizedText | undefined> {
  const { defined, organisationId, life } = after
  const [organisation = null] = organisationId === null ? [] : await findPlaces(ctx, [organisationId])
  try {
    if (defined.once === 'at a time') await assertOneOpenAtATime(ctx, defined, organisation, life.answers)
    if (defined.states[getCaseState(before.life)]?.end === 'withdrawn') await assertOncePerYear(ctx, services, after, life.answers)
  } catch (error) {
    if (!(error instanceof DomainError)) throw error
    return newerCaseObstacle
  }
  return (await hasReapplied(ctx, before))
    ? newerCaseObstacle
    : findStepHooks(ctx, defined.code)?.findReopeningObstacle?.(ctx, before, services)
}

const lateVoidingRemedy: LocalizedText = {
  zh: '请重新申请；已发证照的，由发证单位撤销证照。',
  en: 'Apply again; the issuing office can revoke a certificate.',
}

/** Returns why the case cannot go back, whatever the step: its data is erased, it closed too long ago, or later work rests on it. */
export async function findReturnObstacle(ctx: Context, services: Services, plan: VoidingPlan): Promise<LocalizedText | undefined> {
  const { before, later, reopens } = plan
  if (before.key === undefined)
    return { zh: '个人信息已删除，不能恢复办理，请重新申请。', en: 'The personal data is erased, so the case cannot go on. Apply again.' }
  if (later !== undefined) return describeLaterEntry(before, later)
  const today = dayOf(ctx.now)
  const days = ruleInteger('CASE-VOIDING', 'days', { on: today, at: before.county })
  const { voiding } = before.defined
  const hasTimeLimit = typeof voiding !== 'object' || voiding.anytime !== true
  if (hasTimeLimit && before.closedOn !== null && addDays(before.closedOn, days) < today) {
    const { zh, en } = findStepHooks(ctx, before.procedure)?.lateVoidingRemedy ?? lateVoidingRemedy
    return { zh: `办结已超过${days}天，不能撤销。${zh}`, en: `The case closed more than ${days} days ago. ${en}` }
  }
  return (
    (await ctx.hooks.find(certificateVoidingHook)?.findObstacle(ctx, plan)) ??
    (await findStepHooks(ctx, before.procedure)?.findVoidingObstacle?.(ctx, plan)) ??
    (reopens ? await findNewerCase(ctx, services, plan) : undefined)
  )
}

/** Returns why an office cannot void this step, with the way forward. */
export const findVoidingObstacle = async (ctx: Context, services: Services, plan: VoidingPlan): Promise<LocalizedText | undefined> =>
  findVoidingRemedy(plan.before.defined, plan.entry.step, plan.before.life.answers) ?? findReturnObstacle(ctx, services, plan)

/** Lists the titles of the documents that the voided entries issued. */
export const listVoidedDocuments = ({ before, voided }: VoidingPlan): LocalizedText[] =>
  voided.flatMap((row) => findIssuedDocument(before, before.rows.indexOf(row)) ?? [])

export async function describeVoiding(ctx: Context, plan: VoidingPlan): Promise<LocalizedText[]> {
  const { defined, life } = plan.after
  const [step, state] = [defined.steps[plan.entry.step]?.words, defined.states[getCaseState(life)]?.words]
  const timeout = defined.steps[findDueMachineStep(defined, life, dayOf(ctx.now)) ?? '']?.words
  return [
    {
      zh: `撤销${formatDayWithYear(plan.entry.on).zh}的“${step?.zh}”，办件状态为“${state?.zh}”，办理期限不重新计算。`,
      en: `“${step?.en}” of ${formatDayWithYear(plan.entry.on).en} is voided. The case is “${state?.en}”, and its time limits do not start again.`,
    },
    ...(timeout === undefined
      ? []
      : [
          {
            zh: `该环节的期限已过，撤销后随即记为“${timeout.zh}”。`,
            en: `That stage’s time limit has passed, so “${timeout.en}” follows at once.`,
          },
        ]),
    ...listVoidedDocuments(plan).map(({ zh, en }) => ({
      zh: `《${zh}》作废，已发出的请收回。`,
      en: `“${en}” is void. Take back any copy that was handed out.`,
    })),
    ...(ctx.hooks.find(certificateVoidingHook)?.describe(plan) ?? []),
    ...((await findStepHooks(ctx, defined.code)?.describeVoiding?.(plan, ctx)) ?? []),
    {
      zh: '原记录和撤销原因保留备查，可查看本件的人员均可见。',
      en: 'The entry and the reason are kept. Everyone who can read the case sees them.',
    },
  ]
}
