/** Maps each procedure about one civil servant to the function that evaluates its cases. */
import { ifServing, type PersonEvaluator } from './evaluatePerson.ts'
import { demote, endProbation, promote } from './gradeChanges.ts'
import { register, transfer } from './joining.ts'
import { endEmployment, resign } from './leaving.ts'

const change: PersonEvaluator = (staff, person, answers, strict) =>
  (answers['what'] === 'EXCHANGED' ? transfer : answers['what'] === 'LOWERED' ? demote : endEmployment)(staff, person, answers, strict)

export const personEvaluators: Readonly<Record<string, PersonEvaluator>> = {
  'servant-registration': register,
  'servant-probation': ifServing(endProbation),
  'grade-promotion': ifServing(promote),
  'servant-change': ifServing(change),
  'servant-resignation': ifServing(resign),
}
