/** Decisions that put a civil servant into a unit: a registration and a transfer. */
import { randomUUID } from 'node:crypto'
import { type CareerChange, describeHeadcount, isUndated, toStartChange } from '#modules/intranet/cadres'
import type { LocalizedText } from '#platform'
import type { Answers } from '#procedures'
import { cite } from '#rules'
import type { Grade } from '#rules/grades'
import { answerError, joinMessages, selectedId } from './decide.ts'
import { assertLaterThan, type PersonEvaluator } from './evaluatePerson.ts'
import { describeGradeVacancy, startGrade } from './gradeChanges.ts'
import { leadingOffices, listKinInUnit, type Person, probationEndDate, type Staff } from './people.ts'

function startRegistration({ id: cadreId, on: from }: Person, way: unknown, answers: Answers, endsOffices = false): CareerChange {
  const [unitId, { paper }] = [selectedId(answers, 'unit'), answers]
  return toStartChange({ id: randomUUID(), cadreId, kind: 'REGISTRATION', from, unitId, answers: { way, paper } }, endsOffices)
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

/** Checks the kind of a unit and the avoidance of relatives, and sums up its headcount (编制) and grade quota. */
function checkCanJoinUnit(staff: Staff, person: Person, answers: Answers, grade: Grade | null): LocalizedText {
  const unit = staff.units.find(({ id }) => id === selectedId(answers, 'unit'))
  if (unit === undefined || unit.kind === 'INSTITUTION')
    throw answerError('unit', {
      zh: '事业单位不办理公务员登记，请选择机关单位。',
      en: 'Public institutions cannot register civil servants. Select a party or government body.',
    })
  return joinMessages([
    describeHeadcount(unit.establishment, staff.servants.filter(({ unitId }) => unitId === unit.id).length),
    ...(grade === null ? [] : [describeGradeVacancy(staff, unit.id, null, grade)]),
    ...checkKinAvoidance(staff, person, unit, answers),
  ])
}

export const register: PersonEvaluator = (staff, person, answers) => {
  const earlier = person.allFacts.filter(({ kind }) => kind === 'REGISTRATION')
  if (earlier.some(({ until }) => until === null))
    throw answerError('person', {
      zh: '该人员已登记，变更单位请办理转任。',
      en: 'Already registered. Use a transfer to change their unit.',
    })
  assertLaterThan(answers, person.on, earlier, ({ from, until }) => until ?? from)
  const grade = (answers['grade'] as Grade | undefined) ?? person.grade
  const isNew = grade !== null && grade !== person.grade
  return {
    brought: { checked: checkCanJoinUnit(staff, person, answers, grade) },
    changes: [startRegistration(person, answers['way'], answers), ...(isNew ? [startGrade(person, grade, person.on, answers)] : [])],
  }
}

/** Moves a civil servant to another unit (转任). */
export const transfer: PersonEvaluator = (staff, person, answers) => {
  if (leadingOffices(person).length > 0)
    throw answerError('what', { zh: '担任领导职务的，请通过选拔任用办理。', en: 'Use Appointments for leadership positions.' })
  if (probationEndDate(person, staff.at) !== null)
    throw answerError('what', { zh: '任职定级后方可转任。', en: 'Transfers are not allowed during probation.' })
  if (person.unitId === selectedId(answers, 'unit'))
    throw answerError('unit', { zh: '该人员已在此单位，请另选单位。', en: 'This person is already in that unit. Select another.' })
  assertLaterThan(
    answers,
    person.on,
    [person.registration, ...person.offices].filter((fact) => fact && !isUndated(fact)),
  )
  return {
    brought: { checked: checkCanJoinUnit(staff, person, answers, person.grade) },
    changes: [startRegistration(person, 'EXCHANGED', answers, true)],
  }
}
