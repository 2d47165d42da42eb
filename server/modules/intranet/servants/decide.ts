/**
 * Decisions about one civil servant. The same function evaluates a case when it is opened and again, under the office's lock, when it is
 * approved.
 */
import { accountsNear, addFact, endFact, exported, type Fact, getFile, isNearAny, look, type NewFact } from '#modules/intranet/cadres'
import type { StepHooks } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { type Context, DomainError, advisoryLock, type Node, type LocalizedText, type Services, validationError } from '#platform'
import { type Answers, type Chosen, dueAfter, stateOf, timeOf } from '#procedures'
import { addDays, cite, dated, dayOf } from '#rules'
import { type Grade, grades, roomFor } from '#rules/grades'
import { kinAt, leading, type Person, prospectFor, quotaAt, retirementFor, type Staff, staffOn, trialOf, unfitOf } from './people.ts'

export interface Judged {
  /** The ids of the files concerned. */
  about: string[]
  brought: Answers
  /** The facts that approval ends, and their last day. */
  ends?: { facts: readonly (Fact | undefined)[]; until: string }
  adds?: NewFact[]
}

/**
 * Validates a case and computes its effects.
 * @throws DomainError naming the field that fails a check
 */
export type Judge = (ctx: Context, office: Node, answers: Answers) => Promise<Judged>

export const refusal = (field: string, { zh, en }: LocalizedText) => validationError('WRONG_STATE', `body.answers.${field}`, zh, en)
export const idIn = (answers: Answers, field: string): string => (answers[field] as Chosen).entryId
export const together = (lines: readonly LocalizedText[]): LocalizedText => ({
  zh: lines.map(({ zh }) => zh).join('。'),
  en: lines.map(({ en }) => en).join('. '),
})

/** Returns the file id of the case's subject, or the ids on its assessment sheet. */
const filesIn = (answers: Answers): string[] =>
  answers['person'] === undefined ? Object.keys(answers['outcomes'] ?? {}) : [idIn(answers, 'person')]

/**
 * Logs reading a case as file access, and downloading its PDF as an export.
 * @returns the watermark
 */
async function recorded(ctx: Context, services: Services, office: Node, answers: Answers, paper?: string): Promise<string> {
  if (answers['person'] === undefined) return exported(ctx, office, 'GRADE', ['CONDUCT'], paper ?? null)
  // Joining a unit includes a check for relatives there, as in an appointment.
  const moves = answers['unit'] !== undefined
  const only = ['BASIC', 'CAREER', 'CONDUCT', ...(moves ? (['FAMILY'] as const) : [])] as const
  return (await look(ctx, services, office, idIn(answers, 'person'), moves ? 'APPOINTMENT' : 'GRADE', { only, paper })).watermark
}

async function officeOf(ctx: Context, organisationId: string | null): Promise<Node> {
  const office = await findNode(ctx, organisationId ?? '')
  if (office === undefined) throw new DomainError('NOT_FOUND')
  return office
}

/** Builds a procedure's step hooks from its evaluator. */
export const judgedBy = (judge: Judge): Partial<StepHooks> => ({
  async opens(ctx, services, { organisation }, answers) {
    if (organisation === null) throw new DomainError('NOT_FOUND')
    // Log first, because an error message also reveals file contents.
    await recorded(ctx, services, organisation, answers)
    const { about, brought } = await judge(ctx, organisation, answers)
    for (const id of about) await getFile(ctx, organisation, id)
    return { ...brought, apart: await accountsNear(ctx, organisation, about) }
  },
  isApart: (ctx, { county, life }) => isNearAny(ctx, county, filesIn(life.answers)),
  seen: async (ctx, services, { organisationId, life }, paper) =>
    recorded(ctx, services, await officeOf(ctx, organisationId), life.answers, paper),
  async moved(ctx, _services, { organisationId, life }, added) {
    if (added.length === 0 || stateOf(life) !== 'APPROVED') return
    const office = await officeOf(ctx, organisationId)
    await advisoryLock(ctx, `servants of ${office.id}`)
    const { about, ends, adds = [] } = await judge(ctx, office, life.answers)
    for (const id of about.toSorted()) await getFile(ctx, office, id, true)
    for (const fact of ends?.facts ?? []) if (fact && ends) await endFact(ctx, office, fact.id, ends.until)
    await addFact(ctx, office, adds)
  },
})

type OfOne = (staff: Staff, person: Person, answers: Answers) => Omit<Judged, 'about'>

const ofOne =
  (judge: OfOne, isServant = true): Judge =>
  async (ctx, office, answers) => {
    const { id } = await getFile(ctx, office, idIn(answers, 'person'))
    const staff = await staffOn(ctx, office, dayOf(ctx.now))
    const person = (isServant ? staff.servants : staff.people).find((each) => each.id === id)
    if (person === undefined)
      throw refusal('person', { zh: '这位同志不是在职公务员，请先办理公务员登记。', en: 'They are no civil servant: register them first.' })
    return { about: [id], ...judge(staff, person, answers) }
  }

