/**
 * Decisions about one civil servant. The same function evaluates a case when it is opened and again, under the office's lock, when it is
 * approved. `personEvaluators`, at the end, maps each procedure to its function.
 *
 * A fact is a dated entry in a personnel file. `office` is the organisation that handles the case; `person.offices` are positions held.
 */
import {
  listConflictedAccounts,
  addCheckedFacts,
  assertNotAdmonished,
  decisionVoidingHooks,
  endFact,
  findDeath,
  findExpulsion,
  findFactViolation,
  logCadreListAccess,
  type Fact,
  getFile,
  includesOwnOrKinFile,
  readCadreFileAudited,
  recordDecision,
  type NewFact,
} from '#modules/intranet/cadres'
import type { StepHooks } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { type Context, DomainError, type Node, type LocalizedText, type Services, validationError } from '#platform'
import { type Answers, type Chosen, calculateDueDate, getCaseState, resolveTimeLimit } from '#procedures'
import { addDays, cite, formatDayWithYear, dayOf } from '#rules'
import { type Grade, grades, checkGradeVacancy } from '#rules/grades'
import {
  listKinInUnit,
  leadingOffices,
  type Person,
  promotionProspect,
  unitQuota,
  retirementFor,
  type Staff,
  loadStaffAsOf,
  probationEndDate,
  pendingUnfitAction,
} from './people.ts'
import { lockServants, servantVoiding } from './voiding.ts'

export interface Evaluation {
  /** The ids of the files concerned. */
  about: string[]
  /** Form values that the server fills in. `checked` is the summary of the checks. */
  brought: Answers
  /** The facts that approval ends, and their last day. */
  ends?: { facts: readonly (Fact | undefined)[]; until: string; isDeath?: boolean }
  adds?: NewFact[]
}

/**
 * Validates a case and computes its effects.
 * @throws DomainError naming the field that fails a check
 */
export type Evaluator = (ctx: Context, office: Node, answers: Answers) => Promise<Evaluation>

export const answerError = (field: string, { zh, en }: LocalizedText) => validationError('WRONG_STATE', `body.answers.${field}`, zh, en)
export const selectedId = (answers: Answers, field: string): string => (answers[field] as Chosen).entryId
export const joinMessages = (lines: readonly LocalizedText[]): LocalizedText => ({
  zh: lines.map(({ zh }) => zh).join('。'),
  en: lines.map(({ en }) => en).join('. '),
})

/** Returns the file id of the case's subject, or the ids on its assessment sheet. */
const concernedFileIds = (answers: Answers): string[] =>
  answers['person'] === undefined ? Object.keys(answers['outcomes'] ?? {}) : [selectedId(answers, 'person')]

/**
 * Logs reading a case as file access, and downloading its PDF as an export.
 * @param paper the PDF's title, if it is downloaded
 * @returns the watermark
 */
async function logCaseAccess(ctx: Context, services: Services, office: Node, answers: Answers, paper?: string): Promise<string> {
  if (answers['person'] === undefined) return logCadreListAccess(ctx, office, 'GRADE', ['CONDUCT'], paper ?? null)
  // Joining a unit includes a check for relatives there, as in an appointment.
  const joinsUnit = answers['unit'] !== undefined
  const only = ['BASIC', 'CAREER', 'CONDUCT', ...(joinsUnit ? (['FAMILY'] as const) : [])] as const
  return (
    await readCadreFileAudited(ctx, services, office, selectedId(answers, 'person'), joinsUnit ? 'APPOINTMENT' : 'GRADE', { only, paper })
  ).watermark
}

async function getOffice(ctx: Context, organisationId: string | null): Promise<Node> {
  const office = await findNode(ctx, organisationId ?? '')
  if (office === undefined) throw new DomainError('NOT_FOUND')
  return office
}

/** Runs an evaluation, and returns the reason if it fails. */
export async function listRefusals(evaluate: () => Evaluation | Promise<Evaluation>): Promise<LocalizedText[]> {
  try {
    await evaluate()
    return []
  } catch (error) {
    if (error instanceof DomainError) return [error.sentence]
    throw error
  }
}

