import { lazy, type ReactElement, Suspense } from 'react'
import type { Attached, Chosen, Member } from '#procedures'
import { type ProcedureFieldProps, toFieldDefinition } from '../../../shared/form/procedureField.ts'
import { ClearChoiceButton } from '../../../shared/form/ClearChoiceButton.tsx'
import { hasFaultyCell, TableRows } from '../../../shared/form/TableRows.tsx'
import { optionsFrom } from '../../../shared/questions.ts'
import { EntryField } from '../../ui/field/EntryField.tsx'
import { AttachmentsField } from '../../ui/field/AttachmentsField.tsx'
import { PersonField } from '../../ui/field/PersonField.tsx'
import { useToday } from '../../ui/field/today.ts'
import { FormField } from '../../ui/form/FormField.tsx'
import { PersonInputs } from './PersonInputs.tsx'

const GroundControl = lazy(async () => ({ default: (await import('../../directory/maps/GroundControl.tsx')).GroundControl }))
const AssetField = lazy(async () => ({ default: (await import('../../media/library/AssetField.tsx')).AssetField }))

/** A choice with more options is shown as a dropdown. */
const maxRadios = 11

interface Props extends ProcedureFieldProps {
  /** The organisation whose members and map are offered. */
  organisationId?: string | undefined
}

/** Renders a field of a procedure or register through `FormField`. */
export function ProcedureField({ error, ...props }: Props): ReactElement {
  const { field, value, onChange } = props
  const definition = { ...toFieldDefinition(field, useToday()), wide: true }
  if (field.type === 'table') {
    const rows = <TableRows {...props} error={error} Cell={ProcedureField} />
    return (
      <FormField
        definition={definition}
        control={rows}
        group
        error={hasFaultyCell(field, value) ? undefined : error}
        value={value}
        onChange={onChange}
      />
    )
  }
  if (definition.type === 'radios' && definition.options.length > maxRadios) {
    const choices = optionsFrom(definition.options.map((option) => [String(option.value), option.label] as const))
    const dropdown = { ...definition, type: 'one of', none: '—', ...choices } as const
    return <FormField definition={dropdown} error={error} value={value} onChange={(next) => onChange(next === '' ? undefined : next)} />
  }
  const control = definition.type === 'custom' ? <CaseControl {...props} /> : undefined
  return (
    <>
      <FormField definition={definition} control={control} error={error} value={value} onChange={onChange} />
      <ClearChoiceButton {...props} />
    </>
  )
}

/** The controls that only cases use: people, register entries, attachments and maps. */
export function CaseControl({
  code,
  name,
  field: { type, among, photos },
  organisationId = '',
  value,
  onChange,
  ...aria
}: Omit<Props, 'error'>): ReactElement {
  if (among !== undefined && 'found' in among && among.found === 'library.assets')
    return (
      <Suspense>
        <AssetField {...aria} organisationId={organisationId} value={value as Chosen | undefined} onChange={onChange} />
      </Suspense>
    )
  if (type === 'entry') return <EntryField {...aria} code={code} name={name} value={value as Chosen | undefined} onEntry={onChange} />
  if (type === 'files') return <AttachmentsField files={(value ?? []) as Attached[]} photosOnly={photos} onFiles={onChange} />
  if (type === 'person')
    return (
      <div className="stack">
        <PersonInputs value={value} onChange={onChange} />
      </div>
    )
  if (type === 'spot' || type === 'outline')
    return (
      <Suspense>
        <GroundControl {...aria} type={type} organisationId={organisationId} value={value} onChange={onChange} />
      </Suspense>
    )
  const member = value as Member | undefined
  return (
    <PersonField
      {...aria}
      organisationId={organisationId}
      value={member === undefined ? null : { id: member.memberId, name: member.name }}
      onPerson={(person) => onChange(person === null ? undefined : { memberId: person.id, name: person.name })}
    />
  )
}