const paperOf = ({ paper }: Answers) => (paper === undefined ? {} : { paper })
const newGrade = ({ id }: Person, grade: Grade, from: string, answers: Answers): NewFact => ({
  cadreId: id,
  kind: 'GRADE',
  from,
  answers: { grade, ...paperOf(answers) },
})
const newRegistration = ({ id }: Person, way: unknown, answers: Answers): NewFact => ({
  cadreId: id,
  kind: 'REGISTRATION',
  from: String(answers['on']),
  unitId: idIn(answers, 'unit'),
  answers: { way, ...paperOf(answers) },
})
const everything = (person: Person) => [person.registration, person.graded, ...person.offices]

function mustHaveRoom(staff: Staff, unitId: string | null, now: Grade | null, to: Grade, field: string): LocalizedText {
  const { met, sentence } = roomFor(quotaAt(staff, unitId), now, to)
  if (!met) throw refusal(field, { zh: `${sentence.zh}。`, en: `${sentence.en}.` })
  return sentence
}

/**
 * Requires an explanation if relatives work in the unit. That is allowed, but not in all positions, and this case names no position. So the
 * office states how they are separated, and the head reviews it.
 */
function mustAvoid(staff: Staff, person: Person, unit: { id: string; name: string }, answers: Answers): LocalizedText[] {
  const names = kinAt(staff, person, unit.id).map(({ name }) => name)
  if (names.length === 0) return []
  const law = cite('CADRE-AVOID', staff)
  const zh = `亲属${names.join('、')}在${unit.name}：双方不得直接隶属于同一领导或有直接上下级关系，一方任领导的，另一方不得从事组织、人事、纪检、监察、审计、财务工作（${law.zh}）`
  const en = `Kin serve in ${unit.name}: ${names.join(', ')}. They must not be directly under one leader or one another, nor one lead where the other does personnel, discipline, audit or finance work (${law.en})`
  if (answers['avoids'] !== undefined) return [{ zh, en }]
  throw refusal('avoids', {
    zh: `${zh}。请写明岗位怎样回避，或换一个单位；已经提交的，撤回重办。`,
    en: `${en}. Say how their posts are kept apart, or choose another unit; if it is handed in already, withdraw it and begin anew.`,
  })
}

/** Checks that a person can join a unit: a vacancy in the establishment and in the grade quota, and avoidance of relatives. */
function mustFit(staff: Staff, person: Person, answers: Answers, grade: Grade | null): LocalizedText {
  const unit = staff.units.find(({ id }) => id === idIn(answers, 'unit'))
  if (unit === undefined || unit.kind === 'INSTITUTION')
    throw refusal('unit', { zh: '事业单位不登记公务员，请选一个机关。', en: 'An institution has no civil servants: choose an organ.' })
  const held = staff.servants.filter(({ unitId }) => unitId === unit.id).length
  const sum = { zh: `编制${unit.establishment}名，实有${held}人`, en: `The establishment is ${unit.establishment}, and ${held} are there` }
  if (held >= unit.establishment) throw refusal('unit', { zh: `${sum.zh}，没有空编。`, en: `${sum.en}: no place is free.` })
  return together([
    sum,
    ...(grade === null ? [] : [mustHaveRoom(staff, unit.id, null, grade, 'unit')]),
    ...mustAvoid(staff, person, unit, answers),
  ])
}

/** Returns the effective date, after checking that it is later than the facts that it ends. */
function mustFollow(answers: Answers, facts: readonly (Fact | undefined)[], dayOfFact = (fact: Fact) => fact.from): string {
  const on = String(answers['on'])
  const last = facts.flatMap((fact) => (fact ? [dayOfFact(fact)] : [])).find((day) => day >= on)
  if (last === undefined) return on
  throw refusal('on', { zh: `应在${dated(last).zh}之后，请核对日期。`, en: `It must lie after ${dated(last).en}; check the day.` })
}

const register: OfOne = (staff, person, answers) => {
  if (person.registration)
    throw refusal('person', { zh: '已经登记过了；换单位请办理转任。', en: 'They are registered; to move them, use an exchange.' })
  const earlier = person.facts.filter(({ kind }) => kind === 'REGISTRATION')
  const on = mustFollow(answers, earlier, ({ from, until }) => until ?? from)
  const grade = (answers['grade'] as Grade | undefined) ?? person.grade
  const isNew = grade !== null && grade !== person.grade
  return {
    brought: { checked: mustFit(staff, person, answers, grade) },
    ends: { facts: isNew ? [person.graded] : [], until: addDays(on, -1) },
    adds: [newRegistration(person, answers['way'], answers), ...(isNew ? [newGrade(person, grade, on, answers)] : [])],
  }
}