/** Builds a procedure's step hooks from its evaluator. */
export const hooksForEvaluator = (evaluate: Evaluator): Partial<StepHooks> => ({
  ...decisionVoidingHooks(servantVoiding),
  async opens(ctx, services, { organisation }, answers) {
    if (organisation === null) throw new DomainError('NOT_FOUND')
    // Log first, because an error message also reveals file contents.
    await logCaseAccess(ctx, services, organisation, answers)
    const { about, brought } = await evaluate(ctx, organisation, answers)
    for (const id of about) await getFile(ctx, organisation, id)
    return { ...brought, apart: await listConflictedAccounts(ctx, organisation, about) }
  },
  isApart: (ctx, { county, life }) => includesOwnOrKinFile(ctx, county, concernedFileIds(life.answers)),
  seen: async (ctx, services, { organisationId, life }, paper) =>
    logCaseAccess(ctx, services, await getOffice(ctx, organisationId), life.answers, paper),
  async warnings(ctx, { organisationId, life }) {
    const refusals = await listRefusals(async () => evaluate(ctx, await getOffice(ctx, organisationId), life.answers))
    return refusals.map(({ zh, en }) => ({
      zh: `本件已不能批准，请核对后撤回：${zh}`,
      en: `This case can no longer be approved. Check and withdraw it. ${en}`,
    }))
  },
  async moved(ctx, services, { id: caseId, organisationId, procedure, defined, life }, [entry]) {
    if (entry === undefined || defined.states[getCaseState(life)]?.end !== 'done') return
    const office = await getOffice(ctx, organisationId)
    await lockServants(ctx, office)
    const { about, ends, adds = [] } = await evaluate(ctx, office, life.answers)
    for (const id of about.toSorted()) await getFile(ctx, office, id, true)
    if (procedure === 'grade-promotion') await assertNotAdmonished(ctx, services, office, selectedId(life.answers, 'person'))
    await recordDecision(ctx, office, { caseId, entryId: entry.id, cadreIds: about }, async () => {
      for (const fact of ends?.facts ?? [])
        if (fact && ends)
          await endFact(ctx, office, fact.id, ends.until, ends.isDeath && fact.kind === 'REGISTRATION' ? { endedBy: 'DIED' } : {})
      await addCheckedFacts(ctx, office, adds)
    })
  },
})

type PersonEvaluator = (staff: Staff, person: Person, answers: Answers) => Omit<Evaluation, 'about'>

/**
 * Evaluates a case about the selected person, and checks the facts that it would add.
 * @throws DomainError naming the field that fails a check
 */
export function evaluatePerson(evaluate: PersonEvaluator, staff: Staff, answers: Answers): Evaluation {
  const person = staff.people.find(({ id }) => id === selectedId(answers, 'person'))
  if (person === undefined) throw new DomainError('NOT_FOUND')
  if (person.registration === undefined && evaluate !== register) {
    const death = findDeath(person.facts)?.words
    throw answerError(
      'person',
      death === undefined
        ? { zh: '该人员不是在职公务员，请先办理公务员登记。', en: 'This person is not a serving civil servant. Register them first.' }
        : { zh: `该同志${death.zh}，请核对人员。`, en: `This person ${death.en}. Check the selection.` },
    )
  }
  const evaluation = evaluate(staff, person, answers)
  for (const fact of evaluation.adds ?? []) {
    const violation = findFactViolation({ until: null, ...fact }, person.facts, staff.on)
    if (violation !== undefined) throw answerError(fact.kind === 'GRADE' && 'grade' in answers ? 'grade' : 'person', violation.message)
  }
  return { about: [person.id], ...evaluation }
}

/** Loads the staff as of today, then evaluates the case. */
export const forPerson =
  (evaluate: PersonEvaluator): Evaluator =>
  async (ctx, office, answers) => {
    await getFile(ctx, office, selectedId(answers, 'person'))
    return evaluatePerson(evaluate, await loadStaffAsOf(ctx, office, dayOf(ctx.now)), answers)
  }

const documentNumberOf = ({ paper }: Answers) => (paper === undefined ? {} : { paper })
const newGrade = ({ id }: Person, grade: Grade, from: string, answers: Answers): NewFact => ({
  cadreId: id,
  kind: 'GRADE',
  from,
  answers: { grade, ...documentNumberOf(answers) },
})
const newRegistration = ({ id }: Person, way: unknown, answers: Answers): NewFact => ({
  cadreId: id,
  kind: 'REGISTRATION',
  from: String(answers['on']),
  unitId: selectedId(answers, 'unit'),
  answers: { way, ...documentNumberOf(answers) },
})
const employmentFacts = (person: Person) => [person.registration, person.graded, ...person.offices]

function requireGradeVacancy(staff: Staff, unitId: string | null, from: Grade | null, to: Grade, field: string): LocalizedText {
  const { met, sentence } = checkGradeVacancy(unitQuota(staff, unitId), from, to)
  if (!met) throw answerError(field, { zh: `${sentence.zh}。`, en: `${sentence.en}.` })
  return sentence
}

/**
 * Requires an explanation if relatives work in the unit. That is allowed, but not in all positions, and this case names no position. So the
 * office states how they are separated, and the head reviews it.
 */
