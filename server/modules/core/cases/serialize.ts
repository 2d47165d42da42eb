/** Serializes a case for a reader. Applicants see their own data in full. Offices see personal numbers masked. */
import { holds } from '#contract/roles'
import type { z } from 'zod'
import { findPlaces, isStaffed } from '#modules/directory/agencies'
import type { Case } from '#contract/core/cases'
import { type Context, type LocalizedText, sql } from '#platform'
import {
  type Answers,
  type CaseClock,
  calculateCaseClocks,
  correctionStep,
  isLocalizedText,
  isScheduledState,
  isOffice,
  isPerson,
  kindOf,
  list,
  validateStep,
  citeTimeLimit,
  getPendingActionLabel,
  getCaseState,
  formatTimeLimit,
  getPendingAction,
  getAwaitedSides,
  resolveTimeLimit,
  findVoidingRemedy,
  parseVoidedName,
  voidingStep,
} from '#procedures'
import { changesBetween, formatDay, dayOf, maskIdentity, maskPhone } from '#rules'
import { findIssuedDocument, hasCertificate } from './issuedDocuments.ts'
import { caseKindSql } from './measures.ts'
import { findCasesOfPerson } from './otherCases.ts'
import { findMemberOnSide, type CaseReader } from './workflow/parties.ts'
import { findStaffingNotice } from './workflow/staffing.ts'
import { isOwnStep } from './workflow/voidingPlan.ts'
import { listCaseWarnings } from './warnings.ts'
import { getProcedureDefinition, type CaseDetail, listOwnerSides } from './caseDetail.ts'
import { findErasableDate } from './storage/retention.ts'

/** Removes the list of excluded accounts, which no reader may see. */
export function omitExcludedAccounts({ defined }: Pick<CaseDetail, 'defined'>, answers: Answers): Answers {
  const { [defined.apart ?? '']: _apart, ...visible } = answers
  return visible
}

/** Masks identity, phone and bank account numbers. An officer must state a purpose to see them in full. */
export function maskAnswers({ defined }: Pick<CaseDetail, 'defined'>, answers: Answers): Answers {
  const accounts = new Set(
    Object.values(defined.forms).flatMap((form) => Object.entries(form).flatMap(([key, { type }]) => (type === 'account' ? [key] : []))),
  )
  return Object.fromEntries(
    Object.entries(omitExcludedAccounts({ defined }, answers)).map(([key, value]) => {
      if (isPerson(value)) return [key, { ...value, identityNumber: maskIdentity(value.identityNumber), phone: maskPhone(value.phone) }]
      return [key, accounts.has(key) && typeof value === 'string' ? `****${value.slice(-4)}` : value]
    }),
  )
}

const appliedLabel: LocalizedText = { zh: '申请', en: 'Applied' }
const recordedLabel: LocalizedText = { zh: '提交', en: 'Submitted' }
const correctedLabel: LocalizedText = { zh: '更正', en: 'Corrected' }
const voidingLabel: LocalizedText = { zh: '撤销办理步骤', en: 'Step voided' }
const voidedMark: LocalizedText = { zh: '已撤销', en: 'voided' }
const byReceipt: LocalizedText = { zh: '凭回执办理', en: 'via receipt' }
const you: LocalizedText = { zh: '您', en: 'you' }
const theApplicant: LocalizedText = { zh: '申请人', en: 'the applicant' }
const theReporter: LocalizedText = { zh: '反映人', en: 'the reporter' }
const reportedLabel: LocalizedText = { zh: '反映', en: 'Reported' }
const systemLabel: LocalizedText = { zh: '系统自动办理', en: 'automatic' }
const provisionalNote: LocalizedText = {
  zh: '（当年节假日公布后再核定）',
  en: ' (subject to that year’s holiday schedule)',
}

const formatOptionalDay = (day: string | null): LocalizedText => (day === null ? { zh: '', en: '' } : formatDay(day, ''))

