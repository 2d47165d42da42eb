import type { ComponentProps, ReactElement } from 'react'
import { formatFieldInput } from '../../../shared/core/cases/fieldInput.ts'
import type { BoundField } from '../../../shared/form/fields.ts'
import { optionLabel } from '../../../shared/questions.ts'
import { Choice } from '../Choice.tsx'
import { Dictate } from '../Dictate.tsx'
import { Field } from '../Field.tsx'
import { NativeSelect } from '../NativeSelect.tsx'
import { FieldError } from './FieldError.tsx'
import { Checkbox, CheckboxGroup, RadioGroup } from './OptionControls.tsx'
import { useFieldText } from '../../../shared/core/cases/useFieldText.ts'

/** Renders a control with the attributes that link it to its label and error. */
export type RenderControl = ComponentProps<typeof Field>['children']

interface FormFieldProps extends BoundField {
  /** Called on Enter in a number, money, account or native date field. */
  onEnter?: (() => void) | undefined
  /** The control of a `custom` field. */
  renderControl?: RenderControl
}

/** Maps a field type to the phone's control, with its label, hint and error. */
export function FormField({ definition, onEnter, renderControl, ...field }: FormFieldProps): ReactElement {
  const { type, label, hint } = definition
  const { value, error, onChange } = field
  const text = formatFieldInput('text', value)
  const controlled = { value: text, onChange: (event: { target: { value: string } }) => onChange(event.target.value) }
  const labelled = (render: RenderControl): ReactElement => (
    <Field label={label} hint={hint} error={error}>
      {render}
    </Field>
  )
  const withError = (control: ReactElement): ReactElement => (
    <>
      {control}
      <FieldError error={error} />
    </>
  )
  const input = (props: ComponentProps<'input'>): ReactElement => labelled((aria) => <input {...aria} {...props} />)
  const textarea = (rows: number, maxLength: number): ReactElement =>
    labelled((aria) => <textarea {...aria} {...controlled} rows={rows} maxLength={maxLength} />)
  const parsed: ComponentProps<'input'> = {
    ...useFieldText(type, value, onChange),
    autoComplete: 'off',
    onKeyDown: ({ key }) => key === 'Enter' && onEnter?.(),
  }

  switch (type) {
    case 'text': {
      const { lines, longest, example, dictated } = definition
      return (
        <>
          {lines === undefined ? input({ ...controlled, maxLength: longest, placeholder: example }) : textarea(lines, longest)}
          {dictated && <Dictate onText={(spoken) => onChange(text + spoken)} />}
        </>
      )
    }
    case 'textarea':
      return textarea(definition.tall ? 14 : 4, definition.maxLength)
    case 'password':
      return input({ ...controlled, type: 'password', autoComplete: 'new-password', maxLength: definition.longest })
    case 'digits':
      return input({ ...controlled, inputMode: 'numeric', maxLength: definition.longest })
    case 'count':
      return input({
        // A string, so that React replaces 012 with 12.
        value: text,
        type: 'number',
        inputMode: 'numeric',
        min: 0,
        max: definition.most,
        onFocus: ({ target }) => target.select(),
        onChange: ({ target }) => onChange(Math.max(0, Math.trunc(Number(target.value)))),
      })
    case 'number':
    case 'money':
    case 'account':
      return input({ ...parsed, type: 'text', inputMode: type === 'account' ? 'numeric' : 'decimal' })
    case 'day':
      return input({ ...controlled, type: 'date' })
    case 'native date':
      return input({ ...parsed, type: 'date', min: definition.min, max: definition.max })
    case 'time':
      return input({ ...controlled, type: 'time' })
    case 'yes/no':
      return withError(<Checkbox label={label} checked={value === true} onChange={onChange} />)
    case 'one of': {
      const options = definition.options.map((option) => ({ value: option, name: optionLabel(definition, option) }))
      if (definition.spread) return withError(<Choice label={label} options={options} value={text} onChange={onChange} />)
      return labelled((aria) => <NativeSelect {...aria} none={definition.none} options={options} value={text} onChange={onChange} />)
    }
    case 'radios':
      return <RadioGroup {...field} definition={definition} />
    case 'checkboxes':
      return <CheckboxGroup {...field} definition={definition} />
    case 'own':
      return labelled(() => definition.field)
    case 'custom':
      return labelled((aria) => renderControl?.(aria))
  }
}