function checkKinAvoidance(staff: Staff, person: Person, unit: { id: string; name: string }, answers: Answers): LocalizedText[] {
  const names = listKinInUnit(staff, person, unit.id).map(({ name }) => name)
  if (names.length === 0) return []
  const law = cite('CADRE-AVOID', staff)
  const zh = `亲属${names.join('、')}在${unit.name}：双方不得直接隶属于同一领导或有直接上下级关系，一方任领导的，另一方不得从事组织、人事、纪检、监察、审计、财务工作（${law.zh}）`
  const en = `Kin serve in ${unit.name}: ${names.join(', ')}. They must not be directly under one leader or one another, nor one lead where the other does personnel, discipline, audit or finance work (${law.en})`
  if (answers['avoids'] !== undefined) return [{ zh, en }]
  throw answerError('avoids', {
    zh: `${zh}。请填写回避安排或另选单位；已提交的请撤回后重新办理。`,
    en: `${en}. Enter the avoidance arrangements or select another unit. If already submitted, withdraw and start again.`,
  })
}

/** Checks that a person can join a unit: a vacancy in its approved headcount (编制) and grade quota, and avoidance of relatives. */
function checkCanJoinUnit(staff: Staff, person: Person, answers: Answers, grade: Grade | null): LocalizedText {
  const unit = staff.units.find(({ id }) => id === selectedId(answers, 'unit'))
  if (unit === undefined || unit.kind === 'INSTITUTION')
    throw answerError('unit', {
      zh: '事业单位不办理公务员登记，请选择机关单位。',
      en: 'Public institutions cannot register civil servants. Select a party or government body.',
    })
  const headcount = staff.servants.filter(({ unitId }) => unitId === unit.id).length
  const summary = {
    zh: `编制${unit.establishment}名，实有${headcount}人`,
    en: `Authorised staff: ${unit.establishment}; actual: ${headcount}`,
  }
  if (headcount >= unit.establishment) throw answerError('unit', { zh: `${summary.zh}，无空编。`, en: `${summary.en}. No vacancy.` })
  return joinMessages([
    summary,
    ...(grade === null ? [] : [requireGradeVacancy(staff, unit.id, null, grade, 'unit')]),
    ...checkKinAvoidance(staff, person, unit, answers),
  ])
}

/** Returns the effective date, after checking that it is later than the facts that it ends, where their start is known. */
function requireLaterDate(answers: Answers, facts: readonly (Fact | undefined)[], dayOfFact = (fact: Fact) => fact.from): string {
  const on = String(answers['on'])
  const conflict = facts
    .flatMap((fact) => (fact && !(fact.answers['undated'] && fact.until === null) ? [dayOfFact(fact)] : []))
    .find((day) => day >= on)
  if (conflict === undefined) return on
  throw answerError('on', {
    zh: `应在${formatDayWithYear(conflict).zh}之后，请核对日期。`,
    en: `The date must be after ${formatDayWithYear(conflict).en}.`,
  })
}

const register: PersonEvaluator = (staff, person, answers) => {
  if (person.registration)
    throw answerError('person', {
      zh: '该人员已登记，变更单位请办理转任。',
      en: 'Already registered. Use a transfer to change their unit.',
    })
  const earlier = person.facts.filter(({ kind }) => kind === 'REGISTRATION')
  const on = requireLaterDate(answers, earlier, ({ from, until }) => until ?? from)
  const grade = (answers['grade'] as Grade | undefined) ?? person.grade
  const isNew = grade !== null && grade !== person.grade
  return {
    brought: { checked: checkCanJoinUnit(staff, person, answers, grade) },
    ends: { facts: isNew ? [person.graded] : [], until: addDays(on, -1) },
    adds: [newRegistration(person, answers['way'], answers), ...(isNew ? [newGrade(person, grade, on, answers)] : [])],
  }
}

const endProbation: PersonEvaluator = (staff, person, answers) => {
  const until = probationEndDate(person, staff.at)
  if (until === null) throw answerError('person', { zh: '该人员不在试用期。', en: 'This person is not on probation.' })
  const summary = { zh: `试用期至${formatDayWithYear(until).zh}`, en: `Probation lasts until ${formatDayWithYear(until).en}` }
  if (staff.on <= until)
    throw answerError('person', { zh: `${summary.zh}，请于期满后办理。`, en: `${summary.en}. Try again after it ends.` })
  if (answers['result'] === 'FAILED') return { brought: { checked: summary }, ends: { facts: employmentFacts(person), until: staff.on } }
  const grade = answers['grade'] as Grade
  const vacancy = requireGradeVacancy(staff, person.unitId, null, grade, 'grade')
  return { brought: { checked: joinMessages([summary, vacancy]) }, adds: [newGrade(person, grade, addDays(until, 1), answers)] }
}