/** Explains a deadline, such as 自2026年3月10日起15个工作日，到2026年3月31日。 */
function formatDeadline({ since, time, within, due, stops, stopped }: CaseClock, county: string): LocalizedText {
  const span = formatTimeLimit(time)
  const source = citeTimeLimit(within)
  if (since === null) return { zh: `受理后${span.zh}。依据：${source.zh}`, en: `${span.en} from acceptance. Source: ${source.en}` }
  if (due === null)
    return {
      zh: `暂停计时：${stopped?.zh ?? ''}。依据：${source.zh}`,
      en: `Time limit paused: ${stopped?.en ?? ''}. Source: ${source.en}`,
    }
  const unsure = due.provisional ? provisionalNote : { zh: '', en: '' }
  const skipped = stops.filter(({ from, until }) => from !== until)
  const spans = (to: string, language: keyof LocalizedText) =>
    skipped.map(({ from, until }) => `${formatOptionalDay(from)[language]}${to}${formatOptionalDay(until)[language]}`)
  const without =
    skipped.length === 0
      ? { zh: '', en: '' }
      : { zh: `，${spans('至', 'zh').join('、')}不计`, en: `, excluding ${spans(' to ', 'en').join(', ')}` }
  const late = changesBetween(since, due.day, county)
  const changed = {
    zh: late.map(({ day, works, source: by }) => `，${formatOptionalDay(day).zh}按${by}改为${works ? '上班' : '放假'}`).join(''),
    en: late
      .map(({ day, works, source: by }) => `, ${formatOptionalDay(day).en} made a day of ${works ? 'work' : 'rest'} by ${by}`)
      .join(''),
  }
  return {
    zh: `自${formatOptionalDay(since).zh}起${span.zh}${without.zh}${changed.zh}，到${formatOptionalDay(due.day).zh}${unsure.zh}。依据：${source.zh}`,
    en: `${span.en} from ${formatOptionalDay(since).en}${without.en}${changed.en}: by ${formatOptionalDay(due.day).en}${unsure.en}. Source: ${source.en}`,
  }
}

/** Checks the procedure's `restrictsOpening`. */
export const mayReadOpening = ({ defined }: CaseDetail, { own, sides }: CaseReader): boolean =>
  defined.restrictsOpening !== true || own || sides.length > 0

/** Returns each entry's answers as this reader may see them. Internal forms are hidden from the applicant. */
export function visibleAnswers(detail: CaseDetail, reader: CaseReader): Answers[] {
  const { defined, rows } = detail
  return rows.map((row) => {
    const [step, answers] = [parseVoidedName(row.step) ?? row.step, row.voidedAnswers ?? row.answers]
    if (step === 'open' && !mayReadOpening(detail, reader)) return {}
    if (!reader.own) return maskAnswers(detail, answers)
    if (defined.inner?.includes(defined.steps[step]?.form ?? '') === true) return {}
    return reader.bySecret === true ? maskAnswers(detail, answers) : omitExcludedAccounts(detail, answers)
  })
}

/** Explains why the case is not with its usual office, or does not move. */
function staffingNotice(
  turns: readonly { side: string; nodeId: string; standsInFor: string | null; unstaffed: boolean }[],
  names: ReadonlyMap<string, string>,
  missingPosts: LocalizedText | undefined,
): { notice?: LocalizedText } {
  const stranded = turns.find(({ side }) => turns.every((turn) => turn.side !== side || turn.unstaffed))
  if (stranded !== undefined) {
    const name = names.get(stranded.nodeId)
    const { zh, en } = missingPosts ?? { zh: '办件已保存，无需重新提交。', en: 'There is no need to apply again.' }
    return {
      notice: {
        zh: `${name}暂无可办理的工作人员，已提醒管理员安排。${zh}`,
        en: `${name} has no staff for this yet, and the administrators have been told. ${en}`,
      },
    }
  }
  const moved = turns.find(({ standsInFor }) => standsInFor !== null)
  if (moved === undefined) return missingPosts === undefined ? {} : { notice: missingPosts }
  const [own = '', standIn] = [names.get(moved.standsInFor ?? ''), names.get(moved.nodeId)]
  return { notice: { zh: `本环节由${standIn}代${own}办理。`, en: `${standIn} handles this step on behalf of ${own}.` } }
}

