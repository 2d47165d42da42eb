import { translate } from '../../../shared/i18n.ts'
import { type LabelledOptions, optionsFrom } from '../../../shared/questions.ts'
import { fieldsOf, type Register } from '../../directory/registers/register.ts'

/** Returns the categories or time slots of the register `resources`, which needs share. */
export const resourceOptions = (register: Register, field: 'kind' | 'times'): LabelledOptions =>
  optionsFrom(Object.entries(fieldsOf(register)[field]?.options ?? {}).map(([value, words]) => [value, translate(words)] as const))
