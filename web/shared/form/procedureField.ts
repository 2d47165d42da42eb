import { type CompiledCondition, type Field, getMaxTextLength } from '#procedures'
import { isLargeText } from '../appearance.ts'
import { yearsAround } from '../core/cases/fieldInput.ts'
import { translate } from '../i18n.ts'
import { isInProvince } from '../installation.ts'
import { optionsInOrder } from '../options.ts'
import type { FieldDefinition, ValueProps } from './fields.ts'
import './translations.ts'

export interface RenderedField extends Field<CompiledCondition> {
  /** An office designed the field. Its `why` is a plain hint, and short text takes one line. */
  designed?: true
}

export interface ProcedureFieldProps extends ValueProps {
  /** The procedure's code. With `name`, it tells the server which entries to offer. */
  code: string
  name: string
  field: RenderedField
  error: string | undefined
}

/** The short label, with any instruction or declaration in the question as its hint. Large-type mode asks the whole question. */
function getCaption({ words, short, designed, optional, why }: RenderedField): { label: string; hint?: string } {
  const question = translate(words)
  if (designed)
    return { label: optional ? translate('formFields.optional', { label: question }) : question, ...(why && { hint: translate(why) }) }
  if (short === undefined || isLargeText()) return { label: question }
  const label = translate(short)
  const hint = question.replace(/^[^？?]*[？?]\s*/, '')
  return hint === '' || hint === label ? { label } : { label, hint }
}

/** Adapts a field of a procedure or register to the form renderers. @param today YYYY-MM-DD */
export function toFieldDefinition(field: RenderedField, today: string): FieldDefinition {
  const { type } = field
  const caption = getCaption(field)
  switch (type) {
    case 'text':
      if (field.designed && field.telephone) return { type: 'digits', ...caption, longest: 20 }
      if (field.designed) return { type: 'text', ...caption, longest: getMaxTextLength(field), ...(field.long && { lines: 5 }) }
      return { type: 'textarea', ...caption, tall: field.long === true, maxLength: getMaxTextLength(field) }
    // A fallback: features render their `own` fields on their own pages.
    case 'own':
      return { type: 'text', ...caption, longest: getMaxTextLength(field) }
    case 'number':
    case 'money':
    case 'account':
      return { type, ...caption }
    case 'day': {
      const min = field.notBefore === 'today' || field.lies === 'ahead' ? today : undefined
      return { type: 'native date', ...caption, min, max: field.lies === 'back' ? today : undefined }
    }
    case 'year':
      if (field.lies === 'back') return { type: 'text', ...caption, longest: 4 }
      return { type: 'radios', ...caption, options: yearsAround(today.slice(0, 4)).map((year) => ({ value: year, label: year })) }
    case 'yes/no': {
      const options = [true, false].map((value) => ({ value, label: translate(value ? 'shared.answer.yes' : 'shared.answer.no') }))
      return { type: 'radios', ...caption, options }
    }
    case 'one of':
    case 'some of': {
      const options = optionsInOrder(field.options ?? {})
        .filter(([value]) => field.otherProvince !== true || !isInProvince(value))
        .map(([value, text]) => ({ value, label: translate(text) }))
      return { type: type === 'one of' ? 'radios' : 'checkboxes', ...caption, options }
    }
    case 'person':
    case 'member':
    case 'entry':
    case 'files':
    case 'table':
    case 'spot':
    case 'outline':
      return { type: 'custom', ...caption }
  }
}