const endProbation: OfOne = (staff, person, answers) => {
  const until = trialOf(person, staff.at)
  if (until === null) throw refusal('person', { zh: '这位同志不在试用期。', en: 'They are not on probation.' })
  const sum = { zh: `试用期到${dated(until).zh}`, en: `Probation lasts until ${dated(until).en}` }
  if (staff.on <= until) throw refusal('person', { zh: `${sum.zh}，期满后再办。`, en: `${sum.en}; come back after it.` })
  if (answers['result'] === 'FAILED') return { brought: { checked: sum }, ends: { facts: everything(person), until: staff.on } }
  const grade = answers['grade'] as Grade
  const room = mustHaveRoom(staff, person.unitId, null, grade, 'grade')
  return { brought: { checked: together([sum, room]) }, adds: [newGrade(person, grade, addDays(until, 1), answers)] }
}

const promote: OfOne = (staff, person, answers) => {
  const { to, from, lines } = prospectFor(person, staff.on)
  const sum = together(lines)
  if (to === null || from === null) throw refusal('person', { zh: `不能晋升：${sum.zh}。`, en: `No promotion. ${sum.en}.` })
  if (staff.on < from)
    throw refusal('person', { zh: `${dated(from).zh}起才能晋升：${sum.zh}。`, en: `Not before ${dated(from).en}. ${sum.en}.` })
  if ((answers['to'] ?? to) !== to)
    throw refusal('person', {
      zh: '公示以后职务或职级变了，请撤回重办。',
      en: 'Their office or grade has changed since the notice: withdraw it and begin anew.',
    })
  return {
    brought: {
      to,
      postedUntil: dueAfter(staff.on, timeOf('CS-GRADE-NOTICE.notice', staff), [], staff.at)?.day,
      checked: together([sum, mustHaveRoom(staff, person.unitId, person.grade, to, 'person')]),
    },
    ends: { facts: [person.graded], until: addDays(staff.on, -1) },
    adds: [newGrade(person, to, staff.on, answers)],
  }
}

const exchange: OfOne = (staff, person, answers) => {
  if (leading(person).length > 0)
    throw refusal('what', { zh: '担任领导职务的，请通过选拔任用办理。', en: 'Whoever holds a leading office moves by an appointment.' })
  if (trialOf(person, staff.at) !== null)
    throw refusal('what', { zh: '任职定级以后才能转任。', en: 'Nobody is exchanged while on probation.' })
  if (person.unitId === idIn(answers, 'unit'))
    throw refusal('unit', { zh: '已经在这个单位，请选另一个。', en: 'They are there already: choose another unit.' })
  const facts = [person.registration, ...person.offices]
  return {
    brought: { checked: mustFit(staff, person, answers, person.grade) },
    ends: { facts, until: addDays(mustFollow(answers, facts), -1) },
    adds: [newRegistration(person, 'EXCHANGED', answers)],
  }
}

const lower: OfOne = (_staff, person, answers) => {
  const ladder = Object.keys(grades) as Grade[]
  const [why, to] = [unfitOf(person), person.grade && ladder[ladder.indexOf(person.grade) + 1]]
  if (why === null || !to)
    throw refusal('what', {
      zh: '没有待处理的不称职，或没有更低的职级。',
      en: 'No finding of unfitness waits for this, or there is no lower grade.',
    })
  const on = mustFollow(answers, [person.graded])
  const year = Math.max(...Object.keys(person.outcomes).map(Number))
  if (on <= `${year}-12-31`) throw refusal('on', { zh: `应在${year}年度结束之后。`, en: `It must lie after the end of ${year}.` })
  const checked = together([why, { zh: `降为${grades[to].zh}`, en: `Down to: ${grades[to].en}` }])
  return { brought: { checked }, ends: { facts: [person.graded], until: addDays(on, -1) }, adds: [newGrade(person, to, on, answers)] }
}

const leave: OfOne = (_staff, person, answers) => {
  const checked = answers['what'] === 'RETIRED' ? retirementFor(person)?.sentence : answers['what'] === 'DISMISSED' ? unfitOf(person) : null
  const facts = everything(person)
  return { brought: checked ? { checked } : {}, ends: { facts, until: addDays(mustFollow(answers, facts), -1) } }
}

const change: OfOne = (staff, person, answers) =>
  (answers['what'] === 'EXCHANGED' ? exchange : answers['what'] === 'LOWERED' ? lower : leave)(staff, person, answers)

const resign: OfOne = ({ positions, on }, person) => {
  const leads = person.offices.some(({ positionId }) => positions.some((seat) => seat.id === positionId && seat.leads))
  return { brought: { who: leads ? 'LEADER' : 'OTHER' }, ends: { facts: everything(person), until: addDays(on, -1) } }
}

export const judges = {
  'servant-registration': ofOne(register, false),
  'servant-probation': ofOne(endProbation),
  'grade-promotion': ofOne(promote),
  'servant-change': ofOne(change),
  'servant-resignation': ofOne(resign),
}
