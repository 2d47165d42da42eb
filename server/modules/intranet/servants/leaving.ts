/** Decisions that end a civil servant's service, such as a retirement, a dismissal or a resignation. */
import { type CareerChange, findEarlyRetirement, findExpulsion, formatFactLabel, isStatusFact, isUndated } from '#modules/intranet/cadres'
import type { Answers } from '#procedures'
import { answerError } from './decide.ts'
import { assertLaterThan, type PersonEvaluator } from './evaluatePerson.ts'
import { pendingUnfitAction, type Person, retirementFor } from './people.ts'

/**
 * Ends everything that a person holds.
 * @param on the first day out of service
 * @param reason is added to the registration
 */
export function leave(person: Person, answers: Answers, on: string, reason: Answers = {}): CareerChange {
  const held = [person.registration, person.graded, ...person.offices].filter((fact) => fact !== undefined)
  assertLaterThan(
    answers,
    on,
    person.allFacts.filter((fact) => isStatusFact(fact) && !isUndated(fact) && fact.from > person.on),
  )
  return { type: 'end', on, factIds: held.map(({ id }) => id), answers: { endedBy: undefined, exception: undefined, ...reason } }
}

const retire: PersonEvaluator = (_staff, person, answers, strict) => {
  const { exception } = answers
  const early = findEarlyRetirement(person.sex, person.allFacts, person.on)
  const { zh = '', en = '' } = early?.sentence ?? {}
  const caution = { zh: `${zh}。请核对日期，或填写提前退休依据`, en: `${en}. Check the date, or enter the grounds for an early retirement` }
  const isUnexplained = early?.met === false && exception === undefined
  if (isUnexplained && strict) throw answerError('exception', { zh: `${caution.zh}。`, en: `${caution.en}.` })
  const checked = early?.sentence ?? retirementFor(person)?.sentence
  return {
    brought: checked ? { checked } : {},
    cautions: isUnexplained ? [caution] : [],
    changes: [leave(person, answers, person.on, { endedBy: 'RETIRED', exception })],
  }
}

export const endEmployment: PersonEvaluator = (staff, person, answers, strict) => {
  const { what } = answers
  assertLaterThan(
    answers,
    person.on,
    [person.registration, person.graded, ...person.offices].filter((fact) => fact && !isUndated(fact)),
  )
  if (what === 'RETIRED') return retire(staff, person, answers, strict)
  if (what === 'EXPELLED' && findExpulsion(person.allFacts) === undefined)
    throw answerError('what', { zh: '请先在档案中登记开除处分。', en: 'Record the expulsion as a sanction in the file first.' })
  if (what === 'DIED' && person.on > staff.today)
    throw answerError('on', { zh: '去世日期不能晚于今天。', en: 'The date of death must be today or earlier.' })
  const checked = what === 'DISMISSED' ? pendingUnfitAction(person) : null
  // Nobody can postpone a death or an expulsion, so the decisions for next month lapse.
  const lapsed =
    what === 'DIED' || what === 'EXPELLED'
      ? person.allFacts.filter((fact) => isStatusFact(fact) && fact.from > staff.today && fact.from > person.on)
      : []
  const remaining = { ...person, allFacts: person.allFacts.filter((fact) => !lapsed.includes(fact)) }
  return {
    brought: checked ? { checked } : {},
    cautions: lapsed
      .map(formatFactLabel)
      .map(({ zh, en }) => ({ zh: `尚未生效的${zh}随之作废`, en: `${en} has not taken effect, and lapses` })),
    changes: [
      ...lapsed.toReversed().map(({ id }) => ({ type: 'strike' as const, factId: id })),
      leave(remaining, answers, person.on, what === 'DIED' ? { endedBy: 'DIED' } : {}),
    ],
  }
}

export const resign: PersonEvaluator = ({ positions, on }, person, answers) => {
  const leads = person.offices.some(({ positionId }) => positions.some((seat) => seat.id === positionId && seat.leads))
  return { brought: { who: leads ? 'LEADER' : 'OTHER' }, changes: [leave(person, answers, on)] }
}
