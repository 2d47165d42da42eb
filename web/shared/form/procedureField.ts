import { type CompiledCondition, type Field, getMaxTextLength } from '#procedures'
import { yearsAround } from '../core/cases/fieldInput.ts'
import { translate } from '../i18n.ts'
import { optionsInOrder } from '../options.ts'
import type { FieldDefinition, ValueProps } from './fields.ts'

export interface ProcedureFieldProps extends ValueProps {
  /** The procedure's code. With `name`, it tells the server which entries to offer. */
  code: string
  name: string
  field: Field<CompiledCondition>
  error: string | undefined
}

/** Adapts a field of a procedure or register to the form renderers. @param today YYYY-MM-DD */
export function toFieldDefinition(field: Field<CompiledCondition>, today: string): FieldDefinition {
  const { type } = field
  const label = translate(field.words)
  switch (type) {
    case 'text':
      return { type: 'textarea', label, tall: field.long === true, maxLength: getMaxTextLength(field) }
    // A fallback: features render their `own` fields on their own pages.
    case 'own':
      return { type: 'text', label, longest: getMaxTextLength(field) }
    case 'number':
    case 'money':
    case 'account':
      return { type, label }
    case 'day': {
      const min = field.notBefore === 'today' || field.lies === 'ahead' ? today : undefined
      return { type: 'native date', label, min, max: field.lies === 'back' ? today : undefined }
    }
    case 'year':
      return { type: 'radios', label, options: yearsAround(today.slice(0, 4)).map((year) => ({ value: year, label: year })) }
    case 'yes/no': {
      const options = [true, false].map((value) => ({ value, label: translate(value ? 'shared.answer.yes' : 'shared.answer.no') }))
      return { type: 'radios', label, options }
    }
    case 'one of':
    case 'some of': {
      const options = optionsInOrder(field.options ?? {}).map(([value, text]) => ({ value, label: translate(text) }))
      return { type: type === 'one of' ? 'radios' : 'checkboxes', label, options }
    }
    case 'person':
    case 'member':
    case 'entry':
    case 'files':
    case 'spot':
    case 'outline':
      return { type: 'custom', label }
  }
}
