/** Decisions that give a civil servant a grade: the end of probation, a promotion and a demotion. */
import { randomUUID } from 'node:crypto'
import {
  type CareerChange,
  findUnfitYear,
  heightOfFact,
  heightOfStanding,
  isUndated,
  standingIn,
  toStartChange,
} from '#modules/intranet/cadres'
import type { LocalizedText } from '#platform'
import { type Answers, calculateDueDate, resolveTimeLimit } from '#procedures'
import { addDays, formatDayWithYear } from '#rules'
import { type Grade, gradeOrder, grades, checkGradeVacancy, heightOf } from '#rules/grades'
import { answerError, joinMessages } from './decide.ts'
import { assertLaterThan, dateFieldOf, type PersonEvaluator } from './evaluatePerson.ts'
import { leave } from './leaving.ts'
import {
  listMissingRatingWarnings,
  pendingUnfitAction,
  type Person,
  probationEndDate,
  promotionProspect,
  type Staff,
  unitQuota,
} from './people.ts'

export const startGrade = ({ id: cadreId }: Person, grade: Grade, from: string, { paper }: Answers, demotedFor?: string): CareerChange =>
  toStartChange({ id: randomUUID(), cadreId, kind: 'GRADE', from, answers: { grade, paper, demotedFor } })

export const describeGradeVacancy = (staff: Staff, unitId: string | null, from: Grade | null, to: Grade): LocalizedText =>
  checkGradeVacancy(unitQuota(staff, unitId), from, to).sentence

export const endProbation: PersonEvaluator = (staff, person, answers) => {
  const until = probationEndDate({ ...person, facts: [...person.allFacts] }, staff.at)
  if (until === null) throw answerError('person', { zh: '该人员不在试用期。', en: 'This person is not on probation.' })
  const summary = { zh: `试用期至${formatDayWithYear(until).zh}`, en: `Probation lasts until ${formatDayWithYear(until).en}` }
  if (staff.on <= until)
    throw answerError(dateFieldOf(answers) ?? 'person', {
      zh: `${summary.zh}，请于期满后办理。`,
      en: `${summary.en}. Try again after it ends.`,
    })
  if (answers['result'] === 'FAILED') return { brought: { checked: summary }, changes: [leave(person, answers, addDays(staff.on, 1))] }
  const grade = answers['grade'] as Grade
  return {
    brought: { checked: joinMessages([summary, describeGradeVacancy(staff, person.unitId, null, grade)]) },
    changes: [startGrade(person, grade, addDays(until, 1), answers)],
  }
}

export const promote: PersonEvaluator = (staff, person, answers) => {
  const { to, from, lines } = promotionProspect(person)
  const summary = joinMessages(lines)
  if (to === null || from === null)
    throw answerError('person', { zh: `不能晋升：${summary.zh}。`, en: `Not eligible for promotion. ${summary.en}.` })
  if (staff.on < from)
    throw answerError(dateFieldOf(answers) ?? 'person', {
      zh: `${formatDayWithYear(from).zh}起方可晋升：${summary.zh}。`,
      en: `Eligible from ${formatDayWithYear(from).en}. ${summary.en}.`,
    })
  // On approval, `answers.to` is the grade computed when the case was opened.
  if ((answers['to'] ?? to) !== to)
    throw answerError('person', {
      zh: '公示后职务或职级已变更，请撤回后重新办理。',
      en: 'The position or grade has changed since the notice. Withdraw and start again.',
    })
  assertLaterThan(
    answers,
    staff.on,
    person.allFacts.filter((fact) => fact.kind === 'GRADE' && fact.answers['grade'] === to && !isUndated(fact)),
  )
  const cautions = listMissingRatingWarnings(person)
  return {
    brought: {
      to,
      postedUntil: calculateDueDate(
        staff.today,
        resolveTimeLimit('CS-GRADE-NOTICE.notice', { on: staff.today, at: staff.at }),
        [],
        staff.at,
      )?.day,
      checked: joinMessages([summary, describeGradeVacancy(staff, person.unitId, person.grade, to), ...cautions]),
    },
    cautions,
    changes: [startGrade(person, to, staff.on, answers)],
  }
}

/** Lowers the grade by one step after an assessment as unfit (不称职). A leading office is lowered by an appointment or a removal. */
export const demote: PersonEvaluator = (_staff, person, answers) => {
  const { grade, graded, level, history, outcomes, allFacts, on } = person
  const [why, year] = [pendingUnfitAction(person), findUnfitYear(history, outcomes)]
  // A promotion since the rated year does not raise the result.
  const rated = year === undefined ? 0 : heightOfStanding(standingIn(history, `${year}-12-31`))
  const to = grade && gradeOrder.find((each) => heightOf(each) < Math.min(heightOf(grade), rated || Infinity))
  const isGradeLowered = (yearEnd: string) =>
    graded !== undefined &&
    allFacts.some(
      (fact) => fact.kind === 'GRADE' && (fact.until ?? '') >= yearEnd && fact.from < graded.from && heightOfFact(fact) > heightOf(grade),
    )
  if (why !== null && year !== undefined && heightOf(level) > 0 && (!to || isGradeLowered(`${year}-12-31`)))
    throw answerError('what', {
      zh: '该同志应降低领导职务，请通过“选拔任用”任较低职务，或办理“免职”并填写改任的职级。',
      en: 'Their leading office must be lowered. Appoint them to a lower position, or remove them and enter the new grade.',
    })
  if (why !== null && grade === null)
    throw answerError('what', {
      zh: '该同志现无职级，请在“任职记载核对”或档案中登记降低后的职级。',
      en: 'This person has no grade. Enter the lower one in “Career record check” or in the file.',
    })
  if (why === null || year === undefined || !to)
    throw answerError('what', {
      zh: '无待处理的不称职考核结果，或已是最低职级。',
      en: 'There is no pending “not competent” rating, or no lower grade.',
    })
  assertLaterThan(answers, on, [graded])
  if (on <= `${year}-12-31`) throw answerError('on', { zh: `应在${year}年度结束之后。`, en: `The date must be after the end of ${year}.` })
  const checked = joinMessages([why, { zh: `降为${grades[to].zh}`, en: `Demoted to: ${grades[to].en}` }])
  return { brought: { checked, loweredTo: to }, changes: [startGrade(person, to, on, answers, String(year))] }
}