const withMark = (label: LocalizedText, mark: LocalizedText): LocalizedText => ({
  zh: `${label.zh}（${mark.zh}）`,
  en: `${label.en} (${mark.en})`,
})

/** Adds to the label of an entry that a later one has voided or amended. */
function markIfCorrected({ rows }: CaseDetail, entryId: string, label: LocalizedText): LocalizedText {
  const at = rows.findLastIndex(({ step, answers }) => step === correctionStep && answers['correctedEntryId'] === entryId)
  if (at < 0) return label
  const mark = rows[at]?.state === rows[at - 1]?.state ? { zh: '已更正', en: 'corrected' } : voidedMark
  return withMark(label, mark)
}

const correctionNotice: LocalizedText = {
  zh: '录错了人或日期的，请在支部的“变动记录”中撤销或更正。',
  en: 'If the person or the date is wrong, void or correct the entry under the branch’s “Member changes”.',
}

/** A case whose step can be voided has made no ledger entry. */
const isCorrectable = ({ caller: { post } }: Context, { defined, defined: { correction, states }, life, rows }: CaseDetail): boolean =>
  correction !== undefined &&
  !('remedy' in correction) &&
  states[getCaseState(life)]?.end === 'done' &&
  findVoidingRemedy(defined, rows.at(-1)?.step ?? '', life.answers) !== undefined &&
  post !== null &&
  holds(post.role, 'correct:member')

