/**
 * The checks that all decisions about one civil servant share. Each is judged as of the day on which it takes effect.
 *
 * A fact is a dated entry in a personnel file. `office` is the organisation that handles the case; `person.offices` are positions held.
 */
import {
  assertEffectiveDay,
  describeExcesses,
  type Fact,
  findDeath,
  findFactViolation,
  getFile,
  isUndated,
  listExcesses,
  planCareerChanges,
} from '#modules/intranet/cadres'
import { DomainError } from '#platform'
import type { Answers } from '#procedures'
import { addYears, formatDayWithYear, dayOf } from '#rules'
import { answerError, type Evaluation, type Evaluator, selectedId } from './decide.ts'
import { loadStaffAsOf, type Person, type Staff } from './people.ts'

/** `staff` and `person` are as of the day of effect. */
export type PersonEvaluator = (staff: Staff, person: Person, answers: Answers, strict: boolean) => Omit<Evaluation, 'about' | 'adds'>

/** The fields that can give the day of effect. The first with an answer does, and without any it is today. */
const dateFields = ['on', 'effectiveOn', 'plannedOn', 'issuedOn']
export const dateFieldOf = (answers: Answers): string | undefined => dateFields.find((key) => answers[key] !== undefined)

/** Refuses a day of effect that is not after the start of each of these facts, where that is known. */
export function assertLaterThan(
  answers: Answers,
  on: string,
  facts: readonly (Fact | undefined)[],
  dayOfFact = (fact: Fact) => fact.from,
): void {
  const days = facts.flatMap((fact) => (fact && !(isUndated(fact) && fact.until === null) ? [dayOfFact(fact)] : []))
  const conflict = days.toSorted().findLast((day) => day >= on)
  if (conflict === undefined) return
  const { zh, en } = formatDayWithYear(conflict)
  throw answerError(dateFieldOf(answers) ?? 'person', {
    zh: `应在${zh}之后：档案中有该日的任职、职级或登记。请核对日期，或先撤销该记载。`,
    en: `The date must be after ${en}, when the file has another change. Check the date, or void that change first.`,
  })
}

function assertServing({ registration, allFacts, on }: Person, answers: Answers): void {
  if (registration !== undefined) return
  assertLaterThan(answers, on, allFacts.filter(({ kind, from }) => kind === 'REGISTRATION' && from > on).slice(0, 1))
  const death = findDeath(allFacts)?.words
  throw answerError(
    'person',
    death === undefined
      ? { zh: '该人员不是在职公务员，请先办理公务员登记。', en: 'This person is not a serving civil servant. Register them first.' }
      : { zh: `该同志${death.zh}，请核对人员。`, en: `This person ${death.en}. Check the selection.` },
  )
}

/** Makes an evaluator refuse a person who is not a serving civil servant on the day of effect. */
export const ifServing =
  (evaluate: PersonEvaluator): PersonEvaluator =>
  (staff, person, answers, strict) => {
    assertServing(person, answers)
    return evaluate(staff, person, answers, strict)
  }

/**
 * Evaluates a case about the selected person, and checks the facts that it would add and the places that it would take. A place that was
 * not free in the past only gives a caution, because the decision has been made.
 * @throws DomainError naming the field that fails a check
 */
export function evaluatePerson(evaluate: PersonEvaluator, current: Staff, answers: Answers, strict = false): Evaluation {
  const { today } = current
  for (const key of dateFields) assertEffectiveDay(answers[key], today, `body.answers.${key}`)
  const staff = current.asOf((answers[dateFieldOf(answers) ?? ''] as string | undefined) ?? today)
  if (((answers['issuedOn'] as string | undefined) ?? staff.on) < addYears(staff.on, -1))
    throw answerError('issuedOn', {
      zh: '不能比生效日期早一年以上，请核对日期。',
      en: 'It cannot be more than a year before the day of effect.',
    })
  const person = staff.people.find(({ id }) => id === selectedId(answers, 'person'))
  if (person === undefined) throw new DomainError('NOT_FOUND')
  const { changes = [], cautions = [], brought } = evaluate(staff, person, answers, strict)
  const { edits, facts } = planCareerChanges(person.allFacts, changes)
  const added = edits.flatMap(({ before, after }) => (before === undefined && after !== undefined ? after : []))
  const [since] = added.map(({ from }) => from).toSorted()
  const excesses = since === undefined ? [] : listExcesses(staff, person.id, facts, since)
  const [full] = describeExcesses(
    excesses.filter(({ isPast }) => !isPast),
    today,
  )
  if (full !== undefined)
    throw answerError(['unit', 'grade'].find((key) => key in answers) ?? 'person', { zh: `${full.zh}。`, en: `${full.en}.` })
  for (const fact of added) {
    const violation = findFactViolation(
      fact,
      facts.filter((other) => other !== fact),
      today,
    )
    if (violation !== undefined) throw answerError(fact.kind === 'GRADE' && 'grade' in answers ? 'grade' : 'person', violation.message)
  }
  return { about: [person.id], brought, changes, cautions: [...cautions, ...describeExcesses(excesses, today)] }
}

/** Loads the staff, then evaluates the case. */
export const forPerson =
  (evaluate: PersonEvaluator): Evaluator =>
  async (ctx, office, answers, strict) => {
    await getFile(ctx, office, selectedId(answers, 'person'))
    return evaluatePerson(evaluate, await loadStaffAsOf(ctx, office, dayOf(ctx.now)), answers, strict)
  }