const promote: PersonEvaluator = (staff, person, answers) => {
  const { to, from, lines } = promotionProspect(person, staff.on)
  const summary = joinMessages(lines)
  if (to === null || from === null)
    throw answerError('person', { zh: `不能晋升：${summary.zh}。`, en: `Not eligible for promotion. ${summary.en}.` })
  if (staff.on < from)
    throw answerError('person', {
      zh: `${formatDayWithYear(from).zh}起方可晋升：${summary.zh}。`,
      en: `Eligible from ${formatDayWithYear(from).en}. ${summary.en}.`,
    })
  // On approval, `answers.to` is the grade computed when the case was opened.
  if ((answers['to'] ?? to) !== to)
    throw answerError('person', {
      zh: '公示后职务或职级已变更，请撤回后重新办理。',
      en: 'The position or grade has changed since the notice. Withdraw and start again.',
    })
  return {
    brought: {
      to,
      postedUntil: calculateDueDate(staff.on, resolveTimeLimit('CS-GRADE-NOTICE.notice', staff), [], staff.at)?.day,
      checked: joinMessages([summary, requireGradeVacancy(staff, person.unitId, person.grade, to, 'person')]),
    },
    ends: { facts: [person.graded], until: addDays(staff.on, -1) },
    adds: [newGrade(person, to, staff.on, answers)],
  }
}

/** Moves a civil servant to another unit (转任). */
const transfer: PersonEvaluator = (staff, person, answers) => {
  if (leadingOffices(person).length > 0)
    throw answerError('what', { zh: '担任领导职务的，请通过选拔任用办理。', en: 'Use Appointments for leadership positions.' })
  if (probationEndDate(person, staff.at) !== null)
    throw answerError('what', { zh: '任职定级后方可转任。', en: 'Transfers are not allowed during probation.' })
  if (person.unitId === selectedId(answers, 'unit'))
    throw answerError('unit', { zh: '该人员已在此单位，请另选单位。', en: 'This person is already in that unit. Select another.' })
  const facts = [person.registration, ...person.offices]
  return {
    brought: { checked: checkCanJoinUnit(staff, person, answers, person.grade) },
    ends: { facts, until: addDays(requireLaterDate(answers, facts), -1) },
    adds: [newRegistration(person, 'EXCHANGED', answers)],
  }
}

/** Lowers the grade by one step after an assessment as unfit (不称职). */
const demote: PersonEvaluator = (_staff, person, answers) => {
  const gradesHighToLow = Object.keys(grades) as Grade[]
  const [why, to] = [pendingUnfitAction(person), person.grade && gradesHighToLow[gradesHighToLow.indexOf(person.grade) + 1]]
  if (why === null || !to)
    throw answerError('what', {
      zh: '无待处理的不称职考核结果，或已是最低职级。',
      en: 'There is no pending “not competent” rating, or no lower grade.',
    })
  const on = requireLaterDate(answers, [person.graded])
  const year = Math.max(...Object.keys(person.outcomes).map(Number))
  if (on <= `${year}-12-31`) throw answerError('on', { zh: `应在${year}年度结束之后。`, en: `The date must be after the end of ${year}.` })
  const checked = joinMessages([why, { zh: `降为${grades[to].zh}`, en: `Demoted to: ${grades[to].en}` }])
  return { brought: { checked }, ends: { facts: [person.graded], until: addDays(on, -1) }, adds: [newGrade(person, to, on, answers)] }
}

const endEmployment: PersonEvaluator = (_staff, person, answers) => {
  if (answers['what'] === 'EXPELLED' && findExpulsion(person.facts) === undefined)
    throw answerError('what', { zh: '请先在档案中登记开除处分。', en: 'Record the expulsion as a sanction in the file first.' })
  const checked =
    answers['what'] === 'RETIRED' ? retirementFor(person)?.sentence : answers['what'] === 'DISMISSED' ? pendingUnfitAction(person) : null
  const facts = employmentFacts(person)
  return {
    brought: checked ? { checked } : {},
    ends: { facts, until: addDays(requireLaterDate(answers, facts), -1), isDeath: answers['what'] === 'DIED' },
  }
}

const change: PersonEvaluator = (staff, person, answers) =>
  (answers['what'] === 'EXCHANGED' ? transfer : answers['what'] === 'LOWERED' ? demote : endEmployment)(staff, person, answers)

const resign: PersonEvaluator = ({ positions, on }, person) => {
  const leads = person.offices.some(({ positionId }) => positions.some((seat) => seat.id === positionId && seat.leads))
  return { brought: { who: leads ? 'LEADER' : 'OTHER' }, ends: { facts: employmentFacts(person), until: addDays(on, -1) } }
}

export const personEvaluators: Readonly<Record<string, PersonEvaluator>> = {
  'servant-registration': register,
  'servant-probation': endProbation,
  'grade-promotion': promote,
  'servant-change': change,
  'servant-resignation': resign,
}