/** Builds the API view of a case: its timeline, pending sides, deadlines, and the steps that the reader can take. */
export async function serializeCase(ctx: Context, detail: CaseDetail, reader: CaseReader): Promise<z.output<typeof Case>> {
  const { defined, life, rows, offices, id, county, number } = detail
  const state = defined.states[getCaseState(life)]
  const today = dayOf(ctx.now)
  const erasableOn = reader.keeps === true && detail.key !== undefined ? findErasableDate(detail, today) : undefined
  const names = new Map([...offices.values()].map((office) => [office.id, office.name]))
  const [turns, alike, warnings, missingPosts] = await Promise.all([
    ctx.query(sql<{ side: string; nodeId: string; standsInFor: string | null; unstaffed: boolean }>`
      select side, node_id, stands_in_for,
        exists (select from agencies.agency g where g.id = t.node_id and not ${isStaffed(sql`g.id`, sql`t.may`)}) as unstaffed
      from cases.turn t
      where county = ${county} and case_id = ${id} and done_on is null and node_id is not null order by length(path) desc`),
    reader.own ? [] : findSimilarCaseNumbers(ctx, detail),
    state?.end === undefined ? listCaseWarnings(ctx, detail, reader.own) : undefined,
    state?.end === undefined ? findStaffingNotice(ctx, id) : undefined,
  ])
  const others = [...rows, ...turns].flatMap(({ nodeId }) => (nodeId === null || names.has(nodeId) ? [] : [nodeId]))
  for (const place of others.length === 0 ? [] : await findPlaces(ctx, others)) names.set(place.id, place.name)
  const applicantLabel = reader.own ? you : defined.sealed === true ? theReporter : theApplicant
  // Staff of different units do not know each other, so names are prefixed with the unit.
  const isJoint = defined.agencies === true && listOwnerSides(defined).length > 0
  const by = ({ side, nodeId, accountId, byName }: CaseDetail['rows'][number]): LocalizedText => {
    const name = names.get(nodeId ?? '')
    const signed = isJoint && name !== undefined ? `${name} ${byName}` : (byName ?? '')
    if (byName !== null) return { zh: signed, en: signed }
    if (defined.sides[side] === 'machine' || (side === '' && nodeId === null)) return systemLabel
    if (defined.sides[side] === 'applicant' && defined.sealed === true) return applicantLabel
    if (defined.sides[side] === 'applicant' && name === undefined && accountId === null && detail.key !== undefined) return byReceipt
    if (defined.sides[side] === 'applicant')
      return name === undefined ? applicantLabel : { zh: `${name}代办`, en: `${name}, for the applicant` }
    const known = name ?? findMemberOnSide(detail, side)?.name ?? ''
    return { zh: known, en: known }
  }
  const staffing = staffingNotice(turns, names, missingPosts)
  // While the notice names a stand-in, the posts missing for later steps are a warning.
  if (missingPosts !== undefined && staffing.notice?.zh.includes(missingPosts.zh) !== true) warnings?.push(missingPosts)
  const who = ctx.caller.account?.id ?? ''
  const entryAnswers = visibleAnswers(detail, reader)
  const agreed = isScheduledState(defined, getCaseState(life))
  const waits = getAwaitedSides(defined, life)
  const awaited = [...waits].filter(([side]) => !agreed || reader.sides.includes(side))
  const until = waits.size === 0 && state?.end === undefined ? getPendingAction(defined, life).due?.day : undefined
  const ownEntry = detail.key && rows.findLast((row) => isOwnStep(ctx, detail, reader, row))
  const can = (step: string, side: string) =>
    validateStep(defined, life, { step, side, who, on: today, at: ctx.now.toISOString() }) === undefined
  return {
    id,
    county,
    areaCode: detail.areaCode,
    number,
    procedure: defined.code,
    version: defined.version,
    words: defined.words,
    state: getCaseState(life),
    stateWords: state?.words ?? appliedLabel,
    end: state?.end ?? null,
    openedOn: detail.openedOn,
    office: [...offices.values()][0]?.name ?? '',
    organisationId: detail.organisationId,
    waitsFor: awaited.map(([side, steps]) => {
      const { stands, since, due, moment } = getPendingAction(defined, life, side)
      const member = findMemberOnSide(detail, side)
      // The turn may have been escalated to a superior.
      const places = turns.flatMap((turn) => (turn.side === side ? (names.get(turn.nodeId) ?? []) : []))
      const known = member?.name ?? (places.length === 0 ? offices.get(side)?.name : places.join('、'))
      // A branch may act for its members, but the task still belongs to the member.
      const isReadersSide = member === undefined ? reader.sides.includes(side) : member.memberId === ctx.caller.account?.subjectId
      // Separation of duties may bar the caller, while colleagues at the same office can still act.
      const yours = isReadersSide && (!isOffice(defined.sides[side]) || steps.some((step) => can(step, side)))
      const isHere = turns.some((turn) => turn.side === side && turn.nodeId === ctx.caller.post?.node.id)
      const called = isHere && isReadersSide && !yours ? { zh: `${known}其他工作人员`, en: `another officer at ${known}` } : undefined
      const name = called ?? (known === undefined ? applicantLabel : { zh: known, en: known })
      return {
        name,
        ...(stands !== getCaseState(life) && { stands: getPendingActionLabel(defined, stands) }),
        since: rows[since]?.on ?? detail.openedOn,
        due: due?.day ?? null,
        ...(moment && { time: formatTimeOfDay(moment) }),
        late: !agreed && (moment === undefined ? due !== null && due.day < today : moment < ctx.now),
        yours,
      }
    }),
    ...staffing,
    ...(isCorrectable(ctx, detail) && { notice: correctionNotice }),
    ...(until !== undefined && { until }),
    agreed,
    clocks: (state?.end === undefined ? calculateCaseClocks(defined, life) : []).map((clock) => ({
      words: clock.words,
      sentence: formatDeadline(clock, county),
      due: clock.due?.day ?? null,
      provisional: clock.due?.provisional ?? false,
    })),
    personal:
      detail.key === undefined ? 'erased' : reader.keeps === true && state?.end !== undefined && erasableOn === undefined ? 'here' : 'kept',
    ...(erasableOn !== undefined && { erasableOn }),
    certified: hasCertificate(detail),
    alike,
    ...(warnings && { warnings }),
    ...(kindOf(defined.code) === 'life' && { parts: await listBundleParts(ctx, detail) }),
    entries: rows.slice(0, reader.entryCount).map((row, i) => {
      // A corrected decision is issued again by the office that made it.
      const { side: sideName } = rows.find((each) => each.id === row.answers['correctedEntryId']) ?? row
      const [step, side] = [defined.steps[row.step], defined.sides[sideName]]
      const isAbove = detail.organisationId !== null && typeof side === 'object' && 'above' in side
      const common = {
        id: row.id,
        step: row.step,
        by: by(row),
        on: row.on,
        at: row.at ?? ctx.now.toISOString(),
        ...(isAbove && { superior: offices.get(sideName)?.name }),
      }
      const empty = { ...common, answers: {}, form: null, paper: null }
      if (row.step === voidingStep) return { ...empty, words: [row.answers[voidingStep]].find(isLocalizedText) ?? voidingLabel }
      const voidedStep = defined.steps[parseVoidedName(row.step) ?? '']
      if (voidedStep !== undefined) {
        const voided = { form: voidedStep.form ?? null, answers: entryAnswers[i] ?? {} }
        return { ...empty, words: withMark(voidedStep.words, voidedMark), voided }
      }
      if (row.step === correctionStep) {
        const { [correctionStep]: label, ...answers } = entryAnswers[i] ?? {}
        const paper = row.state === rows[i - 1]?.state ? defined.states[row.state]?.paper : undefined
        return { ...common, words: isLocalizedText(label) ? label : correctedLabel, answers, form: null, paper: paper ?? null }
      }
      const openingLabel = defined.sealed === true ? reportedLabel : defined.sides[row.side] === 'applicant' ? appliedLabel : recordedLabel
      return {
        ...common,
        words: markIfCorrected(detail, row.id, step?.words ?? defined.opens.words ?? openingLabel),
        answers: entryAnswers[i] ?? {},
        form: step === undefined ? defined.opens.form : (step.form ?? null),
        paper: findIssuedDocument(detail, i) ?? null,
      }
    }),
    ...(ownEntry && { ownEntryId: ownEntry.id }),
    steps: Object.entries(defined.steps).flatMap(([name, step]) => {
      const sides = list(step.by).filter((one) => reader.sides.includes(one) && defined.sides[one] !== 'machine')
      if (detail.key === undefined || !sides.some((side) => can(name, side))) return []
      const { words, form = null, anytime = false, owed, again = form === defined.opens.form } = step
      const isSettled = owed !== undefined && !sides.some((side) => waits.has(side))
      return [{ step: name, words, form, quiet: anytime || isSettled, again }]
    }),
  }
}

