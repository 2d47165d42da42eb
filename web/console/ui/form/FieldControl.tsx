import { Checkbox, Input, Radio } from 'antd'
import type { ChangeEvent, ReactElement } from 'react'
import { formatFieldInput } from '../../../shared/core/cases/fieldInput.ts'
import type { BoundField } from '../../../shared/form/fields.ts'
import { optionLabel } from '../../../shared/questions.ts'
import { NativeSelect } from '../field/NativeSelect.tsx'
import { DayField } from '../field/DayField.tsx'
import { LongText } from '../field/LongText.tsx'
import { NumberField } from '../field/NumberField.tsx'
import { TimeField } from '../field/TimeField.tsx'
import { useFieldText } from '../../../shared/core/cases/useFieldText.ts'

/** Maps a field type to the console's control. `Field` adds `aria`, the attributes that link it to its label and error. */
export function FieldControl({ definition, value, onChange, ...aria }: Omit<BoundField, 'error'>): ReactElement | null {
  const { type } = definition
  const text = formatFieldInput('text', value)
  const onText = ({ target }: ChangeEvent<{ value: string }>): void => onChange(target.value)
  const input = { ...aria, value: text, onChange: onText }
  const parsed = useFieldText(type, value, onChange)
  switch (type) {
    case 'text':
      if (definition.lines === undefined)
        return <Input {...input} autoComplete="off" maxLength={definition.longest} placeholder={definition.example} />
      return <LongText {...aria} lines={definition.lines} maxLength={definition.longest} value={text} onText={onChange} />
    case 'textarea':
      return <Input.TextArea {...input} rows={definition.tall ? 16 : 2} maxLength={definition.maxLength} />
    case 'password':
      return <Input.Password {...input} autoComplete="new-password" maxLength={definition.longest} />
    case 'digits':
      return (
        <Input
          {...input}
          inputMode="numeric"
          autoComplete="off"
          maxLength={definition.longest}
          onChange={({ target }) => onChange(target.value.trim())}
        />
      )
    case 'count':
      return <NumberField {...aria} min={0} max={definition.most} precision={0} value={Number(text)} onChange={(n) => onChange(n ?? 0)} />
    case 'number':
    case 'money':
    case 'account':
      return <Input {...aria} {...parsed} />
    case 'day':
      return <DayField {...aria} value={text || null} onDay={(day) => (day === null && definition.needed) || onChange(day)} />
    case 'native date':
      return <Input {...aria} type="date" {...parsed} />
    case 'time':
      return <TimeField {...aria} value={text} onTime={onChange} />
    case 'yes/no':
      return (
        <Checkbox checked={value === true} onChange={({ target }) => onChange(target.checked)}>
          {definition.label}
        </Checkbox>
      )
    case 'one of': {
      const { options, none } = definition
      const nameOf = (option: string): string => optionLabel(definition, option)
      return (
        <NativeSelect {...aria} none={none} options={options} nameOf={nameOf} value={text} onChoose={(option) => onChange(option ?? '')} />
      )
    }
    case 'radios':
      return <Radio.Group {...aria} options={definition.options} value={value} onChange={({ target }) => onChange(target.value)} />
    case 'checkboxes':
      return <Checkbox.Group {...aria} options={definition.options} value={(value ?? []) as string[]} onChange={onChange} />
    case 'own':
    case 'custom':
      return null
  }
}
