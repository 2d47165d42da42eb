import type { ReactElement } from 'react'
import type { Attached } from '#procedures'
import { type ProcedureFieldProps, toFieldDefinition } from '../../../../shared/form/procedureField.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useToday } from '../../../ui/field/today.ts'
import { type ControlOverride, FormField } from '../../../ui/form/FormField.tsx'
import { CaseControl } from '../ProcedureField.tsx'
import { IdCardInputs, LineInput, NumberedOptions } from './KeyboardControls.tsx'
import { Scans } from './Scans.tsx'

const singleLineTypes: readonly string[] = ['text', 'number', 'money', 'account', 'day', 'year']

/** Renders a procedure's field with the counter's keyboard and offline controls. Other types keep their standard control. */
export function CounterField({ error, ...props }: ProcedureFieldProps): ReactElement {
  const t = useT()
  const { field, value, onChange } = props
  const { type, why } = field
  const definition = toFieldDefinition(field, useToday())
  const label = field.optional === true ? t('counter.optional', { question: definition.label }) : definition.label
  const render = (override: ControlOverride): ReactElement => (
    <FormField {...override} definition={{ ...definition, label }} error={error} value={value} onChange={onChange} />
  )
  const renderGroup = (control: ReactElement<object>): ReactElement => render({ control, group: true })

  if (singleLineTypes.includes(type)) return render({ control: <LineInput field={field} value={value} onChange={onChange} /> })
  if (type === 'person') return renderGroup(<IdCardInputs label={label} value={value} onChange={onChange} />)
  if (type === 'files')
    return renderGroup(<Scans label={label} hint={why && t(why)} files={(value ?? []) as Attached[]} onFiles={onChange} />)
  if (definition.type === 'radios' || definition.type === 'checkboxes')
    return renderGroup(
      <NumberedOptions label={label} options={definition.options} multiple={type === 'some of'} value={value} onChange={onChange} />,
    )
  return <div data-stop="">{render(definition.type === 'custom' ? { control: <CaseControl {...props} /> } : {})}</div>
}
