/** Voiding a step that an office took by mistake (docs/adr/0050-corrections.md). */
import type { LocalizedText } from '#rules'
import { say, type Voiding } from './procedure.ts'

/** The step name of the entry that says who voided a step, and why. No definition may use it. */
export const voidingStep = 'stepVoided'

const voidedPrefix = 'voided:'

/** Returns the name under which a voided entry is stored. No definition has it, so no rule counts the entry. */
export const toVoidedName = (step: string): string => `${voidedPrefix}${step}`

/** Returns the step of a voided entry, or undefined for any other entry. */
export const parseVoidedName = (name: string): string | undefined =>
  name.startsWith(voidedPrefix) ? name.slice(voidedPrefix.length) : undefined

/** Checks whether an entry is neither voided nor the note of a voiding. */
export const isEffective = ({ step }: { step: string }): boolean => step !== voidingStep && !step.startsWith(voidedPrefix)

const undeclaredRemedy = say(
  '该事项的办理步骤不能撤销，请联系管理员。',
  'Steps of this procedure cannot be voided. Contact the administrator.',
)

/**
 * Returns what to do instead if a step cannot be voided, or undefined if it can.
 * @param answers those of a case; without them, the result holds for at least one case of the procedure
 */
export function findVoidingRemedy(
  { voiding }: { voiding?: Voiding },
  step: string,
  answers?: Readonly<Record<string, unknown>>,
): LocalizedText | undefined {
  if (voiding === undefined) return undeclaredRemedy
  if (voiding === 'all') return undefined
  const applies = answers === undefined || Object.entries(voiding.onlyIf ?? {}).every(([field, value]) => answers[field] === value)
  return applies && voiding.except?.includes(step) === false ? undefined : voiding.remedy
}