/** Formats a time as `14:05`, in Asia/Shanghai. */
export const formatTimeOfDay = (moment: Date | string): string =>
  new Date(new Date(moment).getTime() + 8 * 3_600_000).toISOString().slice(11, 16)

/** Lists the cases that a life-event bundle (一件事) has started so far. */
async function listBundleParts(ctx: Context, { county, id }: CaseDetail): Promise<NonNullable<z.output<typeof Case>['parts']>> {
  const parts = await ctx.query(sql<Pick<CaseDetail, 'id' | 'number' | 'procedure' | 'version'> & { state: string }>`
    select id, number, procedure, version, state from cases.case k
    where county = ${county} and about_id = ${id} and ${caseKindSql} = 'service' order by opened_on, procedure`)
  return parts.map(({ procedure, version, state, ...part }) => {
    const { words, states } = getProcedureDefinition(procedure, version)
    return { ...part, words, stateWords: states[state]?.words ?? words }
  })
}

/**
 * Returns the numbers of the same people's other open cases of this procedure. For a service item, includes cases granted within the
 * look-back period (SVC-EARLIER).
 */
async function findSimilarCaseNumbers(ctx: Context, { county, id, procedure, defined: { states } }: CaseDetail): Promise<string[]> {
  const { n: days } = resolveTimeLimit('SVC-EARLIER.paid', { on: dayOf(ctx.now), at: county })
  const granted = kindOf(procedure) === 'service' ? Object.keys(states).filter((state) => states[state]?.end === 'done') : []
  const found = await findCasesOfPerson(
    ctx,
    sql`array(select identity_hash from cases.concerned where county = ${county} and case_id = ${id} and field <> 'proxy')`,
    sql`c.field <> 'proxy' and k.procedure = ${procedure} and k.id <> ${id}
      and (k.closed_on is null or (k.state = any(${granted}::text[]) and k.closed_on > platform.today() - ${days}::int))`,
  )
  return found.map(({ number }) => number)
}
